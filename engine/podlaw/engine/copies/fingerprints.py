"""Recognizes the text of a rule, definition or table, separately for each Kubernetes version.

A folder can hold the copy of a file from an earlier release. podlaw no longer has that file, so it keeps the
fingerprints of every released rule set to tell the author's edits from its own later changes.
"""

from collections.abc import Sequence, Set
from dataclasses import replace
from typing import Final

from podlaw.engine.loading.declarations import list_definitions
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.replacing import group_by_name
from podlaw.engine.syntax.records import Record
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.minors import covers

RELEASED: Final = Record[dict[str, dict[str, list[str]]]]("released_parts.json")
"""The fingerprints of all releases, by rule set and version; ``python -m scripts.released_rules`` writes them."""

Declaration = Rule | Definition | Table


def group_variants(rule_set: RuleSet) -> dict[str, list[Declaration]]:
    """Return each declaration's variants for different Kubernetes versions. A rule has the name of its findings."""
    variants: dict[str, list[Declaration]] = {name: [*rules] for name, rules in group_by_name(rule_set).items()}
    for _, declared in list_definitions([rule_set]):
        variants.setdefault(declared.name, []).append(declared)
    return variants


def select_active(variants: Sequence[Declaration], minor: str) -> list[Declaration]:
    """Return the variants that apply to a Kubernetes version; rules keep only their cases for that version."""
    active: list[Declaration] = []
    for variant in variants:
        if not isinstance(variant, Table) and not covers(variant.since, variant.until, minor):
            continue
        if isinstance(variant, Rule):
            cases = (replace(case, number=0) for case in variant.cases if covers(case.since, case.until, minor))
            active.append(replace(variant, cases=tuple(cases)))
        else:
            active.append(variant)
    return active


def digest_by_minor(variants: Sequence[Declaration], minors: Sequence[str]) -> dict[str, str]:
    """Return a short digest for each Kubernetes version. Comments, ``about`` and examples do not count."""
    return {minor: published_digest(variants[0].name, select_active(variants, minor))[:8] for minor in minors}


def list_fingerprints(rule_set: RuleSet, minors: Sequence[str]) -> set[str]:
    """Return ``DIGEST`` for each declaration that is the same in all Kubernetes versions, else ``DIGEST@MINOR``."""
    fingerprints: set[str] = set()
    for variants in group_variants(rule_set).values():
        digests = digest_by_minor(variants, minors)
        if len(set(digests.values())) == 1:
            fingerprints.update(digests.values())
        else:
            fingerprints.update(f"{digest}@{minor}" for minor, digest in digests.items())
    return fingerprints


def find_differing_minors(variants: Sequence[Declaration], known: Set[str], minors: Sequence[str]) -> tuple[str, ...]:
    """Return the Kubernetes versions for which a declaration is not among the ``known`` fingerprints."""
    digests = digest_by_minor(variants, minors)
    return tuple(minor for minor, digest in digests.items() if known.isdisjoint((digest, f"{digest}@{minor}")))


def find_source(copy: RuleSet, original: RuleSet, minors: Sequence[str]) -> set[str]:
    """Return the fingerprints of the file from which a copy was made: today's original, or a released one."""
    by_version = {original.version: list_fingerprints(original, minors)}
    if copy.version != original.version:
        for version, fingerprints in RELEASED.content.get(copy.name, {}).items():
            by_version.setdefault(version, set(fingerprints))
    if copy.version in by_version:
        return by_version[copy.version]

    # The author has changed the version, so take the most similar file. Today's comes first, and wins a tie.
    copied = list_fingerprints(copy, minors)
    return max(by_version.values(), key=lambda fingerprints: len(fingerprints & copied))

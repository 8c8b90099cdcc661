"""Tells the house rules in a folder without ``extends`` from the copies of shipped rules.

Such a folder is usually a full copy of the rules of some release, with edits. A rule in it counts as shipped if its
*fingerprint*, a digest of what it does, is that of a rule of this release or an earlier one.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from typing import Final

from podlaw.engine.errors import Place, PolicyError
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.parsed_files import Parse
from podlaw.engine.syntax.records import Record
from podlaw.engine.syntax.rule_files import RuleFile, RuleFiles, rule_files, shipped_folder
from podlaw.engine.syntax.rule_tree import Rule, RuleSet

RELEASED: Final = Record[list[str]]("released_rules.json")
"""The fingerprints of the rules of all releases; ``python -m scripts.released_rules`` writes them."""

_RULE_SET: Final = re.compile(rb"\nruleset: (\S+)")  # a search for line breaks is faster than one for `^`


def fingerprint(rule: Rule) -> str:
    """Return a short digest of when a rule applies, and of its effects."""
    cases = [(case.when, case.effect) for case in rule.cases]
    return published_digest(rule.bindings, rule.lets, rule.when, cases)[:12]


def compare_with_shipped(
    files: RuleFiles, rule_sets: Collection[RuleSet], parse: Parse
) -> tuple[list[RuleSet], frozenset[Place]]:
    """Return the shipped originals of a folder's rule sets, and the places of the rules that no release has shipped."""
    shipped_by_content = {file.data: file for file in rule_files(shipped_folder()).files}

    # An exact copy serves as its own original, so only the originals of edited files have to be parsed.
    unchanged = {file.name for file in files.files if file.data in shipped_by_content}
    copies = [rule_set for rule_set in rule_sets if rule_set.place.file in unchanged]
    edited = [rule_set for rule_set in rule_sets if rule_set.place.file not in unchanged]
    originals = list(_parse_originals(shipped_by_content.values(), edited, parse))

    known = {fingerprint(rule) for original in originals for rule in original.rules}.union(RELEASED.content)
    unshipped = frozenset(
        rule.place for rule_set in edited for rule in rule_set.rules if fingerprint(rule) not in known
    )
    return copies + originals, unshipped


def _parse_originals(shipped: Iterable[RuleFile], edited: list[RuleSet], parse: Parse) -> Iterator[RuleSet]:
    names = {rule_set.name.encode() for rule_set in edited}
    for file in shipped:
        header = _RULE_SET.search(b"\n" + file.data) if isinstance(file.data, bytes) else None
        if header and header[1] in names:
            with suppress(PolicyError):  # someone is editing the shipped rules
                if original := parse(file).rule_set:
                    yield original

"""Finds which of Kubernetes' rules a folder changes, whether it extends, copies or edits the shipped rules."""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.engine.codegen.digest import summary
from podlaw.engine.errors import Place
from podlaw.engine.loading.loader import PolicyTree
from podlaw.engine.loading.parsed_files import parse_file
from podlaw.engine.loading.replacing import rules_of_kubernetes
from podlaw.engine.shipped_record import Entry, checksum, is_covered, recorded
from podlaw.engine.syntax.rule_files import RuleFile, RuleFiles
from podlaw.engine.syntax.rule_tree import Rule, RuleSet
from podlaw.engine.values.minors import covers, number

RELEASED: Final = Path(__file__).parent / "syntax" / "schema" / "released_rule_sets.json"
"""The :func:`rule_set_digests` of each release; ``python -m scripts.released_rules`` writes them."""

Digests = dict[str, str]


class Origin(NamedTuple):
    """What a folder is a copy of: whether of this release, and the rule sets that it has changed or removed."""

    is_current: bool = False
    changed: tuple[str, ...] = ()


class Gap(NamedTuple):
    """The versions and operations that a replaced rule has lost. ``on`` are all operations of the original."""

    name: str
    place: Place
    minors: list[str]
    operations: list[str]
    on: list[str]

    def __str__(self) -> str:
        parts = ("on", self.operations), ("in Kubernetes", self.minors)
        return " or ".join(f"{word} {', '.join(names)}" for word, names in parts if names)


def rule_set_digests(tree: PolicyTree) -> Digests:
    """Return a short digest of each rule set that does more than warn, by name."""
    rule_sets = (rule_set for part in (tree, *tree.parts.values()) for rule_set in part.rule_sets.values())
    return {one.name: _digest(one) for one in rule_sets if _decides(one)}


def _digest(rule_set: RuleSet) -> str:
    return summary(rule_set, ()).digest[:12]


def _decides(rule_set: RuleSet) -> bool:
    return not rule_set.rules or bool(rules_of_kubernetes([rule_set]))


def record_of(files: Iterable[RuleFile], known: Mapping[str, Entry]) -> dict[str, Entry]:
    """Return the record of a rules folder; a file whose checksum is ``known`` is not parsed."""
    record = {}
    for file in (file for file in files if is_covered(file.path)):
        if file.path in known and known[file.path]["checksum"] == checksum(file):
            record[file.path] = known[file.path]
        elif one := (parsed := parse_file(file)).rule_set:
            record[file.path] = Entry(
                name=one.name, checksum=checksum(file), digest=_digest(one), decides=_decides(one)
            )
        elif parsed.digest:
            record[file.path] = Entry(name=file.path, checksum=checksum(file), digest=parsed.digest[:12], decides=True)
    return record


def edits_in(files: Iterable[RuleFile]) -> dict[str, bool]:
    """Return the rule sets and other files that differ from the record, each with whether it does more than warn."""
    before, now = (
        {(entry["name"], entry["decides"], entry["digest"]) for entry in record.values()}
        for record in (recorded(), record_of(files, recorded()))
    )
    return {name: decides for name, decides, _ in sorted(before ^ now)}


def edits_in_place(files: RuleFiles) -> dict[str, bool]:
    """Return the edits in the folder of the shipped rules, if some rules are that folder or extend it."""
    if files.extends_shipped:
        return edits_in(files.extended[0].files)
    return edits_in(files.files) if files.is_shipped else {}


def _recorded_digests() -> Digests:
    return {one["name"]: one["digest"] for path, one in recorded().items() if one["decides"] and one["name"] != path}


def origin_of(tree: PolicyTree, shipped: Callable[[], Digests] = _recorded_digests) -> Origin:
    """Compare a copy with the release that it has most in common with; other folders have no origin."""
    if tree.extends and tree.extends not in tree.folders:
        return Origin()
    own, released = rule_set_digests(tree), json.loads(RELEASED.read_bytes())
    if not any(2 * len(own.keys() & release.keys()) > len(release) for release in released):
        return Origin()
    current = shipped()
    nearest = max((current, *released), key=lambda release: len(own.items() & release.items()))
    return Origin(nearest is current, tuple(sorted(name for name, _ in nearest.items() - own.items())))


def replaced_names(tree: PolicyTree) -> set[str]:
    """Return the rules and definitions of Kubernetes that a folder replaces or switches off."""
    return {one.name for one in tree.switched_off if not tree.is_added(one.place.file)} & tree.of_kubernetes


def gaps_of(tree: PolicyTree) -> Iterator[Gap]:
    """Yield where neither a replaced rule nor its replacement applies."""
    for off in (off for off in tree.switched_off if off.originals):
        for part in (tree, *tree.parts.values()):
            if rules := [one.rule for one in part.sources() if one.rule.finding(one.rule_set.name) == off.name]:
                before, now = _scope(part, off.originals), _scope(part, rules)
                minors = {minor for minor, _ in before} - {minor for minor, _ in now}
                operations = {operation for minor, operation in before - now if minor not in minors}
                if minors or operations:
                    on = sorted({operation for _, operation in before})
                    yield Gap(off.name, rules[0].place, sorted(minors, key=number), sorted(operations), on)


def _scope(tree: PolicyTree, rules: Iterable[Rule]) -> set[tuple[str, str]]:
    """Return the pairs of a version and an operation in which any of some rules can take effect."""
    return {
        (minor, operation)
        for rule in rules
        for minor in tree.policy.minors
        if covers(rule.since, rule.until, minor) and any(covers(case.since, case.until, minor) for case in rule.cases)
        for operation in rule.on or tree.policy.operations[:1]
    }

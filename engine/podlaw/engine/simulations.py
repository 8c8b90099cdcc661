"""Finds which of Kubernetes' rules a folder changes, whether it extends, copies or edits the shipped rules.

Such a change is a simulation: the answers no longer say what Kubernetes does. Each way is found differently:

    extends them, and replaces rules   replaced_names, lost_scopes
    is a copy of some release          origin_of
    is the shipped folder, edited      edits_in_place, which compares it with ``shipped_record.py``
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import Final, NamedTuple

from podlaw.engine.codegen.digest import summary
from podlaw.engine.errors import Place
from podlaw.engine.folder_versions import find_newer_rule_sets, scan_versions
from podlaw.engine.loading.parsed_files import parse_file
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.replacing import rules_of_kubernetes
from podlaw.engine.shipped_record import ShippedFile, affects_answers, checksum, read_release_record
from podlaw.engine.syntax import rule_files
from podlaw.engine.syntax.records import Record
from podlaw.engine.syntax.rule_files import RuleFile, RuleFiles
from podlaw.engine.syntax.rule_tree import Rule, RuleSet
from podlaw.engine.values.minors import covers, number
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.values.versions import version_number

Digests = dict[str, str]

RELEASED: Final = Record[list[Digests]]("released_rule_sets.json")
"""The :func:`rule_set_digests` of each release; ``python -m scripts.released_rules`` writes them."""


class Provenance(NamedTuple):
    """Whether a folder is a copy, even of the current release, and which rule sets it changes or removes.

    A folder that only extends a copy is never ``is_current``. A rule set that only warns never counts as changed.
    """

    is_copy: bool = False
    is_current: bool = False
    changed: tuple[str, ...] = ()


class LostScope(NamedTuple):
    """Where a replaced rule applied, but its replacement does not. ``on`` are all operations of the original."""

    name: str
    place: Place
    minors: list[str]
    operations: list[str]
    on: list[str]

    def __str__(self) -> str:
        phrases = []
        if self.operations:
            phrases.append(f"on {', '.join(self.operations)}")
        if self.minors:
            phrases.append(f"in Kubernetes {', '.join(self.minors)}")
        return " or ".join(phrases)


def rule_set_digests(tree: PolicyTree) -> Digests:
    """Return a short digest of each rule set that does more than warn, by name."""
    return {rule_set.name: _digest(rule_set) for rule_set in _list_rule_sets(tree) if _decides(rule_set)}


def _list_rule_sets(tree: PolicyTree) -> Iterator[RuleSet]:
    for subpolicy in (tree, *tree.parts.values()):
        yield from subpolicy.rule_sets.values()


def _digest(rule_set: RuleSet) -> str:
    return summary(rule_set, ()).digest[:12]


def _decides(rule_set: RuleSet) -> bool:
    """Whether a rule set does more than warn. One without rules counts, because others use its definitions."""
    return not rule_set.rules or bool(rules_of_kubernetes([rule_set]))


def record_of(files: Iterable[RuleFile], known: Mapping[str, ShippedFile]) -> dict[str, ShippedFile]:
    """Return the record of a rules folder; a file whose checksum is ``known`` is not parsed."""
    record = {}
    for file in files:
        if not affects_answers(file.path):
            continue
        if file.path in known and known[file.path]["checksum"] == checksum(file):
            record[file.path] = known[file.path]
        elif entry := _make_entry(file):
            record[file.path] = entry
    return record


def _make_entry(file: RuleFile) -> ShippedFile | None:
    parsed = parse_file(file)
    if rule_set := parsed.rule_set:
        return ShippedFile(
            name=rule_set.name, checksum=checksum(file), digest=_digest(rule_set), decides=_decides(rule_set)
        )
    if parsed.digest:  # a file of declarations, such as facts.yaml
        return ShippedFile(name=file.path, checksum=checksum(file), digest=parsed.digest[:12], decides=True)
    return None


def edits_in(files: Iterable[RuleFile]) -> dict[str, bool]:
    """Return the rule sets and other files that differ from the record, each with whether it does more than warn."""
    before = _without_checksums(read_release_record())
    now = _without_checksums(record_of(files, read_release_record()))
    # An edited file is in both sets. True sorts last, so it wins if either version does more than warn.
    return {name: decides for name, decides, _ in sorted(before ^ now)}


def _without_checksums(record: Mapping[str, ShippedFile]) -> set[tuple[str, bool, str]]:
    """Return only what the files mean, so that a new comment or layout is no edit."""
    return {(entry["name"], entry["decides"], entry["digest"]) for entry in record.values()}


def edits_in_place(files: RuleFiles) -> dict[str, bool]:
    """Return the edits in the shipped folder itself; none unless ``files`` are that folder or extend it."""
    if files.extends_shipped:
        return edits_in(files.extended[0].files)
    return edits_in(files.files) if files.is_shipped else {}


def _recorded_digests() -> Digests:
    # Files without a rule set go by their paths.
    rule_sets = [entry for path, entry in read_release_record().items() if entry["name"] != path]
    return {entry["name"]: entry["digest"] for entry in rule_sets if entry["decides"]}


def origin_of(tree: PolicyTree) -> Provenance:
    """Compare a copy with the release that it has most in common with; other folders have no origin."""
    if tree.extends and tree.extends not in tree.folders:  # it extends the shipped policy, not a copy
        return Provenance()
    digests = rule_set_digests(tree)
    if not any(_is_copy_of(release, digests) for release in RELEASED.content):
        return Provenance()

    current = _recorded_digests()
    nearest = max((current, *RELEASED.content), key=lambda release: len(digests.items() & release.items()))
    changed = sorted(name for name, digest in nearest.items() if digests.get(name) != digest)
    # Two releases can differ only in warnings. Then they have the same digests, and only the versions tell them apart.
    is_current = not tree.extends and nearest is current and not _has_earlier_version(tree)
    return Provenance(is_copy=True, is_current=is_current, changed=tuple(changed))


def _has_earlier_version(tree: PolicyTree) -> bool:
    """Whether a copy has its policy, or one of its rule sets, in an earlier version than the shipped rules."""
    shipped = scan_versions(rule_files.rule_files(rule_files.shipped_folder()))
    if version_number(tree.policy.version) < version_number(shipped.policy_version):
        return True

    in_copy = {unqualified(rule_set.name): rule_set.version for rule_set in _list_rule_sets(tree)}
    # A rule set that is missing may have been removed from a copy of this release.
    return any(name in in_copy for name in find_newer_rule_sets(in_copy, shipped.rule_sets))


def _is_copy_of(release: Digests, folder: Digests) -> bool:
    """Whether a folder has more than half of the rule sets of a release, by their names."""
    return len(folder.keys() & release.keys()) > len(release) / 2


def replaced_names(tree: PolicyTree) -> set[str]:
    """Return the rules and definitions of Kubernetes that a folder replaces or switches off."""
    names = {replaced.name for replaced in tree.switched_off if not tree.is_added(replaced.place.file)}
    return names & tree.of_kubernetes


def lost_scopes(tree: PolicyTree) -> Iterator[LostScope]:
    """Yield where neither a replaced rule nor its replacement applies."""
    for replaced in tree.switched_off:
        for subpolicy in (tree, *tree.parts.values()):
            if replaced.originals and (lost := _find_lost_scope(subpolicy, replaced.name, replaced.originals)):
                yield lost


def _find_lost_scope(tree: PolicyTree, name: str, originals: Iterable[Rule]) -> LostScope | None:
    replacements = [source.rule for source in tree.sources() if source.rule.finding(source.rule_set.name) == name]
    if not replacements:
        return None

    before = _scope(tree, originals)
    now = _scope(tree, replacements)
    lost_minors = {minor for minor, _ in before} - {minor for minor, _ in now}
    lost_operations = {operation for minor, operation in before - now if minor not in lost_minors}
    if not lost_minors and not lost_operations:
        return None

    all_operations = sorted({operation for _, operation in before})
    return LostScope(
        name, replacements[0].place, sorted(lost_minors, key=number), sorted(lost_operations), all_operations
    )


def _scope(tree: PolicyTree, rules: Iterable[Rule]) -> set[tuple[str, str]]:
    """Return the pairs of a version and an operation in which any of some rules can take effect."""
    scope: set[tuple[str, str]] = set()
    for rule in rules:
        operations = rule.on or tree.policy.operations[:1]
        for minor in tree.policy.minors:
            if _applies_in(rule, minor):
                scope.update((minor, operation) for operation in operations)
    return scope


def _applies_in(rule: Rule, minor: str) -> bool:
    return covers(rule.since, rule.until, minor) and any(covers(case.since, case.until, minor) for case in rule.cases)

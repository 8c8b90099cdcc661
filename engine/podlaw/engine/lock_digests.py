"""Computes the entries of a lock file.

A folder counts *as written*, so that no change of the shipped rules affects its lock. Locks from before 0.7.0 have its
rule sets *as merged* with the shipped ones, where clashing names have a prefix, and copied definitions are left out.
Both ways give the same lock for a folder that merging does not change. Locks are stored, so neither way may change.
"""

import hashlib
import json
from collections.abc import Callable
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.codegen.digest import summary
from podlaw.engine.loading.loader import PolicyTree
from podlaw.engine.loading.parsed_files import SCHEMAS, parse_file
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_files import MANIFEST, RuleFiles
from podlaw.engine.syntax.rule_tree import RuleSet, Source
from podlaw.engine.syntax.yaml_nodes import plain_value
from podlaw.engine.values.own_names import unqualified

POLICY: Final = "the policy"
COPIES: Final = "copies"
"""A further key in the entry of a policy that has copied rules. It tells that the lock has them as written."""
_EXTENDED: Final = "the extended policy"
_WITHOUT_MEANING: Final = ("version", "also serves", "extends", "examples")

Versions = dict[str, dict[str, str]]
"""The ``version`` and the ``digest`` of each part, by its name."""


def digest_as_written(policy: Policy, files: RuleFiles) -> Versions:
    """Return the lock of a folder."""
    main = policy.rules.tree
    if not main.extends:
        return digest_as_merged(policy, files)  # with nothing

    versions = _digest_extended_folders(files, digest_as_written)
    meaning: list[Any] = [entry["digest"] for entry in versions.values()]
    trees = {"": main, **main.parts}
    added, copies = _group_rule_sets(_parse_rule_sets(files), trees)
    for part, tree in trees.items():
        for rule_set in added[part]:
            entry = _make_entry(rule_set)
            versions[f"rule set {rule_set.name}"] = entry
            meaning.append(entry["digest"])
        meaning += [_name_position(source) for source in tree.sources() if tree.is_own(source.rule_set.place.file)]

    # A copy has the version and the stage of its original, so only its content counts.
    meaning += [_make_entry(rule_set)["digest"] for rule_set in copies]
    whole = _make_policy_entry(policy, files, meaning)
    if copies:
        whole[COPIES] = "as written"
    return {POLICY: whole, **versions}


def digest_as_merged(policy: Policy, files: RuleFiles, recorded: Versions | None = None) -> Versions:
    """Return the lock of a folder in the way of releases before 0.7.0.

    A rule set that the ``recorded`` lock has as written stays so: none of its names clashed in that release.
    """
    main = policy.rules.tree
    versions = _digest_extended_folders(files, digest_as_merged)
    meaning: list[Any] = [entry["digest"] for entry in versions.values()]
    unmerged = _find_recorded_as_written(main, files, recorded) if recorded and main.extends else {}

    for tree in (main, *main.parts.values()):
        for rule_set in sorted(tree.own_rule_sets, key=lambda rule_set: unqualified(rule_set.name)):
            own_parts = _keep_own_parts(rule_set, tree)
            entry = _make_entry(unmerged.get(rule_set.place.file, own_parts))
            meaning.append(entry["digest"])
            if tree.is_own(rule_set.place.file):  # replaced rules keep the version of the shipped rule set
                versions[f"rule set {own_parts.name}"] = entry
        meaning += [_name_position(source) for source in tree.sources() if tree.is_own(source.rule.place.file)]
    return {POLICY: _make_policy_entry(policy, files, meaning), **versions}


def _digest_extended_folders(files: RuleFiles, digest_folder: Callable[[Policy, RuleFiles], Versions]) -> Versions:
    """Return the version of each extended folder, by the name of its policy: a path can differ between machines."""
    if not files.extended_folders():
        return {}
    nearest = files.extended[-1]
    policy = Policy.from_files(nearest)
    of_nearest = digest_folder(policy, nearest)

    versions = {name: entry for name, entry in of_nearest.items() if name.startswith(_EXTENDED)}
    name = f"{_EXTENDED} {policy.outline.policy.name}"
    if name in versions:
        name += f" ({len(versions) + 1})"
    return {**versions, name: of_nearest[POLICY]}


def _parse_rule_sets(files: RuleFiles) -> list[RuleSet]:
    """Return the rule sets of a folder as they are written, sorted by name."""
    rule_sets = [file.rule_set for file in map(parse_file, files.files) if file.rule_set]
    return sorted(rule_sets, key=lambda rule_set: rule_set.name)


def _group_rule_sets(
    written: list[RuleSet], trees: dict[str, PolicyTree]
) -> tuple[dict[str, list[RuleSet]], list[RuleSet]]:
    """Return the rule sets that a folder adds, by subpolicy; and the copies, which replace extended rules."""
    part_of_file = {merged.place.file: part for part, tree in trees.items() for merged in tree.rule_sets.values()}
    added: dict[str, list[RuleSet]] = {part: [] for part in trees}
    copies = []
    for rule_set in written:
        file = rule_set.place.file
        if file in part_of_file:
            added[part_of_file[file]].append(rule_set)
        elif rule_set.rules:
            copies.append(rule_set)
        else:
            # Its definitions have joined an extended rule set of the same name, which may be newer than the lock.
            subfolder = file.split("/")[1]
            added[subfolder if subfolder in trees else ""].append(rule_set)
    return added, copies


def _find_recorded_as_written(main: PolicyTree, files: RuleFiles, recorded: Versions) -> dict[str, RuleSet]:
    """Return the rule sets that a lock has as they are written, by their files."""
    written = _parse_rule_sets(files)
    separate = {rule_set.place.file for tree in (main, *main.parts.values()) for rule_set in tree.rule_sets.values()}
    if any(not rule_set.rules and rule_set.place.file not in separate for rule_set in written):
        return {}  # these definitions have no digest, so only the prefixes in other rule sets show them
    return {rule_set.place.file: rule_set for rule_set in written if _make_entry(rule_set) in recorded.values()}


def _keep_own_parts(rule_set: RuleSet, tree: PolicyTree) -> RuleSet:
    return replace(
        rule_set,
        name=unqualified(rule_set.name),
        rules=tuple(tree.own_rules(rule_set)),
        definitions=tuple(item for item in rule_set.definitions if tree.is_own(item.place.file)),
        tables=tuple(table for table in rule_set.tables if tree.is_own(table.place.file)),
    )


def _name_position(source: Source) -> tuple[str, str]:
    return unqualified(source.stage), unqualified(source.rule_set.name)


def _make_entry(rule_set: RuleSet) -> dict[str, str]:
    return {"version": rule_set.version, "digest": summary(rule_set, ()).digest}


def _make_policy_entry(policy: Policy, files: RuleFiles, meaning_of_rules: list[Any]) -> dict[str, str]:
    tree = policy.rules.tree
    own_kinds = tree.kinds[1:] if tree.extends else tree.kinds  # the first table is that of the extended policy
    meaning = [_declarations(files), *meaning_of_rules]
    meaning += [_without_about(json.loads(table)) for table in own_kinds]
    digest = hashlib.sha256(json.dumps(meaning, sort_keys=True).encode()).hexdigest()
    return {"version": policy.version, "digest": digest}


def _declarations(files: RuleFiles) -> dict[str, Any]:
    """Return what the files of stages and facts mean."""
    declarations = {}
    for file in files.files:
        if file.path.rpartition("/")[2] in SCHEMAS and (node := parse_file(file).node) is not None:
            content = _without_about(plain_value(node))
            if file.path == MANIFEST:
                content["switch off"] = sorted(content.get("switch off", ()))  # without the reasons
            declarations[file.path] = {key: content[key] for key in content if key not in _WITHOUT_MEANING}
    return declarations


def _without_about(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_about(item) for key, item in value.items() if key != "about" or isinstance(item, dict)}
    return list(map(_without_about, value)) if isinstance(value, list) else value

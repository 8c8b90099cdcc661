"""Computes the entries of a lock file.

A lock shows when rules have changed without a new version. It has an *entry*, a version and a digest, for the whole
policy, for each of the folder's rule sets, and for each folder that it extends:

    {"the policy": {"version": "1.2.0", "digest": "..."}, "rule set limits": {"version": "1.0.0", "digest": "..."}}

There are two ways to compute it. Users have stored locks of both, so neither may change, even in the order of hashing.

- *As written* hashes the folder's own files, so no change of the shipped rules affects the lock.
- *As merged*, for locks from before 0.7.0, hashes the rule sets after they are merged with the shipped ones. Merging
  adds a prefix to clashing names, and leaves out copied definitions.

Both give the same lock for a folder that merging does not change.
A *copy* is a rule set that replaces rules of the extended policy, instead of being added to it.
"""

import hashlib
import json
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, Final

from podlaw.engine.codegen.digest import summary
from podlaw.engine.loading.parsed_files import SCHEMAS, parse_file
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.replacing import explained_rules
from podlaw.engine.loading.shadowing import used_words
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_files import MANIFEST, RuleFiles
from podlaw.engine.syntax.rule_tree import RuleSet, Source
from podlaw.engine.syntax.yaml_nodes import plain_value
from podlaw.engine.values.own_names import unqualified

POLICY: Final = "the policy"
COPIES: Final = "copies"
"""A further key in the entry of a policy that has copied rules. It tells that the lock has them as written."""
_EXTENDED: Final = "the extended policy"
_MAIN: Final = ""
"""Stands for the main policy among the names of subpolicies."""
_UNHASHED_KEYS: Final = ("version", "also serves", "extends", "examples")

Versions = dict[str, dict[str, str]]
"""The entries of a lock by name, each with a ``version`` and a ``digest``."""


def digest_as_written(policy: Policy, files: RuleFiles) -> Versions:
    """Return the lock of a folder."""
    main = policy.rules.tree
    if not main.extends:
        return digest_as_merged(policy, files)  # nothing is merged, so both ways agree

    versions = _digest_extended_folders(files, digest_as_written)
    to_hash: list[Any] = [entry["digest"] for entry in versions.values()]

    trees = {_MAIN: main, **main.parts}
    added, copies = _group_rule_sets(_parse_rule_sets(files), trees)
    for subpolicy, tree in trees.items():
        for rule_set in added[subpolicy]:
            entry = _make_entry(rule_set)
            versions[f"rule set {rule_set.name}"] = entry
            to_hash.append(entry["digest"])

        # The order in which rules run affects answers, so it is hashed too.
        own_sources = [source for source in tree.sources() if tree.is_own(source.rule_set.place.file)]
        to_hash += map(_stage_and_rule_set, own_sources)

    # A copy has the version and the stage of its original, so only its content counts.
    to_hash += [_make_entry(rule_set)["digest"] for rule_set in copies]
    policy_entry = _make_policy_entry(policy, files, to_hash)
    if copies:
        policy_entry[COPIES] = "as written"
    return {POLICY: policy_entry, **versions}


def digest_as_merged(
    policy: Policy, files: RuleFiles, recorded: Versions | None = None, dropping: Dropping = Dropping.PUBLIC
) -> Versions:
    """Return the lock of a folder in the way of releases before 0.7.0.

    ``recorded`` is the stored lock. A rule set that matches it as written is hashed as written: none of its names
    clashed when the lock was made, even if one clashes with the shipped rules of today.

    ``dropping`` says which unedited copies that release left out: all, if they were copied from it.
    """
    main = policy.rules.tree
    if files.extends_shipped and dropping is not Dropping.PUBLIC:
        main = policy.rules.merge_again(dropping)
    versions = _digest_extended_folders(files, partial(digest_as_merged, dropping=dropping))
    to_hash: list[Any] = [entry["digest"] for entry in versions.values()]
    as_written_by_file = _find_recorded_as_written(main, files, recorded) if recorded and main.extends else {}
    written = _parse_rule_sets(files) if dropping is Dropping.ALL else []

    for tree in (main, *main.parts.values()):
        for rule_set in sorted(tree.own_rule_sets, key=lambda rule_set: unqualified(rule_set.name)):
            own_parts = _keep_own_parts(rule_set, tree)
            if dropping is Dropping.ALL and not tree.is_own(rule_set.place.file):
                own_parts = _restore_copied_rules(own_parts, written)
            entry = _make_entry(as_written_by_file.get(rule_set.place.file, own_parts))
            to_hash.append(entry["digest"])
            if tree.is_own(rule_set.place.file):  # replaced rules keep the version of the shipped rule set
                versions[f"rule set {own_parts.name}"] = entry

        own_sources = [source for source in tree.sources() if tree.is_own(source.rule.place.file)]
        to_hash += map(_stage_and_rule_set, own_sources)
    return {POLICY: _make_policy_entry(policy, files, to_hash), **versions}


def _digest_extended_folders(files: RuleFiles, digest_folder: Callable[[Policy, RuleFiles], Versions]) -> Versions:
    """Return the version of each extended folder, by the name of its policy: a path can differ between machines."""
    if not files.extended_folders():
        return {}
    nearest = files.extended[-1]
    policy = Policy.from_files(nearest)
    nearest_lock = digest_folder(policy, nearest)

    # The lock of the nearest folder already has the entries of the folders that it extends in turn.
    versions = {name: entry for name, entry in nearest_lock.items() if name.startswith(_EXTENDED)}
    name = f"{_EXTENDED} {policy.outline.policy.name}"
    if name in versions:  # two policies of the chain have the same name
        name += f" ({len(versions) + 1})"
    return {**versions, name: nearest_lock[POLICY]}


def _parse_rule_sets(files: RuleFiles) -> list[RuleSet]:
    """Return the rule sets of a folder as they are written, sorted by name."""
    rule_sets = [file.rule_set for file in map(parse_file, files.files) if file.rule_set]
    return sorted(rule_sets, key=lambda rule_set: rule_set.name)


def _group_rule_sets(
    written: list[RuleSet], trees: dict[str, PolicyTree]
) -> tuple[dict[str, list[RuleSet]], list[RuleSet]]:
    """Return the rule sets that a folder adds, by subpolicy; and the copies, which replace extended rules."""
    subpolicy_by_file = {
        merged.place.file: subpolicy for subpolicy, tree in trees.items() for merged in tree.rule_sets.values()
    }
    added: dict[str, list[RuleSet]] = {subpolicy: [] for subpolicy in trees}
    copies = []
    for rule_set in written:
        file = rule_set.place.file
        if file in subpolicy_by_file:  # merging kept it as a separate rule set
            added[subpolicy_by_file[file]].append(rule_set)
        elif rule_set.rules:
            copies.append(rule_set)
        else:
            # It has no rules, and merging moved its definitions into an extended rule set of the same name.
            # That one may be newer than the lock, so this one still counts as added.
            subfolder = file.split("/")[1]
            added[subfolder if subfolder in trees else _MAIN].append(rule_set)
    return added, copies


def _find_recorded_as_written(main: PolicyTree, files: RuleFiles, recorded: Versions) -> dict[str, RuleSet]:
    """Return the rule sets that a lock has as they are written, by their files."""
    written = _parse_rule_sets(files)
    trees = (main, *main.parts.values())
    files_kept_separate = {rule_set.place.file for tree in trees for rule_set in tree.rule_sets.values()}

    for rule_set in written:
        if not rule_set.rules and rule_set.place.file not in files_kept_separate:
            # Merging moved its definitions into an extended rule set, so they have no entry. They show only as
            # prefixes on the names in other rule sets, which must therefore all be hashed as merged.
            return {}
    return {rule_set.place.file: rule_set for rule_set in written if _make_entry(rule_set) in recorded.values()}


def _keep_own_parts(rule_set: RuleSet, tree: PolicyTree) -> RuleSet:
    """Return a merged rule set without the rules, definitions and tables that come from the extended policy."""
    return replace(
        rule_set,
        name=unqualified(rule_set.name),
        rules=tuple(tree.own_rules(rule_set)),
        definitions=tuple(item for item in rule_set.definitions if tree.is_own(item.place.file)),
        tables=tuple(table for table in rule_set.tables if tree.is_own(table.place.file)),
    )


def _restore_copied_rules(merged: RuleSet, written: list[RuleSet]) -> RuleSet:
    """Undo what later releases do to copied rules: they reorder them, and add fields and the labels of sort keys."""
    merged_by_place = {rule.place: rule for rule in merged.rules}
    rules = []
    for rule_set in written:
        for rule in explained_rules(rule_set):
            if merged_rule := merged_by_place.get(rule.place):
                # The name of an edited definition had its prefix in that release too.
                has_prefix = any(word != unqualified(word) for word in used_words(merged_rule))
                rules.append(merged_rule if has_prefix else rule)
    return replace(merged, rules=tuple(rules))


def _stage_and_rule_set(source: Source) -> tuple[str, str]:
    return unqualified(source.stage), unqualified(source.rule_set.name)


def _make_entry(rule_set: RuleSet) -> dict[str, str]:
    return {"version": rule_set.version, "digest": summary(rule_set, ()).digest}


def _make_policy_entry(policy: Policy, files: RuleFiles, rule_digests_and_order: list[Any]) -> dict[str, str]:
    """Return the entry of the whole policy, which covers its declarations, its rules and its tables of kinds."""
    tree = policy.rules.tree
    own_kinds = tree.kinds[1:] if tree.extends else tree.kinds  # the first table is that of the extended policy
    to_hash = [_read_declarations(files), *rule_digests_and_order]
    to_hash += [_without_about(json.loads(table)) for table in own_kinds]
    digest = hashlib.sha256(json.dumps(to_hash, sort_keys=True).encode()).hexdigest()
    return {"version": policy.version, "digest": digest}


def _read_declarations(files: RuleFiles) -> dict[str, Any]:
    """Return the content to hash of each policy.yaml and facts.yaml, by path."""
    declarations = {}
    for file in files.files:
        _, _, file_name = file.path.rpartition("/")
        if file_name not in SCHEMAS:
            continue
        node = parse_file(file).node
        if node is None:
            continue

        content = _without_about(plain_value(node))
        if file.path == MANIFEST:
            content["switch off"] = sorted(content.get("switch off", ()))  # keeps the names, and drops the reasons
        declarations[file.path] = {key: content[key] for key in content if key not in _UNHASHED_KEYS}
    return declarations


def _without_about(value: Any) -> Any:
    """Remove the descriptions under `about`, at every depth. A mapping under that key is no description, and stays."""
    if isinstance(value, dict):
        return {key: _without_about(item) for key, item in value.items() if key != "about" or isinstance(item, dict)}
    if isinstance(value, list):
        return [_without_about(item) for item in value]
    return value

"""Computes the entries of a lock file.

A lock shows when rules have changed without a new version. It has an *entry*, a version and a digest, for the whole
policy, for each of the folder's rule sets, and for each folder that it extends:

    {"the policy": {"version": "1.2.0", "digest": "..."}, "rule set limits": {"version": "1.0.0", "digest": "..."}}

The digests cover the folder's own files as they are written, so no change of the shipped rules affects them. Users
have stored these locks, so nothing here may change, not even the order of hashing. ``legacy_locks.py`` computes the
locks from before 0.7.0.

A *copy* is a rule set that replaces rules of the extended policy, instead of being added to it.
"""

import hashlib
import json
from collections.abc import Callable
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.codegen.digest import summary
from podlaw.engine.loading.parsed_files import SCHEMAS, parse_file
from podlaw.engine.loading.policy_tree import PolicyTree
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
    trees = {_MAIN: main, **main.parts}
    if main.extends:
        added, copies = _group_rule_sets(parse_rule_sets(files), trees)
    else:
        added = {subpolicy: _list_loaded_rule_sets(tree) for subpolicy, tree in trees.items()}
        copies = []

    versions = digest_extended_folders(files, digest_as_written)
    to_hash: list[Any] = [entry["digest"] for entry in versions.values()]
    for subpolicy, tree in trees.items():
        for rule_set in added[subpolicy]:
            entry = make_entry(rule_set)
            versions[f"rule set {rule_set.name}"] = entry
            to_hash.append(entry["digest"])

        # The order in which rules run affects answers, so it is hashed too.
        own_sources = [source for source in tree.sources() if tree.is_own(source.rule_set.place.file)]
        to_hash += map(stage_and_rule_set, own_sources)

    # A copy has the version and the stage of its original, so only its content counts.
    to_hash += [make_entry(rule_set)["digest"] for rule_set in copies]
    policy_entry = make_policy_entry(policy, files, to_hash)
    if copies:
        policy_entry[COPIES] = "as written"
    return {POLICY: policy_entry, **versions}


def digest_extended_folders(files: RuleFiles, digest_folder: Callable[[Policy, RuleFiles], Versions]) -> Versions:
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


def parse_rule_sets(files: RuleFiles) -> list[RuleSet]:
    """Return the rule sets of a folder as they are written, sorted by name."""
    rule_sets = [file.rule_set for file in map(parse_file, files.files) if file.rule_set]
    return sorted(rule_sets, key=lambda rule_set: rule_set.name)


def _list_loaded_rule_sets(tree: PolicyTree) -> list[RuleSet]:
    """Return the rule sets of a policy that extends nothing, sorted by name. Nothing has been merged into them."""
    rule_sets = [replace(rule_set, name=unqualified(rule_set.name)) for rule_set in tree.rule_sets.values()]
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


def stage_and_rule_set(source: Source) -> tuple[str, str]:
    """Return where a rule runs."""
    return unqualified(source.stage), unqualified(source.rule_set.name)


def make_entry(rule_set: RuleSet) -> dict[str, str]:
    """Return the entry of a rule set."""
    return {"version": rule_set.version, "digest": summary(rule_set, ()).digest}


def make_policy_entry(policy: Policy, files: RuleFiles, rule_digests_and_order: list[Any]) -> dict[str, str]:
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

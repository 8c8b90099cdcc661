"""Computes the entries of a lock file.

A lock shows when rules have changed without a new version. It has an *entry*, a version and a digest, for the whole
policy, for each of the folder's rule sets, and for each folder that it extends:

    {"the policy": {"version": "1.2.0", "digest": "..."}, "rule set limits": {"version": "1.0.0", "digest": "..."}}

The digests cover the folder's own files as they are written, so no change of the shipped rules affects them. Users
have stored these locks, so nothing here may change, not even the order of hashing. ``legacy_locks.py`` computes the
locks from before 0.7.0.
"""

import hashlib
import json
from collections.abc import Callable
from functools import partial
from typing import Any, Final, NamedTuple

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
EXTENDED: Final = "the extended policy"
_MAIN: Final = ""
"""Stands for the main policy among the names of subpolicies."""
_UNHASHED_KEYS: Final = ("version", "also serves", "extends", "examples")

LockEntry = dict[str, str]
"""Has the keys ``version`` and ``digest``."""
Lock = dict[str, LockEntry]


class LockedRuleSet(NamedTuple):
    """One of a folder's rule sets, in the form in which it is hashed."""

    content: RuleSet
    is_copy: bool = False
    """Whether it replaces rules of an extended rule set. It has the version of that one, and so gets no entry."""


class RuleGroup(NamedTuple):
    """Rule sets that are hashed together, such as those of one subpolicy."""

    rule_sets: list[LockedRuleSet]
    run_order: list[Source]
    """Their rules in the order in which they run, which affects answers."""


def digest_as_written(policy: Policy, files: RuleFiles, *, with_copies: bool = True) -> Lock:
    """Return the lock of a folder, or the one that it had before it got its copies."""
    main = policy.rules.tree
    trees = {_MAIN: main, **main.parts}
    if main.extends:
        added, copies = _split_added_from_copies(parse_rule_sets(files), trees)
    else:
        added = {subpolicy: _list_loaded_rule_sets(tree) for subpolicy, tree in trees.items()}
        copies = []

    groups = []
    for subpolicy, tree in trees.items():
        rule_sets = [LockedRuleSet(rule_set) for rule_set in added[subpolicy]]
        run_order = [source for source in tree.sources() if tree.is_own(source.rule_set.place.file)]
        groups.append(RuleGroup(rule_sets, run_order))
    locked_copies = [LockedRuleSet(copy, is_copy=True) for copy in copies if with_copies]
    groups.append(RuleGroup(locked_copies, run_order=[]))  # a copy runs where its original did

    lock = make_lock(policy, files, groups, digest_extended=partial(digest_as_written, with_copies=with_copies))
    if locked_copies:
        lock[POLICY][COPIES] = "as written"
    return lock


def make_lock(
    policy: Policy, files: RuleFiles, groups: list[RuleGroup], digest_extended: Callable[[Policy, RuleFiles], Lock]
) -> Lock:
    """Hash a folder with these rules. ``digest_extended`` returns the lock of a folder that it extends."""
    extended_entries = _make_extended_entries(files, digest_extended)
    extended_digests = [entry["digest"] for entry in extended_entries.values()]

    rule_set_entries = {}
    rules: list[object] = []
    for group in groups:
        for rule_set in group.rule_sets:
            entry = make_entry(rule_set.content)
            rules.append(entry["digest"])
            if not rule_set.is_copy:
                rule_set_entries[f"rule set {rule_set.content.name}"] = entry
        rules += [(unqualified(source.stage), unqualified(source.rule_set.name)) for source in group.run_order]

    content = [_read_declarations(files), *extended_digests, *rules, *_read_own_kinds(policy.rules.tree)]
    digest = hashlib.sha256(json.dumps(content, sort_keys=True).encode()).hexdigest()
    return {POLICY: {"version": policy.version, "digest": digest}, **extended_entries, **rule_set_entries}


def _make_extended_entries(files: RuleFiles, digest_folder: Callable[[Policy, RuleFiles], Lock]) -> Lock:
    """Return the entry of each extended folder, by the name of its policy: a path can differ between machines."""
    if not files.extended_folders():
        return {}
    nearest = files.extended[-1]
    policy = Policy.from_files(nearest)
    nearest_lock = digest_folder(policy, nearest)

    # The lock of the nearest folder already has the entries of the folders that it extends in turn.
    entries = {name: entry for name, entry in nearest_lock.items() if name.startswith(EXTENDED)}
    name = f"{EXTENDED} {policy.outline.policy.name}"
    if name in entries:  # two policies of the chain have the same name
        name += f" ({len(entries) + 1})"
    return {**entries, name: nearest_lock[POLICY]}


def parse_rule_sets(files: RuleFiles) -> list[RuleSet]:
    """Return the rule sets of a folder as they are written, sorted by name."""
    rule_sets = [file.rule_set for file in map(parse_file, files.files) if file.rule_set]
    return sorted(rule_sets, key=lambda rule_set: rule_set.name)


def _list_loaded_rule_sets(tree: PolicyTree) -> list[RuleSet]:
    """Return the rule sets of a policy that extends nothing, sorted by name. Nothing has been merged into them."""
    return sorted(tree.rule_sets.values(), key=lambda rule_set: rule_set.name)


def _split_added_from_copies(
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
            _folder, subfolder, *_ = file.split("/")
            added[subfolder if subfolder in trees else _MAIN].append(rule_set)
    return added, copies


def make_entry(rule_set: RuleSet) -> LockEntry:
    """Return the entry of a rule set."""
    return {"version": rule_set.version, "digest": summary(rule_set, ()).digest}


def _read_own_kinds(tree: PolicyTree) -> list[Any]:
    """Return the content to hash of each file like ``kinds.yaml``."""
    tables = tree.kinds[1:] if tree.extends else tree.kinds  # the first table is that of the extended policy
    return [_without_about(json.loads(table)) for table in tables]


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

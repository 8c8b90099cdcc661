"""Computes a lock as releases before 0.7.0 did, so that the locks that users have stored still hold.

Suppose that a folder extends the shipped rules with two files. Its *own* rules are those in these files.

- ``limits.yaml`` adds the rule set ``limits``, which defines ``isLarge``.
- ``copy.yaml`` replaces a shipped rule, and has unedited copies of the definitions that the rule uses.

Only an added rule set gets an entry in the lock. The replacement counts towards the digest of the policy:

    {"the policy": {"version": "1.2.0", "digest": "..."}, "rule set limits": {"version": "1.0.0", "digest": "..."}}

Today, ``lock_digests.py`` hashes the files *as written*. An old release hashed them *as merged* with its shipped rules,
which podlaw no longer has. So this module merges with today's rules, and then undoes three differences:

1. If ``isLarge`` has since become a shipped name too, today's merge renames it to ``own__isLarge``. The old one did
   not, so the stored lock has the digest of ``limits.yaml`` as written. ``_find_locked_as_written`` looks for that.
2. The old release dropped other copies of definitions than today's does. A lock does not say which, so the caller
   tries each value of ``dropping``; see ``_merge``.
3. Today's merge reorders the rules of ``copy.yaml``, and adds to them. ``_restore_copied_rules`` undoes that.

    dropping   stands for a lock made by                    ``copy.yaml`` is hashed with
    ALL        the release that the file was copied from    no copied definitions, and its rules restored
    NONE       a later release than that                    all copied definitions
    PUBLIC     a merge like today's                         only the copies of internal definitions

Nothing here may change, not even the order of hashing.
"""

from dataclasses import replace
from typing import Any

from podlaw.engine.loading.declarations import used_words
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.replacing import explained_rules
from podlaw.engine.lock_digests import (
    POLICY,
    Versions,
    digest_extended_folders,
    make_entry,
    make_policy_entry,
    parse_rule_sets,
    stage_and_rule_set,
)
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_files import RuleFiles
from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.values.own_names import unqualified


def digest_as_merged(
    policy: Policy, files: RuleFiles, recorded: Versions | None = None, dropping: Dropping = Dropping.PUBLIC
) -> Versions:
    """Return the lock that an old release would write for a folder. ``recorded`` is the lock that is stored."""
    main = _merge(policy, files, dropping)
    written = parse_rule_sets(files)
    locked_as_written: dict[str, RuleSet] = {}
    if recorded and main.extends and not _has_absorbed_file(main, written):
        locked_as_written = _find_locked_as_written(written, recorded)

    def digest_extended(extended_policy: Policy, extended_files: RuleFiles) -> Versions:
        return digest_as_merged(extended_policy, extended_files, dropping=dropping)

    entries = digest_extended_folders(files, digest_extended)
    policy_content: list[Any] = [entry["digest"] for entry in entries.values()]
    for tree in (main, *main.parts.values()):
        for rule_set in _list_own_rule_sets(tree):
            file = rule_set.place.file
            if tree.is_own(file):  # the folder adds this rule set
                entry = make_entry(locked_as_written.get(file, rule_set))
                entries[f"rule set {rule_set.name}"] = entry
            elif dropping is Dropping.ALL:  # otherwise it replaces rules of an extended one, and keeps its version
                entry = make_entry(_restore_copied_rules(rule_set, written))
            else:
                entry = make_entry(rule_set)
            policy_content.append(entry["digest"])
        policy_content += _list_rule_order(tree)
    return {POLICY: make_policy_entry(policy, files, policy_content), **entries}


def _merge(policy: Policy, files: RuleFiles, dropping: Dropping) -> PolicyTree:
    """Return the folder merged with the rules that it extends, without the copies that ``dropping`` names."""
    as_loaded = policy.rules.tree
    if dropping is Dropping.PUBLIC or not files.extends_shipped:
        return as_loaded
    return policy.rules.merge_again(dropping)


def _list_rule_order(tree: PolicyTree) -> list[Any]:
    """Return the stage and rule set of each own rule, in the order in which they run."""
    return [stage_and_rule_set(source) for source in tree.sources() if tree.is_own(source.rule.place.file)]


def _has_absorbed_file(main: PolicyTree, written: list[RuleSet]) -> bool:
    """Whether merging has moved a file with only definitions into an extended rule set.

    Such definitions have no entry in the lock. They show only as names like `own__isLarge` in other rule sets, which
    must therefore all be hashed as merged.
    """
    trees = (main, *main.parts.values())
    files_kept_separate = {rule_set.place.file for tree in trees for rule_set in tree.rule_sets.values()}
    return any(not rule_set.rules and rule_set.place.file not in files_kept_separate for rule_set in written)


def _find_locked_as_written(written: list[RuleSet], recorded: Versions) -> dict[str, RuleSet]:
    """Return the rule sets that a lock has as they are written, by their files.

    None of their names clashed when the lock was made, even if one clashes with the shipped rules of today.
    """
    return {rule_set.place.file: rule_set for rule_set in written if make_entry(rule_set) in recorded.values()}


def _list_own_rule_sets(tree: PolicyTree) -> list[RuleSet]:
    rule_sets = [_keep_own_declarations(rule_set, tree) for rule_set in tree.own_rule_sets]
    return sorted(rule_sets, key=lambda rule_set: rule_set.name)


def _keep_own_declarations(rule_set: RuleSet, tree: PolicyTree) -> RuleSet:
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
                # The name of an edited definition had the prefix `own__` in that release too.
                has_prefix = any(word != unqualified(word) for word in used_words(merged_rule))
                rules.append(merged_rule if has_prefix else rule)
    return replace(merged, rules=tuple(rules))

"""Computes a lock as releases before 0.7.0 did, so that the locks that users have stored still hold.

A lock has an entry for the policy, and one for each rule set that the folder adds:

    {"the policy": {"version": "1.2.0", "digest": "..."}, "rule set limits": {"version": "1.0.0", "digest": "..."}}

A folder's *own* rules are those in its files, and not in a folder that it extends. If they only replace rules of an
extended rule set, they keep its version. They then get no entry, and count only towards the digest of the policy.

Those releases hashed the rule sets *as merged* with the shipped ones, while ``lock_digests.py`` hashes them *as
written*. The two differ where merging changes a folder:

    the folder has                           as written   as merged
    `isLarge`, which is a shipped name too   `isLarge`    `own__isLarge`
    an unedited copy of a definition         the copy     nothing

So an old lock depends on the shipped rules of its release, which podlaw no longer has. This module merges with today's
rules, and then undoes the known differences. Nothing here may change, not even the order of hashing.
"""

from dataclasses import replace
from functools import partial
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
    """Return the lock of a folder.

    :param recorded: the stored lock, which shows the rule sets that the old release did not rename anything in.
    :param dropping: the unedited copies that the old release left out: ``ALL`` if they were copied from that release,
        ``NONE`` if from an earlier one, or ``PUBLIC`` as today. A lock does not say which, so the caller tries each.
    """
    main = policy.rules.tree
    if files.extends_shipped and dropping is not Dropping.PUBLIC:
        main = policy.rules.merge_again(dropping)
    written = parse_rule_sets(files)
    locked_as_written = _find_locked_as_written(main, written, recorded) if recorded and main.extends else {}

    def make_old_entry(tree: PolicyTree, merged: RuleSet) -> dict[str, str]:
        """Return the entry of a rule set in the form that the old release saw."""
        if tree.is_own(merged.place.file):
            return make_entry(locked_as_written.get(merged.place.file, merged))
        if dropping is Dropping.ALL:
            return make_entry(_restore_copied_rules(merged, written))
        return make_entry(merged)

    entries = digest_extended_folders(files, partial(digest_as_merged, dropping=dropping))
    policy_content: list[Any] = [entry["digest"] for entry in entries.values()]
    for tree in (main, *main.parts.values()):
        for rule_set in _list_own_rule_sets(tree):
            entry = make_old_entry(tree, rule_set)
            policy_content.append(entry["digest"])
            if tree.is_own(rule_set.place.file):
                entries[f"rule set {rule_set.name}"] = entry
        policy_content += _list_rule_order(tree)
    return {POLICY: make_policy_entry(policy, files, policy_content), **entries}


def _list_rule_order(tree: PolicyTree) -> list[Any]:
    """Return the stage and rule set of each own rule, in the order in which they run."""
    return [stage_and_rule_set(source) for source in tree.sources() if tree.is_own(source.rule.place.file)]


def _find_locked_as_written(main: PolicyTree, written: list[RuleSet], recorded: Versions) -> dict[str, RuleSet]:
    """Return the rule sets that a lock has as they are written, by their files.

    None of their names clashed when the lock was made, even if one clashes with the shipped rules of today.
    """
    trees = (main, *main.parts.values())
    files_kept_separate = {rule_set.place.file for tree in trees for rule_set in tree.rule_sets.values()}

    for rule_set in written:
        if not rule_set.rules and rule_set.place.file not in files_kept_separate:
            # Merging moved its definitions into an extended rule set, so they have no entry. They show only as
            # prefixes on the names in other rule sets, which must therefore all be hashed as merged.
            return {}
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
                # The name of an edited definition had its prefix in that release too.
                has_prefix = any(word != unqualified(word) for word in used_words(merged_rule))
                rules.append(merged_rule if has_prefix else rule)
    return replace(merged, rules=tuple(rules))

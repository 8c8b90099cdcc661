"""Computes a lock as releases before 0.7.0 did, so that the locks that users have stored still hold.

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
    :param dropping: the unedited copies that the old release left out: all if they were copied from that release, and
        none if from an earlier one. A lock does not say which, so the caller tries each.
    """
    main = policy.rules.tree
    if files.extends_shipped and dropping is not Dropping.PUBLIC:
        main = policy.rules.merge_again(dropping)
    written = parse_rule_sets(files)
    unrenamed = _find_unrenamed(main, written, recorded) if recorded and main.extends else {}

    versions = digest_extended_folders(files, partial(digest_as_merged, dropping=dropping))
    to_hash: list[Any] = [entry["digest"] for entry in versions.values()]
    for tree in (main, *main.parts.values()):
        for rule_set in _list_own_rule_sets(tree):
            file = rule_set.place.file
            if tree.is_own(file):
                entry = make_entry(unrenamed.get(file, rule_set))
                versions[f"rule set {rule_set.name}"] = entry
            else:
                # The folder only replaces rules here. They keep the extended rule set's version, so it is not listed.
                entry = make_entry(_restore_copied_rules(rule_set, written) if dropping is Dropping.ALL else rule_set)
            to_hash.append(entry["digest"])

        own_sources = [source for source in tree.sources() if tree.is_own(source.rule.place.file)]
        to_hash += map(stage_and_rule_set, own_sources)
    return {POLICY: make_policy_entry(policy, files, to_hash), **versions}


def _find_unrenamed(main: PolicyTree, written: list[RuleSet], recorded: Versions) -> dict[str, RuleSet]:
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

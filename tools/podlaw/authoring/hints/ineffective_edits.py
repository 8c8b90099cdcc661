"""Finds edits of the extended policy that do nothing, or not what their author expects.

For example, an author copies a shipped file into their folder and deletes a rule from the copy. The rule stays in
force, because the loader merges the copy into the shipped rule set. Below, ``copy`` is what the author wrote, and
``merged`` is what the loader made of it.

A file has one of three origins:

- the folder that is being checked: ``tree.is_own``;
- a folder between that one and the built-in rules: ``tree.is_added``, but not ``tree.is_own``;
- the built-in rules: neither.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from podlaw.engine.copies.partial_edits import FULL_COPY, find_partial_edits
from podlaw.engine.errors import PolicyError, Problem
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.replacing import explained_rules
from podlaw.engine.policy import LoadedFolder
from podlaw.engine.simulations import lost_scopes
from podlaw.engine.syntax.rule_tree import Rule, RuleSet


def edit_hints(tree: PolicyTree) -> Iterator[Problem]:
    """Yield the hints about a folder that extends another policy."""
    if not tree.extends:
        return
    loaded = [rule_set for subpolicy in (tree, *tree.parts.values()) for rule_set in subpolicy.rule_sets.values()]
    loaded_files = {rule_set.place.file for rule_set in loaded}
    extended = {rule_set.name: rule_set for rule_set in loaded if not tree.is_own(rule_set.place.file)}

    # The tree lacks what had no effect, so look at the files as they were written.
    own_files = [rule_set for rule_set in tree.written if tree.is_own(rule_set.place.file)]
    new_rule_sets = []
    for rule_set in own_files:
        if rule_set.place.file in loaded_files:
            new_rule_sets.append(rule_set)
        elif rule_set.name in extended:  # the loader has merged it into the rule set of this name
            yield from _check_omissions(tree, rule_set, extended[rule_set.name])
            yield from _check_settings(rule_set, extended[rule_set.name])
            yield from _check_order(rule_set, extended[rule_set.name])

    yield from _check_copied_rules(tree, new_rule_sets, extended.values())
    yield from (replace(warning, message=f"warning: {warning.message}") for warning in find_partial_edits(tree))
    yield from _check_lost_scopes(tree)


def likely_causes(loaded: LoadedFolder) -> list[Problem]:
    """Return the hints about a folder whose rules have errors, since such an edit can be their cause."""
    try:
        return sorted(edit_hints(loaded.rules.tree))
    except PolicyError:  # the files cannot be parsed
        return []


def _check_lost_scopes(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for each replacement that lacks some operations or Kubernetes versions of its original."""
    for lost in lost_scopes(tree):
        steps = []
        if lost.operations:
            steps.append(f"add `on: [{', '.join(lost.on)}]`")
        if lost.minors:
            steps.append("copy the original too, with `since` or `until` for these versions and only their cases")
        yield lost.place.problem(f"hint: neither this rule nor its original applies {lost}", ", and ".join(steps))


def _check_omissions(tree: PolicyTree, copy: RuleSet, merged: RuleSet) -> Iterator[Problem]:
    """Yield a hint if a file seems to be a whole copy with parts deleted: it has no rule, or some that are unedited."""
    originals = {_digest(rule) for off in tree.switched_off for rule in off.originals}
    has_only_edited_rules = bool(copy.rules) and originals.isdisjoint(map(_digest, explained_rules(copy)))
    if has_only_edited_rules or len({rule.name for rule in copy.rules}) == 1:
        return  # the author has picked these rules, and expects the others to stay
    if staying := staying_rules(tree, merged):
        message = f"hint: what this file leaves out stays in force: {', '.join(staying)}"
        yield copy.place.problem(message, "to remove a rule, list it under `switch off` in policy.yaml")
    if copy.rules and merged.stop_after and not copy.stop_after:
        yield copy.place.problem("hint: `stop after` stays in force, although this file leaves it out", FULL_COPY)


def staying_rules(tree: PolicyTree, merged: RuleSet) -> list[str]:
    """Return the names of the rules of a set that the folder neither replaces nor switches off."""
    return list(dict.fromkeys(rule.finding(merged.name) for rule in merged.rules if not tree.is_own(rule.place.file)))


def _check_settings(copy: RuleSet, merged: RuleSet) -> Iterator[Problem]:
    """Yield a hint for each setting that a copy tries to change: merging keeps those of the original."""
    for key, written, kept in (
        ("stop after", copy.stop_after, merged.stop_after),
        ("stop after", copy.ends_stage, merged.ends_stage),
        ("begin", copy.only_if_clean, merged.only_if_clean),
    ):
        if written and written != kept:
            yield copy.place.problem(f"hint: `{key}` has no effect in a file that replaces rules", FULL_COPY)


def _check_order(copy: RuleSet, merged: RuleSet) -> Iterator[Problem]:
    """Yield a hint if a copy has its rules in another order: each one runs in the place of its original."""
    running = dict.fromkeys(rule.name for rule in merged.rules if rule.place.file == copy.place.file)
    written = dict.fromkeys(rule.name for rule in copy.rules if rule.name in running)
    if list(written) != list(running):
        yield copy.place.problem("hint: these rules run in the order of their originals, not of this file", FULL_COPY)


def _check_copied_rules(
    tree: PolicyTree, new_rule_sets: list[RuleSet], extended: Iterable[RuleSet]
) -> Iterator[Problem]:
    """Yield a hint for each shipped rule that was copied into a new rule set.

    A copy has the same name and the same ``source``, which cites the code of Kubernetes that the rule follows.
    """
    shipped_in = {}
    for rule_set in extended:
        for rule in rule_set.rules:
            is_built_in = not tree.is_added(rule.place.file)
            if is_built_in and rule.source:
                shipped_in[rule.name, rule.source] = rule_set.name

    for rule_set in new_rule_sets:
        for rule in rule_set.rules:
            if name := shipped_in.get((rule.name, rule.source)):
                message = f"hint: this does not replace {rule.finding(name)}, which stays in force"
                yield rule.place.problem(message, f"to replace it, write `ruleset: {name}`, and give the file no stage")


def _digest(rule: Rule) -> str:
    return published_digest(rule, rule.since, rule.until)

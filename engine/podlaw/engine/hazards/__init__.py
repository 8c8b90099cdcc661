"""Finds the *hazards* of a house rule: the changes to requests and limits that can make a violation worse.

Each term gets its *influences*: the changes that raise or lower its value. Whatever raises the condition of a denial is
a hazard. This example follows one change, a memory limit that goes up, from the inside of a condition outwards:

    when: ((max of (container.limits["memory"] otherwise 0) for container in pod.containers) otherwise 0) > 8Gi

1. `container.limits["memory"]` is the amount itself, so the change raises it directly.
2. `max of` can hide the change: if a limit goes from 9Gi to 10Gi beside one of 12Gi, the maximum stays as it is.
3. `> 8Gi` gives the change that bound, so a rise from 1Gi to 2Gi is harmless. But this comparison cannot measure a
   hidden change: the numbers in the finding would not show that the step to 10Gi is worse.
4. The value is now a condition, and no longer the amount, so no outer term can set another bound.

The hazard is "a memory limit goes up, and ends above 8Gi".

Read ``influences.py`` and ``values.py`` first. ``interpreter.py`` applies them to terms, and ``rules.py`` to rules.
"""

from podlaw.engine.checker.dependencies import find_used_words
from podlaw.engine.compiler import lower_needed
from podlaw.engine.hazards.rules import RuleAnalysis
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import names_left
from podlaw.engine.syntax.outline import Hazard
from podlaw.engine.syntax.rule_tree import Rule


def find_hazards(tree: PolicyTree, minor: str) -> dict[str, tuple[Hazard, ...]]:
    """Return the hazards of each house rule that judges new objects, by the name of its findings."""
    default_operation = tree.policy.operations[0]  # creating an object
    selected = _select_rules(tree, minor, default_operation)
    lowered = lower_needed(tree.with_rules(selected), minor, question=None, operation=default_operation)
    analysis = RuleAnalysis(tree, lowered.checker)

    hazards: dict[str, tuple[Hazard, ...]] = {}
    for rule in lowered.rules:
        analysis.record_outputs(rule)
        if tree.is_house(rule.rule):
            name = rule.rule.finding(rule.rule_set.name)
            of_rule = sorted(set(analysis.list_hazards(rule)), key=repr)
            hazards[name] = (*hazards.get(name, ()), *of_rule)
    return hazards


def _select_rules(tree: PolicyTree, minor: str, operation: str) -> list[Rule]:
    """Return the house rules, and the rules whose notes and conclusions they read."""
    rules = [source.rule for source in tree.sources(minor, operation=operation)]
    selected = [rule for rule in rules if tree.is_house(rule)]
    while True:  # each round adds the rules that those so far read from
        names_read = find_used_words(tree.visible_rule_sets, *selected)
        needed = [rule for rule in rules if tree.is_house(rule) or _writes_any(rule, names_read)]
        if len(needed) == len(selected):
            return selected
        selected = needed


def _writes_any(rule: Rule, names: set[str]) -> bool:
    return any(names_left(case.effect) & names for case in rule.cases)

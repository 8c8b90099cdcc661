"""Finds out what the house rules of a folder can do in one part of an evaluation."""

from collections.abc import Iterator, Set
from enum import Enum, auto

from podlaw.engine.checker.dependencies import find_used_words
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_tree import Rule


class Reach(Enum):
    """The most that some rules can do."""

    NOTHING = auto()
    FINDINGS = auto()
    ANYTHING = auto()


def find_house_reach(policy: Policy, *, stage: str, subpolicy: str, inputs: Set[str]) -> Reach:
    """Return the reach of the house rules that are in a stage, are in a subpolicy, or read one of some inputs."""
    if policy.rules.simulations:
        return Reach.ANYTHING

    tree = policy.rules.tree
    rules = list(_find_house_rules(tree, stage, inputs))
    if subtree := tree.parts.get(subpolicy):
        rules += filter(subtree.is_house, subtree.rules())

    if not rules:
        return Reach.NOTHING
    return Reach.FINDINGS if all(rule.only_reports for rule in rules) else Reach.ANYTHING


def _find_house_rules(tree: PolicyTree, stage_name: str, inputs: Set[str]) -> Iterator[Rule]:
    for source in (source for source in tree.sources() if tree.is_house(source.rule)):
        if source.stage == stage_name or inputs & find_used_words(tree.visible_rule_sets, source.rule):
            yield source.rule

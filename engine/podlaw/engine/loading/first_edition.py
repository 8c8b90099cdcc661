"""Reads folders in the first edition of the rule language, where a rule without ``on`` applies to every operation."""

from collections.abc import Collection
from dataclasses import replace

from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Text, as_mapping


def is_first_edition(facts: Node, rule_sets: Collection[str]) -> bool:
    """Whether a folder lacks the input ``time``, and uses a name that only the first edition has."""
    has_time = as_mapping(facts).mapping_at("inputs").get("time") is not None
    return not has_time and ("limit-ranger" in rule_sets or _uses_type_truth(facts))


def with_default_operations(rule_set: RuleSet, operations: tuple[str, ...]) -> RuleSet:
    """Return a rule set in which each rule without ``on`` applies to these operations."""
    return replace(rule_set, rules=tuple(replace(rule, on=rule.on or operations) for rule in rule_set.rules))


def _uses_type_truth(node: Node) -> bool:
    """Whether any declaration has the type ``truth``, the former name of ``boolean``."""
    if not isinstance(node, Mapping):
        return False
    type_ = node.get("type")
    if isinstance(type_, Text):
        return "truth" in type_.value.split()
    return any(_uses_type_truth(value) for _, value in node.entries)

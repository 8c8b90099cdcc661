"""Finds where in its rule an expression stands, so that advice can say what a change does to the object."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Deny, Fill
from podlaw.engine.syntax.expression_tree import Tree, list_nodes
from podlaw.engine.syntax.rule_tree import Case, Rule


class Use(NamedTuple):
    """A part of a condition that brings an ``effect``, such as "deny", closer if its result is ``applies_if``."""

    node: Tree
    effect: str
    applies_if: bool
    printed: tuple[Tree, ...]
    """The parts of that effect's message."""


def find_rules(policy: PolicyTree, node: Tree) -> list[Rule]:
    """Return the rules that contain an expression."""
    return [rule for rule in policy.rules() if rule.place.file == node.place.file and _contains(rule, node)]


def find_case_of_effect(rules: list[Rule], node: Tree) -> Case[Tree] | None:
    """Return the case whose message or `with` contains an expression."""
    for rule in rules:
        for case in rule.written_cases:
            if isinstance(case.effect, Fill) and _contains(case.effect.value, node):
                return case
            if isinstance(case.effect, Deny) and _contains(case.effect.message, node):
                return case
    return None


def find_use(rules: list[Rule], condition: Tree) -> Use | None:
    """Return what a condition decides; None if that is not known, or if it is used in ways that differ."""
    uses = [use for rule in rules for case in rule.written_cases for use in _list_uses(rule, case, condition)]
    meanings = {(use.effect, use.applies_if) for use in uses}
    return uses[0] if len(meanings) == 1 else None


def _list_uses(rule: Rule, case: Case[Tree], condition: Tree) -> Iterator[Use]:
    printed = case.effect.message.parts if isinstance(case.effect, Deny) else ()
    filters = [binding.where for binding in rule.bindings]
    for root in filter(None, (*filters, rule.when, case.when)):
        for node, applies_if in _search(root, condition, dict(rule.lets), applies_if=True):
            yield Use(node, case.effect.kind, applies_if, printed)


def _search(node: Tree, wanted: Tree, lets: Mapping[str, Tree], *, applies_if: bool) -> Iterator[tuple[Tree, bool]]:
    """Yield a condition wherever it is a deciding part of another, with the result that brings the effect closer."""
    # `a not in b` is a `not` around a comparison, and both have the same text. The outer one is what the author sees.
    if (node.place, node.written) == (wanted.place, wanted.written):
        yield node, applies_if
    elif node.form == "name" and node.word in lets:
        others = {name: value for name, value in lets.items() if name != node.word}
        yield from _search(lets[node.word], wanted, others, applies_if=applies_if)
    elif node.form in ("and", "or", "not") or (node.form == "quantifier" and node.word in ("any", "every", "no")):
        is_negation = node.form == "not" or node.word == "no"
        for part in filter(None, (*node.parts, node.where)):
            yield from _search(part, wanted, lets, applies_if=applies_if != is_negation)


def _contains(whole: Rule | Tree, node: Tree) -> bool:
    return any(other.place == node.place for other in list_nodes(whole))

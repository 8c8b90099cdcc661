"""Finds a changed ranking in rules that still give its reasons from a second copy of the keys."""

from collections.abc import Iterator
from typing import Final

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import definitions_in
from podlaw.engine.values.own_names import unqualified

_COPY: Final = "decidingKey"
"""The definition that repeated the keys up to policy 0.2.0."""


def stale_reason_hints(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint at such a copy if a house rule ranks."""
    for subpolicy in (tree, *tree.parts.values()):
        house_rules = filter(subpolicy.is_house, subpolicy.rules())
        if not any(case.effect.kind == "rank" for rule in house_rules for case in rule.cases):
            continue
        for definition in definitions_in(subpolicy.rule_sets.values()):
            if unqualified(definition.name) == _COPY and "keyBetween" not in words_in(definition):
                message = f"hint: `{_COPY}` repeats the keys of a `rank` that you changed, so its reasons can be false"
                yield definition.place.problem(message, "take ranking*.yaml and outlook.yaml from the shipped rules")

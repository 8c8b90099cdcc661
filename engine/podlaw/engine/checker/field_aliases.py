"""Finds the *aliases* of a field: the fields with the same path in the object, which change when an effect sets it.

    fill: pod.ownLimits["memory"]       # a folder declares `ownLimits` at spec.resources.limits

This also sets ``pod.resources.limits``, which validation reads, and makes ``pod.resources`` present.

The *main* field of a path is the one that validation reads and the verdict reports. Kubernetes' own rules set only that
field, so its aliases keep what the author wrote.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache, cached_property
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.field_paths import FieldAtPath, FieldName, list_field_paths
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY


class _Precedence(NamedTuple):
    """The sort key that puts the main field first. False sorts before true."""

    keeps_written_value: bool
    is_added: bool
    is_unreported: bool
    position: int


class FieldAliases:
    """Completes the effects of checked rules, and what these rules write."""

    def __init__(self, tree: PolicyTree) -> None:
        self._tree = tree
        self._aliases = cache(self._list_aliases)

    def add_to(self, rule: CheckedRule) -> CheckedRule:
        """Return a rule in which each effect that sets an amount lists all fields that change."""
        cases = []
        writes = set(rule.writes)
        for case in rule.cases:
            effect = case.effect
            if not isinstance(effect, Fill):
                cases.append(case)
                continue

            shared = self._list_changing_fields(effect, rule)
            cases.append(replace(case, effect=replace(effect, shared=shared)))
            writes.update(shared)
            if effect.within:
                writes.add((effect.target.parts[0].type.name, effect.within))
        return replace(rule, cases=tuple(cases), writes=frozenset(writes))

    def _list_changing_fields(self, effect: Fill[Term], rule: CheckedRule) -> tuple[FieldName, ...]:
        """Return the fields at the path of a target, the main one first; none if only the target changes."""
        target: FieldName = effect.target.data
        fields = self._aliases(target)
        is_main_field = fields[:1] == (target,)
        if is_main_field and not self._tree.adds_to_kubernetes(rule.rule_set, rule.rule):
            return ()
        return fields

    def _list_aliases(self, target: FieldName) -> tuple[FieldName, ...]:
        occurrences = [amount for amount in self._amounts if amount.name == target]
        others = [other for amount in occurrences for other in self._find_other_amounts(amount)]
        amounts = sorted((*occurrences, *others), key=self._precedence)
        enclosing_facts = [fact for amount in occurrences for fact in self._find_enclosing_facts(amount)]
        if not others and not enclosing_facts:
            return ()
        return tuple(dict.fromkeys(alias.name for alias in (*amounts, *enclosing_facts)))

    def _find_other_amounts(self, amount: FieldAtPath) -> Iterator[FieldAtPath]:
        for other in self._amounts:
            has_same_path = other.input == amount.input and (_covers(other, amount) or _covers(amount, other))
            if has_same_path and other is not amount and not self._keeps_written_value(other):
                yield other

    def _find_enclosing_facts(self, amount: FieldAtPath) -> Iterator[FieldAtPath]:
        """Yield the optional facts that setting an amount makes present, although the rule does not name them.

        For `pod.ownLimits` in the example, that is `pod.resources`.
        """
        for other in self._all_fields:
            if other.input != amount.input or not other.field.type.kind or other.name in amount.parents:
                continue
            if other.field.optional and other.path == amount.path[: len(other.path)]:
                yield other

    def _precedence(self, amount: FieldAtPath) -> _Precedence:
        return _Precedence(
            keeps_written_value=self._keeps_written_value(amount),
            is_added=self._is_added(amount),
            is_unreported=not amount.field.reported,
            position=self._amounts.index(amount),
        )

    def _keeps_written_value(self, amount: FieldAtPath) -> bool:
        """Whether a field has the unrounded amounts of an alias that Kubernetes rounds, as ``writtenLimits`` has."""
        if amount.field.reading or amount.field.is_added:
            return False
        siblings = self._tree.fact_schema.kinds[amount.kind].fields.values()
        return any(other.path == amount.field.path and "rounded to milli" in other.reading for other in siblings)

    def _is_added(self, amount: FieldAtPath) -> bool:
        return not self._tree.added_fields.isdisjoint((*amount.parents, amount.name))

    @cached_property
    def _all_fields(self) -> list[FieldAtPath]:
        return list_field_paths(self._tree.fact_schema)

    @cached_property
    def _amounts(self) -> list[FieldAtPath]:
        return [declared for declared in self._all_fields if declared.field.type in (QUANTITY, QUANTITIES)]


def _covers(first: FieldAtPath, second: FieldAtPath) -> bool:
    """Whether two fields have the same path, or the second is one entry of the first."""
    if first.field.type == second.field.type:
        return first.path == second.path
    return first.field.type == QUANTITIES and first.path == second.path[:-1]

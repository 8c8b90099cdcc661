"""Finds the other fields that change when an effect sets an amount, because they have the same place in the object.

    fill: pod.ownLimits["memory"]       # a folder declares `ownLimits` at spec.resources.limits

This also sets ``pod.resources.limits``, which validation reads, and makes ``pod.resources`` present.

Kubernetes' own rules set only the field that they name, so any other field at its place keeps what the author wrote.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache, cached_property

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.field_places import FieldName, FieldPlace, field_places
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY


class SharedPlaces:
    """Completes the effects of checked rules, and what these rules write."""

    def __init__(self, tree: PolicyTree) -> None:
        self._tree = tree
        self._sharing_fields = cache(self._list_sharing_fields)

    def completed(self, rule: CheckedRule) -> CheckedRule:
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
        """Return the fields at the place of a target, the main one first; none if only the target changes."""
        target: FieldName = effect.target.data
        fields = self._sharing_fields(target)
        is_main_field = fields[:1] == (target,)
        if is_main_field and not self._tree.adds_to_kubernetes(rule.rule_set, rule.rule):
            return ()
        return fields

    def _list_sharing_fields(self, target: FieldName) -> tuple[FieldName, ...]:
        own_places = [place for place in self._amounts if place.name == target]
        others = [other for place in own_places for other in self._find_other_amounts(place)]
        amounts = sorted((*own_places, *others), key=self._precedence)
        optional_facts = [fact for place in own_places for fact in self._find_optional_facts(place)]
        if not others and not optional_facts:
            return ()
        return tuple(dict.fromkeys(place.name for place in (*amounts, *optional_facts)))

    def _find_other_amounts(self, place: FieldPlace) -> Iterator[FieldPlace]:
        for other in self._amounts:
            is_same_place = other.input == place.input and (_covers(other, place) or _covers(place, other))
            if is_same_place and other is not place and not self._keeps_written_value(other):
                yield other

    def _find_optional_facts(self, place: FieldPlace) -> Iterator[FieldPlace]:
        """Yield the facts that are present wherever there is an amount, but that a rule does not pass to reach it."""
        for other in self._places:
            if other.input != place.input or not other.field.type.kind or other.name in place.parents:
                continue
            if other.field.optional and other.path == place.path[: len(other.path)]:
                yield other

    def _precedence(self, place: FieldPlace) -> tuple[bool, bool, bool, int]:
        """Sort the field first that validation reads and the verdict reports."""
        position = self._amounts.index(place)
        return self._keeps_written_value(place), self._is_added(place), not place.field.reported, position

    def _keeps_written_value(self, place: FieldPlace) -> bool:
        """Whether a field is like ``writtenLimits``: the twin of one that has its amounts as Kubernetes rounds them."""
        if place.field.reading or place.field.is_added:
            return False
        siblings = self._tree.fact_schema.kinds[place.kind].fields.values()
        return any(other.path == place.field.path and "rounded to milli" in other.reading for other in siblings)

    def _is_added(self, place: FieldPlace) -> bool:
        return not self._tree.added_fields.isdisjoint((*place.parents, place.name))

    @cached_property
    def _places(self) -> list[FieldPlace]:
        return field_places(self._tree.fact_schema)

    @cached_property
    def _amounts(self) -> list[FieldPlace]:
        return [place for place in self._places if place.field.type in (QUANTITY, QUANTITIES)]


def _covers(first: FieldPlace, second: FieldPlace) -> bool:
    """Whether two fields have the same path, or the second is one entry of the first."""
    if first.field.type == second.field.type:
        return first.path == second.path
    return first.field.type == QUANTITIES and first.path == second.path[:-1]

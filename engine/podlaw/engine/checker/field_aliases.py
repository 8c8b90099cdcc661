"""Finds the *aliases* of a field: the fields with the same path in the object, which change when an effect sets it.

    fill: pod.ownLimits["memory"]       # a folder declares `ownLimits` at spec.resources.limits

This also sets ``pod.resources.limits``, and makes ``pod.resources`` present. So the effect gets this list of the fields
that change, as ``Fill.shared``, which ``runtime/aliases.py`` follows:

    ("Resources", "limits")     the main field
    ("Pod", "ownLimits")        the other aliases, here only the target
    ("Pod", "resources")        the optional facts around them

The *main* field of a path is the one that validation reads and the verdict reports. Kubernetes' own rules set only that
field, so its aliases keep what the author wrote.
"""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache, cached_property

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.field_paths import FieldAtPath, FieldName, list_field_paths
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY


class FieldAliases:
    """Adds the aliases of their targets to the effects of checked rules."""

    def __init__(self, tree: PolicyTree) -> None:
        self._tree = tree
        self._aliases = cache(self._list_aliases)

    def add_to(self, rule: CheckedRule) -> CheckedRule:
        """Return a rule whose effects list all fields that they change, and whose ``writes`` include these."""
        cases = []
        writes = set(rule.writes)
        for case in rule.cases:
            effect = case.effect
            if not isinstance(effect, Fill):
                cases.append(case)
                continue

            changing_fields = self._list_changing_fields(effect.target.data, rule)
            cases.append(replace(case, effect=replace(effect, shared=changing_fields)))
            writes.update(changing_fields)
            if effect.within:  # `fill: pod.resources.limits["cpu"]` may create `resources`, so it writes that field too
                owner = effect.target.parts[0]  # `pod`
                writes.add((owner.type.name, effect.within))
        return replace(rule, cases=tuple(cases), writes=frozenset(writes))

    def _list_changing_fields(self, target: FieldName, rule: CheckedRule) -> tuple[FieldName, ...]:
        """Return the aliases of a target, or none if a rule of Kubernetes sets the main field."""
        fields = self._aliases(target)
        is_main_field = fields[:1] == (target,)
        if is_main_field and not self._tree.adds_to_kubernetes(rule.rule_set, rule.rule):
            return ()
        return fields

    def _list_aliases(self, target: FieldName) -> tuple[FieldName, ...]:
        """Return the list that the example above shows, or none if setting the target changes nothing else.

        A target can have several paths: ``Container.limits`` is in `spec.containers` and in `spec.initContainers`.
        """
        targets = [declared for declared in self._quantity_fields if declared.name == target]
        aliases = [alias for declared in targets for alias in self._find_aliases(declared)]
        enclosing_facts = [fact for declared in targets for fact in self._find_enclosing_facts(declared)]
        if not aliases and not enclosing_facts:
            return ()
        main_first = sorted((*targets, *aliases), key=self._precedence)
        return tuple(dict.fromkeys(declared.name for declared in (*main_first, *enclosing_facts)))

    def _find_aliases(self, target: FieldAtPath) -> Iterator[FieldAtPath]:
        """Yield the other fields at the path of a target, except for those that keep what the author wrote."""
        for other in self._quantity_fields:
            has_same_path = other.input == target.input and (_covers(other, target) or _covers(target, other))
            if has_same_path and other is not target and not self._keeps_written_value(other):
                yield other

    def _find_enclosing_facts(self, target: FieldAtPath) -> Iterator[FieldAtPath]:
        """Yield the optional facts that setting a target makes present, although the rule does not name them."""
        for other in self._all_fields:
            is_optional_fact = other.input == target.input and other.field.type.kind and other.field.optional
            if is_optional_fact and other.path == target.path[: len(other.path)] and other.name not in target.parents:
                yield other

    def _precedence(self, declared: FieldAtPath) -> tuple[bool, bool, bool, int]:
        """Return the sort key that puts the main field first. False sorts before true."""
        is_added = not self._tree.added_fields.isdisjoint((*declared.parents, declared.name))
        return (
            self._keeps_written_value(declared),  # `container.writtenLimits` comes after `container.limits`
            is_added,  # `pod.ownLimits`, which a folder adds, comes after `pod.resources.limits`
            not declared.field.reported,  # a field without `reported: true` comes after one with it
            self._quantity_fields.index(declared),  # otherwise, the order of the declarations decides
        )

    def _keeps_written_value(self, declared: FieldAtPath) -> bool:
        """Whether a field is there to keep what the author wrote.

        No key of ``facts.yaml`` says so. Such a field is recognized by a rounded field of its kind at the same path:

            writtenLimits: {type: quantities, path: resources.limits}
            limits:        {type: quantities, path: resources.limits, reading: rounded to milli}
        """
        if declared.field.reading or declared.field.is_added:
            return False
        siblings = self._tree.fact_schema.kinds[declared.kind].fields.values()
        return any(other.path == declared.field.path and "rounded to milli" in other.reading for other in siblings)

    @cached_property
    def _all_fields(self) -> list[FieldAtPath]:
        return list_field_paths(self._tree.fact_schema)

    @cached_property
    def _quantity_fields(self) -> list[FieldAtPath]:
        return [declared for declared in self._all_fields if declared.field.type in (QUANTITY, QUANTITIES)]


def _covers(first: FieldAtPath, second: FieldAtPath) -> bool:
    """Whether two fields have the same path, or the second is an entry of the first, as `limits.memory` is."""
    if first.field.type == second.field.type:
        return first.path == second.path
    return first.field.type == QUANTITIES and first.path == second.path[:-1]

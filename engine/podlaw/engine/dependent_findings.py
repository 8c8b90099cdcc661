"""Finds the findings that may depend on what some rules set, for a caller who cannot trust those rules."""

from collections.abc import Container, Mapping, Sequence
from functools import cache, cached_property
from typing import Any

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.compiler import lower_needed
from podlaw.engine.policy import Policy
from podlaw.engine.rule_influence import constant_key, find_influences, name_of
from podlaw.engine.runtime.influence import Influence
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.field_paths import list_field_paths
from podlaw.engine.verdict import Finding


class DependentFindings:
    """Analyses the rules that admit a new object in one minor version."""

    def __init__(self, policy: Policy, minor: str) -> None:
        self._policy = policy
        self._minor = minor
        self._schema = policy.outline.fact_schema
        self._fields = list_field_paths(self._schema)
        self._influences_of = cache(self._find_influences)

    def drop(self, findings: Sequence[Finding], rules: Container[str], inputs: Mapping[str, Any]) -> list[Finding]:
        """Return the findings that hold whatever the named rules set in these inputs."""
        if not findings:
            return []
        setters = (rule for rule in self._rules if rule.writes and name_of(rule) in rules)
        active = tuple(name_of(rule) for rule in setters if not self._is_idle_default(rule, inputs))
        influences = self._influences_of(active).values()
        return [finding for finding in findings if not any(one.reaches(finding, self._schema) for one in influences)]

    @cached_property
    def _rules(self) -> list[CheckedRule]:
        return lower_needed(self._policy.rules.tree, self._minor, None, self._policy.operations[0]).rules

    def _find_influences(self, names: tuple[str, ...]) -> dict[str, Influence]:
        return find_influences(self._rules, self._policy.rules.tree, lambda rule: name_of(rule) in names)

    def _is_idle_default(self, rule: CheckedRule, inputs: Mapping[str, Any]) -> bool:
        """Whether a rule only sets defaults for quantities that the object has everywhere."""
        for case in rule.cases:
            effect = case.effect
            if not isinstance(effect, Fill) or effect.kind not in ("fill", "copy") or effect.within:
                return False
            key = constant_key(effect.target)
            targets = [declared for declared in self._fields if declared.name == effect.target.data]
            if key is None or not targets:
                return False
            for target in targets:
                path_in_owner = target.field.path
                owners = _list_values(inputs, (target.input, *target.path[: -len(path_in_owner)]))
                if not all(_list_values(owner, (*path_in_owner, key)) for owner in owners):
                    return False
        return True


def _list_values(value: Any, path: tuple[str, ...]) -> list[Any]:
    """Return the values at a path. A list, even at its end, stands for its elements."""
    if isinstance(value, list | tuple):
        return [found for element in value for found in _list_values(element, path)]
    if not path:
        return [] if value is None else [value]
    return _list_values(value.get(path[0]), path[1:]) if isinstance(value, Mapping) else []

"""Adapts the inputs of a request to a policy that declares other ones than the shipped policy."""

from collections.abc import Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any

from podlaw.engine.runtime.fact_reader import RecordReader
from podlaw.engine.runtime.facts import Reading
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.outline import Outline
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.verdict import WARNING, Finding, Request, RuleReference

NOT_CHECKED = RuleReference("inputs", "", "not checked", 0, "", 0)

CONTEXT = frozenset({"operation", "namespace", "time", "user", "owner", "priorityClass"})
"""Inputs that callers add unasked, for house rules. Rules that lack them miss no check."""


class InputAdapter:
    """Lets callers send every input of the shipped policy to any policy."""

    def __init__(self, outline: Outline, is_subpolicy: bool) -> None:
        """Take the outline of the policy that answers."""
        self._outline = outline
        self._is_subpolicy = is_subpolicy
        self._declared = outline.fact_schema.inputs
        self._own = {unqualified(name): name for name in self._declared if unqualified(name) != name}

    def adapt(self, request: Request) -> tuple[Request, tuple[Finding, ...]]:
        """Return a request without the inputs that only the shipped policy has, and warnings about them.

        An input that neither has stays, and is reported when it is read.
        """
        if not self._own and request.inputs.keys() <= self._declared.keys():
            return request, ()
        inputs, warnings = self._with_own(request.inputs), []
        for name in sorted(inputs.keys() - self._declared.keys()):
            is_shipped = any(name in schema.inputs for schema in self._shipped)
            if is_shipped and _is_data(inputs.pop(name)) and name not in CONTEXT:
                message = f"{name}: not checked, because these rules lack this input; the shipped rules have it"
                warnings.append(
                    Finding(
                        WARNING,
                        message,
                        stage="",
                        message=message,
                        field="",
                        type="",
                        rule=NOT_CHECKED,
                        explanation={},
                        comparisons=(),
                        reported=False,
                    )
                )
        return replace(request, inputs=inputs), tuple(warnings)

    def _with_own(self, given: Mapping[str, Any]) -> dict[str, Any]:
        """Give a value to each input of its name that can read it; if none can, the folder's own reports why."""
        inputs = dict(given)
        for name, own in self._own.items():
            if name not in given or own in given:
                continue
            if not self._can_read(name, given[name]):
                inputs[own] = inputs.pop(name)
            elif self._can_read(own, given[name]):
                inputs[own] = given[name]
        return inputs

    def _can_read(self, name: str, value: Any) -> bool:
        reading = Reading()
        self._reader.read({name: value}, reading)
        return not reading.violations

    @cached_property
    def _reader(self) -> RecordReader:
        return RecordReader(self._outline.fact_schema, self._outline.policy.minors[0])

    @cached_property
    def _shipped(self) -> tuple[FactSchema, ...]:
        from podlaw.engine.loading.shipped_facts import shipped_facts

        return shipped_facts()[1:] if self._is_subpolicy else shipped_facts()[:1]


def _is_data(value: Any) -> bool:
    """Whether an input has content to check, unlike an empty one or a flag."""
    return bool(value) and not isinstance(value, bool)

"""Adapts the inputs of a request to a policy that declares other ones than the shipped policy.

For example, a copy of older rules may lack ``resourceQuotas``. A request with quotas is then evaluated without them,
and gets a warning that they were not checked.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import cached_property
from typing import Any

from podlaw.engine.runtime.fact_reader import RecordReader
from podlaw.engine.runtime.read_errors import ReadErrors
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.outline import Outline
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.verdict import Finding, Request, RuleReference, new_warning

NOT_CHECKED = RuleReference("inputs", "", "not checked", 0, "", 0)

CONTEXT = frozenset({"operation", "namespace", "time", "user", "owner", "priorityClass", "defaultStorageClass"})
"""Inputs that callers add in case house rules need them. They are dropped without a warning."""


class InputAdapter:
    """Lets callers send every input of the shipped policy to any policy."""

    def __init__(self, outline: Outline, is_subpolicy: bool) -> None:
        self._outline = outline
        self._is_subpolicy = is_subpolicy
        self._declared = outline.fact_schema.inputs
        self._qualified_names = {unqualified(name): name for name in self._declared if unqualified(name) != name}
        """The folder's inputs that got a prefix because a shipped input has their name, by that name."""

    def adapt(self, request: Request) -> tuple[Request, tuple[Finding, ...]]:
        """Return a request without the inputs that only the shipped policy has, and warnings about them.

        An input that neither has stays, and is reported when it is read.
        """
        if not self._qualified_names and request.inputs.keys() <= self._declared.keys():
            return request, ()

        inputs = self._resolve_clashes(request.inputs)
        warnings = []
        for name in sorted(inputs.keys() - self._declared.keys()):
            if any(name in schema.inputs for schema in self._shipped_schemas):
                dropped = inputs.pop(name)
                if _is_data(dropped) and name not in CONTEXT:
                    warnings.append(_make_warning(name))
        return replace(request, inputs=inputs), tuple(warnings)

    def _resolve_clashes(self, sent: Mapping[str, Any]) -> dict[str, Any]:
        """Where a shipped input and one of the folder share a name, pass the value to each that can read it."""
        inputs = dict(sent)
        for name, qualified in self._qualified_names.items():
            if name not in sent or qualified in sent:
                continue
            if not self._can_read(name, sent[name]):
                inputs[qualified] = inputs.pop(name)  # if neither can, the error is about the folder's input
            elif self._can_read(qualified, sent[name]):
                inputs[qualified] = sent[name]
        return inputs

    def _can_read(self, name: str, value: Any) -> bool:
        errors = ReadErrors()
        self._reader.read({name: value}, errors)
        return not errors.violations

    @cached_property
    def _reader(self) -> RecordReader:
        return RecordReader(self._outline.fact_schema, self._outline.policy.minors[0])

    @cached_property
    def _shipped_schemas(self) -> tuple[FactSchema, ...]:
        from podlaw.engine.loading.shipped_facts import shipped_facts

        schemas = shipped_facts()  # that of the main policy comes first
        return schemas[1:] if self._is_subpolicy else schemas[:1]


def _make_warning(input_name: str) -> Finding:
    message = f"{input_name}: not checked, because these rules lack this input; the shipped rules have it"
    return new_warning(message, NOT_CHECKED, explanation={})


def _is_data(value: Any) -> bool:
    """Whether an input has content to check, unlike an empty one or a flag."""
    return bool(value) and not isinstance(value, bool)

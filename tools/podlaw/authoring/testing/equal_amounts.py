"""Lets examples and tests compare quantities by value.

Results are compared as text. So if an author expects ``0.5`` and the result has ``500m``, the result first takes the
author's spelling. The types of the facts say what is a quantity: a label with the value ``500m`` stays as it is.
"""

from typing import Any

from podlaw.authoring.testing.example_paths import found_at, resolve_path
from podlaw.conformance.case_files.amounts import is_same_amount
from podlaw.engine.syntax.facts import FactSchema, Input
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY, Type
from podlaw.engine.values.own_names import resolved
from podlaw.engine.values.records import Record
from podlaw.engine.verdict import Verdict


class ActualValues(Record, frozen=True):
    """Reads values from a verdict, and spells each quantity like the expected one if the two are equal."""

    fact_schema: FactSchema
    verdict: Verdict
    pins_spelling: bool
    """Built-in examples and tests also check that a quantity is spelled as Kubernetes spells it."""

    def read_path(self, path: str, expected: Any) -> Any:
        """Return the value at a path of the verdict's objects, None if it is absent."""
        name, *steps = resolve_path(self.fact_schema, path)
        actual = found_at(self.fact_schema, self.verdict, path)
        return self._respell(actual, expected, self.fact_schema.inputs.get(name), steps)

    def read_conclusion(self, name: str, expected: Any) -> Any:
        """Return a conclusion, None if it is absent."""
        schema, conclusions = self.fact_schema, self.verdict.conclusions
        declarations = schema.notes | schema.memories | schema.conclusions
        declaration = declarations.get(resolved(name, declarations))
        return self._respell(conclusions.get(resolved(name, conclusions)), expected, declaration, [])

    def _respell(self, actual: Any, expected: Any, root: Input | None, steps: list[str]) -> Any:
        if self.pins_spelling or root is None:
            return actual
        if isinstance(actual, dict) and isinstance(expected, dict):
            return {key: self._respell(actual[key], expected.get(key), root, [*steps, key]) for key in actual}
        if isinstance(actual, list) and isinstance(expected, list) and len(actual) == len(expected):
            return [
                self._respell(item, expected[index], root, [*steps, str(index)]) for index, item in enumerate(actual)
            ]
        if is_same_amount(actual, expected) and self._is_quantity(root.type, steps):
            return str(expected)
        return actual

    def _is_quantity(self, type_: Type, steps: list[str]) -> bool:
        """Whether some keys and list indexes lead from a value of a type to a quantity."""
        if not steps:
            return type_ == QUANTITY
        if element := type_.of or type_.entry:
            return self._is_quantity(element, steps[1:])
        if not type_.kind:
            return type_ == QUANTITIES

        for field in self.fact_schema.kinds[type_.name].fields.values():
            path = list(field.path) or [field.name]  # a concluded fact has a field without a path under its name
            if steps[: len(path)] == path and self._is_quantity(field.type, steps[len(path) :]):
                return True
        return False

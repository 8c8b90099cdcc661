"""Collects the errors that are found while a request is read into facts."""

from collections.abc import Mapping
from typing import Any, NamedTuple

import msgspec

from podlaw.engine.errors import FieldViolation
from podlaw.engine.runtime.facts import FactRecord, Steps, format_steps
from podlaw.engine.values.variable_texts import VariableText, list_variable_texts


class RefusedQuantity(NamedTuple):
    """A quantity that Kubernetes cannot parse. These sort in the order of the object's text."""

    position: list[int]
    stage: str
    path: str
    message: str
    """What Kubernetes says."""
    summary: str


class OversizedField(NamedTuple):
    """A list or map with too many entries. It is read whole, and is an error only if rules read it."""

    kind: str
    path: str
    violation: FieldViolation


class ReadErrors(msgspec.Struct):
    """The errors in one request: invalid values, and quantities that Kubernetes rejects.

    In its methods, ``field_steps`` lead to a field within its fact. ``expected`` completes the message "must be ...".
    """

    invalid: dict[FieldViolation, None] = msgspec.field(default_factory=dict)
    """The invalid values, as an ordered set."""
    refused: list[RefusedQuantity] = msgspec.field(default_factory=list)
    refused_stage: str = ""
    """The stage that rejects a malformed quantity of the current input; "" if that makes the request invalid."""
    key_positions: dict[Steps, dict[str, int]] = msgspec.field(default_factory=dict)
    """The position of each key of a JSON object, by the object's path in the request."""
    oversized: tuple[OversizedField, ...] = ()
    steps: dict[FactRecord, Steps] = msgspec.field(default_factory=dict)
    """The steps to each fact within its object, once one is read field by field."""
    variables: tuple[VariableText, ...] = ()
    """The variables that take the place of a built-in field that is no text. Such a field stays empty."""

    def excuse_variables(self, inputs: Mapping[str, Any]) -> None:
        """Take back the errors about texts with variables, which can become a value of any type."""
        invalid_paths = {error.field for error in self.invalid}
        self.variables = tuple(text for text in list_variable_texts(dict(inputs)) if text.at in invalid_paths)
        excused = tuple(f"{text.at}." for text in self.variables)  # the fields within one are invalid too
        self.invalid = {error: None for error in self.invalid if not f"{error.field}.".startswith(excused)}

    @property
    def violations(self) -> list[FieldViolation]:
        """Return the invalid values; each is reported once, even if two facts read the same path."""
        return list(self.invalid)

    def wrong(self, path: str, expected: str, reason: str = "") -> None:
        """Record a value of the wrong type, or one that is too large."""
        self.invalid[FieldViolation(path, f"must be {expected}", reason)] = None

    def too_many(self, record: FactRecord, field_steps: Steps, expected: str) -> None:
        """Record a list or map with too many entries."""
        path = format_steps(field_steps)
        violation = FieldViolation(record.in_request(record.at((path,))), f"must be {expected}", "TOO_MANY")
        self.oversized += (OversizedField(record.kind, path, violation),)

    def refuse(self, record: FactRecord, field_steps: Steps, key: str | None, message: str, shown: str = "") -> None:
        """Record a quantity that Kubernetes rejects: a denial for some inputs, an invalid request for others.

        ``message`` is that of Kubernetes, and ``shown`` replaces it for people.
        """
        path = record.at((format_steps(field_steps),), key)
        problem = f"is not a quantity: {shown or message}"
        if not self.refused_stage:
            self.invalid[FieldViolation(record.in_request(path), problem)] = None
            return

        steps = self.steps.get(record, ()) + field_steps
        if key is not None:
            steps += (key,)
        position = self._locate_in_text(record, steps)
        self.refused.append(RefusedQuantity(position, self.refused_stage, path, message, f"{path} {problem}"))

    def _locate_in_text(self, record: FactRecord, steps: Steps) -> list[int]:
        """Return the position of a value on each level of its object: sorting by it gives the order of the text."""
        order = []
        value: Any = record.top.source if record.top else None
        for depth, step in enumerate(steps):
            if isinstance(step, int):
                order.append(step)
                value = value[step]
            elif not isinstance(value, dict) or step not in value:
                break
            else:
                path = record.root, *steps[:depth]
                if path not in self.key_positions:
                    self.key_positions[path] = {name: number for number, name in enumerate(value)}
                order.append(self.key_positions[path][step])
                value = value[step]
        return order

"""Reads and replaces single values in the inputs of a request."""

import copy
from collections.abc import Iterable, Iterator
from dataclasses import replace
from decimal import Decimal
from typing import Any

from podlaw.authoring.testing.example_inputs import put
from podlaw.engine.values.quantity import Quantity, QuantityError, parse
from podlaw.engine.verdict import Request

Steps = tuple[str, ...]
"""A path in the inputs of a request, such as ``("pod", "spec", "containers", "0")``."""


def changed(request: Request, steps: Steps, value: Any, bases: dict[str, Any]) -> Request:
    """Return a copy of a request with a value at a path; None removes what is there."""
    inputs = copy.deepcopy(dict(request.inputs))
    if value is None:
        _delete(inputs, steps)
    else:
        put(inputs, steps, value, bases)
    return replace(request, inputs=inputs)


def _delete(parent: Any, steps: Steps) -> None:
    key = int(steps[0]) if isinstance(parent, list) else steps[0]
    if len(steps) == 1:
        del parent[key]
    else:
        _delete(parent[key], steps[1:])


def leaves_of(value: Any, steps: Steps) -> Iterator[tuple[Steps, Any]]:
    """Yield every scalar in a JSON value, with its path."""
    if isinstance(value, dict | list):
        children = value.items() if isinstance(value, dict) else enumerate(value)
        for key, child in children:
            yield from leaves_of(child, (*steps, str(key)))
    else:
        yield steps, value


def quantity(value: Any) -> Quantity | None:
    """Return the amount that a value stands for, None for any other value."""
    if isinstance(value, bool) or not isinstance(value, str | int | Decimal):
        return None
    try:
        return parse(str(value))
    except QuantityError:
        return None


def parse_amounts(values: Iterable[Any]) -> set[Quantity]:
    """Return the amounts among some values."""
    return {amount for amount in map(quantity, values) if amount is not None}

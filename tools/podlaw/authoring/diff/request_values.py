"""Reads and replaces single values in the inputs of a request."""

import copy
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any

from podlaw.authoring.testing.example_inputs import put
from podlaw.engine.values.quantity import Quantity, try_parse
from podlaw.engine.verdict import Request
from podlaw.manifests.json_path import leaves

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


def leaves_of(value: Any) -> Iterator[tuple[Steps, Any]]:
    """Yield every scalar in a JSON value, with its path."""
    for path, leaf in leaves(value):
        yield tuple(map(str, path)), leaf


def parse_amounts(values: Iterable[Any]) -> set[Quantity]:
    """Return the amounts among some values."""
    return {amount for amount in map(try_parse, values) if amount is not None}

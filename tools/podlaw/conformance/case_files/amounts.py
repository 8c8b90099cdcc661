"""Knows where the answers of cases have quantities, so that these can be compared by value.

A *path* is the name of a facet and the keys below it. The items of a list have the path of the list.
"""

import re
from decimal import Decimal
from fractions import Fraction
from typing import Any, Final

from podlaw.engine.values.quantity import try_parse

Keys = tuple[str, ...]

_TOTAL_REQUESTS: Final = (("podRequests",), ("onNode", "requests"))
"""Here an amount of 0 equals none. Elsewhere, the two lead to different defaults, errors or limits."""

# These patterns match a path whose keys are joined by spaces.
_AMOUNT_LIST: Final = re.compile(
    r"podRequests|podLimits|limitRangerPodRequests|limitRangerPodLimits|emptyDirMemorySize|onNode memoryVolumes"
    r"|(admission|limitRangerInject) resources (pod|containers .*|initContainers .*) (requests|limits)"
    r"|onNode (containers .* )?(requests|limits)"
)
_SINGLE_AMOUNT: Final = re.compile(r"onNode storageBudget|thresholds (value|minReclaim) quantity|defaults spec.*")


def is_amount_list(path: Keys) -> bool:
    """Whether the object at a path has a quantity for each resource or volume."""
    return bool(_AMOUNT_LIST.fullmatch(" ".join(path)))


def spelled_as_recorded(path: Keys, recorded: Any, answered: Any) -> Any:
    """Return a copy of an answer in which each amount with the recorded value also has the recorded spelling."""
    if isinstance(recorded, list) and isinstance(answered, list) and len(recorded) == len(answered):
        return [spelled_as_recorded(path, *pair) for pair in zip(recorded, answered, strict=True)]

    if isinstance(recorded, dict) and isinstance(answered, dict):
        if path in _TOTAL_REQUESTS:
            answered = _with_recorded_zeros(recorded, answered)
        return {key: spelled_as_recorded((*path, key), recorded.get(key), value) for key, value in answered.items()}

    is_amount = is_amount_list(path[:-1]) or _SINGLE_AMOUNT.fullmatch(" ".join(path))
    return recorded if is_amount and is_same_amount(recorded, answered) else answered


def is_same_amount(first: Any, second: Any) -> bool:
    """Whether both are quantities or numbers, and have the same value."""
    value = _value_of(first)
    return value is not None and value == _value_of(second)


def _with_recorded_zeros(recorded: dict[str, Any], answered: dict[str, Any]) -> dict[str, Any]:
    """Return the answered amounts without the zeros that were not recorded, and with those that they leave out."""
    zeros = {resource: amount for resource, amount in recorded.items() if _value_of(amount) == 0}
    kept = {resource: amount for resource, amount in answered.items() if resource in recorded or _value_of(amount) != 0}
    return zeros | kept


def _value_of(amount: Any) -> Fraction | Decimal | None:
    """Return the exact value of a quantity or a JSON number, None for anything else."""
    if isinstance(amount, str):
        quantity = try_parse(amount)
        return None if quantity is None else quantity.exact
    if isinstance(amount, bool) or not isinstance(amount, int | float | Decimal):
        return None
    return Decimal(str(amount))

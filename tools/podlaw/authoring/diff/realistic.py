"""Gives a generated request amounts that people would write.

A counter-example may request 1 byte of memory with a limit of 2. If 100Mi and 200Mi show the same, these are used.
"""

from collections.abc import Callable, Iterator, Mapping
from typing import Final

from podlaw.authoring.diff.request_values import Steps, changed, leaves_of
from podlaw.engine.values.quantity import Quantity, parse, try_parse
from podlaw.engine.verdict import Request

_USUAL: Final = {"bytes": ("16Mi", "256Mi", "1Gi", "8Gi", "1Ti"), "cpus": ("10m", "100m", "1", "4", "256")}
"""By unit: the smallest realistic amount, some typical ones, and the largest."""
_SCALES: Final = {"bytes": ((100, "Mi"), (1000, "Mi"), (100_000, "Mi")), "cpus": ((100_000, "m"),)}
"""By unit: the ways to enlarge a small amount. ``(100, "Mi")`` turns 2 into 200Mi."""
_LARGEST_TO_SCALE: Final = parse("999")


def realistic(request: Request, unit_of: Mapping[str, str], holds: Callable[[Request], bool]) -> Request:
    """Return the request with realistic amounts, as far as a condition still holds with them."""
    for unit, (_, *typical, _) in _USUAL.items():
        resources = {name for name in unit_of if unit_of[name] == unit}
        # Scale all amounts together if possible, then replace the remaining ones singly.
        if _find_unrealistic(request, resources, unit):
            request = next(filter(holds, _scale_up(request, resources, unit)), request)
        for steps in _find_unrealistic(request, resources, unit):
            request = next(filter(holds, [changed(request, steps, text, {}) for text in typical]), request)
    return request


def _find_amounts(request: Request, resources: set[str]) -> dict[Steps, Quantity]:
    amounts = {steps: try_parse(value) for steps, value in leaves_of(request.inputs) if steps[-1] in resources}
    return {steps: amount for steps, amount in amounts.items() if amount is not None}


def _find_unrealistic(request: Request, resources: set[str], unit: str) -> list[Steps]:
    least, *_, most = map(parse, _USUAL[unit])
    return [steps for steps, amount in _find_amounts(request, resources).items() if not least <= amount <= most]


def _scale_up(request: Request, resources: set[str], unit: str) -> Iterator[Request]:
    """Yield the request with all small amounts multiplied alike, which keeps their ratios.

    A scale is used only if it gives whole numbers, and leaves fewer unrealistic amounts.
    """
    amounts = _find_amounts(request, resources)
    small = {steps: amount for steps, amount in amounts.items() if amount <= _LARGEST_TO_SCALE}
    for factor, suffix in _SCALES[unit]:
        numbers = {steps: amount.exact * factor for steps, amount in small.items()}
        if all(number == int(number) for number in numbers.values()):
            scaled = request
            for steps, number in numbers.items():
                scaled = changed(scaled, steps, f"{int(number)}{suffix}" if number else "0", {})
            if len(_find_unrealistic(scaled, resources, unit)) < len(_find_unrealistic(request, resources, unit)):
                yield scaled

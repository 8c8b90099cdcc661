"""Writes an amount in the units that its author uses.

If the author wrote ``1Gi``, then ``2048Mi`` becomes ``2Gi``. If the author wrote ``0.5Gi``, ``1536Mi`` becomes
``1.5Gi``.
"""

from collections.abc import Callable, Iterable
from decimal import Decimal
from fractions import Fraction
from typing import Final

from podlaw.analysis.exact_sizes import exact_size
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import parse
from podlaw.engine.values.scaling import THREE_DIGITS

Rounding = Callable[[Fraction], int]

_BINARY: Final = ("Ei", "Pi", "Ti", "Gi", "Mi", "Ki", "")
_DECIMAL: Final = ("E", "P", "T", "G", "M", "k", "", "m")
_UNITS: Final = {suffix: parse(f"1{suffix}").exact for suffix in (*_BINARY, *_DECIMAL)}
_SMALLEST_SIZE: Final = 100_000
"""An amount of at least this is a number of bytes, which nobody means to write in thousandths."""


def shows_unit(sample: str) -> bool:
    """Whether an amount shows which unit its author uses. A 0 is the same in all units."""
    quantity = quantity_of(sample)
    return quantity is not None and quantity.sign != 0


def in_units_of(text: str, samples: Iterable[str], rounding: Rounding | None = None) -> str:
    """Return an amount in the largest unit of some samples, or in the next smaller one that gives a whole number.

    ``rounding`` may change it by less than 1 %. Without it, the amount stays as it is if it would get hard to read.
    """
    text = exact_size(text)
    quantity = quantity_of(text)
    by_suffix = {sample.lstrip("+-.0123456789"): sample for sample in samples if shows_unit(sample)}
    largest = max(by_suffix.keys() & _UNITS, key=_UNITS.__getitem__, default=None)
    if quantity is None or quantity.sign <= 0 or largest is None:
        return text
    if largest == "m" and quantity.exact >= _SMALLEST_SIZE:  # the API server stores 1.2Gi as 1288490188800m
        largest = _BINARY[0]

    suffixes = _BINARY if largest.endswith("i") else _DECIMAL
    for suffix in suffixes[suffixes.index(largest) :]:
        number = quantity.exact / _UNITS[suffix]
        if number.denominator == 1:
            return f"{number}{suffix}"
        # Up to three decimals are fine in a unit in which the author uses decimals.
        if "." in by_suffix.get(suffix, "") and (number * 1000).denominator == 1:
            return f"{Decimal(number.numerator) / number.denominator}{suffix}"
        if number >= THREE_DIGITS:
            return f"{rounding(number)}{suffix}" if rounding else text
    return text


def in_authors_units(
    value: str, rounding: Rounding | None, *, in_manifest: list[str], effective: list[str], in_other_objects: list[str]
) -> str:
    """Write the new value of a request or limit like the existing ones, preferably like those in the manifest.

    If the manifest has the request 0.5, a new limit of 500m becomes 0.5 too. Beside 512Mi, 1Gi becomes 1024Mi.
    Only a computed value is rounded, never one that somebody wrote.
    """
    if equal := _find_equal(value, in_manifest):
        return exact_size(equal)

    samples = list(filter(shows_unit, in_manifest)) or [*effective, *in_other_objects]
    if equal := _find_equal(value, [*in_other_objects, *effective]):
        return in_units_of(equal, samples)
    return in_units_of(value, samples, rounding)


def _find_equal(value: str, others: list[str]) -> str:
    """Return the first text with the same quantity, such as "0.5" for "500m", or "" if there is none."""
    quantity = quantity_of(value)
    return next((other for other in others if quantity_of(other) == quantity), "")

"""Spells sizes and counts for people; rules and commands use the same spelling."""

import math
from collections.abc import Callable
from fractions import Fraction
from typing import Final

_STEP: Final = 1024
_UNITS: Final = ("Ki", "Mi", "Gi", "Ti", "Pi", "Ei")
BYTE_FORMATS: Final[dict[str, Callable[[Fraction], int]]] = {
    "bytes": lambda number: math.floor(number + Fraction(1, 2)),
    "bytes rounded up": math.ceil,
    "bytes rounded down": math.floor,
}
"""The formats of messages for sizes, each with its way to round."""


def plural(count: int, noun: str) -> str:
    """Return a count with its noun: `1 byte`, `2 bytes`."""
    return f"{count} {noun}" if count == 1 else f"{count} {noun}s"


def in_bytes(size: int | Fraction, form: str = "bytes") -> str:
    """Return a size in the largest binary unit that it reaches, with at most one decimal: `1.5Gi`."""
    rounded, size = BYTE_FORMATS[form], Fraction(size)
    if abs(size) < _STEP:
        return plural(rounded(size), "byte")
    for power, unit in enumerate(_UNITS, 1):
        tenths = rounded(size * 10 / _STEP**power)
        if abs(tenths) < 10 * _STEP or unit == _UNITS[-1]:
            break
    whole, tenth = divmod(abs(tenths), 10)
    return f"{'-' if tenths < 0 else ''}{whole}{f'.{tenth}' if tenth else ''}{unit}"

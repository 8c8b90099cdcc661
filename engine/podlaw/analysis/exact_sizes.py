"""Finds the size that somebody wrote, where Kubernetes has stored thousandths of a byte: 1.2Gi for 1288490188800m."""

import math
import re
from decimal import Decimal
from fractions import Fraction
from typing import Final

_THOUSANDTHS: Final = re.compile(r"([0-9]{10,18})m")
_UNITS: Final = {"Ti": 1000 * 2**40, "Gi": 1000 * 2**30, "Mi": 1000 * 2**20}
"""The size of each unit in thousandths of a byte."""
_STEPS: Final = 10_000
"""Into how many steps four decimals divide a unit."""


def exact_size(amount: str) -> str:
    """Return such a size with a binary unit if that gives the same quantity, and any other amount as it is."""
    match = _THOUSANDTHS.fullmatch(amount)
    if match is None:
        return amount

    size = int(match[1])
    spellings = []
    for name, unit in _UNITS.items():
        steps = size * _STEPS // unit
        if math.ceil(Fraction(steps * unit, _STEPS)) == size:  # Kubernetes rounds up to thousandths
            spellings.append(f"{Decimal(steps) / _STEPS:f}{name}")
    return min(spellings, key=len, default=amount)

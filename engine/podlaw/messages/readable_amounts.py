"""Spells a size as people write it, where Kubernetes prints thousandths of a byte: 1.2Gi for 1288490188800m.

This is only for podlaw's own words. Kubernetes' messages, and the amounts that programs read, stay as they are.
"""

import re
from decimal import Decimal
from typing import Final

_THOUSANDTHS: Final = re.compile(r"(?<![\w./-])([0-9]{10,18})m(?![\w/-])")
_UNITS: Final = {"Ti": 1000 * 2**40, "Gi": 1000 * 2**30, "Mi": 1000 * 2**20}
"""The size of each unit in thousandths of a byte."""
_STEPS: Final = 10_000
"""Into how many steps four decimals divide a unit."""


def readable_sizes(text: str) -> str:
    """Return an amount, or a text with amounts, in which such sizes have a binary unit."""
    return _THOUSANDTHS.sub(_respell, text)


def _respell(match: re.Match[str]) -> str:
    size = int(match[1])
    if size < _UNITS["Mi"]:
        return match[0]

    spellings = []
    for name, unit in _UNITS.items():
        steps = size * _STEPS // unit
        if _divide_up(steps * unit, _STEPS) == size:  # Kubernetes rounds up to thousandths
            spellings.append(f"{Decimal(steps) / _STEPS:f}{name}")
    if spellings:
        return min(spellings, key=len)

    tenths = _divide_up(size * 10, _UNITS["Mi"])  # such as the sum of 1.2Gi and 100M
    return f"about {Decimal(tenths) / 10:f}Mi"


def _divide_up(dividend: int, divisor: int) -> int:
    return -(-dividend // divisor)

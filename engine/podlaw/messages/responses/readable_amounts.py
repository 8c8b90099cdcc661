"""Spells a size as people write it, where Kubernetes prints thousandths of a byte: 1.2Gi for 1288490188800m.

This is only for podlaw's own words. Kubernetes' messages, and the amounts that programs read, stay as they are.
"""

import math
import re
from decimal import Decimal
from fractions import Fraction
from typing import Final

from podlaw.analysis.exact_sizes import exact_size

_THOUSANDTHS: Final = re.compile(r"(?<![\w./-])([0-9]{10,18})m(?![\w/-])")
_MEBIBYTE: Final = 1000 * 2**20
"""In thousandths of a byte."""


def readable_sizes(text: str) -> str:
    """Return an amount, or a text with amounts, in which such sizes have a binary unit."""
    return _THOUSANDTHS.sub(_respell, text)


def _respell(match: re.Match[str]) -> str:
    size = int(match[1])
    if size < _MEBIBYTE:
        return match[0]

    exact = exact_size(match[0])
    if exact != match[0]:
        return exact

    tenths = math.ceil(Fraction(size * 10, _MEBIBYTE))  # such as the sum of 1.2Gi and 100M
    return f"about {Decimal(tenths) / 10:f}Mi"

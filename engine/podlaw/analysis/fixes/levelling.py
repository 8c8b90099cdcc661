"""Distributes a total over amounts: cuts or raises them to one level, so that their sum is the total."""

from collections.abc import Sequence
from fractions import Fraction
from math import ceil, floor
from typing import Final

from podlaw.engine.values.quantity.quantity import Quantity

_UNITS: Final = {
    **{f"{prefix}i": Fraction(1024**power) for power, prefix in reversed(list(enumerate("KMGTPE", 1)))},
    "": Fraction(1),
    "m": Fraction(1, 1000),
}
_LEAST_DIGITS: Final = 100
"""An amount that is not a whole number of any unit is written in one that leaves three digits, if there is one."""


def level(amounts: Sequence[Quantity | None], total: Quantity, *, is_upper: bool) -> str:
    """Return the level that brings the sum of amounts to a total, "" if there is none.

    Amounts above it are cut to it or, without ``is_upper``, those below it are raised; an absent amount becomes the
    level.
    """
    known = sorted((one.exact for one in amounts if one is not None), reverse=not is_upper)
    left, rest = total.exact, len(amounts)
    for amount in known:
        share = left / rest
        if (amount > share) if is_upper else (amount < share):
            break
        left, rest = left - amount, rest - 1
    return _text(left / rest, is_upper=is_upper) if rest and left > 0 else ""


def _text(amount: Fraction, *, is_upper: bool) -> str:
    """Return a short text for roughly an amount: rounded down with ``is_upper``, else up; "" if nothing is left."""
    rounded = floor if is_upper else ceil
    for suffix, unit in _UNITS.items():
        number = amount / unit
        if number.denominator == 1 or number >= _LEAST_DIGITS:
            return f"{rounded(number)}{suffix}"
    thousandths = rounded(amount * 1000)
    return f"{thousandths}m" if thousandths else ""

"""Distributes a total over amounts: cuts or raises them to one level, so that their sum is the total.

To bring 1, 4 and 6 down to a total of 7, the level is 3: they become 1, 3 and 3.
"""

from collections.abc import Sequence
from fractions import Fraction
from math import ceil, floor
from typing import Final

from podlaw.engine.values.quantity.quantity import Quantity
from podlaw.engine.values.scaling import THREE_DIGITS

_UNITS: Final = {
    **{f"{prefix}i": Fraction(1024**power) for power, prefix in reversed(list(enumerate("KMGTPE", 1)))},
    "": Fraction(1),
    "m": Fraction(1, 1000),
}
"""An amount that is not a whole number of any of these is written in one that leaves three digits, if there is one."""


def level(amounts: Sequence[Quantity | None], total: Quantity, *, is_upper: bool) -> str:
    """Return the level that brings the sum of amounts to a total, "" if there is none.

    Amounts above it are cut to it or, without ``is_upper``, those below it are raised; an absent amount becomes the
    level.
    """
    present = sorted((amount.exact for amount in amounts if amount is not None), reverse=not is_upper)
    remainder = total.exact
    sharers = len(amounts)

    # An amount that is within its share stays as it is, and the others share the remainder.
    for amount in present:
        share = remainder / sharers
        must_move = amount > share if is_upper else amount < share
        if must_move:
            break
        remainder -= amount
        sharers -= 1

    if not sharers or remainder <= 0:
        return ""
    return _format_rounded(remainder / sharers, is_upper=is_upper)


def _format_rounded(amount: Fraction, *, is_upper: bool) -> str:
    """Return a short text for roughly an amount: rounded down with ``is_upper``, else up; "" if nothing is left."""
    rounded = floor if is_upper else ceil
    for suffix, unit in _UNITS.items():
        number = amount / unit
        if number.denominator == 1 or number >= THREE_DIGITS:
            return f"{rounded(number)}{suffix}"
    thousandths = rounded(amount * 1000)
    return f"{thousandths}m" if thousandths else ""

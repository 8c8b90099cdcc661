"""Multiplies and divides a quantity by a number; the result is an amount that its author could have written."""

from fractions import Fraction
from math import ceil
from typing import Final

from podlaw.engine.values.quantity import Notation, Quantity, parse
from podlaw.engine.values.resource_lists import product

_BINARY: Final = tuple(parse(f"1{suffix}") for suffix in ("Ei", "Pi", "Ti", "Gi", "Mi", "Ki", ""))
_DECIMAL: Final = tuple(parse(f"1{suffix}") for suffix in ("E", "P", "T", "G", "M", "k", "", "m"))
THREE_DIGITS: Final = 100
"""From this number of units on, rounding to whole ones changes an amount by less than 1 %."""


def units_of(amount: Quantity) -> tuple[Quantity, ...]:
    """Return the largest unit of its notation in which an amount is whole, and all smaller units."""
    units = _BINARY if amount.notation is Notation.BINARY else _DECIMAL
    return next((units[index:] for index, unit in enumerate(units) if amount.exact % unit.exact == 0), units[-1:])


def scaled(amount: Quantity, factor: int | Fraction | Quantity) -> Quantity:
    """Multiply an amount, and round the product away from zero to a number that is easy to read.

    It is rounded to the largest of :func:`units_of` in which it is whole or has at least three digits: ``1Gi`` times
    0.9 is ``922Mi``.
    """
    number = factor.exact if isinstance(factor, Quantity) else factor
    if number.denominator == 1:
        return product(amount, int(number))

    exact = amount.exact * number
    units = units_of(amount)
    fitting = (unit for unit in units if exact % unit.exact == 0 or abs(exact) >= THREE_DIGITS * unit.exact)
    unit = next(fitting, units[-1])
    count = ceil(abs(exact) / unit.exact)
    return product(unit, -count if exact < 0 else count)


def divided(amount: Quantity, divisor: int | Fraction) -> Quantity | None:
    """Return a quotient, rounded as a product is; absent for a zero divisor."""
    return scaled(amount, 1 / Fraction(divisor)) if divisor else None

"""Converts integers of any length to decimal digits and back.

Python limits the length of such conversions (a user can lower the limit to 640 digits), but not those of `Decimal`.
"""

from decimal import Decimal
from typing import Final

_LONG: Final = 10**512


def power_of_ten(exponent: int) -> int:
    """Return 10^`exponent`, for an exponent that is not negative."""
    power: int = 10**exponent
    return power


def divided_away(number: int, power: int) -> int:
    """Return `number` / 10^`power` rounded away from zero.

    A huge `power` costs nothing: if the divisor is clearly larger than `number`, it is never computed.
    """
    if number.bit_length() <= 3 * power:  # abs(number) < 8^power, so the result is just the sign
        return (number > 0) - (number < 0)
    divisor = power_of_ten(power)
    return -(number // -divisor) if number > 0 else number // divisor


def from_digits(text: str) -> int:
    """Return the number that the ASCII digits `text` represent; the empty text is 0."""
    return int(Decimal(text or "0"))


def to_digits(number: int) -> str:
    """Return the decimal digits of a number, with its sign if it is negative."""
    return str(number if -_LONG < number < _LONG else Decimal(number))

"""32-bit floats as Go parses and rounds them (``strconv.ParseFloat(text, 32)``)."""

import math
import re
import struct
from decimal import Decimal
from fractions import Fraction
from typing import Final

_DIGITS: Final = "[0-9](?:_?[0-9])*"
_HEX: Final = "[0-9a-f](?:_?[0-9a-f])*"
_DECIMAL: Final = rf"[+-]?(?:{_DIGITS}(?:\.(?:{_DIGITS})?)?|\.{_DIGITS})(?:e[+-]?{_DIGITS})?"
_HEXADECIMAL: Final = rf"[+-]?0x(?:_?{_HEX}(?:\.(?:{_HEX})?)?|\.{_HEX})p[+-]?{_DIGITS}"
_SPECIAL: Final = "[+-]?(?:inf|infinity)|nan"

SYNTAX: Final = "invalid syntax"
RANGE: Final = "value out of range"


def float32_of(text: str) -> float | None:
    """Return the 32-bit float nearest to a Go literal; absent if the text is none, infinite if it is too large."""
    literal = text.lower() if text.isascii() else ""
    if re.fullmatch(_HEXADECIMAL, literal):
        return _parse_hexadecimal(literal.replace("_", ""))
    if re.fullmatch(_SPECIAL, literal):
        return float(literal)
    if not re.fullmatch(_DECIMAL, literal):
        return None
    number = float(literal)
    # Exact numbers are made only within the range of float64: far beyond it, they would be too long.
    return _round_exactly(number, Fraction(Decimal(literal))) if number and math.isfinite(number) else number


def float32_error(text: str) -> str:
    """Return Go's reason for rejecting a text as a 32-bit float, "" if it is valid."""
    number = float32_of(text)
    if number is None:
        return SYNTAX
    return RANGE if math.isinf(number) and not re.fullmatch(_SPECIAL, text.lower()) else ""


def as_float32(number: float) -> float:
    """Return the 32-bit float nearest to a float64."""
    try:
        return float(struct.unpack("<f", struct.pack("<f", number))[0])
    except OverflowError:
        return math.copysign(math.inf, number)


def _parse_hexadecimal(literal: str) -> float:
    try:
        number = float.fromhex(literal)
    except OverflowError:
        return -math.inf if literal[0] == "-" else math.inf
    if not number:
        return number

    mantissa, _, exponent = literal.partition("p")
    whole, _, fraction = mantissa.partition(".")
    power = int(Decimal(exponent)) - 4 * len(fraction)  # a hexadecimal digit has four bits
    return _round_exactly(number, int(whole + fraction, 16) * Fraction(2) ** power)


def _round_exactly(number: float, exact: Fraction) -> float:
    """Return the 32-bit float nearest to an exact number, of which ``number`` is the nearest float64.

    Rounding twice can go wrong at a tie. So an inexact float64 is first "rounded to odd", which is never a tie.
    """
    is_odd = struct.pack("<d", number)[0] & 1  # the last bit of the mantissa
    if exact != number and not is_odd:
        number = math.nextafter(number, math.inf if exact > number else -math.inf)
    return as_float32(number)

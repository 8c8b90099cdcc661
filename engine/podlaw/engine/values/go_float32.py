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
        return _hexadecimal(literal.replace("_", ""))
    if re.fullmatch(_SPECIAL, literal):
        return float(literal)
    if not re.fullmatch(_DECIMAL, literal):
        return None
    number = float(literal)
    # Exact numbers are made only within the range of float64: far beyond it, they would be too long.
    return _rounded(number, Fraction(Decimal(literal))) if number and math.isfinite(number) else number


def float32_error(text: str) -> str:
    """Return Go's reason for rejecting a text as a 32-bit float, "" if it is valid."""
    found = float32_of(text)
    if found is None:
        return SYNTAX
    return RANGE if math.isinf(found) and not re.fullmatch(_SPECIAL, text.lower()) else ""


def as_float32(number: float) -> float:
    """Return the 32-bit float nearest to a float64."""
    try:
        return float(struct.unpack("<f", struct.pack("<f", number))[0])
    except OverflowError:
        return math.copysign(math.inf, number)


def _hexadecimal(literal: str) -> float:
    try:
        number = float.fromhex(literal)
    except OverflowError:
        return -math.inf if literal[0] == "-" else math.inf
    mantissa, _, exponent = literal.partition("p")
    whole, _, fraction = mantissa.partition(".")
    power = int(Decimal(exponent)) - 4 * len(fraction) if number else 0
    return _rounded(number, int(whole + fraction, 16) * Fraction(2) ** power) if number else number


def _rounded(number: float, exact: Fraction) -> float:
    """Return the 32-bit float nearest to an exact number, of which ``number`` is the nearest float64.

    To round twice gives the right result if the first one is odd whenever it is not exact.
    """
    is_odd = struct.pack("<d", number)[0] & 1
    if exact != number and not is_odd:
        number = math.nextafter(number, math.inf if exact > number else -math.inf)
    return as_float32(number)

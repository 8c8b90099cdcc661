"""Parses the text of quantities, such as `500m`, `2Gi` or `1e3`, as Kubernetes' `ParseQuantity` does."""

import enum
import re
from typing import Final, NamedTuple

from podlaw.engine.values.quantity.digits import divided_away, from_digits, power_of_ten

MAX_TEXT_LENGTH: Final = 4096
"""The longest text that is read, in characters; a longer one is rejected even if it is well formed."""

MAX_EXPONENT: Final = 10_000
"""The largest exponent, with either sign, that is read in exponent notation; others are rejected."""

WRONG_SHAPE: Final = "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
WRONG_SUFFIX: Final = "unable to parse quantity's suffix"
WRONG_NUMBER: Final = "unable to parse numeric part of quantity"

MAX_INT64: Final = 2**63 - 1
FINEST: Final = -9
"""Exponent of the finest amount there is, one billionth."""

_MAX_DECIMAL_DIGITS: Final = 18
# All parts are possessive, so the pattern never backtracks: a hostile text costs one pass.
_SHAPE: Final = re.compile(r"([+-]?+)([0-9]*+)(?>(?:\.([0-9]*+))?)([eEinumkKMGTP]*+[+-]?+[0-9]*+)")
_EXPONENT: Final = re.compile(r"[eE]([+-]?+)0*+([0-9]*+)(?<=[0-9])")


class QuantityError(ValueError):
    """A text is no quantity; the message is exactly that of Kubernetes."""


class QuantityTooLarge(QuantityError):
    """A text that Kubernetes may accept would take too much work here; the message is our own."""


class Notation(enum.Enum):
    """How a quantity is written; the values are Kubernetes' names for its formats."""

    DECIMAL = "DecimalSI"
    BINARY = "BinarySI"
    EXPONENT = "DecimalExponent"


DECIMAL_SUFFIXES: Final = {-9: "n", -6: "u", -3: "m", 0: "", 3: "k", 6: "M", 9: "G", 12: "T", 15: "P", 18: "E"}
BINARY_SUFFIXES: Final = ("", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei")

_DECIMAL_POWERS: Final = {suffix: power for power, suffix in DECIMAL_SUFFIXES.items()}
_BINARY_POWERS: Final = {suffix: 10 * index for index, suffix in enumerate(BINARY_SUFFIXES) if suffix}


class ParsedQuantity(NamedTuple):
    """A text as read: the amount is `mantissa` * 10^`exponent`, written in `notation`.

    `scale` is the exponent at which Kubernetes stores the amount; it is never above `exponent` unless the amount is 0.
    `is_big` says that it is stored as a decimal of any length (BIG), not as an int64.
    `kept` is the original text if Kubernetes prints that instead of the canonical one, else empty.
    """

    mantissa: int
    exponent: int
    scale: int
    is_big: bool
    notation: Notation
    kept: str


def read(text: str, *, bounded: bool = True) -> ParsedQuantity:
    """Return the parts of the quantity `text`; blanks are not removed.

    `bounded=False` lifts the limits on length and exponent, for a text that was created here.

    Raises QuantityError with Kubernetes' message, QuantityTooLarge beyond MAX_TEXT_LENGTH and MAX_EXPONENT.
    """
    match = _SHAPE.fullmatch(text)
    if match is None or not text:
        raise QuantityError(WRONG_SHAPE)
    sign, whole, fraction, suffix = match.groups(default="")
    negative = sign == "-"

    binary_power = _BINARY_POWERS.get(suffix)
    if binary_power is None:
        notation, power = _read_decimal_suffix(suffix, bounded=bounded)
    else:
        notation = Notation.BINARY
        power = 0
    if bounded and len(text) > MAX_TEXT_LENGTH:
        raise QuantityTooLarge(f"quantity of {len(text)} characters: more than {MAX_TEXT_LENGTH} are not read")

    # Kubernetes uses 64 bits if the number of digits shows that the amount fits. It then keeps the text, if a quick
    # test takes that for the canonical one.
    digits = (whole.lstrip("0") or "0") + fraction
    exponent = power - len(fraction)
    if binary_power is None:
        if len(digits) <= _MAX_DECIMAL_DIGITS and exponent >= FINEST:
            looks_canonical = exponent % 3 == 0 and digits[0] != "0" and not digits.endswith("000")
            kept = text if looks_canonical else ""
            number = -int(digits) if negative else int(digits)
            return ParsedQuantity(number, exponent, exponent, False, notation, kept)
    elif not fraction and len(digits) <= 14 - 3 * binary_power // 10:  # each factor of 1024 takes three digits
        number = int(digits)
        kept = text if number % 8 else ""
        amount = -(number << binary_power) if negative else number << binary_power
        return ParsedQuantity(amount, 0, 0, False, notation, kept)

    if not whole and not fraction:
        raise QuantityError(WRONG_NUMBER)
    return _make_big(from_digits(digits) << (binary_power or 0), exponent, notation, negative=negative)


def _read_decimal_suffix(suffix: str, *, bounded: bool) -> tuple[Notation, int]:
    """Return notation and power of ten of a suffix that is not binary."""
    power = _DECIMAL_POWERS.get(suffix)
    if power is not None:
        return Notation.DECIMAL, power
    match = _EXPONENT.fullmatch(suffix)
    if match is None:
        raise QuantityError(WRONG_SUFFIX)
    sign, digits = match.groups()
    if bounded and (len(digits) > len(str(MAX_EXPONENT)) or int(digits or "0") > MAX_EXPONENT):
        raise QuantityTooLarge(f"quantity with an exponent outside -{MAX_EXPONENT} .. {MAX_EXPONENT} is not read")
    return Notation.EXPONENT, int(sign + (digits or "0"))


def _make_big(magnitude: int, exponent: int, notation: Notation, *, negative: bool) -> ParsedQuantity:
    """Return the amount `magnitude` * 10^`exponent` in the BIG representation."""
    if magnitude == 0:
        return ParsedQuantity(0, 0, exponent, True, notation, "")

    # Kubernetes rounds up to billionths.
    if exponent < FINEST:
        magnitude = divided_away(magnitude, FINEST - exponent)
        exponent = FINEST
    scale = FINEST

    # It also caps a binary amount at the largest int64, and prints one below 1 in decimal notation.
    if notation is Notation.BINARY:
        unit = power_of_ten(-exponent)
        if magnitude > MAX_INT64 * unit:
            magnitude, exponent, scale = MAX_INT64, 0, 0
        elif magnitude < unit:
            notation = Notation.DECIMAL
    return ParsedQuantity(-magnitude if negative else magnitude, exponent, scale, True, notation, "")

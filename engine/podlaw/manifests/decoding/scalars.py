"""Converts YAML scalars to JSON values, as Kubernetes' converter does (sigs.k8s.io/yaml over go-yaml v2).

Scalars follow YAML 1.1 as far as that library supports it: ``yes`` is true, ``010`` is 8, ``1_000`` is 1000, ``1:30``
and a date are texts. A number with a fraction passes through a 64-bit float, as in the library. The result is the
literal that the library writes into the JSON, not the float. It is printed as in Go, so ``1.10`` gives ``1.1``.
An integer above 64 bits becomes such a float too, ``1e999`` stays a text, and ``.inf`` and ``.nan`` are errors.
The tags ``!!str``, ``!!int``, ``!!float``, ``!!bool``, ``!!null`` and ``!!binary`` select a type; others are ignored.

Quantities are read from that literal, so ``cpu: 0.1`` is exactly 100m. Quotes can change how an amount is printed:
``memory: 1e3`` becomes ``1k``, while ``memory: "1e3"`` keeps its spelling.

A test compares the results with sigs.k8s.io/yaml 1.6.0. One rare case differs: here, a key that is a number with a
fraction gets its shortest spelling, such as ``1.1``.
"""

import base64
import binascii
import math
import re
from decimal import Decimal
from types import NoneType
from typing import Any, Final, Self

Scalar = str | int | float | bool | None

MAX_DIGITS: Final = 512
MAX_EXPONENT_DIGITS: Final = 6

_CONSTANTS: Final[dict[str, Scalar]] = {
    **dict.fromkeys(("", "~", "null", "Null", "NULL"), None),
    **{
        spelling: value
        for value, words in ((True, ("true", "yes", "y", "on")), (False, ("false", "no", "n", "off")))
        for word in words
        for spelling in (word, word.capitalize(), word.upper())
    },
    **{sign + word: float(f"{sign}inf") for word in (".inf", ".Inf", ".INF") for sign in ("", "+", "-")},
    **dict.fromkeys((".nan", ".NaN", ".NAN"), math.nan),
}
_TYPES_BY_TAG: Final[dict[str, tuple[type, ...]]] = {
    "int": (int,),
    "float": (float, int),
    "bool": (bool,),
    "null": (NoneType,),
}
_INTEGER = re.compile(r"[-+]?(?:0[xX][0-9a-fA-F]+|0[bB][01]+|0[oO]?[0-7]+|0|[1-9][0-9]*)")
_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?")
_INT64: Final = range(-(2**63), 2**63)
_UINT64: Final = range(2**64)

# Between these bounds, Go writes a float without an exponent.
_FIXED_FROM: Final = 1e-6
_FIXED_BELOW: Final = 1e21


class Number(Decimal):
    """A JSON number that is not a plain integer; its text is the original literal."""

    literal: str

    def __new__(cls, literal: str) -> Number:
        """Take the literal."""
        number = super().__new__(cls, literal)
        number.literal = literal
        return number

    def __str__(self) -> str:
        """Return the literal: ``1e3`` and ``1000`` are the same number, but not the same quantity."""
        return self.literal

    def __reduce__(self) -> tuple[type[Self], tuple[str]]:
        """Keep the literal for other processes, and in the keys of cached answers."""
        return type(self), (self.literal,)


def number(literal: str) -> int | Number:
    """Return the number of a JSON literal, with its spelling; raise ValueError if it is too long for a quantity."""
    digits, _, exponent = literal.lower().partition("e")
    if len(digits) > MAX_DIGITS or len(exponent.lstrip("+-0")) > MAX_EXPONENT_DIGITS:
        raise ValueError(f"the number {literal[:20]}... is too long")
    if exponent or literal == "-0" or not digits.lstrip("-").isdigit():
        return Number(literal)
    return int(literal)


def plain(text: str) -> Scalar:
    """Return the value of a plain scalar; raise ValueError for a number that is too long."""
    if text in _CONSTANTS:
        return _CONSTANTS[text]
    if text[0] in "+-0123456789":
        return _resolve_number(text)
    if text[0] == "." and _FLOAT.fullmatch(text):
        return _resolve_float(text, text)
    return text


def tagged(tag: str, text: str) -> Scalar:
    """Return the value of a scalar with a tag, given by its short name; an unknown tag gives a text."""
    if tag == "binary":
        return _decode_binary(text)
    if tag not in _TYPES_BY_TAG:
        return text
    value = plain(text)
    if type(value) not in _TYPES_BY_TAG[tag]:
        raise ValueError(f"`{text[:40]}` cannot be read as !!{tag}")
    return value


def json_value(value: Scalar) -> Any:
    """Return the JSON value; raise ValueError for infinity and NaN."""
    return number(_format_like_go(value)) if isinstance(value, float) else value


def key_text(value: Scalar) -> str:
    """Return the JSON key for a scalar that is the key of a mapping."""
    if value is None:
        raise ValueError("a key cannot be null")
    if isinstance(value, bool):
        return "true" if value else "false"
    return str(json_value(value))


def _resolve_number(text: str) -> int | float | str:
    digits = text.replace("_", "")
    if len(digits) > MAX_DIGITS and _FLOAT.fullmatch(digits):
        raise ValueError(f"the number {text[:20]}... is too long")

    if _INTEGER.fullmatch(digits) and len(digits) <= MAX_DIGITS:
        value = _parse_integer(digits)
        allowed = _INT64 if digits[0] in "+-" else _UINT64
        if value in allowed:
            return value
    return _resolve_float(digits, text) if _FLOAT.fullmatch(digits) else text


def _parse_integer(digits: str) -> int:
    bare = digits.lstrip("+-")
    is_octal = bare.startswith("0") and bare.isdigit()
    return int(digits, 8 if is_octal else 0)  # with the base 0, a prefix such as 0x decides


def _resolve_float(digits: str, text: str) -> float | str:
    """Return the float, or the text if it exceeds 64 bits."""
    value = float(digits)
    return value if math.isfinite(value) else text


def _format_like_go(value: float) -> str:
    """Return the literal that Go writes into JSON for a float: the shortest that gives the same float again."""
    if not math.isfinite(value):
        raise ValueError("infinity and what is not a number cannot be values of JSON")

    shortest = Decimal(repr(value)).normalize()
    is_fixed = value == 0 or _FIXED_FROM <= abs(value) < _FIXED_BELOW
    return f"{shortest:f}" if is_fixed else f"{shortest:e}"


def _decode_binary(text: str) -> str:
    try:
        return base64.b64decode("".join(text.split()), validate=True).decode("utf-8", "replace")
    except binascii.Error:
        raise ValueError("cannot be read as !!binary") from None

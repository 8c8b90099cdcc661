"""Decodes and encodes ordinary JSON with msgspec; ``decoder`` handles unusual input, and all errors.

msgspec is much faster, but hides what podlaw must notice, such as a repeated key. The checks here find that with
methods of ``bytes`` alone, since a loop in Python would lose the gain. They work on two extracts of the data:

    data      {"a": [-1]}
    outline   {"":[-]}      shows the depth
    marks     {:[-          must be the same after decoding and encoding
"""

import re
from typing import Any, Final

import msgspec

from podlaw.manifests.decoding import decoder
from podlaw.manifests.decoding.scalars import MAX_DIGITS, number

_decode: Final = msgspec.json.Decoder(dict, float_hook=number).decode
_encode: Final = msgspec.json.Encoder(decimal_format="number").encode
_encode_roughly: Final = msgspec.json.Encoder(enc_hook=str).encode
"""Only for comparing marks: it writes a number that it does not know as a string."""

_NOT_IN_OUTLINE: Final = bytes(set(range(256)) - set(b':-{}[]"'))
_NOT_MARKS: Final = bytes(set(range(256)) - set(b":-{["))
_BRACKETS_TO_BRACES: Final = bytes.maketrans(b"[]", b"{}")
_ESCAPED_MARK: Final = re.compile(rb"\\u00(?:3a|2d|[57]b)", re.IGNORECASE)
_FOUR_DIGITS: Final = re.compile(rb"[0-9]{4}")
_DIGITS_TO_ZEROS: Final = bytes.maketrans(b"123456789", b"0" * 9)
_SAMPLE_STEP: Final = MAX_DIGITS // 4
_LONG_NUMBER: Final = b"0" * _SAMPLE_STEP
_EXPONENT: Final = re.compile(rb"e(?<=\de)[-+\d]+(?:[],}]|$)")


def decode(data: bytes, plain_size: int = decoder.REQUEST.size) -> dict[str, Any]:
    """Return the same as :func:`podlaw.manifests.decoding.decoder.decode`, and raise the same errors.

    ``plain_size`` can allow more bytes for plain JSON, which is quick to read.
    """
    if len(data) <= plain_size and (value := _decode_plain(data)):
        return value
    return decoder.decode(data)


def _decode_plain(data: bytes) -> dict[str, Any] | None:
    """Return the decoded object; None if ``decoder`` might read it differently, or reject it."""
    if _may_have_long_number(data) or _has_escaped_mark(data):
        return None

    outline = _outline(data)
    marks = outline.translate(None, _NOT_MARKS)
    max_depth = decoder.REQUEST.depth
    opening_brackets = marks.count(b"{") + marks.count(b"[")
    if opening_brackets > max_depth and not _is_within(outline, max_depth):
        return None

    try:
        value = _decode(data)
    except ValueError, msgspec.DecodeError:
        return None

    # Encoding it again shows what msgspec has dropped: {"a":1,"a":2} loses a colon, and {"a":-0} its sign.
    encoded = _encode_roughly(value)
    is_intact = encoded == data or encoded.translate(None, _NOT_MARKS) == marks
    return value if is_intact else None


def _may_have_long_number(data: bytes) -> bool:
    """Whether a number may have more than ``MAX_DIGITS`` digits.

    Such a number spans four steps of the sample, so the sample has four digits in a row. It is quick to search, and
    only a match makes it necessary to look at all bytes.
    """
    sample = data[::_SAMPLE_STEP]
    return _FOUR_DIGITS.search(sample) is not None and _LONG_NUMBER in data.translate(_DIGITS_TO_ZEROS)


def _has_escaped_mark(data: bytes) -> bool:
    r"""Whether an escape could make up for a lost mark, as the escaped colon in ``{"a":1,"a":"\u003a"}`` does."""
    return b"\\" in data and _ESCAPED_MARK.search(data) is not None


def is_within(data: bytes, levels: int) -> bool:
    """Whether JSON has balanced brackets, which are nested to at most so many levels."""
    return _is_within(_outline(data), levels)


def _outline(data: bytes) -> bytes:
    """Return only the brackets, colons, minus signs and unescaped quotes."""
    unescaped = data.replace(b"\\\\", b"").replace(b'\\"', b"") if b"\\" in data else data
    return unescaped.translate(None, _NOT_IN_OUTLINE)


def _is_within(outline: bytes, levels: int) -> bool:
    """Whether the brackets outside of quotes are balanced, and nested to at most so many levels.

    The outline ``{"":["]"]}`` becomes ``{""{"}"}}``, and without its strings ``{{}}``, which has two levels.
    """
    braces = outline.translate(_BRACKETS_TO_BRACES, b":-")
    are_strings_empty = braces.count(b'""') * 2 == braces.count(b'"')
    if are_strings_empty:  # the usual case: no string contains a bracket
        braces = braces.translate(None, b'"')
    else:
        pieces = braces.replace(b'""', b"").split(b'"')
        braces = b"".join(pieces[::2])  # every other piece is inside a string

    while braces and levels:
        braces = braces.replace(b"{}", b"")  # this removes the innermost level
        levels -= 1
    return not braces


def encode(value: Any) -> bytes:
    """Return a decoded value as compact JSON; every number keeps its literal."""
    try:
        return _encode(value)
    except TypeError:  # a number that is no integer
        return decoder.encode(value)


def encode_like_python(value: Any) -> bytes:
    """Return compact JSON whose finite floats are spelled as the module ``json`` spells them.

    msgspec writes ``0.00001`` for ``1e-05``, and ``1e16`` for ``1e+16``, so such values take the slow way.
    """
    data = encode(value)
    if b"0.0000" in data or _EXPONENT.search(data):
        return decoder.encode(value)
    return data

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

from podlaw.manifests import decoder
from podlaw.manifests.scalars import MAX_DIGITS, number

_decode: Final = msgspec.json.Decoder(dict, float_hook=number).decode
_encode: Final = msgspec.json.Encoder(decimal_format="number").encode
_encode_roughly: Final = msgspec.json.Encoder(enc_hook=str).encode

_NOT_IN_OUTLINE: Final = bytes(set(range(256)) - set(b':-{}[]"'))
_NOT_MARKS: Final = bytes(set(range(256)) - set(b":-{["))
_BRACKETS_TO_BRACES: Final = bytes.maketrans(b"[]", b"{}")
_ESCAPED_MARK: Final = re.compile(rb"\\u00(?:3a|2d|[57]b)", re.IGNORECASE)
_FOUR_DIGITS: Final = re.compile(rb"[0-9]{4}")
_DIGITS_TO_ZEROS: Final = bytes.maketrans(b"123456789", b"0" * 9)
_LONG_NUMBER: Final = b"0" * (MAX_DIGITS // 4)
_EXPONENT: Final = re.compile(rb"e(?<=\de)[-+\d]+(?:[],}]|$)")


def decode(data: bytes, plain_size: int = decoder.REQUEST.size) -> dict[str, Any]:
    """Return the same as :func:`podlaw.manifests.decoder.decode`, and raise the same errors.

    ``plain_size`` can allow more bytes for plain JSON, which is quick to read.
    """
    if len(data) <= plain_size and (value := _decode_plain(data)):
        return value
    return decoder.decode(data)


def _decode_plain(data: bytes) -> dict[str, Any] | None:
    """Return the decoded object; None if ``decoder`` might read it differently, or reject it.

    Encoding it again shows what msgspec has dropped: a repeated key loses its colon, and `-0` its sign.
    """
    # A number of more than MAX_DIGITS digits shows as four digits in a row in this sample, which is quick to search.
    sample = data[:: MAX_DIGITS // 4]
    if _FOUR_DIGITS.search(sample) and _LONG_NUMBER in data.translate(_DIGITS_TO_ZEROS):
        return None
    if b"\\" in data and _ESCAPED_MARK.search(data):  # once decoded, it could make up for a lost mark
        return None

    max_depth = decoder.REQUEST.depth
    outline = _outline(data)
    marks = outline.translate(None, _NOT_MARKS)
    if marks.count(b"{") + marks.count(b"[") > max_depth and not _is_within(outline, max_depth):
        return None

    try:
        value = _decode(data)
    except (ValueError, msgspec.DecodeError):
        return None
    encoded = _encode_roughly(value)
    is_intact = encoded == data or encoded.translate(None, _NOT_MARKS) == marks
    return value if is_intact else None


def is_within(data: bytes, levels: int) -> bool:
    """Whether JSON has balanced brackets, which are nested to at most so many levels."""
    return _is_within(_outline(data), levels)


def _outline(data: bytes) -> bytes:
    """Return only the brackets, colons, minus signs and unescaped quotes."""
    unescaped = data.replace(b"\\\\", b"").replace(b'\\"', b"") if b"\\" in data else data
    return unescaped.translate(None, _NOT_IN_OUTLINE)


def _is_within(outline: bytes, levels: int) -> bool:
    """Whether the brackets outside of quotes are balanced, and nested to at most so many levels."""
    braces = outline.translate(_BRACKETS_TO_BRACES, b":-")
    if braces.count(b'""') * 2 == braces.count(b'"'):  # no string contains a bracket
        braces = braces.translate(None, b'"')
    else:
        braces = b"".join(braces.replace(b'""', b"").split(b'"')[::2])  # every other piece is inside a string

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

"""Keeps the deepest parts of JSON away from decoders, which recurse.

The API server stores up to 10,000 levels in ``managedFields``. No rule reads that deep, so it must not be an error.
"""

import re
from typing import Any, Final

import msgspec

from podlaw.manifests.decoding.decoder import REQUEST
from podlaw.manifests.decoding.least_counts import JSON_STRING
from podlaw.manifests.decoding.plain_json import decode, is_within
from podlaw.manifests.json_path import map_texts

_BRACKETS: Final = re.compile(JSON_STRING.encode() + rb"|([\[{])|([\]}])", re.DOTALL)
_OPENING, _CLOSING = 1, 2
"""The groups of ``_BRACKETS``. A string matches without a group, so the brackets in it do not count."""
_MARK: Final = "\ufdd2"  # Unicode reserves it for internal use
_PLACEHOLDER: Final = re.compile(f'"{_MARK}([0-9]{{1,9}})"'.encode())


def split_deep(data: bytes, levels: int = REQUEST.depth) -> tuple[bytes, list[bytes]]:
    """Cut out the values that are nested deeper than ``levels``; return the JSON with placeholders, and those values.

    A rule that does read such a value finds a text instead of an object or list, which is an error.
    """
    if is_within(data, levels):
        return data, []

    shallow: list[bytes] = []
    deep: list[bytes] = []
    depth = begin = 0
    for token in _BRACKETS.finditer(data):
        if token.lastindex == _OPENING:
            depth += 1
            if depth == levels + 1:
                shallow.append(data[begin : token.start()])
                begin = token.start()
        elif token.lastindex == _CLOSING:
            depth -= 1
            if depth == levels:
                shallow.append(f'"{_MARK}{len(deep)}"'.encode())
                deep.append(data[begin : token.end()])
                begin = token.end()
    return b"".join((*shallow, data[begin:])), deep


def join_deep(data: bytes, deep: list[bytes]) -> bytes:
    """Put the deep values back into the JSON from :func:`split_deep`, or into a part of it."""

    def restore(placeholder: re.Match[bytes]) -> bytes:
        index = int(placeholder[1])
        return deep[index] if index < len(deep) else placeholder[0]

    return _PLACEHOLDER.sub(restore, data)


def decode_deep(data: bytes) -> dict[str, Any]:
    """Decode a manifest in JSON; its deep values stay as their text, and are encoded as they came.

    :raises ManifestError: if it cannot be read.
    """
    shallow, deep = split_deep(data)
    raw_by_placeholder = {f"{_MARK}{number}": msgspec.Raw(value) for number, value in enumerate(deep)}
    return dict(map_texts(decode(shallow), lambda text: raw_by_placeholder.get(text, text)))

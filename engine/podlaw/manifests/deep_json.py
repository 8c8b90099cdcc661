"""Keeps the deepest parts of JSON away from decoders, which recurse.

The API server stores up to 10,000 levels in ``managedFields``. No rule reads that deep, so it must not be an error.
"""

import re
from typing import Any, Final

import msgspec

from podlaw.manifests.decoder import REQUEST
from podlaw.manifests.plain_json import decode, is_within

_BRACKETS: Final = re.compile(rb'"(?:[^"\\]++|\\.)*+"?|([\[{])|([\]}])', re.DOTALL)
_OPENING, _CLOSING = 1, 2
_MARK: Final = "\ufdd2"  # Unicode reserves it for internal use
_PLACEHOLDER: Final = re.compile(f'"{_MARK}([0-9]{{1,9}})"'.encode())


def split_deep(data: bytes, levels: int = REQUEST.depth) -> tuple[bytes, list[bytes]]:
    """Return JSON with a text in the place of each value that is nested deeper than so many levels, and these values.

    A rule that does read such a place finds a text instead of an object or list, which is an error.
    """
    if is_within(data, levels):
        return data, []
    kept: list[bytes] = []
    deep: list[bytes] = []
    depth = begin = 0
    for token in _BRACKETS.finditer(data):
        if token.lastindex == _OPENING:
            depth += 1
            if depth == levels + 1:
                kept.append(data[begin : token.start()])
                begin = token.start()
        elif token.lastindex == _CLOSING:
            depth -= 1
            if depth == levels:
                kept.append(f'"{_MARK}{len(deep)}"'.encode())
                deep.append(data[begin : token.end()])
                begin = token.end()
    return b"".join((*kept, data[begin:])), deep


def join_deep(data: bytes, deep: list[bytes]) -> bytes:
    """Return a part of what :func:`split_deep` returned, with its deep values again."""
    return _PLACEHOLDER.sub(lambda found: deep[int(found[1])] if int(found[1]) < len(deep) else found[0], data)


def decode_deep(data: bytes) -> dict[str, Any]:
    """Decode a manifest in JSON; its deep values stay as their text, and are encoded as they came.

    :raises ManifestError: if it cannot be read.
    """
    shallow, deep = split_deep(data)
    raw = {f"{_MARK}{number}": msgspec.Raw(value) for number, value in enumerate(deep)}

    def with_deep(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: with_deep(inner) for key, inner in value.items()}
        if isinstance(value, list):
            return list(map(with_deep, value))
        return raw.get(value, value) if isinstance(value, str) else value

    return dict(with_deep(decode(shallow)))

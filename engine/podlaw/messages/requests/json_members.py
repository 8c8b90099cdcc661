"""Splits a JSON object into its members, without decoding their values, and finds duplicate keys."""

import json
from collections.abc import Iterable
from typing import Any, Final

import msgspec


class DuplicateKeyError(Exception):
    """An object has a key twice. The text is that key."""


class _Key:
    """A key that equals no other. With ``str`` as the key, msgspec would keep only the last of two equal ones."""

    def __init__(self, name: str) -> None:
        self.name = name


_DECODER: Final = msgspec.json.Decoder(dict[_Key, msgspec.Raw], dec_hook=lambda _, name: _Key(name))


def read_members(value: bytes | msgspec.Raw) -> dict[str, msgspec.Raw]:
    """Return the JSON of each member of an object, or raise :class:`DuplicateKeyError`."""
    return _unique((key.name, member) for key, member in _DECODER.decode(value).items())


def check_all_keys(value: msgspec.Raw) -> None:
    """Raise :class:`DuplicateKeyError` for a duplicate key at any depth. This decodes the whole value."""
    json.loads(bytes(value), object_pairs_hook=_unique, parse_int=str)  # `int` rejects very long numbers


def _unique(pairs: Iterable[tuple[str, Any]]) -> dict[str, Any]:
    members: dict[str, Any] = {}
    for key, member in pairs:
        if key in members:
            raise DuplicateKeyError(key)
        members[key] = member
    return members

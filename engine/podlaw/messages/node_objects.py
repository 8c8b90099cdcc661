"""Lends the objects of a node to one call, with all that earlier calls have derived from them."""

from collections.abc import Callable
from typing import Any, Final, Protocol

from podlaw.engine.errors import FieldViolation
from podlaw.engine.runtime.kept import Kept

_OF_JSON: Final = 12
_OF_DERIVED: Final = 4
_OVERHEAD: Final = 1024
"""An object takes about so many bytes for each byte that was sent, as JSON and again for each derived value."""


class Store(Protocol):
    """Holds objects between calls."""

    def take_object(self, key: bytes) -> Kept | None:
        """Remove an object, and return it."""

    def keep_object(self, key: bytes, value: Kept, size: int) -> None:
        """Add an object that takes about ``size`` bytes."""


class NodeObjects:
    """The objects of one call. While it has them, they are not in the store, so no two threads share one."""

    def __init__(self, store: Store | None) -> None:
        self._store = store
        self._lent: dict[bytes, Kept] = {}

    def get(self, key: bytes, decode: Callable[[], Any], errors: list[FieldViolation]) -> Any:
        """Return the object for the bytes that were sent; one with errors is not kept."""
        value = self._store.take_object(key) if self._store else None
        if value is None:
            plain = decode()
            if errors or type(plain) is not dict:
                return plain
            value = Kept(plain)
        self._lent[key] = value
        return value

    def give_back(self) -> None:
        """Return all objects to the store."""
        if self._store:
            for key, value in self._lent.items():
                self._store.keep_object(key, value, _size(value, len(key)))


def _size(value: Kept, sent: int) -> int:
    revision = value.derived.get("revision")
    own = _OVERHEAD + sent * _OF_JSON + len(value.derived) * (_OVERHEAD + sent * _OF_DERIVED)
    return own + (_size(revision, sent) if revision is not None else 0)

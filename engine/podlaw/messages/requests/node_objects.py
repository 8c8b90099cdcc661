"""Lends the objects of a node to one call, with all that earlier calls have derived from them.

Successive calls about a node mostly send the same Node, Pods and configuration. A :class:`CachedObject` holds such an
object decoded, with the results that were computed from it in ``derived``. Its key contains the bytes that were sent.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Any, Final, Protocol

from podlaw.engine.errors import FieldViolation
from podlaw.engine.runtime.kept import CachedObject
from podlaw.manifests.problems.node_spelling import SPELLING_RESULT

# Estimates of the memory that an object takes. The factors are bytes of memory for each byte that was sent.
_JSON_FACTOR: Final = 12
_DERIVED_FACTOR: Final = 4
_OVERHEAD: Final = 1024


class Store(Protocol):
    """Holds objects between calls."""

    def take_objects(self, keys: Iterable[bytes]) -> list[CachedObject | None]:
        """Remove objects, and return them; None for those that are not there."""

    def keep_objects(self, objects: Iterable[tuple[bytes, CachedObject, int]]) -> None:
        """Add objects, each with its key and about how many bytes it takes."""


class NodeObjects:
    """The objects of one call. While it has them, they are not in the store, so no two threads share one."""

    def __init__(self, store: Store | None) -> None:
        self._store = store
        self._lent: dict[bytes, CachedObject] = {}
        self._shared_keys: set[bytes] = set()

    def get(self, keys: Sequence[bytes], decode: Callable[[int], Any], errors: list[FieldViolation]) -> list[Any]:
        """Return the object for each key. If one is not cached, ``decode`` is called with the index of its key.

        Once the request has ``errors``, newly decoded objects are not cached: a later call must report them again.
        """
        values: list[Any] = self._store.take_objects(keys) if self._store else [None] * len(keys)
        for index, value in enumerate(values):
            if value is None:
                plain = decode(index)
                values[index] = plain if errors or type(plain) is not dict else CachedObject(plain)
            if type(values[index]) is CachedObject:
                self._lent[keys[index]] = values[index]
        return values

    def get_shared(self, key: bytes, decode: Callable[[], Any], errors: list[FieldViolation]) -> Any:
        """Like :meth:`get`, for one object that the answers about all Pods depend on, such as the Node."""
        self._shared_keys.add(key)
        return self.get([key], lambda _index: decode(), errors)[0]

    def give_back(self) -> None:
        """Return all objects to the store. The shared ones come last, because a full store drops the first."""
        if self._store:
            lent = sorted(self._lent.items(), key=lambda item: item[0] in self._shared_keys)
            self._store.keep_objects([(key, value, _estimate_size(value, len(key))) for key, value in lent])


def _estimate_size(value: CachedObject, sent_bytes: int) -> int:
    """Return about how many bytes an object takes, with everything that was derived from it."""
    large_results = len(value.derived)
    if SPELLING_RESULT in value.derived:  # at most one path, whatever the size of the object
        large_results -= 1
    size = _OVERHEAD + sent_bytes * _JSON_FACTOR + large_results * (_OVERHEAD + sent_bytes * _DERIVED_FACTOR)
    revision = value.derived.get("revision")  # a changed copy, which has derived results of its own
    if revision is not None:
        size += _estimate_size(revision, sent_bytes)
    return size

"""JSON objects that cache what is computed from them. The Pods of a node are such: many evaluations read them."""

from collections.abc import Callable, Hashable
from typing import Any


class CachedObject(dict[str, Any]):
    """A JSON object that never changes, with the cache ``derived``. One thread at a time may use it.

    ``plain`` is its content as an ordinary dictionary. Cached values refer only to that, to avoid a reference cycle.
    """

    __slots__ = ("derived", "plain")

    def __init__(self, plain: dict[str, Any]) -> None:
        super().__init__(plain)
        self.plain = plain
        self.derived: dict[Hashable, Any] = {}


def derived[Value](source: object, name: Hashable, others: tuple[object, ...], make: Callable[[], Value]) -> Value:
    """Return ``make()``, which may depend only on the JSON object ``source`` and on ``others``.

    If ``source`` is a :class:`CachedObject`, it keeps the result under ``name`` until ``others`` change.
    """
    if type(source) is not CachedObject:
        return make()
    last_others, value = source.derived.get(name) or (None, None)
    if (
        last_others is None
        or len(last_others) != len(others)
        or not all(map(_is_same, last_others, others, strict=False))
    ):
        value = make()
        source.derived[name] = others, value
    return value  # type: ignore[return-value]


def revised(source: object, plain: dict[str, Any]) -> dict[str, Any]:
    """Return ``plain``, a changed copy of ``source``, as a :class:`CachedObject` if ``source`` is one.

    If the copy equals that of the last call, the same object is returned, so that its cache is used again.
    """
    if type(source) is not CachedObject:
        return plain
    if source.derived.get("revision") != plain:
        source.derived["revision"] = CachedObject(plain)
    revision: CachedObject = source.derived["revision"]
    return revision


def _is_same(old: object, new: object) -> bool:
    """Whether two values are identical, or equal maps of texts. For other values, ``==`` would confuse 0 and False."""
    return old is new or (type(old) is dict and old == new and all(type(item) is str for item in old.values()))

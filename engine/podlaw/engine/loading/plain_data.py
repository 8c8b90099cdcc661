"""Converts trees of frozen dataclasses to plain data that :mod:`marshal` can write, and back."""

import hashlib
import marshal
import sys
from collections.abc import Callable
from dataclasses import fields, is_dataclass
from functools import cache
from typing import Any, Final

from podlaw.engine.values.frozen import constructor
from podlaw.engine.values.quantity import Notation, Quantity
from podlaw.engine.values.quantity.syntax import ParsedQuantity

_PLAIN: Final = frozenset((str, bytes, int, bool, float, type(None)))
_QUANTITY: Final = "quantity"
_LAYOUT: Final = frozenset(("Place", "Layout"))


def to_data(value: Any, left_out: frozenset[str] = frozenset()) -> Any:
    """Return a value as plain data, without the classes (these become None) and fields that ``left_out`` names."""
    kind: Any = type(value)
    if kind in _PLAIN:
        return value
    if kind is tuple or kind is list:
        return [part if type(part) in _PLAIN else to_data(part, left_out) for part in value] if value else []
    if kind is dict:
        return {key: to_data(item, left_out) for key, item in value.items()}
    if kind is Quantity:
        *spelled, notation, kept = value.__reduce__()[1][0]
        return _QUANTITY, *spelled, notation.value, kept
    return _converter(kind, left_out)(value, left_out)


def from_data(data: Any) -> Any:
    """Return the value that was converted to plain data; lists become tuples."""
    kind = type(data)
    if kind is tuple:
        name, *parts = data
        if name == _QUANTITY:
            mantissa, exponent, scale, is_big, notation, kept = parts
            return Quantity(ParsedQuantity(mantissa, exponent, scale, is_big, Notation(notation), kept))
        return _class(name)(*[part if type(part) in _PLAIN else from_data(part) for part in parts])
    if kind is list:
        return tuple([item if type(item) in _PLAIN else from_data(item) for item in data])
    if kind is dict:
        return {key: from_data(item) for key, item in data.items()}
    return data


def meaning(*values: Any, without: frozenset[str] = frozenset()) -> bytes:
    """Return the digest of values; their places in files do not affect it, nor the fields that ``without`` names."""
    return hashlib.sha256(marshal.dumps(to_data(values, _LAYOUT | without), 2)).digest()


@cache
def _converter(kind: Any, left_out: frozenset[str]) -> Callable[[Any, frozenset[str]], Any]:
    """Return a generated :func:`to_data` for one dataclass; it gives the name and the values of the fields."""
    if kind.__name__ in left_out:
        return lambda *_: None
    names = [one.name for one in fields(kind) if left_out.isdisjoint((one.name, f"{kind.__name__}.{one.name}"))]
    values = "".join(f"v if type(v := value.{name}) in _PLAIN else to_data(v, left_out), " for name in names)
    title = f"{kind.__module__.removeprefix('podlaw.')}:{kind.__name__}"
    converter: Callable[[Any, frozenset[str]], Any] = eval(f"lambda value, left_out: ({title!r}, {values})")  # noqa: S307
    return converter


@cache
def _class(name: str) -> Any:
    """Return the constructor of a dataclass of this package.

    :raises ValueError: if it names none.
    """
    module, _, word = name.partition(":")
    found = getattr(sys.modules.get(f"podlaw.{module}"), word, None)
    if not module.startswith("engine.") or not is_dataclass(found):
        raise ValueError(f"{name} is not a dataclass of the engine")
    is_plain = vars(found).get("__slots__") == tuple(field.name for field in fields(found))
    return constructor(found) if callable(found) and is_plain and not hasattr(found, "__post_init__") else found

"""Converts trees of frozen dataclasses to plain data that :mod:`marshal` can write, and back, for caches and digests.

A dataclass becomes a tuple of its tag and its fields, such as ``("engine.errors:Place", "a.yaml", 3, 1)``. Real tuples
therefore become lists. Most values are plain already, so the loops test for that themselves, which saves a call.
"""

import hashlib
import marshal
import sys
from collections.abc import Callable, Mapping
from dataclasses import fields
from functools import cache
from typing import Any, Final

import msgspec

from podlaw.engine.values.quantity import Notation, Quantity
from podlaw.engine.values.quantity.syntax import ParsedQuantity
from podlaw.engine.values.records import Record

_PLAIN: Final = frozenset((str, bytes, int, bool, float, type(None)))
_QUANTITY: Final = "quantity"
_LAYOUT: Final = frozenset(("Place", "Layout"))


class Encoding(Record, frozen=True, eq=False):
    """How dataclasses become plain data."""

    left_out: frozenset[str] = frozenset()
    """The names of the classes that become None, and of the fields that are dropped, as ``name`` or ``Class.name``."""
    converters: Mapping[str, Callable[[Any], Any]] = msgspec.field(default_factory=dict)
    """By the name of a class, a function that converts it in a way of its own."""


def to_data(value: Any, left_out: frozenset[str] = frozenset()) -> Any:
    """Return a value as plain data, without the classes (these become None) and fields that ``left_out`` names."""
    return encode(value, _plain_encoding(left_out))


def encode(value: Any, encoding: Encoding) -> Any:
    """Return a value as plain data."""
    class_: Any = value.__class__  # unlike `type`, this is the same for a packed object
    if class_ in _PLAIN:
        return value
    if class_ is tuple or class_ is list:
        if not value:
            return []
        return [item if type(item) in _PLAIN else encode(item, encoding) for item in value]
    if class_ is dict:
        return {key: encode(item, encoding) for key, item in value.items()}
    if class_ is Quantity:
        _, (parsed,) = value.__reduce__()  # as for pickle, this gives the argument that recreates the quantity
        mantissa, exponent, scale, is_big, notation, kept = parsed
        return _QUANTITY, mantissa, exponent, scale, is_big, notation.value, kept
    return _generate_converter(class_, encoding)(value)


def from_data(data: Any) -> Any:
    """Return the value that was converted to plain data; lists become tuples."""
    class_ = type(data)
    if class_ is tuple:
        create = _find_constructor(data[0])
        return create(*[item if type(item) in _PLAIN else from_data(item) for item in data[1:]])
    if class_ is list:
        if not data:
            return ()
        return tuple([item if type(item) in _PLAIN else from_data(item) for item in data])
    if class_ is dict:
        return {key: from_data(item) for key, item in data.items()}
    return data


def meaning(*values: Any, without: frozenset[str] = frozenset()) -> bytes:
    """Return a structural digest of values, which ignores their places in files and the fields in ``without``."""
    return _digest_data(encode(values, _digest_encoding(without)))


def digest_expression(tree: Any) -> bytes:
    """Return the digest of an expression. One from ``packing.py`` knows its digest, and need not be unpacked."""
    return getattr(tree, "stored_digest", None) or _digest_data(to_data(tree, _LAYOUT))


def _digest_data(data: Any) -> bytes:
    # Version 2 of the format has no references to shared objects, so equal data gives equal bytes.
    return hashlib.sha256(marshal.dumps(data, 2)).digest()


_plain_encoding: Final = cache(Encoding)


@cache
def _digest_encoding(without: frozenset[str]) -> Encoding:
    return Encoding(_LAYOUT | without, converters={"Tree": digest_expression})


@cache
def _generate_converter(class_: Any, encoding: Encoding) -> Callable[[Any], Any]:
    """Generate :func:`encode` for one dataclass, as a single expression without a loop over its fields.

    For ``Place``, it is in effect ``lambda value: ("engine.errors:Place", encode(value.file), ...)``.
    """
    left_out = encoding.left_out
    if class_.__name__ in left_out:
        return lambda _: None
    if class_.__name__ in encoding.converters:
        return encoding.converters[class_.__name__]

    all_names = [field.name for field in fields(class_)]
    names = [name for name in all_names if name not in left_out and f"{class_.__name__}.{name}" not in left_out]
    values = "".join(f"v if type(v := value.{name}) in _PLAIN else encode(v, encoding), " for name in names)
    tag = f"{class_.__module__.removeprefix('podlaw.')}:{class_.__name__}"
    scope = {"encode": encode, "encoding": encoding, "_PLAIN": _PLAIN}
    converter: Callable[[Any], Any] = eval(f"lambda value: ({tag!r}, {values})", scope)  # noqa: S307
    return converter


def _build_quantity(*parts: Any) -> Quantity:
    mantissa, exponent, scale, is_big, notation, kept = parts
    return Quantity(ParsedQuantity(mantissa, exponent, scale, is_big, Notation(notation), kept))


CONSTRUCTORS: Final[dict[str, Callable[..., Any]]] = {_QUANTITY: _build_quantity}
"""What :func:`from_data` calls for the tags that name no dataclass. ``packing.py`` adds its own."""


@cache
def _find_constructor(tag: str) -> Any:
    """Return the dataclass of this package that a tag names, or its entry in :data:`CONSTRUCTORS`.

    :raises ValueError: if it names none.
    """
    if tag in CONSTRUCTORS:
        return CONSTRUCTORS[tag]
    module, _, class_name = tag.partition(":")
    class_ = getattr(sys.modules.get(f"podlaw.{module}"), class_name, None)
    if not module.startswith("engine.") or not hasattr(class_, "__match_args__"):
        raise ValueError(f"{tag} is not a dataclass of the engine")
    return class_

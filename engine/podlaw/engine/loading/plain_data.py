"""Converts trees of frozen dataclasses to plain data that :mod:`marshal` can write, and back, for caches and digests.

A dataclass becomes a tuple of its tag and its fields, such as ``("engine.errors:Place", "a.yaml", 3, 1)``. Real tuples
therefore become lists. Most values are plain already, so the loops test for that themselves, which saves a call.

Expressions and examples are nine tenths of a parsed file, and a command looks into few of them. :func:`pack` therefore
stores each as bytes, which become objects when a field is first read. An expression keeps its digest and its words
beside them, because a check needs these of every expression.
"""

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

# Among the names that are left out, these two change how an outermost expression is converted.
_AS_DIGEST: Final = "as digest"
_PACKED: Final = "packed"


def to_data(value: Any, left_out: frozenset[str] = frozenset()) -> Any:
    """Return a value as plain data, without the classes (these become None) and fields that ``left_out`` names."""
    class_: Any = type(value)
    if class_ in _PLAIN:
        return value
    if class_ is tuple or class_ is list:
        if not value:
            return []
        return [part if type(part) in _PLAIN else to_data(part, left_out) for part in value]
    if class_ is dict:
        return {key: to_data(item, left_out) for key, item in value.items()}
    if class_ is Quantity:
        _, (parsed,) = value.__reduce__()
        mantissa, exponent, scale, is_big, notation, kept = parsed
        return _QUANTITY, mantissa, exponent, scale, is_big, notation.value, kept
    return _generate_converter(class_, left_out)(value, left_out)


def from_data(data: Any) -> Any:
    """Return the value that was converted to plain data; lists become tuples."""
    class_ = type(data)
    if class_ is tuple:
        return _generate_builder(data[0], len(data))(data)
    if class_ is list:
        if not data:
            return ()
        return tuple([item if type(item) in _PLAIN else from_data(item) for item in data])
    if class_ is dict:
        return {key: from_data(item) for key, item in data.items()}
    return data


def meaning(*values: Any, without: frozenset[str] = frozenset()) -> bytes:
    """Return the digest of values; their places in files do not affect it, nor the fields that ``without`` names."""
    return hashlib.sha256(marshal.dumps(to_data(values, _LAYOUT | without | {_AS_DIGEST}), 2)).digest()


def pack(value: Any) -> bytes:
    """Return a value as bytes for :func:`unpack`."""
    return marshal.dumps(to_data(value, frozenset((_PACKED,))))


def unpack(data: bytes) -> Any:
    """Return the value that was packed; the bytes must come from a trusted cache."""
    return from_data(marshal.loads(data))  # noqa: S302


def _digest_tree(tree: Any, _: object = None) -> bytes:
    return getattr(tree, "packed_digest", None) or hashlib.sha256(marshal.dumps(to_data(tree, _LAYOUT), 2)).digest()


def _pack_part(part: Any, _: object) -> tuple[Any, ...]:
    data = to_data(part)
    summary = (_digest_tree(part), " ".join(part.words())) if hasattr(part, "words") else (b"", "")
    return _PACKED, data[0], marshal.dumps(data), *summary


def _build_packed(tag: str, data: bytes, digest: bytes, words: str) -> Any:
    return _packed_class(tag)(data, digest, words)


@cache
def _packed_class(tag: str) -> Any:
    """Return a subclass whose objects pass for those of a dataclass, and fill their fields on first use."""
    class_ = _find_class(tag)
    names = [field.name for field in fields(class_)]
    set_field = object.__setattr__

    class Packed(class_):  # type: ignore[misc, valid-type]
        __slots__ = ("_data", "_words", "packed_digest")
        __class__ = class_  # so that `==` and `replace` see no difference, and a copy has no outdated digest

        def __init__(self, data: bytes, digest: bytes, words: str) -> None:
            set_field(self, "_data", data)
            set_field(self, "_words", words)
            set_field(self, "packed_digest", digest)

        def __getattr__(self, name: str) -> Any:
            if name not in names:
                raise AttributeError(name)
            whole = unpack(self._data)
            for field_name in names:
                set_field(self, field_name, getattr(whole, field_name))
            return getattr(whole, name)

    if hasattr(class_, "words"):
        Packed.words = lambda self: self._words.split()
    Packed.__name__, Packed.__module__ = class_.__name__, class_.__module__
    return Packed


@cache
def _generate_converter(class_: Any, left_out: frozenset[str]) -> Callable[[Any, frozenset[str]], Any]:
    """Generate :func:`to_data` for one dataclass, as a single expression without a loop over its fields."""
    if class_.__name__ in left_out:
        return lambda *_: None
    if class_.__name__ == "Tree" and _AS_DIGEST in left_out:
        return _digest_tree
    if class_.__name__ in ("Tree", "Example") and _PACKED in left_out:
        return _pack_part

    all_names = [field.name for field in fields(class_)]
    names = [name for name in all_names if name not in left_out and f"{class_.__name__}.{name}" not in left_out]
    values = "".join(f"v if type(v := value.{name}) in _PLAIN else to_data(v, left_out), " for name in names)
    tag = f"{class_.__module__.removeprefix('podlaw.')}:{class_.__name__}"
    converter: Callable[[Any, frozenset[str]], Any] = eval(f"lambda value, left_out: ({tag!r}, {values})")  # noqa: S307
    return converter


@cache
def _generate_builder(tag: str, length: int) -> Callable[[tuple[Any, ...]], Any]:
    """Generate :func:`from_data` for the tuples of one tag, likewise without a loop."""
    create = {_QUANTITY: _build_quantity, _PACKED: _build_packed}.get(tag) or _find_constructor(tag)
    values = ", ".join(f"v if type(v := data[{index}]) in _PLAIN else from_data(v)" for index in range(1, length))
    names = {"create": create, "from_data": from_data, "_PLAIN": _PLAIN}
    builder: Callable[[tuple[Any, ...]], Any] = eval(f"lambda data: create({values})", names)  # noqa: S307
    return builder


def _build_quantity(*parts: Any) -> Quantity:
    mantissa, exponent, scale, is_big, notation, kept = parts
    return Quantity(ParsedQuantity(mantissa, exponent, scale, is_big, Notation(notation), kept))


def _find_class(name: str) -> Any:
    """Return a dataclass of this package.

    :raises ValueError: if it names none.
    """
    module, _, class_name = name.partition(":")
    class_ = getattr(sys.modules.get(f"podlaw.{module}"), class_name, None)
    if not module.startswith("engine.") or not is_dataclass(class_):
        raise ValueError(f"{name} is not a dataclass of the engine")
    return class_


def _find_constructor(name: str) -> Any:
    class_ = _find_class(name)
    # The faster constructor only fills slots.
    fields_are_slots = vars(class_).get("__slots__") == tuple(field.name for field in fields(class_))
    if callable(class_) and fields_are_slots and not hasattr(class_, "__post_init__"):
        return constructor(class_)
    return class_

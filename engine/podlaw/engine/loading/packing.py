"""Converts parsed files to bytes for the cache, and back.

Expressions, examples and YAML mappings are most of a parsed file, and a command looks into few of them. Each is
therefore packed on its own, and stays packed until one of its fields is read. A check needs the digest and the words of
every expression, so these are stored beside it.
"""

import marshal
from collections.abc import Iterable
from typing import Any, Final

from podlaw.engine.loading.plain_data import CONSTRUCTORS, Encoding, digest_expression, encode, from_data, to_data
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.rule_tree import Example
from podlaw.engine.syntax.yaml_nodes import Mapping

_TREE_TAG: Final = "packed tree"
_EXAMPLE_TAG: Final = "packed example"
_MAPPING_TAG: Final = "packed mapping"


def pack(value: Any) -> bytes:
    """Return a value as bytes for :func:`unpack`."""
    return marshal.dumps(encode(value, _PACKING))


def unpack(data: bytes) -> Any:
    """Return the value that was packed. The bytes must come from a trusted cache."""
    return from_data(marshal.loads(data))  # noqa: S302


class _Packed:
    """Stands in for a dataclass with slots, and fills these when the first of them is read.

    A subclass names that dataclass as its ``__class__``. So ``==`` sees no difference, and ``dataclasses.replace``
    returns an ordinary object, which cannot carry the digest of the original. Only ``type(node)`` differs, so code
    that walks through rules must use ``isinstance`` or ``node.__class__``.
    """

    __slots__ = ()
    _data: bytes

    def __init__(self, data: bytes) -> None:
        object.__setattr__(self, "_data", data)  # the dataclass may be frozen

    def __getattr__(self, name: str) -> Any:
        field_names: tuple[str, ...] = self.__class__.__slots__
        if name not in field_names:
            raise AttributeError(name)
        unpacked = unpack(self._data)
        for field_name in field_names:
            object.__setattr__(self, field_name, getattr(unpacked, field_name))
        return getattr(unpacked, name)

    def __reduce__(self) -> tuple[Any, ...]:
        return unpack, (self._data,)


class _PackedTree(_Packed, Tree):
    __slots__ = ("_data", "_words", "stored_digest")
    __class__: Any = Tree

    def __init__(self, data: bytes, digest: bytes, words: str) -> None:
        self._data = data
        self._words = words
        self.stored_digest = digest

    def words(self) -> Iterable[str]:
        return self._words.split()


class _PackedExample(_Packed, Example):
    __slots__ = ("_data",)
    __class__: Any = Example


class _PackedMapping(_Packed, Mapping):
    __slots__ = ("_data",)
    __class__: Any = Mapping


def _pack_tree(tree: Tree) -> tuple[Any, ...]:
    return _TREE_TAG, marshal.dumps(to_data(tree)), digest_expression(tree), " ".join(tree.words())


def _pack_example(example: Example) -> tuple[Any, ...]:
    return _EXAMPLE_TAG, marshal.dumps(to_data(example))


def _pack_mapping(mapping: Mapping) -> tuple[Any, ...]:
    """Pack the inner mappings too, so that looking up one key does not unpack the values of all others."""
    tag, _, place = to_data(Mapping((), mapping.place))
    return _MAPPING_TAG, marshal.dumps((tag, encode(mapping.entries, _PACKING), place))


_PACKING: Final = Encoding(converters={"Tree": _pack_tree, "Example": _pack_example, "Mapping": _pack_mapping})
CONSTRUCTORS[_TREE_TAG] = _PackedTree
CONSTRUCTORS[_EXAMPLE_TAG] = _PackedExample
CONSTRUCTORS[_MAPPING_TAG] = _PackedMapping

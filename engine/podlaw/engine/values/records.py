"""The base of the frozen classes that every command loads.

    class Place(Record, frozen=True):
        file: str
        line: int = 1

Defining a dataclass compiles its methods, which takes about a millisecond at each start, and ``evaluate`` needs a
hundred such classes. A Struct of msgspec has these methods already. Where a field needs an option of
``dataclasses.field``, such as ``compare=False``, use a dataclass.
"""

from dataclasses import Field, make_dataclass
from functools import cache
from typing import Any

import msgspec


class _DataclassFields:
    """Describes the fields of a record as those of a dataclass, when they are first asked for."""

    def __get__(self, _: object, record_class: type) -> dict[str, Field[Any]]:
        return _describe_fields(record_class)


@cache
def _describe_fields(record_class: type[msgspec.Struct]) -> dict[str, Field[Any]]:
    names = record_class.__struct_fields__
    twin: Any = make_dataclass(
        record_class.__name__, names, init=False, repr=False, eq=False, namespace={"__doc__": "-"}
    )
    return dict(twin.__dataclass_fields__)


class Record(msgspec.Struct, frozen=True):
    """A Struct that ``replace``, ``fields`` and ``asdict`` of :mod:`dataclasses` accept."""

    __dataclass_fields__ = _DataclassFields()

"""The types that ``facts.yaml`` can declare for a value of a request: how each is read, and what a missing one means.

A missing ``optional`` value is absent, except for quantities by resource and a list of objects, which are empty.

A value that does not have its declared type is *unreadable*. What that means depends on who declared the field:

    an own field (``Field.is_own``)   the rules that read it are undecided; see ``runtime/undecided_rules.py``
    any other quantity                Kubernetes rejects the object, if its input has ``refused quantities``
    anything else                     the request is invalid
"""

from typing import Any, Final, Literal, NamedTuple

from podlaw.engine.syntax.types import Type

UNDECIDED: Final = None
"""No value stands in for a missing one, so the rules that read it are undecided."""


class FieldType(NamedTuple):
    """One row of the table."""

    reader: Literal["scalar", "quantity", "quantities", "map", "list", "object", "objects"]
    """Selects the function in ``runtime/field_readers.py`` or, for objects, in ``validating_reader.py``."""
    if_missing: Any
    """The value of a missing field that is not optional. An empty object has the missing value in each field."""


FIELD_TYPES: Final = {
    "text": FieldType("scalar", if_missing=""),
    "boolean": FieldType("scalar", if_missing=False),
    "int64": FieldType("scalar", if_missing=0),
    "float64": FieldType("scalar", if_missing=0.0),
    "exact": FieldType("scalar", if_missing=0),
    "quantity": FieldType("quantity", if_missing=UNDECIDED),
    "quantities": FieldType("quantities", if_missing={}),
    "map of SCALAR": FieldType("map", if_missing={}),
    "list of VALUE": FieldType("list", if_missing=[]),
    "KIND": FieldType("object", if_missing={}),
    "list of KIND": FieldType("objects", if_missing=()),
}
"""A VALUE has any of these types, except for the two with a KIND."""


def find_field_type(type_: Type) -> FieldType | None:
    """Return the row of a type. It has none if rules can make such a value, but cannot read it from a request."""
    if type_.kind:
        return FIELD_TYPES["KIND"]
    inner_type = type_.of or type_.entry
    if inner_type is None:
        return FIELD_TYPES[type_.name]

    inner = find_field_type(inner_type)
    if inner is None or inner.reader == "objects":
        return None
    if type_.entry:
        return FIELD_TYPES["map of SCALAR"] if inner.reader == "scalar" else None
    return FIELD_TYPES["list of KIND" if inner_type.kind else "list of VALUE"]


def has_empty_value(type_: Type) -> bool:
    """Whether some value stands in for a missing one of this type."""
    row = find_field_type(type_)
    return row is not None and row.if_missing is not UNDECIDED

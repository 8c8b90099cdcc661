"""Creates a Python class for each kind of fact. For a kind ``Container`` with two fields, it amounts to:

    class FactRecordContainer(FactRecord):
        f_name: Any = ""
        f_limits: Any = {}

        kind = "Container"
        attributes = {"name": "f_name", "limits": "f_limits"}
        paths = {"name": "name", "limits": "resources.limits"}
        written_at = (("f_name", "name", ("name",)), ("f_limits", "", ("resources", "limits")))
        amounts = (("f_limits", ("resources", "limits")),)
        nested = ()

The last three hold plain tuples, which Python unpacks faster than named ones.
"""

from sys import intern
from typing import Any, cast

import msgspec

from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.runtime.field_readers import absent_value
from podlaw.engine.syntax.facts import Field, Kind
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY


def make_record_class(kind: Kind) -> type[FactRecord]:
    """Create the subclass of :class:`FactRecord` for a kind."""
    fields = kind.fields.values()
    class_variables = {
        "kind": kind.name,
        "attributes": {field.name: _attribute(field) for field in fields},
        "paths": {field.name: ".".join(field.path) for field in fields},
        "written_at": tuple(map(_locate_in_json, fields)),
        "amounts": tuple((_attribute(field), field.path) for field in fields if has_amounts(field)),
        "nested": tuple((_attribute(field), field.path) for field in fields if has_facts(field)),
    }

    members = [(_attribute(field), Any, absent_value(field)) for field in fields]
    if any(field.is_own for field in fields):
        # A folder's own field can meet any value, such as "large" for a quantity. The fact then keeps the error here.
        members.append(("unreadable", Any, None))
    record_class = msgspec.defstruct(f"FactRecord{kind.name}", members, bases=(FactRecord,), namespace=class_variables)
    return cast("type[FactRecord]", record_class)


def _attribute(field: Field) -> str:
    return intern(f"f_{field.name}")


def _locate_in_json(field: Field) -> tuple[str, str, tuple[str, ...]]:
    """Return the attribute of a field, its key if it is at the top level of the JSON or else "", and its path."""
    path = field.path or (field.name,)
    top_level_key = path[0] if len(path) == 1 else ""
    return _attribute(field), top_level_key, path


def has_amounts(field: Field) -> bool:
    """Whether a field is read from the object as a quantity or a resource list."""
    return bool(field.path) and field.type in (QUANTITY, QUANTITIES)


def has_facts(field: Field) -> bool:
    """Whether a field is read from the object as a fact or a list of facts."""
    element = field.type.of or field.type
    return bool(field.path) and element.kind

"""Creates a Python class for each kind of fact: ``Container`` gets one with ``f_name``, ``f_limits`` and so on."""

from sys import intern
from typing import Any, cast

import msgspec

from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.runtime.field_readers import absent_value
from podlaw.engine.syntax.facts import Field, Kind
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY


def make_record_class(kind: Kind) -> type[FactRecord]:
    """Create the subclass of :class:`FactRecord` for a kind. That class documents the class variables."""
    fields = kind.fields
    attributes = {name: intern(f"f_{name}") for name in fields}
    written_at = []
    for name, field in fields.items():
        steps = field.path or (name,)
        key = steps[0] if len(steps) == 1 else ""
        written_at.append((attributes[name], key, steps))

    amounts = [(f"f_{field.name}", field.path) for field in fields.values() if has_amounts(field)]
    nested = [(f"f_{field.name}", field.path) for field in fields.values() if has_facts(field)]
    class_variables = {
        "kind": kind.name,
        "attributes": attributes,
        "paths": {name: ".".join(field.path) for name, field in fields.items()},
        "written_at": tuple(written_at),
        "amounts": tuple(amounts),
        "nested": tuple(nested),
    }

    members = [(attributes[name], Any, absent_value(field)) for name, field in fields.items()]
    if any(field.is_own for field in fields.values()):
        members.append(("unreadable", Any, None))
    record_class = msgspec.defstruct(f"FactRecord{kind.name}", members, bases=(FactRecord,), namespace=class_variables)
    return cast("type[FactRecord]", record_class)


def has_amounts(field: Field) -> bool:
    """Whether a field is read from the object as a quantity or a resource list."""
    return bool(field.path) and field.type in (QUANTITY, QUANTITIES)


def has_facts(field: Field) -> bool:
    """Whether a field is read from the object as a fact or a list of facts."""
    element = field.type.of or field.type
    return bool(field.path) and element.kind

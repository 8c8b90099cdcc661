"""Lists where the declared fields are in the inputs. Several fields can have one path."""

from collections.abc import Iterator
from typing import NamedTuple

from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.types import Type, innermost

FieldName = tuple[str, str]
"""The name of a kind, and that of one of its fields."""


class FieldAtPath(NamedTuple):
    """A field at one path of an input. The path has no steps for the elements of lists.

    For `pod.resources.limits`, the input is "pod", the path ``("spec", "resources", "limits")``, and the kind
    "Resources". Its only parent is ``("Pod", "resources")``.
    """

    input: str
    path: tuple[str, ...]
    kind: str
    field: Field
    parents: tuple[FieldName, ...]
    """The fields that lead from the input to the fact with this field."""

    @property
    def name(self) -> FieldName:
        """The kind, and the name of the field."""
        return self.kind, self.field.name


def list_field_paths(schema: FactSchema) -> list[FieldAtPath]:
    """Return each field at each of its paths, except those that list only the keys of an object."""
    return [one for name, item in schema.inputs.items() for one in _fields_within(schema, name, item.type, (), ())]


def _fields_within(
    schema: FactSchema, input_name: str, type_: Type, path: tuple[str, ...], parents: tuple[FieldName, ...]
) -> Iterator[FieldAtPath]:
    element = innermost(type_)
    if not element.kind:
        return
    if any(kind == element.name for kind, _ in parents):
        return  # the kind contains itself
    for field in schema.kinds[element.name].fields.values():
        if field.path and "names" not in field.reading:
            found = FieldAtPath(input_name, path + field.path, element.name, field, parents)
            yield found
            yield from _fields_within(schema, input_name, field.type, found.path, (*parents, found.name))

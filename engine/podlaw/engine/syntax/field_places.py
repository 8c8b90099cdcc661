"""Lists where the declared fields are in the inputs. Several fields can have one place."""

from collections.abc import Iterator
from typing import NamedTuple

from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.types import Type, innermost

FieldName = tuple[str, str]
"""The name of a kind, and that of one of its fields."""


class FieldPlace(NamedTuple):
    """A field at one path of an input. The path has no steps for the elements of lists."""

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


def field_places(schema: FactSchema) -> list[FieldPlace]:
    """Return the places of all fields, except of those that list only the keys of an object."""
    places: list[FieldPlace] = []
    for name, declared in schema.inputs.items():
        places += _places_within(schema, name, declared.type, (), ())
    return places


def _places_within(
    schema: FactSchema, input_name: str, type_: Type, path: tuple[str, ...], parents: tuple[FieldName, ...]
) -> Iterator[FieldPlace]:
    element = innermost(type_)
    if not element.kind:
        return
    if any(kind == element.name for kind, _ in parents):
        return  # the kind contains itself
    for field in schema.kinds[element.name].fields.values():
        if field.path and "names" not in field.reading:
            place = FieldPlace(input_name, path + field.path, element.name, field, parents)
            yield place
            yield from _places_within(schema, input_name, field.type, place.path, (*parents, place.name))

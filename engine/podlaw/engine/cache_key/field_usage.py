"""Translates the fields that rules use into the JSON of a request, and back.

The compiler knows that a rule reads ``("Container", "name")``. In a request, that field is at paths such as
``("pod", "spec", "containers", "name")``. One path can also be read through several fields.
"""

from collections.abc import Collection, Iterator
from typing import Final

from podlaw.engine.cache_key.projection import WHOLE, Elements, Members, Selection, merge_selections, nest
from podlaw.engine.runtime.cache_key_fields import CacheKeyFields, Source
from podlaw.engine.runtime.field_readers import is_text, is_text_map
from podlaw.engine.syntax.facts import FactSchema, Field, reachable
from podlaw.engine.syntax.types import TEXT, Type, map_of

Path = tuple[str, ...]
"""The name of an input, and the keys that lead to a value in it; lists have no step."""

_VALIDATORS: Final = {TEXT: is_text, map_of(TEXT): is_text_map}


class FieldUsage:
    """What some compiled rules use of a request that has at most the ``given`` inputs."""

    def __init__(self, schema: FactSchema, cache_key: CacheKeyFields, given: Collection[str]) -> None:
        self.schema = schema
        self.cache_key = cache_key
        self._used_fields = _select_fields(schema, cache_key, given)

    def select_input(self, name: str) -> Selection:
        """Return what matters of an input."""
        return self._select(self.schema.inputs[name].type, ("input", name), outer_kinds=())

    def _select(self, type_: Type, source: Source, outer_kinds: tuple[str, ...]) -> Selection:
        """Return what matters of the value of an input or field, which lies within facts of the ``outer_kinds``."""
        element = type_.of or type_
        if not element.kind:
            if source in self._used_fields:
                return WHOLE
            # An invalid value is an error even if no rule reads it. So a value stays, unless a quick check clears it.
            return _VALIDATORS.get(type_, WHOLE)
        if element.name in outer_kinds:
            return WHOLE  # the kind contains itself, to any depth
        members = self._select_members(element.name, outer_kinds)
        return Elements(members) if type_.of else members

    def _select_members(self, kind: str, outer_kinds: tuple[str, ...]) -> Selection:
        selection: Selection = Members({})
        for field in self.schema.kinds[kind].fields.values():
            if not field.path:
                continue  # it is not read from the request
            source = kind, field.name
            if _reads_only_keys(field):
                of_field: Selection = Members({}, names=source in self._used_fields)
            else:
                of_field = self._select(field.type, source, (*outer_kinds, kind))
            selection = merge_selections(selection, nest(of_field, _get_steps(field)))
            if field.present_if_only:
                selection = merge_selections(selection, Members({}, only=field.present_if_only))
        return selection

    def reads_text(self, path: Path) -> bool:
        """Whether the text at a path can affect the answer."""
        return any(source is None or source in self._used_fields for source in self.find_sources(path))

    def find_sources(self, path: Path) -> Iterator[Source | None]:
        """Yield the fields through which rules read the text at a path; None where it is part of a larger value."""
        name = path[0]
        return self._follow(("input", name), self.schema.inputs[name].type, path[1:])

    def _follow(self, source: Source, type_: Type, remaining: Path) -> Iterator[Source | None]:
        element = type_.of or type_
        if element.kind:
            for field in self.schema.kinds[element.name].fields.values():
                steps = _get_steps(field)
                if field.path and steps == remaining[: len(steps)] and not _reads_only_keys(field):
                    yield from self._follow((element.name, field.name), field.type, remaining[len(steps) :])
        elif type_ != TEXT:
            yield None
        elif source in self.cache_key.fields:
            yield source


def _select_fields(schema: FactSchema, cache_key: CacheKeyFields, given: Collection[str]) -> set[Source]:
    """Return the inputs and fields that can affect the answer to a request with the ``given`` inputs."""
    fields = set(cache_key.fields)
    for name, dependent_fields in cache_key.only_with.items():
        if name not in given:
            fields -= dependent_fields
    # An answer refers to containers and other facts by their names, even if no rule reads those.
    for name, declared in schema.inputs.items():
        if ("input", name) in cache_key.fields:
            fields |= {(kind, "name") for kind in reachable(schema, declared.type)}
    # Some conclusions are stored in the object, so its patch depends on what was there before.
    for conclusion in schema.conclusions.values():
        if conclusion.stands_at is not None:
            name, field = conclusion.stands_at
            fields.add((schema.inputs[name].type.name, field))
    return fields


def _reads_only_keys(field: Field) -> bool:
    return "names" in field.reading


def _get_steps(field: Field) -> tuple[str, ...]:
    """Return the keys that lead from an object to one of its fields; the path "." is the object itself."""
    return () if field.path == (".",) else field.path

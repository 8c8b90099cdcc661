"""Translates the fields that rules use into the JSON of a request, and back.

The compiler knows that a rule reads ``("Container", "name")``. In a request, that field is at paths such as
``("pod", "spec", "containers", "name")``. One path can also be read through several fields.

Such a pair of kind and field is a *source*. From the sources that rules read, ``select_input`` builds a *selection*,
which says what matters of the JSON. If they read the names of containers but not the images, it contains:

    Members({"spec": Members({"containers": Elements(Members({
        "name": WHOLE,       # the value matters
        "image": is_text,    # a validator: all that matters is whether the value is valid
    }))})})

``find_reads`` goes the other way, from a path to the sources.
"""

from collections.abc import Collection, Iterator
from typing import Final, NamedTuple

from podlaw.engine.cache_key.projection import WHOLE, Elements, Members, Selection, Validator, merge_selections, nest
from podlaw.engine.runtime.cache_key_fields import CacheKeyFields, Source, TextUse
from podlaw.engine.runtime.field_readers import is_text, is_text_map
from podlaw.engine.syntax.facts import FactSchema, Field, reachable
from podlaw.engine.syntax.types import TEXT, Type, map_of

Path = tuple[str, ...]
"""The name of an input, and the keys that lead to a value in it; lists have no step."""

_VALIDATORS: Final[dict[Type, Validator]] = {TEXT: is_text, map_of(TEXT): is_text_map}


class TextRead(NamedTuple):
    """A field through which rules can read a text of the request."""

    source: Source
    is_nested: bool
    """Whether the text is only a piece of the field's value, such as one label in the map of labels."""


class FieldUsage:
    """What some compiled rules use of a request that has at most the ``given`` inputs."""

    def __init__(self, schema: FactSchema, cache_key: CacheKeyFields, given: Collection[str]) -> None:
        self.schema = schema
        self.cache_key = cache_key
        self._used_with_given_inputs = _find_used_sources(schema, cache_key, given)

    def select_input(self, name: str) -> Selection:
        """Return what matters of an input."""
        return self._select(self.schema.inputs[name].type, ("input", name), outer_kinds=())

    def _select(self, type_: Type, source: Source, outer_kinds: tuple[str, ...]) -> Selection:
        """Return what matters of the value of an input or field, which lies within facts of the ``outer_kinds``."""
        kind = _get_kind(type_)
        if kind is None:
            if source in self._used_with_given_inputs:
                return WHOLE
            # An invalid value is an error even if no rule reads it. So a value stays, unless a quick check clears it.
            return _VALIDATORS.get(type_, WHOLE)
        if kind in outer_kinds:
            return WHOLE  # the kind contains itself, to any depth
        members = self._select_members(kind, outer_kinds)
        return Elements(members) if type_.of else members

    def _select_members(self, kind: str, outer_kinds: tuple[str, ...]) -> Selection:
        """Return what matters of an object, over all fields of its kind."""
        selection: Selection = Members({})
        for field in self.schema.kinds[kind].fields.values():
            if not field.path:
                continue  # it is not read from the request
            selection = merge_selections(selection, self._select_field(kind, field, outer_kinds))
            if field.present_if_only:
                # With `present if only: [name]`, the object {"name": "a"} counts as having the field.
                selection = merge_selections(selection, Members({}, detects_keys_besides=field.present_if_only))
        return selection

    def _select_field(self, kind: str, field: Field, outer_kinds: tuple[str, ...]) -> Selection:
        """Return what matters of an object because of one field."""
        source = kind, field.name
        if _reads_only_keys(field):
            of_value: Selection = Members({}, keeps_all_keys=source in self._used_with_given_inputs)
        else:
            of_value = self._select(field.type, source, (*outer_kinds, kind))
        return nest(of_value, field.steps)

    def reads_text(self, path: Path) -> bool:
        """Whether the text at a path can affect the answer."""
        return any(read.is_nested or read.source in self._used_with_given_inputs for read in self.find_reads(path))

    def classify_uses(self, path: Path) -> Iterator[TextUse]:
        """Yield what rules do with the text at a path, once for each field through which they read it."""
        for read in self.find_reads(path):
            if read.is_nested:
                yield "tested"  # nothing is known about a single label in a map, so assume the worst
            else:
                yield self.cache_key.untested_texts.get(read.source, "tested")

    def find_reads(self, path: Path) -> Iterator[TextRead]:
        """Yield the reads of the text at a path by any rule, even by one that needs an input that is not given."""
        input_name, *steps = path
        return self._follow(("input", input_name), self.schema.inputs[input_name].type, tuple(steps))

    def _follow(self, source: Source, type_: Type, remaining: tuple[str, ...]) -> Iterator[TextRead]:
        """Descend from a source into each field whose path begins the ``remaining`` one."""
        if kind := _get_kind(type_):
            for field in self.schema.kinds[kind].fields.values():
                steps = field.steps
                if field.path and steps == remaining[: len(steps)] and not _reads_only_keys(field):
                    yield from self._follow((kind, field.name), field.type, remaining[len(steps) :])
        elif type_ != TEXT:
            yield TextRead(source, is_nested=True)
        elif source in self.cache_key.fields:
            yield TextRead(source, is_nested=False)


def _find_used_sources(schema: FactSchema, cache_key: CacheKeyFields, given: Collection[str]) -> set[Source]:
    """Return the inputs and fields that can affect the answer to a request with the ``given`` inputs."""
    fields = set(cache_key.fields)
    # If an input such as the node is missing, the rules that need it do not run. Drop the fields that only they use.
    for name, dependent_fields in cache_key.unused_without.items():
        if name not in given:
            fields -= dependent_fields
    # An answer refers to containers and other facts by their names, even if no rule reads those.
    for name, declared in schema.inputs.items():
        if ("input", name) in cache_key.fields:
            fields |= {(kind, "name") for kind in reachable(schema, declared.type)}
    # A result that is declared with `stands at: pod.annotation` is written into that field.
    # The patch then depends on what was there before.
    for conclusion in schema.conclusions.values():
        if conclusion.stands_at is not None:
            input_name, field = conclusion.stands_at
            fields.add((schema.inputs[input_name].type.name, field))
    return fields


def _get_kind(type_: Type) -> str | None:
    """Return "Container" for a container or a list of them, and None for a type without facts, such as text."""
    element = type_.of or type_
    return element.name if element.kind else None


def _reads_only_keys(field: Field) -> bool:
    """Whether a field lists the keys of an object, and ignores their values."""
    return "names" in field.reading

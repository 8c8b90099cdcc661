"""Reads an object into facts field by field, and records every error with its path.

For a Pod with ``spec: {containers: 3}``, it records that ``pod.spec.containers`` must be a list, and goes on with the
other fields. This reader defines what is valid; ``generated_readers.py`` is a faster way to the same facts.
"""

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from podlaw.engine.runtime.facts import FactRecord, Steps, TopLevelObject, format_steps
from podlaw.engine.runtime.field_readers import (
    MAX_ENTRIES,
    FieldReader,
    absent_value,
    field_reader,
    has_only,
    is_always_read,
    request_path,
)
from podlaw.engine.runtime.own_fields import read_own_field
from podlaw.engine.runtime.read_errors import ReadErrors
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.values.functions import Memo
from podlaw.engine.values.minors import covers

_NO_KEY = "\0"
"""No object has this key: a field that Kubernetes does not read yet is absent."""


class FactLocation(NamedTuple):
    """Where a fact is in the request. :class:`FactRecord` explains the first four fields."""

    root: str
    path: str = ""
    position: int = 0
    top: TopLevelObject | None = None
    steps: Steps = ()
    """The path as keys and indices."""


class _FieldPlan(NamedTuple):
    """Where a field is in its object, and how to read it."""

    attribute: str
    first_step: str
    further_steps: tuple[str, ...]
    declared: Field
    read: FieldReader
    is_read_if_absent: bool


class ValidatingReader:
    """Reads objects as one Kubernetes version does."""

    def __init__(self, schema: FactSchema, classes: Mapping[str, type[FactRecord]], minor: str, as_given: bool) -> None:
        """With ``as_given``, quantities are not rounded."""
        self._kinds = schema.kinds
        self._classes = classes
        self._minor = minor
        self._as_given = as_given
        self._plans = Memo(self._plan_fields)

    def read(self, kind: str, value: Any, location: FactLocation, errors: ReadErrors) -> FactRecord | None:
        """Return the fact for an object, None if the value is not an object."""
        if not isinstance(value, dict):
            errors.wrong(f"{location.root}.{location.path}".rstrip("."), "an object")
            return None

        top = location.top or TopLevelObject(kind, value)
        record = self._classes[kind](location.root, location.path, location.position, value, top)
        errors.steps[record] = location.steps
        for field in self._plans[kind]:
            if field.declared.is_own:
                read_own_field(record, field.declared, errors, partial(_read_field, record, field))
            else:
                _read_field(record, field, errors)

        if location.top is None:
            top.title = record.title
        return record

    def _plan_fields(self, kind: str) -> list[_FieldPlan]:
        return [self._plan_field(field) for field in self._kinds[kind].fields.values() if field.path]

    def _plan_field(self, declared: Field) -> _FieldPlan:
        steps = declared.path
        read = self._make_reader(declared)
        if not covers(declared.since, "", self._minor):
            # This version drops the field. It decodes a gated one first, so a malformed value is still an error.
            read = _make_dropping_reader(read, declared)
            if not declared.is_gated:
                steps = (_NO_KEY,)

        return _FieldPlan(
            attribute=f"f_{declared.name}",
            first_step=steps[0],
            further_steps=steps[1:],
            declared=declared,
            read=read,
            is_read_if_absent=is_always_read(declared),
        )

    def _make_reader(self, declared: Field) -> FieldReader:
        if declared.type.kind:
            return partial(self._read_nested_object, declared.type.name)
        if declared.type.of is not None and declared.type.of.kind:
            return partial(self._read_nested_list, declared.type.of.name)
        return field_reader(declared, self._as_given)

    def _read_nested_object(
        self, kind: str, value: Any, steps: Steps, owner: FactRecord, errors: ReadErrors
    ) -> FactRecord | None:
        if value is None:
            value = {}  # a fact that is not optional exists even without its object
        path = owner.at((format_steps(steps),))
        location = FactLocation(owner.root, path, top=owner.top, steps=errors.steps[owner] + steps)
        return self.read(kind, value, location, errors)

    def _read_nested_list(
        self, kind: str, value: Any, steps: Steps, owner: FactRecord, errors: ReadErrors
    ) -> list[FactRecord]:
        path = owner.at((format_steps(steps),))
        if not isinstance(value, list | tuple):
            errors.wrong(f"{owner.root}.{path}", "a list")
            return []
        if requirement := check_length(value):
            errors.too_many(owner, steps, requirement)

        steps_to_list = errors.steps[owner] + steps
        records = []
        for index, item in enumerate(value):
            location = FactLocation(owner.root, f"{path}[{index}]", index, owner.top, (*steps_to_list, index))
            record = self.read(kind, item, location, errors)
            if record is not None:
                records.append(record)
        return records


def _make_dropping_reader(read: FieldReader, declared: Field) -> FieldReader:
    """Return a reader that records the errors in a value, and then treats it as absent."""

    def drop(value: Any, steps: Steps, record: FactRecord, errors: ReadErrors) -> Any:
        read(value, steps, record, errors)
        return read(None, steps, record, errors) if is_always_read(declared) else absent_value(declared)

    return drop


def _read_field(record: FactRecord, field: _FieldPlan, errors: ReadErrors) -> None:
    content = record.source.get(field.first_step)
    if content is None and field.declared.present_if_only and has_only(record.source, field.declared.present_if_only):
        content = {}
    if content is not None and field.further_steps:
        content = _follow_path(content, field, record, errors)
    if content is not None or field.is_read_if_absent:
        setattr(record, field.attribute, field.read(content, field.declared.path, record, errors))


def _follow_path(content: Any, field: _FieldPlan, record: FactRecord, errors: ReadErrors) -> Any:
    """Return the value of a field, given that of its first step. Each value on the way must be an object."""
    for depth, step in enumerate(field.further_steps):
        if content is None:
            return None
        if type(content) is not dict:
            path_so_far = (field.first_step, *field.further_steps[:depth])
            errors.wrong(request_path(record, path_so_far), "an object")
            errors.wrong(request_path(record, field.declared.path), f"within an object, where {step} can stand")
            return None
        content = content.get(step)
    return content


def check_length(value: Sequence[Any]) -> str:
    """Return what a list must be if it has too many objects, else ""."""
    if len(value) > MAX_ENTRIES:
        return f"a list of at most {MAX_ENTRIES} objects, not {len(value)}"
    return ""

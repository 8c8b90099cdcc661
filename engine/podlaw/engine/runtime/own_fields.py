"""Reads the fields that only an author has declared. An error in one stays with its fact, until a rule reads it.

Suppose that a folder declares the value of an environment variable as a quantity. Kubernetes admits
``LOG_LEVEL=debug``, so that must not make the request invalid. The field is only marked as unreadable, and
``undecided_rules.py`` runs the rules that use it.
"""

from collections.abc import Callable
from typing import Any

from podlaw.engine.errors import FieldViolation
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.runtime.field_readers import absent_value, field_reader
from podlaw.engine.runtime.read_errors import ReadErrors
from podlaw.engine.syntax.facts import Field
from podlaw.engine.values.variable_texts import VariableText, find_variable_text, follow_path


class _OwnFieldErrors(ReadErrors):
    """Words errors without blame, since the declaration may be what is wrong."""

    def wrong(self, path: str, expected: str, reason: str = "") -> None:
        self.invalid[FieldViolation(path, f"is not {expected}", reason)] = None


def read_own_field(record: FactRecord, declared: Field, errors: ReadErrors, read: Callable[[ReadErrors], None]) -> None:
    """Call ``read``, which sets a field of a fact. After an error, empty the field and mark it as unreadable."""
    own_errors = _OwnFieldErrors(steps=errors.steps)
    read(own_errors)
    errors.oversized += own_errors.oversized
    if own_errors.invalid:
        setattr(record, record.attributes[declared.name], absent_value(declared))
        record.mark_unreadable(declared.name, own_errors.violations[0])


def find_variable_in_field(record: FactRecord, name: str) -> VariableText | None:
    """Return the variable that makes a field unreadable, as in ``containerPort: ${PORT}``, if there is one."""
    if name not in (record.unreadable or ()):
        return None
    steps = next(steps for attribute, _, steps in record.written_at if attribute == record.attributes[name])
    return find_variable_text(follow_path(record.source, steps))


def has_unchanged_amounts(record: FactRecord, declared: Field, written: Any) -> bool:
    """Whether a field still has the quantities that were read from its JSON.

    Kubernetes does not respell such a value: the environment variable ``PORT=8000`` must not become ``8k``.
    """
    as_read = field_reader(declared, as_given=True)(written, declared.path, record, ReadErrors())
    return bool(as_read == getattr(record, record.attributes[declared.name]))

"""*Restores* an object: converts its facts back to JSON, after rules have changed their amounts.

A fact has only the declared fields, so restoring starts with the JSON that the fact was read from. If a rule has set
``container.limits["cpu"]``, the result is that JSON with new ``resources.limits`` in this container. The objects on
the way there are copied, and everything else is shared with the request.

    request    {"name": "app", "resources": {"limits": {"memory": "1024Mi"}}}
    restored   {"name": "app", "resources": {"limits": {"memory": "1Gi", "cpu": "1"}}}

A user's folder of rules can declare further fields, which need care in two ways:

- Kubernetes respells quantities, as above, but not in a field that only the folder declares (``is_own``). If that
  reads the environment variable ``{"value": "8000"}`` as a quantity, the result must not be ``{"value": "8k"}``.
- A field that the folder adds to an existing kind (``is_added``) can *overlap* another: ``pod.ownLimits`` at
  ``spec.resources.limits`` lies within ``pod.resources``. Kubernetes' defaults reach only the latter, so that one is
  written last, and wins.
"""

from collections.abc import Callable, Iterable
from functools import lru_cache
from operator import is_
from sys import intern
from typing import Any, NamedTuple

from podlaw.engine.runtime.facts import Emptied, FactRecord, Steps
from podlaw.engine.runtime.json_compare import look_up, put
from podlaw.engine.runtime.own_fields import has_unchanged_amounts
from podlaw.engine.runtime.record_classes import has_amounts, has_facts
from podlaw.engine.syntax.facts import FactSchema, Field, Kind
from podlaw.engine.values.functions import Memo

Json = dict[str, Any]


class _ChangeableField(NamedTuple):
    """A field that contains amounts, directly or in nested facts."""

    attribute: str
    declared: Field
    write: Callable[[FactRecord, Field, Any, Json], Json]
    """Returns the JSON of a fact with the value of this field; a copy if that changes it."""


class Restorer:
    """Restores the facts of one schema."""

    def __init__(self, fact_schema: FactSchema) -> None:
        self._kinds = fact_schema.kinds
        self._changeable_fields = Memo(self._list_changeable_fields)

    def restore(self, record: FactRecord) -> Any:
        """Return a fact's object as JSON, with its current quantities."""
        result = record.source
        for field in self._changeable_fields[record.kind]:
            value = getattr(record, field.attribute)
            if value or type(value) is Emptied:  # a rule has removed its last entry
                result = field.write(record, field.declared, value, result)
        return result

    def _list_changeable_fields(self, kind: str) -> list[_ChangeableField]:
        """Return the fields that effects can change, in the order in which they are written."""
        fields = _select_changeable(self._kinds[kind])
        originals = [field for field in fields if not field.is_added]

        # A folder's alias of an original field lacks Kubernetes' defaults, so it is written first.
        aliases = [field for field in fields if field.is_added and _overlaps_any(field, originals)]
        others = [field for field in fields if field not in aliases]
        return [
            _ChangeableField(
                attribute=intern(f"f_{field.name}"),
                declared=field,
                write=self._write_facts if has_facts(field) else _write_amounts,
            )
            for field in aliases + others
        ]

    def _write_facts(self, owner: FactRecord, field: Field, value: Any, result: Json) -> Json:
        """Write a nested fact or a list of them. An unchanged fact is restored as the very object that was read."""
        in_request = look_up(owner.source, field.path)  # an unchanged fact must not undo an overlapping field
        if field.type.kind:
            new = self.restore(value)
            is_unchanged = new is in_request or _is_same_flat_object(new, in_request)
        else:
            new = [self.restore(fact) for fact in value]
            has_same_length = type(in_request) is list and len(in_request) == len(new)
            is_unchanged = has_same_length and all(map(is_, new, in_request, strict=False))
        return result if is_unchanged else _with_field(result, field.path, new)


class FieldLocation(NamedTuple):
    """Where and when restoring writes a field."""

    order: int
    """Its number among the changeable fields of its fact."""
    steps: Steps
    """Its path in the whole object, such as ``("spec", "containers", 0, "resources", "limits")``."""


class FieldLocator:
    """Predicts where restoring would write a field, so that a patch can be made without restoring the object.

    In a Pod, the field ``limits`` of the fact at ``("spec", "containers", 0)`` is written to
    ``("spec", "containers", 0, "resources", "limits")``.
    """

    def __init__(self, fact_schema: FactSchema) -> None:
        self._kinds = fact_schema.kinds
        self.locate_field = lru_cache(1024)(self._locate_field)
        self.stored_conclusions = {
            name: conclusion.stands_at for name, conclusion in fact_schema.conclusions.items() if conclusion.stands_at
        }
        """The input and field into which a conclusion is written, such as ("pod", "annotation"), by its name."""

    def _locate_field(self, kind: str, fact_steps: Steps, name: str) -> FieldLocation | None:
        """Find the field ``name`` of the fact at ``fact_steps``, within an object of a kind.

        Return None if a later field overlaps it, because only restoring can then say what ends up there.
        """
        fields = _select_changeable(self._kinds[kind])
        for order, field in enumerate(fields):
            is_target = not fact_steps and field.name == name
            leads_to_fact = fact_steps[: len(field.path)] == field.path
            if not is_target and not leads_to_fact:
                continue
            if _overlaps_any(field, fields[order + 1 :]):
                return None
            return FieldLocation(order, field.path) if is_target else self._locate_within(field, fact_steps, name)
        return None

    def _locate_within(self, field: Field, fact_steps: Steps, name: str) -> FieldLocation | None:
        """Continue the search in the nested fact that a field contains."""
        element = field.type.of or field.type
        depth = len(field.path) + 1 if field.type.of else len(field.path)  # an element of a list has an index
        inner = self._locate_field(element.name, fact_steps[depth:], name)
        if inner is None:
            return None
        return FieldLocation(inner.order, fact_steps[:depth] + inner.steps)


def _write_amounts(owner: FactRecord, field: Field, value: Any, result: Json) -> Json:
    """Write a resource list or a single quantity."""
    old = look_up(result, field.path)
    if field.is_own and old is not None and has_unchanged_amounts(owner, field, old):
        return result  # 8000 stays 8000
    if isinstance(value, dict):
        new = {name: amount.text for name, amount in value.items()}
        is_unchanged = _is_same_flat_object(new, old)
    else:
        new = value.text
        is_unchanged = type(old) is str and value.text == old
    return result if is_unchanged else _with_field(result, field.path, new)


def _select_changeable(kind: Kind) -> list[Field]:
    """Return the fields that contain amounts, directly or in nested facts."""
    return [field for field in kind.fields.values() if has_amounts(field) or has_facts(field)]


def _overlaps_any(field: Field, others: Iterable[Field]) -> bool:
    """Whether the path of a field begins with that of another, or the other way round."""
    return any(field.path[: len(other.path)] == other.path[: len(field.path)] for other in others)


def _with_field(original: Json, path: tuple[str, ...], value: Any) -> Json:
    copy = dict(original)
    put(copy, path, value)
    return copy


def _is_same_flat_object(new: Json, old: Any) -> bool:
    """Whether two objects have the same entries in the same order, and no nested object, whose order might differ."""
    if not new and not old:  # such as {} and None
        return True
    is_equal = type(new) is type(old) and new == old
    return is_equal and [*new] == [*old] and dict not in map(type, new.values())

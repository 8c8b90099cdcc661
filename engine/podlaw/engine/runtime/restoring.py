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
from operator import is_
from sys import intern
from typing import Any, NamedTuple

from podlaw.engine.runtime.facts import Emptied, FactRecord
from podlaw.engine.runtime.json_compare import put
from podlaw.engine.runtime.own_fields import has_written_amounts
from podlaw.engine.runtime.record_classes import has_amounts, has_facts
from podlaw.engine.syntax.facts import FactSchema, Field, Kind
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY, Type
from podlaw.engine.values.functions import Memo


class _ChangeableField(NamedTuple):
    """A field that contains amounts, directly or in nested facts."""

    attribute: str
    declared: Field
    to_json: Callable[[Any], Any]
    is_nested: bool
    """Whether it holds facts, such as containers, rather than amounts."""
    keeps_spelling: bool
    """Whether 8000 must stay 8000, and not become 8k."""


class Restorer:
    """Restores the facts of one schema."""

    def __init__(self, fact_schema: FactSchema) -> None:
        self._kinds = fact_schema.kinds
        self._changeable_fields = Memo(self._list_changeable_fields)

    def restore(self, record: FactRecord) -> Any:
        """Return a fact's object as JSON, with its current quantities."""
        result = record.source
        for attribute, field, to_json, is_nested, keeps_spelling in self._changeable_fields[record.kind]:
            value = getattr(record, attribute)
            was_always_empty = not value and type(value) is not Emptied  # `Emptied`: a rule removed the last entry
            if was_always_empty:
                continue

            # A nested fact is compared with the request. If it is unchanged, it must not undo an overlapping field.
            old = record.source if is_nested else result
            for step in field.path:
                old = old.get(step) if type(old) is dict else None
            if keeps_spelling and has_written_amounts(record, field, old):
                continue  # no rule has changed it

            new = to_json(value)
            if new is not old and _differs(new, old):
                result = dict(result)
                put(result, field.path, new)
        return result

    def _list_changeable_fields(self, kind: str) -> list[_ChangeableField]:
        """Return the fields that effects can change, in the order in which they are written."""
        fields = select_changeable(self._kinds[kind])
        originals = [field for field in fields if not field.is_added]

        # A folder's alias of an original field lacks Kubernetes' defaults, so it is written first.
        aliases = [field for field in fields if field.is_added and overlaps_any(field, originals)]
        others = [field for field in fields if field not in aliases]
        return [
            _ChangeableField(
                attribute=intern(f"f_{field.name}"),
                declared=field,
                to_json=self._choose_converter(field.type),
                is_nested=has_facts(field),
                keeps_spelling=field.is_own and not has_facts(field),
            )
            for field in aliases + others
        ]

    def _choose_converter(self, type_: Type) -> Callable[[Any], Any]:
        if type_ == QUANTITIES:
            return lambda amounts: {name: amount.text for name, amount in amounts.items()}
        if type_ == QUANTITY:
            return lambda amount: amount.text
        if type_.kind:
            return self.restore
        return lambda facts: [self.restore(fact) for fact in facts]


def select_changeable(kind: Kind) -> list[Field]:
    """Return the fields that contain amounts, directly or in nested facts."""
    return [field for field in kind.fields.values() if has_amounts(field) or has_facts(field)]


def overlaps_any(field: Field, others: Iterable[Field]) -> bool:
    """Whether the path of a field begins with that of another, or the other way round."""
    return any(field.path[: len(other.path)] == other.path[: len(field.path)] for other in others)


def _differs(new: Any, old: Any) -> bool:
    """Whether a restored value differs from the JSON that was read, if only in its order."""
    if not new and not old:  # such as {} and None
        return False
    if type(new) is not type(old):  # such as "1" and 1
        return True
    if type(new) is list:
        # An unchanged fact is restored as the very object that it was read from.
        return len(new) != len(old) or not all(map(is_, new, old))
    if new != old:
        return True
    if type(new) is str:
        return False
    # Equal dictionaries can differ in the order of their keys. Nested ones are not searched, but assumed to differ.
    is_reordered = [*new] != [*old]
    has_nested_dictionary = dict in map(type, new.values())
    return is_reordered or has_nested_dictionary

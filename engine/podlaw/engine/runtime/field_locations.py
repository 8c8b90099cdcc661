"""Predicts where ``restoring.py`` would write a field, so that a patch can be made without restoring the object.

In a Pod, the field ``limits`` of the fact at ``("spec", "containers", 0)`` is written to
``("spec", "containers", 0, "resources", "limits")``.
"""

from functools import lru_cache
from typing import NamedTuple

from podlaw.engine.runtime.facts import Steps
from podlaw.engine.runtime.restoring import overlaps_any, select_changeable
from podlaw.engine.syntax.facts import FactSchema, Field


class FieldLocation(NamedTuple):
    """Where and when restoring writes a field."""

    order: int
    """Its number among the changeable fields of its fact."""
    steps: Steps
    """Its path in the whole object, such as ``("spec", "containers", 0, "resources", "limits")``."""


class FieldLocator:
    """Locates the fields of one schema, and caches the results."""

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
        fields = select_changeable(self._kinds[kind])
        for order, field in enumerate(fields):
            is_target = not fact_steps and field.name == name
            leads_to_fact = fact_steps[: len(field.path)] == field.path
            if not is_target and not leads_to_fact:
                continue
            if overlaps_any(field, fields[order + 1 :]):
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

"""Finds the *aliases* of an amount: all fields that read it from the same path of an object.

Suppose that a folder declares the field ``ownLimits`` at ``spec.resources.limits``. Then ``pod.ownLimits["memory"]``
and ``pod.resources.limits["memory"]`` are one amount in the JSON, but two values in the facts. A house rule that sets
one of them must set both. ``checker/field_aliases.py`` lists the fields to look for.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from podlaw.engine.runtime.fact_reader import RecordReader
from podlaw.engine.runtime.fact_steps import find_object, steps_within
from podlaw.engine.runtime.facts import FactRecord, Steps
from podlaw.engine.runtime.json_compare import without_field
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY
from podlaw.engine.values.quantity import Quantity


class AmountField(NamedTuple):
    """A field of a fact that is a single amount, or one entry of a resource list."""

    owner: FactRecord
    field: str
    key: str | None

    @property
    def amount(self) -> Quantity | None:
        """The current amount, if there is one."""
        return amount_of(*self)


def amount_of(owner: FactRecord, field: str, key: str | None) -> Quantity | None:
    """Return the amount in a field of a fact: with a key, an entry of a resource list."""
    content = getattr(owner, owner.attributes[field])
    amount: Quantity | None = content if key is None else content.get(key)
    return amount


class AliasedAmount:
    """The amount that an effect sets or removes, with all its aliases."""

    def __init__(
        self, reader: RecordReader, inputs: Mapping[str, Any], target: AmountField, fields: Sequence[tuple[str, str]]
    ) -> None:
        """``fields`` are the kinds and names of those that may be aliases, the main one first."""
        self._reader = reader
        self._target = target
        self._fields = fields
        whole = find_object(inputs, target.owner)
        steps = None if whole is None else steps_within(whole, target.owner)
        self._object = None if steps is None else whole

        path = reader.fact_schema.kinds[target.owner.kind].fields[target.field].path
        key = () if target.key is None else (target.key,)
        self._steps = (*(steps or ()), *path, *key)

    def create_facts(self) -> bool:
        """Create the optional facts around the amount. Return False if this Kubernetes version drops one of them."""
        for fact, steps in self._walk(self._object, self._steps):
            for attribute, path in fact.nested:
                name = attribute.removeprefix("f_")
                is_missing = getattr(fact, attribute) is None and (fact.kind, name) in self._fields
                if is_missing and _leads_into(path, steps) and not self._reader.create_fact(fact, name):
                    return False
        return True

    def aliases(self) -> list[AmountField]:
        """Return the aliases of the amount, the main one first."""
        facts = self._walk(self._object, self._steps)
        found = [alias for fact, steps in facts for alias in self._aliases_in(fact, steps)]
        if self._target not in found:  # it belongs to a fact that a rule has made
            return [self._target]
        return sorted(found, key=lambda alias: self._fields.index((alias.owner.kind, alias.field)))

    def remove_from_sources(self) -> None:
        """Remove a single amount from the JSON of each fact around it, or the returned object would still have it."""
        for fact, steps in self._walk(self._object, self._steps):
            fact.source = without_field(fact.source, [str(step) for step in steps])

    def _aliases_in(self, fact: FactRecord, steps: Steps) -> Iterator[AmountField]:
        for kind, name in self._fields:
            if kind != fact.kind:
                continue
            field = self._reader.fact_schema.kinds[kind].fields[name]
            if field.type == QUANTITY and field.path == steps:
                yield AmountField(fact, name, None)
            elif field.type == QUANTITIES and field.path == steps[:-1]:
                yield AmountField(fact, name, str(steps[-1]))

    def _walk(self, fact: FactRecord | None, steps: Steps) -> Iterator[tuple[FactRecord, Steps]]:
        """Yield each fact that contains the amount, with the steps from there."""
        if fact is None:
            return
        yield fact, steps
        for attribute, path in fact.nested:
            if not _leads_into(path, steps):
                continue
            remaining = steps[len(path) :]
            inner = getattr(fact, attribute)
            if isinstance(inner, list | tuple):
                inner, remaining = _find_element(inner, remaining[0]), remaining[1:]
            yield from self._walk(inner, remaining)


def _leads_into(path: Steps, steps: Steps) -> bool:
    return len(path) < len(steps) and path == steps[: len(path)]


def _find_element(facts: Sequence[FactRecord], index: str | int) -> FactRecord | None:
    return facts[index] if isinstance(index, int) and index < len(facts) else None

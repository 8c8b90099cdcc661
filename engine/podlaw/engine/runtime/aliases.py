"""Reads, sets and removes an amount, together with its *aliases*: all fields that read the same path of an object.

Suppose that a folder declares the field ``ownLimits`` at ``spec.resources.limits``. Then ``pod.ownLimits["memory"]``
and ``pod.resources.limits["memory"]`` are one amount in the JSON, but two values in the facts. A house rule that sets
one of them must set both. ``checker/field_aliases.py`` lists the fields to look for.

To find the aliases, this module walks from the whole object to the amount. In each fact on the way, it looks for a
field that the remaining *steps* lead to:

    fact             remaining steps                   alias
    pod              spec, resources, limits, memory   ownLimits["memory"]
    pod.resources    limits, memory                    limits["memory"]

If the Pod has no ``spec.resources``, setting the amount first creates the fact ``pod.resources``.
"""

from collections.abc import Iterator, Sequence

import msgspec

from podlaw.engine.runtime.actions import Action
from podlaw.engine.runtime.effects import Effects
from podlaw.engine.runtime.fact_steps import find_object, steps_within
from podlaw.engine.runtime.facts import Emptied, FactRecord, Steps
from podlaw.engine.runtime.json_compare import without_field
from podlaw.engine.syntax.types import QUANTITIES, QUANTITY
from podlaw.engine.values.quantity import Quantity
from podlaw.engine.verdict import Origin


class AmountField(msgspec.Struct):
    """An entry of a resource list, such as ``container.limits["memory"]``. Without a key, the field is the amount."""

    owner: FactRecord
    field: str
    key: str | None

    @property
    def main(self) -> AmountField:
        """The field by which the verdict names the amount. Without aliases, that is this one."""
        return self

    def get(self) -> Quantity | None:
        """Return the amount, if there is one."""
        content = getattr(self.owner, self.owner.attributes[self.field])
        amount: Quantity | None = content if self.key is None else content.get(self.key)
        return amount

    def set(self, effects: Effects, amount: Quantity, origin: Origin) -> bool:
        """Set the amount and its origin. Unlike :meth:`AliasedAmount.set`, this always succeeds."""
        owner = self.owner
        if self.key is None:
            setattr(owner, owner.attributes[self.field], amount)
        else:
            getattr(owner, owner.attributes[self.field])[self.key] = amount
        effects.environment.origins.setdefault((owner, self.field), {})[self.key] = origin
        return True

    def remove(self, effects: Effects) -> None:
        """Remove the amount and its origin, if there is one."""
        if self.get() is None:
            return
        owner = self.owner
        attribute = owner.attributes[self.field]
        if self.key is None:
            setattr(owner, attribute, None)
            steps = effects.fact_schema.kinds[owner.kind].fields[self.field].path
            owner.source = without_field(owner.source, steps)  # or the returned object would still have it
        else:
            amounts = getattr(owner, attribute)
            del amounts[self.key]
            if not amounts:
                setattr(owner, attribute, Emptied())
        effects.environment.origins.setdefault((owner, self.field), {}).pop(self.key, None)

    def path(self, effects: Effects) -> str:
        """Return the path within the object, such as ``spec.containers[0].resources.limits[memory]``."""
        return self.owner.at(effects.fact_schema.kinds[self.owner.kind].fields[self.field].path, self.key)


def find_target(effects: Effects, action: Action, owner: FactRecord, key: str | None) -> AmountField | AliasedAmount:
    """Return the amount that an action sets or removes. Usually it has no aliases."""
    target = AmountField(owner, action.field, key)
    return AliasedAmount(effects, target, action.shared) if action.shared else target


class AliasedAmount:
    """Lets an effect treat an amount and all its aliases like a single :class:`AmountField`."""

    def __init__(self, effects: Effects, target: AmountField, fields: Sequence[tuple[str, str]]) -> None:
        """``fields`` has the kind and name of each possible alias, the main one first, and of each fact to create."""
        self._reader = effects.reader
        self._target = target
        self._fields = fields
        self._object, self._steps = _locate(effects, target)

    @property
    def main(self) -> AmountField:
        """The alias by which the verdict names the amount."""
        return self._aliases()[0]

    def get(self) -> Quantity | None:
        """Return the amount, if there is one."""
        return self.main.get()

    def set(self, effects: Effects, amount: Quantity, origin: Origin) -> bool:
        """Set all aliases. Return False if this Kubernetes version lacks the field."""
        if not self._create_facts():
            return False
        for alias in self._aliases():
            alias.set(effects, amount, origin)
        return True

    def remove(self, effects: Effects) -> None:
        """Remove the amount from all aliases."""
        aliases = self._aliases()
        for alias in aliases:
            alias.remove(effects)
        if aliases[0].key is None:
            # Remove a single amount from the JSON of each fact around it, or the returned object would still have it.
            for fact, steps in _walk(self._object, self._steps):
                fact.source = without_field(fact.source, [str(step) for step in steps])

    def _create_facts(self) -> bool:
        """Create the optional facts around the amount. Return False if this Kubernetes version drops one of them.

        The walk is lazy, so it goes on into each fact that has just been created.
        """
        for fact, steps in _walk(self._object, self._steps):
            for attribute, path in fact.nested:
                name = attribute.removeprefix("f_")  # the attribute `f_resources` holds the field `resources`
                is_missing = getattr(fact, attribute) is None and (fact.kind, name) in self._fields
                if is_missing and _leads_into(path, steps) and not self._reader.create_fact(fact, name):
                    return False
        return True

    def _aliases(self) -> list[AmountField]:
        """Return the aliases of the amount, the main one first."""
        found = [alias for fact, steps in _walk(self._object, self._steps) for alias in self._aliases_in(fact, steps)]
        if self._target not in found:  # it belongs to a fact that a rule has made
            return [self._target]
        return sorted(found, key=lambda alias: self._fields.index((alias.owner.kind, alias.field)))

    def _aliases_in(self, fact: FactRecord, steps: Steps) -> Iterator[AmountField]:
        """Yield the fields of a fact that the steps lead to. In a resource list, the last step is the key."""
        for kind, name in self._fields:
            if kind != fact.kind:
                continue
            field = self._reader.fact_schema.kinds[kind].fields[name]
            if field.type == QUANTITY and field.path == steps:
                yield AmountField(fact, name, None)
            elif field.type == QUANTITIES and field.path == steps[:-1]:
                yield AmountField(fact, name, str(steps[-1]))


def _locate(effects: Effects, target: AmountField) -> tuple[FactRecord | None, Steps]:
    """Return the whole object with an amount, and the steps to the amount. A fact that a rule has made is in none."""
    whole = find_object(effects.environment.inputs.values(), target.owner)
    if whole is None or (to_owner := steps_within(whole, target.owner)) is None:
        return None, ()
    to_field = effects.reader.fact_schema.kinds[target.owner.kind].fields[target.field].path
    to_entry = () if target.key is None else (target.key,)
    return whole, (*to_owner, *to_field, *to_entry)


def _walk(fact: FactRecord | None, steps: Steps) -> Iterator[tuple[FactRecord, Steps]]:
    """Yield each fact that contains the amount, from the outside in, with the remaining steps."""
    if fact is None:
        return
    yield fact, steps
    for attribute, path in fact.nested:
        if _leads_into(path, steps):
            remaining = steps[len(path) :]
            inner = getattr(fact, attribute)
            if isinstance(inner, list | tuple):
                index, remaining = remaining[0], remaining[1:]
                inner = inner[index] if isinstance(index, int) and index < len(inner) else None
            yield from _walk(inner, remaining)


def _leads_into(path: Steps, steps: Steps) -> bool:
    """Whether the steps begin with a path, and go on after it."""
    return len(path) < len(steps) and path == steps[: len(path)]

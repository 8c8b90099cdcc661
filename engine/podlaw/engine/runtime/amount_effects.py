"""Applies the effects that change an object: `fill`, `copy`, `overwrite`, `remove` and `take`.

    fill: container.limits["memory"]

Here the *owner* is the container, the *field* is ``limits``, and the *key* is ``memory``. A field that is a single
amount has the key None. Each new amount gets an :class:`Origin`, with which the verdict explains where it came from.

An *alias* is another field for the same JSON. If a folder declares ``ownLimits`` at ``spec.resources.limits``, then
``pod.ownLimits["memory"]`` and ``pod.resources.limits["memory"]`` are one amount, and an effect changes both.
``action.shared`` lists the fields that may be aliases; usually there are none.

``run.compute`` is the generated code of the rule's expressions. It runs for each amount, so it returns plain tuples.
"""

from collections.abc import Sequence

from podlaw.engine.runtime.actions import Action, CaseRun, Facts
from podlaw.engine.runtime.aliases import AliasedAmount, AmountField, amount_of
from podlaw.engine.runtime.context import Origins
from podlaw.engine.runtime.effects import Effects
from podlaw.engine.runtime.facts import Emptied, FactRecord
from podlaw.engine.runtime.json_compare import without_field
from podlaw.engine.runtime.merge import Taking
from podlaw.engine.runtime.result_effects import add_note
from podlaw.engine.values.functions import shown
from podlaw.engine.values.quantity import Quantity
from podlaw.engine.verdict import REMOVED, Origin, Value

_Target = tuple[FactRecord, str, str | None]
"""An owner, field and key, like :class:`AmountField`, which is slower to create."""

_UNTRACKED_ORIGIN = Origin("filled")
"""Stands for every origin if the answer shows none."""


def set_amount(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Apply `fill`, `copy` or `overwrite`. If that sets an amount, also leave the case's note."""
    action = run.action
    if action.reference.file in effects.skipped_files:
        return

    owner, key, amount, source, note = run.compute(effects.environment, facts)
    if action.within:  # the field is in an optional fact, such as `pod.resources`, which may have to be created
        owner = getattr(owner, owner.attributes[action.within]) or effects.reader.create_fact(owner, action.within)
        if owner is None:  # this Kubernetes version lacks the field
            return
    targets = _prepare_targets(effects, action, owner, key, amount)
    if not targets:
        return

    origins = effects.environment.origins
    origin = _make_origin(action, source, origins) if effects.with_origins else _UNTRACKED_ORIGIN
    for fact, field, entry in targets:
        if entry is None:
            setattr(fact, fact.attributes[field], amount)
        else:
            getattr(fact, fact.attributes[field])[entry] = amount
        origins.setdefault((fact, field), {})[entry] = origin

    effects.record_change(owner)
    if action.reference.house:
        effects.house_changes += (action.reference,)
    if note is not None:
        add_note(effects, action, note)
    if effects.tracing:
        path = owner.at(_steps_to(effects, owner, action.field), key)
        effects.record_firing(action, facts, target=f"{owner.root}.{path}", value=shown(amount))


def _prepare_targets(
    effects: Effects, action: Action, owner: FactRecord, key: str | None, amount: Quantity
) -> Sequence[_Target]:
    """Return the owner, field and key of an amount and of its aliases, or nothing if the old amount stays."""
    aliased = find_aliased_amount(effects, action, owner, key) if action.shared else None
    old_amount = aliased.aliases()[0].amount if aliased else amount_of(owner, action.field, key)
    keeps_old_amount = old_amount is not None and (action.kind != "overwrite" or old_amount == amount)
    if keeps_old_amount:
        return ()
    if aliased is None:
        return ((owner, action.field, key),)
    return aliased.aliases() if aliased.create_facts() else ()


def _make_origin(action: Action, source: tuple[FactRecord, str, str] | None, origins: Origins) -> Origin:
    """Return the origin of a new amount. ``source`` is the owner, field and key from which the rule has read it."""
    kind = "copied" if action.kind == "copy" else "filled"
    if source is None:
        return Origin(kind, rule=action.reference)

    owner, field, key = source
    path = f"{owner.root}.{owner.path_of(field)}[{key}]"
    title = (owner.top or owner).title
    origins_by_key = origins.get((owner, field))
    origin_of_source = origins_by_key.get(key) if origins_by_key else None
    # This takes half the time of the named tuple's constructor.
    return tuple.__new__(Origin, (kind, path, title, action.reference, origin_of_source))


def remove_amount(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Apply `remove`. If there was an amount, record it for the verdict, and leave the case's note."""
    action = run.action
    rule = action.reference
    if rule.file in effects.skipped_files:
        return

    owner, key, _amount, _source, note = run.compute(effects.environment, facts)
    aliased = find_aliased_amount(effects, action, owner, key) if action.shared else None
    targets = aliased.aliases() if aliased else [AmountField(owner, action.field, key)]
    main = targets[0]  # the alias by which the verdict names the amount
    amount = main.amount
    if amount is None:
        return

    for target in targets:
        _clear_amount(effects, target)
    if aliased and main.key is None:
        aliased.remove_from_sources()

    path = main.owner.at(_steps_to(effects, main.owner, main.field), main.key)
    _record_removal(effects, action, main, path, amount)
    effects.record_change(main.owner)
    if rule.house:
        effects.house_changes += (rule,)
    if note is not None:
        add_note(effects, action, note)
    if effects.tracing:
        effects.record_firing(action, facts, target=f"{main.owner.root}.{path}")


def _record_removal(effects: Effects, action: Action, target: AmountField, path: str, amount: Quantity) -> None:
    """Let the verdict list an amount as removed, whichever rule had set it before."""
    owner, field, key = target
    origin = Origin(REMOVED, rule=action.reference)
    value = Value(path, owner.title, field, key or "", amount.text, origin)
    effects.environment.removed += ((owner, field, key, value),)


def _clear_amount(effects: Effects, target: AmountField) -> None:
    """Remove an amount from one field, if that has it, and forget its origin."""
    owner, field, key = target
    attribute = owner.attributes[field]
    if target.amount is None:
        return
    if key is None:
        setattr(owner, attribute, None)
        steps = _steps_to(effects, owner, field)
        owner.source = without_field(owner.source, steps)  # or the returned object would still have it
    else:
        amounts = getattr(owner, attribute)
        del amounts[key]
        if not amounts:
            setattr(owner, attribute, Emptied())
    effects.environment.origins.setdefault((owner, field), {}).pop(key, None)


def take(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Copy one object to another, except for some paths or only at some paths."""
    target, source, paths, are_left_out = run.compute(effects.environment, facts)
    effects.record_change(target)
    Taking(effects.reader, effects.environment).take(target, source, paths, are_left_out)
    if effects.tracing:
        keyword = "but" if are_left_out else "at"
        effects.record_firing(run.action, facts, target=target.root, value=f"{keyword} {', '.join(paths)}")


def find_aliased_amount(effects: Effects, action: Action, owner: FactRecord, key: str | None) -> AliasedAmount:
    """Return the target of an action whose field has aliases."""
    target = AmountField(owner, action.field, key)
    return AliasedAmount(effects.reader, effects.environment.inputs, target, action.shared)


def _steps_to(effects: Effects, owner: FactRecord, field: str) -> tuple[str, ...]:
    return effects.fact_schema.kinds[owner.kind].fields[field].path

"""Applies the effects that change an object: `fill`, `copy`, `overwrite`, `remove` and `take`.

Suppose that a rule fills ``container.limits["memory"]`` with ``item.default["memory"]``, the default of a LimitRange.
``run.compute``, the generated code of the rule, then returns these values:

    owner    the container                  the fact to change; ``action.field`` names its field, ``limits``
    key      "memory"                       None if the field is a single amount, rather than a resource list
    amount   512Mi                          the new value
    source   (item, "default", "memory")    where the rule has read that value; None if it has computed it
    note     None                           a fact that the rule leaves for later rules, if it changes the amount

Each new amount gets an :class:`Origin`, with which the verdict explains where it came from.
"""

from podlaw.engine.runtime.actions import Action, CaseRun, Facts
from podlaw.engine.runtime.aliases import AmountField, find_target
from podlaw.engine.runtime.context import Origins, Removal
from podlaw.engine.runtime.effects import Effects
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.runtime.merge import Taking
from podlaw.engine.runtime.result_effects import add_note
from podlaw.engine.values.functions import shown
from podlaw.engine.verdict import REMOVED, Origin, Value

_UNTRACKED_ORIGIN = Origin("filled")
"""Stands for every origin if the answer shows none."""


def set_amount(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Apply `fill`, `copy` or `overwrite`. If that sets an amount, also leave the case's note."""
    action = run.action
    if action.reference.file in effects.skipped_files or action.reference is effects.skipped_rule:
        return

    owner, key, amount, source, note = run.compute(effects.environment, facts)
    if action.within:  # the field is in an optional fact, such as `pod.resources`, which may have to be created
        owner = getattr(owner, owner.attributes[action.within]) or effects.reader.create_fact(owner, action.within)
        if owner is None:  # this Kubernetes version lacks the field
            return

    # This runs for each default, so the usual amount, which has no aliases, saves the call.
    target = find_target(effects, action, owner, key) if action.shared else AmountField(owner, action.field, key)
    old_amount = target.get()
    keeps_old_amount = old_amount is not None and (action.kind != "overwrite" or old_amount == amount)
    if keeps_old_amount:
        return

    origin = _make_origin(action, source, effects.environment.origins) if effects.with_origins else _UNTRACKED_ORIGIN
    if not target.set(effects, amount, origin):
        return

    effects.record_change(owner)
    if action.reference.house:
        effects.house_changes += (action.reference,)
    if note is not None:
        add_note(effects, action, note)
    if effects.tracing:
        path = AmountField(owner, action.field, key).path(effects)
        effects.record_firing(action, facts, target=f"{owner.root}.{path}", value=shown(amount))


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
    # The same as `Origin(kind, path, ...)`, in half the time.
    return tuple.__new__(Origin, (kind, path, title, action.reference, origin_of_source))


def remove_amount(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Apply `remove`. If there was an amount, record it for the verdict, and leave the case's note."""
    action = run.action
    rule = action.reference
    if rule.file in effects.skipped_files or rule is effects.skipped_rule:
        return

    owner, key, _amount, _source, note = run.compute(effects.environment, facts)
    target = find_target(effects, action, owner, key)
    main = target.main  # if several fields read this amount, the one by which the verdict names it
    amount = main.get()
    if amount is None:
        return
    target.remove(effects)

    value = Value(
        path=main.path(effects),
        subject=main.owner.title,
        list=main.field,
        resource=main.key or "",
        value=amount.text,
        origin=Origin(REMOVED, rule=rule),  # whichever rule had set it before
    )
    effects.environment.removed += (Removal(main.owner, main.field, main.key, reported=value),)
    effects.record_change(main.owner)
    if rule.house:
        effects.house_changes += (rule,)
    if note is not None:
        add_note(effects, action, note)
    if effects.tracing:
        effects.record_firing(action, facts, target=f"{main.owner.root}.{value.path}")


def take(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Copy one object to another, except for some paths or only at some paths."""
    target, source, paths, are_left_out = run.compute(effects.environment, facts)
    effects.record_change(target)
    Taking(effects.reader, effects.environment).take(target, source, paths, are_left_out)
    if effects.tracing:
        keyword = "but" if are_left_out else "at"
        effects.record_firing(run.action, facts, target=target.root, value=f"{keyword} {', '.join(paths)}")

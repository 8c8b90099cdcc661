"""Proposes the boundary values that can tell two versions of a rule apart, and where in a request to try them.

If a rule compares a container's memory limit with 2Gi, one :class:`Slot` has the path
``pod.spec.containers.0.resources.limits.memory``. Its values include 2Gi, and the neighbours 2049Mi and 2047Mi.
"""

import re
from collections import ChainMap
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from itertools import combinations, product
from typing import Any, Final, NamedTuple

from podlaw.authoring.diff.request_values import Steps, changed, leaves_of, parse_amounts
from podlaw.authoring.diff.search_space import TIME, Condition, SearchSpace
from podlaw.engine.syntax.types import BOOL, INT64, QUANTITY, TEXT, Type, entry_of, innermost
from podlaw.engine.values.quantity import Quantity, parse, try_parse
from podlaw.engine.verdict import Request

_INCREMENTS: Final = ((parse("1Gi"), parse("1Mi")), (parse("1Mi"), parse("1Ki")), (parse("1k"), parse("1")))
"""The distance to a neighbouring amount: from 1Gi upwards it is 1Mi, and so on."""
_SMALLEST_INCREMENT: Final = parse("1m")
_MAX_PATH_DEPTH: Final = 12
_OTHER_ROW: Final = "other"
"""A key that is taken to select the ``otherwise`` of a table."""


class Slot(NamedTuple):
    """A path in the inputs of a request, and the values to try there; None removes the value."""

    steps: Steps
    values: Sequence[Any]


def list_slots(space: SearchSpace, request: Request) -> list[Slot]:
    """Return the slots of a request: first the fields that the rules read, then the others that have a value."""
    read_slots = _list_element_slots(space, request) if space.is_ranking else []
    read_slots += [slot for slot in list_field_slots(space) if _can_have_input(space, request, slot.steps[0])]
    read_values = {slot.steps: slot.values for slot in read_slots}

    leaves = dict(leaves_of(request.inputs))
    request_amounts = parse_amounts(leaves.values())
    leaf_values: dict[Steps, Sequence[Any]] = {}
    for steps, value in leaves.items():
        if try_parse(value) is not None:
            # A rule may compare two amounts of the request, so each is a boundary for the others.
            leaf_values[steps] = [*_add_neighbours(space.amounts | request_amounts, like=value), None]
        elif steps not in read_values:
            leaf_values[steps] = [*space.texts, *_list_prefixes(value), None]
    return [Slot(steps, values) for steps, values in (read_values | leaf_values).items()]


def put_at_bounds(space: SearchSpace, request: Request) -> Iterator[Request]:
    """Yield the request with each of its amounts at an old or new bound, or next to it."""
    amounts = [(steps, value) for steps, value in leaves_of(request.inputs) if try_parse(value) is not None]
    for bound, (steps, amount) in product(space.bounds, amounts):
        target = (*steps[:-1], bound.key) if bound.key else steps
        for value in _add_neighbours(parse_amounts([bound.text]), like=amount):
            yield changed(request, target, value, space.bases)


def put_into_branches(space: SearchSpace, request: Request) -> Iterator[Request]:
    """Yield the request with each text, such as its namespace, set so that it may select a row, branch or exception."""
    if space.expiry_days:
        request = changed(request, (TIME,), min(_list_times(space)), space.bases)
        yield request
    row_keys = [key for bound in space.bounds if bound.row is not None for key in bound.row or (_OTHER_ROW,)]
    for key, (steps, values) in product(dict.fromkeys(row_keys + space.texts), list_slots(space, request)):
        if any(text in values for text in space.texts):
            yield changed(request, steps, key, space.bases)


def meet_conditions(space: SearchSpace, request: Request) -> Iterator[Request]:
    """Yield the request changed so that it meets several conditions of the rules at once: all, then fewer and fewer."""
    slots = list_slots(space, request)
    edits = [edit for condition in space.conditions if (edit := _find_edit(condition, slots, request))]

    for size in range(len(edits), 1, -1):
        for chosen in combinations(edits, size):
            result = request
            for steps, value in ChainMap(*chosen).items():
                result = changed(result, steps, value, space.bases)
            yield result


def _find_edit(condition: Condition, slots: list[Slot], request: Request) -> dict[Steps, Any]:
    """Return the values that meet a condition, by path. It names only a last step, which several paths can have."""
    candidates = {slot.steps: _choose_value(condition, slot) for slot in slots if slot.steps[-1] == condition.step}
    values = {steps: value for steps, value in candidates.items() if value is not None}
    if try_parse(condition.value) is None:  # a label can be that of the Pod or of its Namespace
        further = {steps for steps in values if "0" not in steps}
    else:  # a limit has to follow its request
        further = values.keys() & dict(leaves_of(request.inputs)).keys()
    return {steps: value for at, (steps, value) in enumerate(values.items()) if at == 0 or steps in further}


def _choose_value(condition: Condition, slot: Slot) -> Any:
    """Return a value that meets a condition, and has the type of a slot; None if there is none."""
    sample = slot.values[0]
    if isinstance(sample, bool):
        return condition.value == "true"
    if try_parse(sample) is None:
        return condition.value if condition.value in slot.values else None
    if try_parse(condition.value) is None:
        return None
    equal, above, *below = _add_neighbours(parse_amounts([condition.value]), like=sample)
    return {">": above, "<": below[0] if below else None}.get(condition.operator, equal)


def _list_element_slots(space: SearchSpace, request: Request) -> list[Slot]:
    """Return the paths that the rules read in each element of the lists of a request: any can change its rank.

    The fields and values that only one version of the rules mentions come first.
    """

    def differing_first(word: object) -> int:
        return 0 if str(word) in space.differing_words else 1

    slots: list[Slot] = []
    for name, declared in space.fact_schema.inputs.items():
        element_type = declared.type.of
        if element_type is None or not element_type.kind:
            continue
        elements = request.inputs.get(name) or ()
        for index in range(len(elements)):
            for steps, values in _list_slots_within(space, element_type, (name, str(index))):
                slots.append(Slot(steps, sorted(values, key=differing_first)))
    return sorted(slots, key=lambda slot: differing_first(slot.steps[-1]))


def _can_have_input(space: SearchSpace, request: Request, name: str) -> bool:
    """Whether a request has an input, or could have it in addition."""
    declared = space.fact_schema.inputs[name]
    is_list = declared.type.of is not None
    return name in request.inputs or declared.optional or is_list


def list_field_slots(space: SearchSpace) -> Iterator[Slot]:
    """Yield the paths of all fields that the rules read, with the values that fit there."""
    for name, declared in space.fact_schema.inputs.items():
        is_old_object = bool(declared.needed_on)
        if name in space.words and not is_old_object:
            yield from _list_slots_within(space, declared.type, (name,))


def _list_slots_within(space: SearchSpace, type_: Type, steps: Steps) -> Iterator[Slot]:
    """Yield the slots at or below a path; in a list of facts, those of the first element."""
    kind = space.fact_schema.kinds.get(innermost(type_).name)
    if kind is None:
        yield from _list_value_slots(space, type_, steps)
        return

    if type_.of:
        steps = (*steps, "0")
    if len(steps) >= _MAX_PATH_DEPTH:
        return
    for field in kind.fields.values():
        reads_only_keys = "names" in field.reading
        if field.path and field.name in space.words and not reads_only_keys:
            yield from _list_slots_within(space, field.type, (*steps, *field.path))


def _list_value_slots(space: SearchSpace, type_: Type, steps: Steps) -> Iterator[Slot]:
    """Yield the slot of a simple value; for a map, one for each known key."""
    entry_type = entry_of(type_)
    if entry_type is not None:
        for key in space.map_keys:
            yield from _list_value_slots(space, entry_type, (*steps, key))
    elif type_ == QUANTITY:
        yield Slot(steps, _add_neighbours(space.amounts))
    elif type_ == INT64:
        yield Slot(steps, [value for value in _add_neighbours(space.amounts, like=1) if isinstance(value, int)])
    elif type_ == BOOL:
        yield Slot(steps, [True, False])
    elif type_ == TEXT and steps == (TIME,):
        yield Slot(steps, _list_times(space))
    elif type_ == TEXT:
        yield Slot(steps, space.texts or ["a"])


def _list_times(space: SearchSpace) -> list[str]:
    """Return the times just before and after the end of each exception."""
    times = []
    for day in map(date.fromisoformat, space.expiry_days or ["2000-01-01"]):
        day_before = day - timedelta(days=1)
        times += [f"{day}T00:00:00Z", f"{day_before}T23:59:59Z"]
    return times


def _add_neighbours(amounts: set[Quantity], like: object = "") -> list[str | int]:
    """Return amounts, then those just above and below them: as texts, or as integers in the place of an integer."""
    values = list(amounts)
    for amount in amounts:
        increment = next((step for threshold, step in _INCREMENTS if amount >= threshold), _SMALLEST_INCREMENT)
        values.append(amount.add(increment))
        if amount >= increment:
            values.append(amount.subtract(increment))
    return [int(one.exact) if isinstance(like, int) and one.exact.is_integer() else one.text for one in values]


def _list_prefixes(value: Any) -> Iterator[str]:
    """Yield a text up to each of its separators, such as an image without its tag."""
    if isinstance(value, str):
        for separator in re.finditer("(?<=.)[/:.-]", value):
            yield value[: separator.start()]

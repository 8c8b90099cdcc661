"""Makes up stand-ins: a few values for a missing input that together represent all its possible values.

    when: (namespace.labels["tier"] otherwise "") = "free"

This rule gets three Namespaces: one with ``tier: free``, one with ``tier: other``, and one without the label. It treats
every real Namespace like one of these, so a Pod that it admits in all three is admitted anywhere.
"""

from collections.abc import Mapping
from itertools import product
from math import prod
from typing import Any, Final

from podlaw.engine.missing_inputs.reads import Location, Reads
from podlaw.engine.runtime.json_compare import descend
from podlaw.engine.syntax.types import TEXT

MAX_STAND_INS: Final = 64
"""If a rule needs more of them, its inputs are open."""

_Choice = str | bool | None
"""What a stand-in has at a location: a text, True for an element of a list, or None for nothing."""


def make_stand_ins(all_reads: list[Reads]) -> tuple[dict[str, Any], ...]:
    """Return the stand-ins for some rules, each as inputs by name. Mark rules that would need too many as open."""
    stand_ins: list[dict[Location, _Choice]] = []

    # Rules that set values affect each other, so every combination of what they compare has to be tried.
    setters = [reads for reads in all_reads if reads.rule.writes]
    if _count_combinations(setters) > MAX_STAND_INS:
        for reads in setters:
            reads.mark_all_open()
    _add_combinations(setters, stand_ins)

    # Any other rule can depend on those, but affects none. One rejection is enough, so each is covered separately.
    for reads in all_reads:
        if not reads.rule.writes:
            if _count_combinations([*setters, reads]) > MAX_STAND_INS:
                reads.mark_all_open()
            _add_combinations([*setters, reads], stand_ins)
    return tuple(_build_inputs(stand_in) for stand_in in stand_ins)


def _count_combinations(all_reads: list[Reads]) -> int:
    return prod(len(choices) for choices in _list_choices(all_reads).values())


def _add_combinations(all_reads: list[Reads], stand_ins: list[dict[Location, _Choice]]) -> None:
    """Make sure that each combination of values that some rules can tell apart occurs in a stand-in."""
    choices = _list_choices(all_reads)
    for values in product(*choices.values()):
        combination = dict(zip(choices, values, strict=True))
        for stand_in in stand_ins:
            # It still serves its earlier rules afterwards, because it only gains locations that they do not read.
            if all(stand_in[location] == combination[location] for location in stand_in.keys() & combination.keys()):
                stand_in.update(combination)
                break
        else:
            stand_ins.append(combination)


def _list_choices(all_reads: list[Reads]) -> dict[Location, list[_Choice]]:
    """Return the values to try at each location that some rules look at."""
    locations = {location for reads in all_reads for location in reads.compared}
    choices: dict[Location, list[_Choice]] = {}
    for location in sorted(locations, key=lambda location: location.path):
        if location.type == TEXT:
            groups = {group for reads in all_reads for group in reads.compared.get(location, ())}
            choices[location] = [*_choose_texts(groups), None]
        else:
            choices[location] = [True, None]
    return choices


def _choose_texts(groups: set[frozenset[str]]) -> list[str]:
    """Return the texts that rules can tell apart, and at the end one that they do not mention."""
    groups_by_text: dict[str, set[frozenset[str]]] = {}
    for group in groups:
        for text in group:
            groups_by_text.setdefault(text, set()).add(group)
    # Texts that are in the same groups pass the same tests, so one of them is enough.
    representatives = {frozenset(groups_by_text[text]): text for text in sorted(groups_by_text)}
    unmentioned = "other"
    while unmentioned in groups_by_text:
        unmentioned += "-other"
    return [*sorted(representatives.values()), unmentioned]


def _build_inputs(stand_in: Mapping[Location, _Choice]) -> dict[str, Any]:
    """Return a stand-in as the JSON that a caller would send."""
    inputs: dict[str, Any] = {}
    for location, value in stand_in.items():
        if value is None:
            continue
        if location.type == TEXT:
            *steps, key = location.path
            descend(inputs, steps)[key] = value
        else:
            *steps, key, element = location.path
            descend(inputs, steps).setdefault(key, []).append(element)
    return inputs

"""Lists the sets of objects that may share a quota, if some units are *variants* that define the same workload.

``api:dev`` and ``api:prod`` never run together. Beside ``web:prod``, only ``api:prod`` counts, because their names
match. Beside the chart ``web``, nothing tells them apart, so each of them is in one *combination*.
"""

from collections.abc import Iterable, Sequence
from pathlib import Path

from podlaw.manifests.reach.folder_names import split_path
from podlaw.manifests.reach.positions import Workloads, are_disjoint
from podlaw.manifests.units.subjects import Subject


def list_combinations(own: Workloads, groups: list[Workloads], podless: list[Workloads]) -> list[tuple[Subject, ...]]:
    """Return the objects of all groups, with the ``podless`` ones of each environment.

    An autoscaler can also lower the need, so the first combinations leave out the ``podless`` ones of other units.
    """
    choices = [tuple(group for group in podless if group.position.unit is own.position.unit)]
    named = dict.fromkeys(group.position.environments for group in podless if group.position.environments)
    for environments in named or [frozenset[str]()]:
        choices.append(tuple(group for group in podless if not are_disjoint(group.position.environments, environments)))
    by_choice = (_take_turns(own, [*groups, *choice]) for choice in dict.fromkeys(choices))
    return list(dict.fromkeys(objects for combinations in by_choice for objects in combinations))


def _take_turns(own: Workloads, groups: Sequence[Workloads]) -> list[tuple[Subject, ...]]:
    """Return the objects of all groups, first with the first variant of each workload, then with the second one."""
    turns: dict[Workloads, int] = {}
    next_turns: dict[tuple[str, str], int] = {}
    for group in groups:
        names = list(map(_name_in_namespace, group.subjects))
        turns[group] = max((next_turns.get(name, 0) for name in names), default=0)
        next_turns |= dict.fromkeys(names, turns[group] + 1)

    matching = [group for group in groups if _have_matching_names(group, own)]
    by_turn = ([group for group in groups if turns[group] == turn] for turn in sorted({0, *turns.values()}))
    return [_join([own, *matching, *in_turn, *groups]) for in_turn in by_turn]


def _have_matching_names(first: Workloads, second: Workloads) -> bool:
    has_same_end = split_path(first.position.unit.name)[-1:] == split_path(second.position.unit.name)[-1:]
    return has_same_end or bool(first.position.environments & second.position.environments)


def _join(groups: Iterable[Workloads]) -> tuple[Subject, ...]:
    """Return the first object of each name. Of the renderings of one chart, only the first counts at all."""
    objects: list[Subject] = []
    taken_names: set[tuple[str, str]] = set()
    taken_charts: set[Path] = set()
    for group in dict.fromkeys(groups):
        charts = group.position.unit.charts
        if not (charts & taken_charts and taken_names.intersection(map(_name_in_namespace, group.subjects))):
            for items in (group.subjects, group.list_others()):
                new = [item for item in items if _name_in_namespace(item) not in taken_names]
                objects += new
                taken_names.update(map(_name_in_namespace, new))
            taken_charts |= charts
    return tuple(objects)


def _name_in_namespace(subject: Subject) -> tuple[str, str]:
    kind, _namespace, name = subject.object_key
    return kind, name

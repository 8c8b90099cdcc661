"""Lists the sets of objects that may share a quota, if some units are *variants* that define the same workload.

The overlays ``api/dev`` and ``api/prod`` never run together, so a *combination* has the Deployment of only one:

    the workloads to try    their combinations
    web/prod                web/prod + api/prod, because their names match
    the chart web           web + api/dev, and web + api/prod
"""

from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from podlaw.manifests.reach.folder_names import split_path
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.positions import are_disjoint
from podlaw.manifests.units.subjects import Subject

type Combination = tuple[Subject, ...]


def list_combinations(workloads: Group, neighbors: Sequence[Group], podless: Sequence[Group]) -> list[Combination]:
    """Combine some workloads with other workloads, and with ``podless`` objects such as autoscalers."""
    combinations: list[Combination] = []
    for chosen in dict.fromkeys(_choose_podless(workloads, podless)):
        combinations += _combine_variants(workloads, [*neighbors, *chosen])
    return list(dict.fromkeys(combinations))


def _choose_podless(workloads: Group, podless: Sequence[Group]) -> Iterator[tuple[Group, ...]]:
    """Yield the sets of podless objects that may be deployed together: one for each environment that they name."""
    # An autoscaler can also lower the need, so the worst case may be the one without the objects of other units.
    yield tuple(group for group in podless if group.position.unit is workloads.position.unit)

    named = dict.fromkeys(group.position.environments for group in podless if group.position.environments)
    if not named:
        yield tuple(podless)
    for environments in named:
        yield tuple(group for group in podless if not are_disjoint(group.position.environments, environments))


def _combine_variants(workloads: Group, others: Sequence[Group]) -> Iterator[Combination]:
    """Yield a combination that prefers the first variant of each workload, then one for the second, and so on."""
    numbers = _number_variants(others)
    named_alike = [group for group in others if _have_matching_names(group, workloads)]
    for number in sorted({0, *numbers.values()}):
        preferred = [group for group in others if numbers[group] == number]
        yield _join_in_order_of_priority([workloads, *named_alike, *preferred, *others])


def _number_variants(groups: Iterable[Group]) -> dict[Group, int]:
    """Number the groups that define the same object: api/dev gets 0, api/prod 1, and an unrelated db 0 again."""
    numbers = {}
    next_numbers: dict[tuple[str, str], int] = {}
    for group in groups:
        names = list(map(_kind_and_name, group.subjects))
        numbers[group] = max((next_numbers.get(name, 0) for name in names), default=0)
        next_numbers |= dict.fromkeys(names, numbers[group] + 1)
    return numbers


def _have_matching_names(first: Group, second: Group) -> bool:
    has_same_end = split_path(first.position.unit.name)[-1:] == split_path(second.position.unit.name)[-1:]
    return has_same_end or bool(first.position.environments & second.position.environments)


def _join_in_order_of_priority(groups: Sequence[Group]) -> Combination:
    """Return the first object of each kind and name."""
    objects: list[Subject] = []
    taken_names: set[tuple[str, str]] = set()
    taken_charts: set[Path] = set()
    for group in dict.fromkeys(groups):
        charts = group.position.unit.charts
        may_be_variant = charts & taken_charts or groups[0].is_quota  # without workloads, only names show variants
        if may_be_variant and taken_names.intersection(map(_kind_and_name, group.subjects)):
            continue  # none of the objects of another variant count
        for items in (group.subjects, group.list_podless()):
            new = [item for item in items if _kind_and_name(item) not in taken_names]
            objects += new
            taken_names.update(map(_kind_and_name, new))
        taken_charts |= charts
    return tuple(objects)


def _kind_and_name(subject: Subject) -> tuple[str, str]:
    kind, _namespace, name = subject.object_key
    return kind, name

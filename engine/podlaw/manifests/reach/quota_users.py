"""Lists the objects that may share a quota with some workloads, so that a trial can add up what they need.

Suppose that the charts ``web`` and ``api`` may both go to the namespace ``shop``, which has a quota, and that a plain
file holds an autoscaler for ``web``. The trial of ``web`` then includes its *neighbor* ``api`` and the autoscaler.

The trial of ``api`` would add up the same objects. One shortage is enough to fail the run, so that trial is narrowed
to what certainly goes with ``api``. Otherwise, the time would grow with the square of the number of units.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.reach.facts import Reach
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.positions import Constraint, are_disjoint
from podlaw.manifests.reach.variants import Combination, list_combinations
from podlaw.manifests.units.subjects import QUOTA, Subject, match_quota_users


class Strays(NamedTuple):
    """Objects without Pods that may use the quota of some workloads, but that podlaw has not evaluated with them."""

    groups: list[Group]
    combinations: list[Combination]
    """The sets of objects to add up, with the strays among them."""


class QuotaUsers:
    """Knows all workloads, and all *podless* objects that may take quota, such as autoscalers, Services and Nodes."""

    def __init__(self, reach: Reach, podless: Iterable[Group]) -> None:
        self._reach = reach
        self._podless_by_namespace = grouped(podless, key=lambda group: group.position.namespace)
        self._sums: set[frozenset[Subject]] = set()
        """The objects and constraints of each trial so far."""

    def list_beside(
        self, workloads: Group, candidate: Constraint, constraints: Sequence[Subject], *, adds_quota: bool
    ) -> list[Combination]:
        """Return the objects to add up if some workloads get ``candidate``, and so have all these ``constraints``."""
        podless = self._list_podless(workloads, candidate)
        neighbors = self._list_neighbors(workloads, candidate, include_possible=adds_quota)
        combinations = list_combinations(workloads, neighbors, podless)
        if self._record_if_new(combinations, constraints):
            return combinations
        certain_neighbors = self._list_neighbors(workloads, candidate, include_possible=False)
        return list_combinations(workloads, certain_neighbors, _select_related(podless, workloads))

    def list_strays(self, workloads: Group) -> Iterator[Strays]:
        """Yield the strays for the quotas that some workloads have got: first those with a namespace, then the rest."""
        applied = filter(workloads.has_got, self._reach.candidates(workloads))
        quotas = [constraint for constraint in applied if constraint.subject.kind == QUOTA]
        podless = dict.fromkeys(group for quota in quotas for group in self._list_podless(workloads, quota))
        if not podless:
            return
        neighbors = self._list_neighbors(workloads, quotas[0], include_possible=False)  # the quotas share a namespace
        strays = _select_strays(podless, workloads, neighbors)

        counted = [group for group in podless if group not in strays]
        by_lack_of_namespace = grouped(strays, key=lambda group: group.is_unplaced)  # these get different advice
        for _, joining in sorted(by_lack_of_namespace.items()):
            counted += joining
            wide = list_combinations(workloads, neighbors, counted)
            narrow = list_combinations(workloads, [], _select_related(counted, workloads))
            combinations = wide + narrow if self._record_if_new(wide, workloads.applied) else narrow
            yield Strays(joining, list(dict.fromkeys(combinations)))

    def _record_if_new(self, combinations: Iterable[Combination], constraints: Sequence[Subject]) -> bool:
        """Record what some trials add up, and return whether any of that has not been tried before."""
        sums = {frozenset((*objects, *constraints)) for objects in combinations}
        is_new = not sums <= self._sums
        self._sums |= sums
        return is_new

    def _list_podless(self, workloads: Group, constraint: Constraint) -> list[Group]:
        """Return the podless objects that no fact keeps from some workloads and a constraint."""
        namespace = _find_meeting_place(workloads, constraint)
        found = []
        for group in dict.fromkeys(self._podless_by_namespace[EVERYWHERE] + self._podless_by_namespace[namespace]):
            if group.is_of_nodes and group.position.unit is workloads.position.unit:
                continue  # each trial has the Nodes of its own unit already
            if constraint in self._reach.candidates(group) and self._reach.may_meet(group, workloads):
                found.append(group)
        return found

    def _list_neighbors(self, workloads: Group, constraint: Constraint, *, include_possible: bool) -> list[Group]:
        """Return the workloads that would be in one namespace with some others and a constraint.

        ``include_possible`` adds those that the constraint only could reach, such as those without a namespace.
        """
        reach, position = self._reach, workloads.position
        nearby = list(reach.workloads.get(_find_meeting_place(workloads, constraint), ()))
        if include_possible:
            nearby += (group for group in reach.workloads.get(EVERYWHERE, ()) if constraint in reach.candidates(group))

        neighbors = []
        for group in nearby:
            is_certain = group.position.unit is position.unit or group.has_got(constraint)
            may_use_quota = is_certain or (include_possible and constraint in reach.candidates(group))
            is_near = may_use_quota and not are_disjoint(group.position.environments, position.environments)
            if is_near and not reach.are_units_apart(group.position, position):
                neighbors.append(group)
        return neighbors


def _select_strays(podless: Iterable[Group], workloads: Group, neighbors: Sequence[Group]) -> list[Group]:
    """Return the groups that were evaluated in another unit or namespace than some workloads, and use their quota."""
    all_workloads = [subject for group in (workloads, *neighbors) for subject in group.subjects]
    takes_quota = match_quota_users(workloads.applied, all_workloads)
    evaluated_in = workloads.position.unit, workloads.namespace
    elsewhere = (group for group in podless if (group.position.unit, group.namespace) != evaluated_in)
    return [group for group in elsewhere if any(map(takes_quota, group.subjects))]


def _select_related(podless: Iterable[Group], workloads: Group) -> list[Group]:
    """Return the groups that are in the unit of some workloads, or that add Pods to them."""
    adds_pods = match_quota_users(constraints=(), workloads=workloads.subjects)
    unit = workloads.position.unit
    return [group for group in podless if group.position.unit is unit or any(map(adds_pods, group.subjects))]


def _find_meeting_place(workloads: Group, constraint: Constraint) -> str:
    """Return the namespace that some workloads name, or else that of a constraint."""
    return constraint.position.namespace if workloads.position.namespace == EVERYWHERE else workloads.position.namespace

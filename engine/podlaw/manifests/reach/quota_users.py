"""Finds the objects that may use the same quota as some workloads.

Suppose that the charts ``web`` and ``api`` may both go to the namespace ``shop``, which has a quota, and that a plain
file holds an autoscaler for ``web``. Then ``api`` is a *neighbor* of ``web``, and the autoscaler is a *podless* user.
podlaw evaluates each *unit*, such as a chart, by itself, and so has not counted the autoscaler. That is a *stray*.

Objects come in groups. The namespace of a group's position is ``EVERYWHERE`` if nothing names one, whereas the group's
own ``namespace`` is where podlaw has evaluated it, which may be a guess.
"""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.reach.facts import Reach
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.positions import Constraint, are_disjoint
from podlaw.manifests.reach.quota_demand import QuotaDemand
from podlaw.manifests.units.subjects import QUOTA


class Strays(NamedTuple):
    """The strays of some workloads, and the other users of their quota."""

    groups: list[Group]
    all_podless: list[Group]  # the strays, and the podless users that were counted before
    neighbors: list[Group]


class QuotaUsers:
    """Knows all workloads, and all podless objects that may take quota, such as autoscalers, Services and Nodes."""

    def __init__(self, reach: Reach, podless: Iterable[Group]) -> None:
        self._reach = reach
        self._podless_by_namespace = grouped(podless, key=lambda group: group.position.namespace)

    def list_strays(self, workloads: Group) -> Iterator[Strays]:
        """Yield the strays that name a namespace. Then add those without one, for which the advice differs."""
        applied = filter(workloads.has_got, self._reach.candidates(workloads))
        quotas = [constraint for constraint in applied if constraint.subject.kind == QUOTA]
        podless = dict.fromkeys(group for quota in quotas for group in self.list_podless(workloads, quota))
        if not podless:
            return
        # All the quotas were applied in one namespace, so any of them gives the same neighbors.
        neighbors = [] if workloads.is_quota else self.list_certain_neighbors(workloads, quotas[0])
        strays = _select_strays(podless, workloads, neighbors)
        counted = [group for group in podless if group not in strays]

        placed = [group for group in strays if not group.is_unplaced]
        unplaced = [group for group in strays if group.is_unplaced]
        if placed:
            yield Strays(placed, counted + placed, neighbors)
        if unplaced:  # they may need room on top of the placed ones
            yield Strays(unplaced, counted + placed + unplaced, neighbors)

    def list_lone_quotas(self, quota: Constraint) -> Iterator[Group]:
        """Yield an empty group with a quota, for each namespace where no workload would notice its strays."""
        subject, named = quota.subject, quota.position.namespace
        as_read = quota.position.unit.state.constraints_in(subject.namespace, QUOTA)
        if not self._reach.is_candidate(quota, Group(quota.position, subject.namespace, as_read)):
            return  # the user has replaced it
        for namespace in list(self._podless_by_namespace) if named == EVERYWHERE else [named]:
            position = quota.position._replace(namespace=namespace)
            stand_in = Group(position, subject.namespace, applied=[subject], places={subject.place}, is_quota=True)
            strays = _select_strays(self.list_podless(stand_in, quota), stand_in, neighbors=[])
            neighbors = self.list_possible_neighbors(stand_in, quota) if strays else []
            if any(self._is_overlooked(stray, neighbors) for stray in strays):
                yield stand_in

    def list_podless(self, workloads: Group, constraint: Constraint) -> list[Group]:
        """Return the podless objects that could be deployed with some workloads, and could get a constraint."""
        namespace = _find_meeting_place(workloads, constraint)
        found = []
        for group in dict.fromkeys(self._podless_by_namespace[EVERYWHERE] + self._podless_by_namespace[namespace]):
            if group.is_of_nodes and group.position.unit is workloads.position.unit:
                continue  # the Nodes of a unit are always counted for its own workloads
            if constraint in self._reach.candidates(group) and self._reach.may_meet(group, workloads):
                found.append(group)
        return found

    def list_certain_neighbors(self, workloads: Group, constraint: Constraint) -> list[Group]:
        """Return the neighbors that podlaw has applied a constraint to, or that are in the unit of ``workloads``."""
        in_namespace = self._reach.workloads.get(_find_meeting_place(workloads, constraint), ())
        users = (group for group in in_namespace if _is_certain_user(group, workloads, constraint))
        return [group for group in users if self._may_run_together(group, workloads)]

    def list_possible_neighbors(self, workloads: Group, constraint: Constraint) -> list[Group]:
        """Return the certain neighbors, and the workloads that the constraint might apply to."""
        in_namespace = self._reach.workloads.get(_find_meeting_place(workloads, constraint), ())
        without_namespace = self._reach.workloads.get(EVERYWHERE, ())
        could_get_it = {one for one in (*in_namespace, *without_namespace) if constraint in self._reach.candidates(one)}
        users = [one for one in in_namespace if one in could_get_it or _is_certain_user(one, workloads, constraint)]
        users += (one for one in without_namespace if one in could_get_it)
        return [group for group in users if self._may_run_together(group, workloads)]

    def _is_overlooked(self, stray: Group, neighbors: Iterable[Group]) -> bool:
        """Whether no neighbor is tried with a stray. One without a namespace may miss a stray that names one."""
        reliable = (group for group in neighbors if stray.is_unplaced or group.position.namespace != EVERYWHERE)
        return not any(self._reach.could_reach(stray.position, None, group) for group in reliable)

    def _may_run_together(self, first: Group, second: Group) -> bool:
        in_other_environments = are_disjoint(first.position.environments, second.position.environments)
        return not in_other_environments and not self._reach.are_units_apart(first.position, second.position)


def _select_strays(podless: Iterable[Group], workloads: Group, neighbors: list[Group]) -> list[Group]:
    """Return the groups that were evaluated in another unit or namespace than some workloads, and use their quota."""
    all_workloads = (subject for group in (workloads, *neighbors) for subject in group.subjects)
    demand = QuotaDemand(all_workloads, workloads.applied)
    evaluated_in = workloads.position.unit, workloads.namespace
    elsewhere = (group for group in podless if (group.position.unit, group.namespace) != evaluated_in)
    return [group for group in elsewhere if any(map(demand.takes_quota, group.subjects))]


def _is_certain_user(group: Group, workloads: Group, constraint: Constraint) -> bool:
    return group.position.unit is workloads.position.unit or group.has_got(constraint)


def _find_meeting_place(workloads: Group, constraint: Constraint) -> str:
    """Return the namespace that some workloads name, or else that of a constraint."""
    return constraint.position.namespace if workloads.position.namespace == EVERYWHERE else workloads.position.namespace

"""Plans which objects a trial adds up against a quota. Each such set of objects is a *sum*.

Suppose that the charts ``web`` and ``api`` may share a quota. The *wide* sum for ``web`` has the objects of both. That
for ``api`` would be the same, and one shortage is enough to fail the run. So ``api`` gets a *narrow* sum instead, with
only what certainly goes with it. Otherwise, the time would grow with the square of the number of charts.
"""

from collections.abc import Iterable, Iterator, Sequence

from podlaw.manifests.reach.constraint_sets import ConstraintSet
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.quota_users import QuotaUsers
from podlaw.manifests.reach.variants import Combination, list_combinations
from podlaw.manifests.units.subjects import QUOTA, Subject, match_quota_users


class QuotaSums:
    """Remembers the wide sums that it has planned, so each is planned only once."""

    def __init__(self, users: QuotaUsers) -> None:
        self._users = users
        self._planned: set[frozenset[Subject]] = set()

    def plan(self, workloads: Group, constraints: ConstraintSet) -> list[Combination]:
        """Return the sums for some workloads under other constraints, which include a quota."""
        candidate = constraints.candidate
        podless = self._users.list_podless(workloads, candidate)
        certain = self._users.list_certain_neighbors(workloads, candidate)
        # A quota that is new to these workloads may be new to others too.
        has_new_quota = any(subject.kind == QUOTA for subject in (candidate.subject, *constraints.added))
        neighbors = self._users.list_possible_neighbors(workloads, candidate) if has_new_quota else certain

        wide = list_combinations(workloads, neighbors, podless)
        if self._record_if_new(wide, constraints.members):
            return wide
        return list_combinations(workloads, certain, _select_related(podless, workloads))

    def plan_with_strays(self, workloads: Group) -> Iterator[tuple[list[Group], list[Combination]]]:
        """Yield *strays* and their sums: objects without Pods that may use an applied quota, but were not counted."""
        quotas = self._users.list_applied_quotas(workloads)
        podless = dict.fromkeys(group for quota in quotas for group in self._users.list_podless(workloads, quota))
        if not podless:
            return
        neighbors = self._users.list_certain_neighbors(workloads, quotas[0])  # all these quotas are in one namespace
        strays = _select_strays(podless, workloads, neighbors)
        counted = [group for group in podless if group not in strays]

        # Strays without a namespace get other advice than the rest, so they join in a second step.
        placed = [group for group in strays if not group.is_unplaced]
        unplaced = [group for group in strays if group.is_unplaced]
        if placed:
            yield placed, self._plan_both_widths(workloads, neighbors, counted + placed)
        if unplaced:
            yield unplaced, self._plan_both_widths(workloads, neighbors, counted + placed + unplaced)

    def _plan_both_widths(self, workloads: Group, neighbors: list[Group], podless: list[Group]) -> list[Combination]:
        """Return the narrow sums in any case: a wide one says nothing about strays if it fails without them too."""
        wide = list_combinations(workloads, neighbors, podless)
        narrow = list_combinations(workloads, [], _select_related(podless, workloads))
        return list(dict.fromkeys(wide + narrow)) if self._record_if_new(wide, workloads.applied) else narrow

    def _record_if_new(self, sums: Iterable[Combination], constraints: Sequence[Subject]) -> bool:
        """Record some sums, and return whether any has not been planned under these constraints before."""
        keys = {frozenset((*objects, *constraints)) for objects in sums}
        is_new = not keys <= self._planned
        self._planned |= keys
        return is_new


def _select_strays(podless: Iterable[Group], workloads: Group, neighbors: Sequence[Group]) -> list[Group]:
    """Return the groups that were evaluated in another unit or namespace than some workloads, and use their quota."""
    all_workloads = [subject for group in (workloads, *neighbors) for subject in group.subjects]
    takes_quota = match_quota_users(workloads.applied, all_workloads)
    evaluated_in = workloads.position.unit, workloads.namespace
    elsewhere = (group for group in podless if (group.position.unit, group.namespace) != evaluated_in)
    return [group for group in elsewhere if any(map(takes_quota, group.subjects))]


def _select_related(podless: Iterable[Group], workloads: Group) -> list[Group]:
    """Return the groups that are in the unit of some workloads, or that add Pods to them."""
    adds_pods = match_quota_users(constraints=(), workloads=workloads.subjects)  # with no quota, only Pods count
    unit = workloads.position.unit
    return [group for group in podless if group.position.unit is unit or any(map(adds_pods, group.subjects))]

"""Plans which objects a *trial* adds up, to find out whether a quota has room for them. Each such set is a *sum*.

Suppose that the charts ``web`` and ``api`` may share a quota. The *wide* sum for ``web`` has the objects of both. That
for ``api`` would be the same, and one shortage is enough to fail the run. So ``api`` gets a *narrow* sum instead, with
only what certainly goes with it. Otherwise, the time would grow with the square of the number of charts.

If ``api`` has variants, such as ``api:dev`` and ``api:prod``, there is one sum, or ``Combination``, for each.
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
        # A quota that only could reach these workloads could reach others too.
        is_about_quota = any(subject.kind == QUOTA for subject in (candidate.subject, *constraints.added))
        neighbors = self._users.list_possible_neighbors(workloads, candidate) if is_about_quota else certain

        wide = list_combinations(workloads, neighbors, podless)
        if self._record_if_new(wide, constraints.members):
            return wide
        return list_combinations(workloads, certain, _select_related(podless, workloads))

    def plan_with_strays(self, workloads: Group) -> Iterator[tuple[list[Group], list[Combination]]]:
        """Yield the *strays* of some workloads, and the sums that include them.

        A stray, such as an autoscaler in another chart, may use the quota of the workloads, but was not counted.
        """
        quotas = self._users.list_applied_quotas(workloads)
        podless = dict.fromkeys(group for quota in quotas for group in self._users.list_podless(workloads, quota))
        if not podless:
            return
        neighbors = self._users.list_certain_neighbors(workloads, quotas[0])  # all these quotas are in one namespace
        strays = _select_strays(podless, workloads, neighbors)
        counted = [group for group in podless if group not in strays]

        # Those without a namespace join last: if only they cause a shortage, the user is asked to name a namespace.
        placed = [group for group in strays if not group.is_unplaced]
        unplaced = [group for group in strays if group.is_unplaced]
        if placed:
            yield placed, self._plan_including(counted + placed, workloads, neighbors)
        if unplaced:
            yield unplaced, self._plan_including(counted + placed + unplaced, workloads, neighbors)

    def _plan_including(self, podless: list[Group], workloads: Group, neighbors: list[Group]) -> list[Combination]:
        """Return the sums without any neighbors, and the wide sums unless they are planned already."""
        wide = list_combinations(workloads, neighbors, podless)
        # The neighbors alone may exceed the quota, and so hide that the strays do too.
        without_neighbors = list_combinations(workloads, [], _select_related(podless, workloads))
        if self._record_if_new(wide, workloads.applied):
            return list(dict.fromkeys(wide + without_neighbors))
        return without_neighbors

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

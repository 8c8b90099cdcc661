"""Plans which objects to add up, to find out whether a quota has room for them. Each such set is a *sum*.

Suppose that the charts ``web`` and ``api`` may share a quota, which makes them *neighbors*. The *wide* sum for ``web``
has the objects of both. That for ``api`` would be the same, and one shortage is enough to fail the run. So ``api`` gets
a *narrow* sum instead. Otherwise, the time would grow with the square of the number of charts.

If ``api`` has variants, such as ``api:dev`` and ``api:prod``, there is one sum, or ``Combination``, for each.
*Podless* objects, such as autoscalers and Services, count too.
"""

from collections.abc import Iterable, Sequence

from podlaw.manifests.reach.constraint_sets import ConstraintSet
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.quota_demand import QuotaDemand
from podlaw.manifests.reach.quota_users import QuotaUsers, Strays
from podlaw.manifests.reach.variants import Combination, list_combinations
from podlaw.manifests.units.subjects import QUOTA, Subject


class QuotaSums:
    """Remembers the wide sums that it has planned, so each is planned only once."""

    def __init__(self, users: QuotaUsers) -> None:
        self._users = users
        self._planned: set[frozenset[Subject]] = set()

    def plan(self, workloads: Group, constraints: ConstraintSet) -> list[Combination]:
        """Return the sums for some workloads under other LimitRanges and quotas than podlaw has applied."""
        candidate = constraints.candidate  # the LimitRange or quota that may reach the workloads
        podless = self._users.list_podless(workloads, candidate)
        certain = self._users.list_certain_neighbors(workloads, candidate)
        # If only a LimitRange is in doubt, the users of the quota are known. Otherwise, any workload may be one.
        is_quota_in_doubt = any(subject.kind == QUOTA for subject in (candidate.subject, *constraints.added))
        neighbors = self._users.list_possible_neighbors(workloads, candidate) if is_quota_in_doubt else certain

        wide = list_combinations(workloads, neighbors, podless)
        if self._record_if_new(wide, constraints.members):
            return wide
        return list_combinations(workloads, certain, _select_related(podless, workloads))

    def plan_with_strays(self, workloads: Group, strays: Strays) -> list[Combination]:
        """Return the sums for some workloads under their own quotas, if podless objects from elsewhere join them.

        If the neighbors alone exceed the quota, a wide sum cannot show that the strays matter. So here the narrow sums
        have no neighbors, and are tried in any case.
        """
        wide = list_combinations(workloads, strays.neighbors, strays.all_podless)
        narrow = list_combinations(workloads, [], _select_related(strays.all_podless, workloads))
        if self._record_if_new(wide, workloads.applied):
            return list(dict.fromkeys(wide + narrow))
        return narrow

    def _record_if_new(self, sums: Iterable[Combination], constraints: Sequence[Subject]) -> bool:
        """Record some sums, and return whether any has not been planned under these constraints before."""
        keys = {frozenset((*objects, *constraints)) for objects in sums}
        is_new = not keys <= self._planned
        self._planned |= keys
        return is_new


def _select_related(podless: Iterable[Group], workloads: Group) -> list[Group]:
    """Return the groups that are in the chart or overlay of some workloads, or that add Pods to them."""
    demand, unit = QuotaDemand(workloads.subjects), workloads.position.unit
    return [group for group in podless if group.position.unit is unit or any(map(demand.adds_pods, group.subjects))]

"""Finds the default requests and limits of some LimitRanges, by trying a Pod that sets none.

If one LimitRange has a default limit of 128Mi and another has 512Mi, their order decides, and there is no result.
"""

from collections.abc import Hashable, Iterable, Sequence
from typing import Final, NamedTuple

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD, Subject
from podlaw.workloads.ignoring import ORDER_OF_DEFAULTS
from podlaw.workloads.trial_failures import key_of_constraints
from podlaw.workloads.trials import Trials

_EMPTY_POD: Final = {"metadata": {"name": "empty"}, "spec": {"containers": [{"name": "empty", "image": "empty"}]}}


class DefaultAmounts(NamedTuple):
    """Pairs of a resource and its amount."""

    requests: frozenset[tuple[str, str]]
    limits: frozenset[tuple[str, str]]


class RangeDefaults:
    """Remembers its results by the version of Kubernetes and the specs of the LimitRanges."""

    def __init__(self) -> None:
        self._known: dict[Hashable, DefaultAmounts | None] = {}

    def find(self, trials: Trials, namespace: str, constraints: Iterable[Subject]) -> DefaultAmounts | None:
        """Return the amounts that LimitRanges give an empty Pod; None if their order decides, or they reject it."""
        ranges = [constraint for constraint in constraints if constraint.kind == LIMIT_RANGE]
        key = trials.kubernetes, key_of_constraints(ranges)
        if key not in self._known:
            self._known[key] = _try_empty_pod(trials, namespace, ranges)
        return self._known[key]

    def order_matters(self, trials: Trials, namespace: str, ranges: Sequence[Subject]) -> bool:
        """Whether the order of some LimitRanges may decide the defaults, and the settings do not accept that."""
        has_other_orders = len(ranges) > 1 and RANDOM_ORDER.finding not in trials.unit.ignored
        return has_other_orders and self.find(trials, namespace, ranges) is None


def _try_empty_pod(trials: Trials, namespace: str, ranges: Sequence[Subject]) -> DefaultAmounts | None:
    # The advice warns about the order even if the rule for that is switched off, so nothing may be ignored.
    trial = trials.prepare(namespace, [Subject(POD, _EMPTY_POD, "", namespace)], ranges)
    trial.documents.ignored = {}
    answer = next(trial.evaluate_each(advice=True))

    depends_on_order = any(finding.name in (ORDER_OF_DEFAULTS, RANDOM_ORDER.finding) for finding in answer.findings)
    if answer.verdict is None or answer.refused or depends_on_order:
        return None
    conclusions = answer.verdict.conclusions
    return DefaultAmounts(frozenset(conclusions.pod_requests.items()), frozenset(conclusions.pod_limits.items()))

"""Finds the requests that a fix changes without writing them.

A container has no amounts, and a LimitRange gives it a request of 100m and a limit of 500m. If a fix writes only a
limit of 1, Kubernetes copies that to the request. So the fix also writes the request of 100m, or else says that it
changes. The verdicts show which requests move, so this also holds for pod-level requests and under house rules.
"""

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, direction, is_in_container
from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.fixes.whole_amounts import round_up
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import listed


def find_implied_requests(trials: Trials, changes: AmountValues) -> AmountValues:
    """Return the new value of each request that is not among the changes, but moves with them."""
    resources = dict.fromkeys(amount.resource for amount in changes)
    lists = [
        resource_list for resource_list in trials.resource_lists if trials.rules.copied_from(resource_list.requirement)
    ]
    requests = [resource_list.amount(resource) for resource in resources for resource_list in lists]
    after = trials.effective_after(changes, [request for request in requests if request not in changes])
    return {request: text for request, text in after.items() if direction(trials.effective(request), text)}


def keep_requests(trials: Trials, changes: AmountValues) -> AmountValues:
    """Return the changes, and the old value of each request that would follow its limit, if that is admitted."""
    by_resource: dict[str, AmountValues] = {}
    for request in find_implied_requests(trials, changes):
        limit = request._replace(requirement=trials.rules.copied_from(request.requirement))
        old = trials.effective(request)
        # A request that equals its limit goes on following it, because the QoS class can depend on that.
        if old and changes.get(limit) and direction(old, trials.effective(limit)):
            by_resource.setdefault(request.resource, {})[request] = round_up(trials, request, old)

    for kept in by_resource.values():
        if not trials.rejections(trials.verdict(changes | kept)):
            changes = changes | kept
    return changes


def describe_implied_requests(trials: Trials, changes: AmountValues) -> tuple[str, ...]:
    """Return a sentence for each request that moves with the changes. Containers with the same move share one."""
    holders_by_move: dict[tuple[str, str, str], list[str]] = {}
    for request, new in find_implied_requests(trials, changes).items():
        move = request.resource, trials.effective(request) or "none", new or "none"
        holders_by_move.setdefault(move, []).append(_name_holder(trials, request))
    return tuple(
        f"the {resource} request of {listed(holders)} changes too, from {old} to {new}"
        for (resource, old, new), holders in holders_by_move.items()
    )


def _name_holder(trials: Trials, amount: AmountPath) -> str:
    if is_in_container(amount.holder):
        return text_at(trials.object, *amount.holder[:-1], "name")
    return "the Pod"

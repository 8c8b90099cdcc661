"""Checks usage thresholds against an eviction order that is not the shipped one.

The rules calculate thresholds for the keys of the shipped order. Other rules can rank by anything, such as labels.
"""

from collections.abc import Iterable
from functools import cache, lru_cache
from typing import Final

from podlaw.analysis.handover import IsCancelled, PlacedPod, inputs_for, receiver
from podlaw.engine import Policy, Request
from podlaw.engine.questions import minor_of, question_of
from podlaw.engine.shipped_record import recorded
from podlaw.v1 import policy_pb2 as pb

_HUGE: Final = 2**60
_UNKNOWN: Final = "these rules change the eviction order; set an assumed usage to get the rank"


def check_thresholds(
    pods: Iterable[pb.PodOnNode], policy: Policy, placed: PlacedPod, kubernetes: str, is_cancelled: IsCancelled
) -> None:
    """Mark thresholds as unknown unless the order changes there; ``pods`` are messages about the Pod of the request."""
    if (part := _changed_rules(policy)) is None:
        return
    minor, question = minor_of(part.outline, kubernetes), question_of(part.outline, "ranking")

    @cache
    def goes_first(signal: str, resource: str, usage: int) -> str:
        given = {**placed.inputs, "signal": signal, "assumedUsage": {resource: str(min(usage, _HUGE))}}
        request = Request(inputs_for(part, question, minor, given) if question else given, minor, question="ranking")
        return str(part.evaluate(request, is_cancelled).conclusions.get("evicted"))

    for pod in pods:
        names = pod.object.name, f"{pod.object.namespace}/{pod.object.name}"
        for threshold in pod.usage_thresholds:
            if any(
                (goes_first(threshold.signal, threshold.resource, usage) in names) != is_first
                for usage, is_first in _claims(threshold)
            ):
                threshold.can_be_first, threshold.reason = pb.DECISION_UNKNOWN, _UNKNOWN
                threshold.ClearField("first_from")


def _claims(threshold: pb.UsageThreshold) -> list[tuple[int, bool]]:
    """Return usages, each with whether the Pod is then the first to go. Just below the threshold, it may tie."""
    if threshold.can_be_first != pb.DECISION_YES:
        return [(0, False), (_HUGE, False)] if threshold.can_be_first == pb.DECISION_NO else []
    least = threshold.first_from
    return [(least, True), (_HUGE, True), *([(least - 2, False)] if least > 1 else [])]


@lru_cache(16)
def _changed_rules(policy: Policy) -> Policy | None:
    """Return the rules about nodes if they are not the shipped ones."""
    if (own := receiver(policy)) is None:
        return None
    part = own[0]
    if not policy.rules.simulations:
        return part if part.outline.has_house_rules else None
    shipped = tuple(entry["digest"] for entry in recorded().values())
    return None if all(summary.digest.startswith(shipped) for summary in part.describe()) else part

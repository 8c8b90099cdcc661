"""Checks usage thresholds against an eviction order that is not the shipped one.

A *usage threshold* says from which usage on a Pod is the first to be evicted. The rules calculate it from what the
shipped order sorts by. Changed rules can sort by anything, such as labels, so the threshold may be wrong for them.
"""

from collections.abc import Iterator
from functools import cache, lru_cache
from typing import Final

from podlaw.analysis.handover import inputs_for, receiver
from podlaw.engine import Policy, Request
from podlaw.engine.questions import minor_of
from podlaw.engine.shipped_record import read_release_record
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.evaluation.state import Call
from podlaw.v1 import policy_pb2 as pb

_HUGE_USAGE: Final = 2**60
_WHY_UNKNOWN: Final = "these rules change the eviction order; set an assumed usage to get the rank"


def check_thresholds(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Rank the Pod at usages around each of its thresholds, and doubt those that a ranking contradicts."""
    placed = call.placed
    if placed is None or not response.verdict.on_node.usage_thresholds:
        return
    node_rules = _find_changed_node_rules(call.policy)
    if node_rules is None:
        return
    minor = minor_of(node_rules.outline, call.versions.kubelet.minor)
    question = node_rules.question("ranking")

    @cache
    def first_victim(signal: str, resource: str, usage: int) -> str:
        assumed = {**placed.inputs, "signal": signal, "assumedUsage": {resource: str(min(usage, _HUGE_USAGE))}}
        inputs = inputs_for(node_rules, question, minor, assumed) if question else assumed
        verdict = node_rules.evaluate(Request(inputs, minor, question="ranking"), call.is_cancelled)
        return str(verdict.conclusions.get("evicted"))

    own = response.verdict.on_node
    for pod in (own, *(copy for copy in response.node_report.pods if copy.about == own.about)):
        names = pod.object.name, f"{pod.object.namespace}/{pod.object.name}"
        for threshold in pod.usage_thresholds:
            for usage, should_be_first in _list_predictions(threshold):
                is_first = first_victim(threshold.signal, threshold.resource, usage) in names
                if is_first != should_be_first:
                    yield Doubt(pb.Finding(summary=_WHY_UNKNOWN), Claim.THRESHOLD, threshold)
                    break


def _list_predictions(threshold: pb.UsageThreshold) -> list[tuple[int, bool]]:
    """Return what a threshold implies: usages, each with whether the Pod is then the first to be evicted."""
    if threshold.can_be_first == pb.DECISION_NO:
        return [(0, False), (_HUGE_USAGE, False)]
    if threshold.can_be_first != pb.DECISION_YES:
        return []

    predictions = [(threshold.first_from, True), (_HUGE_USAGE, True)]
    if threshold.first_from > 1:
        # At one below the threshold, the Pod may tie with another.
        predictions.append((threshold.first_from - 2, False))
    return predictions


@lru_cache(16)
def _find_changed_node_rules(policy: Policy) -> Policy | None:
    """Return the rules about nodes if they are not the shipped ones."""
    handover = receiver(policy)
    if handover is None:
        return None
    node_rules = handover[0]
    if not policy.rules.simulations:
        return node_rules if node_rules.outline.has_house_rules else None

    # Some of Kubernetes' rules are changed, but perhaps none about nodes.
    shipped_digests = tuple(entry["digest"] for entry in read_release_record().values())
    is_shipped = all(rule_set.digest.startswith(shipped_digests) for rule_set in node_rules.describe())
    return None if is_shipped else node_rules

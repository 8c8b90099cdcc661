"""Warns if an older kubelet casts doubt on the version that has answered."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from podlaw.engine import Policy, Request
from podlaw.engine.verdict import Outcome, Verdict
from podlaw.messages.requests.cluster_versions import Version
from podlaw.messages.responses.outcome import warning_message
from podlaw.v1 import policy_pb2 as pb

OLDER_KUBELET: Final = "kubernetes/older-kubelet"
COMPARED_QUESTIONS: Final = ("", "localStorage", "localStorageReport", "nodePressure", "ranking", "rankingReasons")
"""The whole call, and the single questions about evictions."""

_VERBS: Final = {Outcome.ADMITTED: "admits", Outcome.REJECTED: "rejects"}
_TOPICS: Final[dict[str, Callable[[pb.PodOnNode], object]]] = {
    "an eviction": lambda pod: (pod.eviction.evicted, {victim.pod: victim.evicted for victim in pod.eviction.victims}),
    "the fit": lambda pod: pod.fit.fits,
    "the order of eviction": lambda pod: {rank.signal: rank.rank for rank in pod.ranks},
}


def version_warnings(
    policy: Policy, request: Request, verdict: Verdict, kubelet: str, is_cancelled: Callable[[], bool] | None
) -> Iterator[pb.Finding]:
    """Yield a warning if an API server of the kubelet's version gives another outcome."""
    older_outcome = policy.evaluate(replace(request, kubernetes=kubelet), is_cancelled).outcome
    if older_outcome != verdict.outcome:
        text = (
            f"this outcome is for Kubernetes {request.kubernetes}; the kubelet is older, "
            f"and an API server of {kubelet} {_VERBS.get(older_outcome, 'may reject')} the object: "
            "set `kubernetes` or --kubernetes to the version of your API server"
        )
        yield warning_message(OLDER_KUBELET, text, field="kubernetes")


def add_kubelet_warnings(
    response: pb.EvaluateResponse, by_own: pb.EvaluateResponse, own: Version, question: str
) -> None:
    """Warn if a named version answers differently about an eviction or the fit than the Node's own kubelet does."""
    if question and response.verdict.conclusions != by_own.verdict.conclusions:
        response.verdict.findings.append(_kubelet_warning(own, "evictions"))
    if topic := _differing_topic([response.verdict.on_node], [by_own.verdict.on_node]):
        response.verdict.findings.append(_kubelet_warning(own, topic))
    if topic := _differing_topic(response.node_report.pods, by_own.node_report.pods):
        response.node_report.findings.append(_kubelet_warning(own, topic))


def _differing_topic(pods: Sequence[pb.PodOnNode], by_own: Sequence[pb.PodOnNode]) -> str:
    for topic, read in _TOPICS.items():
        if {pod.about: read(pod) for pod in pods} != {pod.about: read(pod) for pod in by_own}:
            return topic
    return ""


def _kubelet_warning(own: Version, topic: str) -> pb.Finding:
    text = (
        f"the kubelet of {own.node_title} is {own.minor}, and answers differently about {topic} than the version "
        f"that you named: --kubernetes {own.minor} shows its answer; in a request, replace `kubernetes` with "
        "`control_plane`"
    )
    return warning_message(OLDER_KUBELET, text, field="kubernetes")

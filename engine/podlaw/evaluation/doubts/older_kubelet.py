"""Doubts the Kubernetes version that has answered: a kubelet is older, or the rules lack the real version."""

from collections.abc import Callable, Iterator, Sequence
from copy import replace
from typing import Final

from podlaw.engine import RequestError
from podlaw.engine.verdict import Outcome
from podlaw.evaluation.doubts.withdrawal import Doubt
from podlaw.evaluation.state import Call
from podlaw.messages.requests.cluster_versions import Origin, Version, overruled_kubelet
from podlaw.messages.requests.nearest_version import NEAREST_VERSION
from podlaw.messages.responses.outcome import CAUSE, warning_message
from podlaw.v1 import policy_pb2 as pb

OLDER_KUBELET: Final = "kubernetes/older-kubelet"
_COMPARED_QUESTIONS: Final = ("", "localStorage", "localStorageReport", "nodePressure", "ranking", "rankingReasons")
"""The whole call, and the single questions about evictions."""

_VERBS: Final = {Outcome.ADMITTED: "admits", Outcome.REJECTED: "rejects"}
_TOPICS: Final[dict[str, Callable[[pb.PodOnNode], object]]] = {
    "an eviction": lambda pod: (pod.eviction.evicted, {victim.pod: victim.evicted for victim in pod.eviction.victims}),
    "the fit": lambda pod: pod.fit.fits,
    "the order of eviction": lambda pod: {rank.signal: rank.rank for rank in pod.ranks},
}


def check_assumed_version(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn if the API server's version is a guess, and one of the kubelet's version gives another outcome."""
    if call.admission is None or call.versions.control_plane.origin is not Origin.ASSUMED:
        return
    request, verdict = call.admission
    kubelet = call.versions.kubelet.minor
    if kubelet == request.kubernetes:
        return
    may_be_rejected = any(CAUSE in finding.explanation.more for finding in response.verdict.findings)
    older_outcome = call.policy.evaluate(replace(request, kubernetes=kubelet), call.is_cancelled).outcome
    if older_outcome != (Outcome.NOT_CHECKED if may_be_rejected else verdict.outcome):
        text = (
            f"this outcome is for Kubernetes {request.kubernetes}; the kubelet is older, "
            f"and an API server of {kubelet} {_VERBS.get(older_outcome, 'may reject')} the object: "
            "set `kubernetes` or --kubernetes to the version of your API server"
        )
        yield Doubt(warning_message(OLDER_KUBELET, text, field="kubernetes"))


def check_named_version(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn if a named version answers differently about an eviction or the fit than the Node's own kubelet does."""
    request = call.request
    if "node" not in request.inputs or request.question not in _COMPARED_QUESTIONS:
        return
    own = overruled_kubelet(call.versions, call.policy.minors, request.inputs["node"])
    if own is None or call.run_rules is None:
        return
    versions = call.versions._replace(kubelet=own)
    own_request = replace(request, kubernetes=versions.leading(request, call.policy).minor)
    try:
        by_own = call.run_rules(replace(call, request=own_request, versions=versions))
    except RequestError:  # the named version has answered, so this must not become an error
        return

    if request.question and response.verdict.conclusions != by_own.verdict.conclusions:
        yield Doubt(_kubelet_warning(own, "evictions"))
    if topic := _differing_topic([response.verdict.on_node], [by_own.verdict.on_node]):
        yield Doubt(_kubelet_warning(own, topic))
    if topic := _differing_topic(response.node_report.pods, by_own.node_report.pods):
        yield Doubt(_kubelet_warning(own, topic), part=response.node_report)


def check_covered_versions(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn if the nearest version has answered: in the verdict, or else in the report on the node."""
    for notice in call.versions.notices:
        part = response.verdict if response.HasField("verdict") else response.node_report
        yield Doubt(warning_message(NEAREST_VERSION, notice, field="kubernetes"), part=part)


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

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
"""A call that names no question, and the questions about evictions."""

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
    kubelet = overruled_kubelet(call.versions, call.policy.minors, request.inputs["node"])
    if kubelet is None or call.run_rules is None:
        return
    versions = call.versions._replace(kubelet=kubelet)
    older_request = replace(request, kubernetes=versions.of_verdict(request, call.policy).minor)
    try:
        older_response = call.run_rules(replace(call, request=older_request, versions=versions))
    except RequestError:  # the named version has answered, so this must not become an error
        return

    if request.question and response.verdict.conclusions != older_response.verdict.conclusions:
        yield Doubt(_kubelet_warning(kubelet, "evictions"))
    if topic := _differing_topic([response.verdict.on_node], [older_response.verdict.on_node]):
        yield Doubt(_kubelet_warning(kubelet, topic))
    if topic := _differing_topic(response.node_report.pods, older_response.node_report.pods):
        yield Doubt(_kubelet_warning(kubelet, topic), part=response.node_report)


def check_covered_versions(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn if the nearest version has answered: in the verdict, or else in the report on the node."""
    for notice in call.versions.notices:
        part = response.verdict if response.HasField("verdict") else response.node_report
        yield Doubt(warning_message(NEAREST_VERSION, notice, field="kubernetes"), part=part)


def _differing_topic(pods: Sequence[pb.PodOnNode], others: Sequence[pb.PodOnNode]) -> str | None:
    for topic, read in _TOPICS.items():
        if {pod.about: read(pod) for pod in pods} != {pod.about: read(pod) for pod in others}:
            return topic
    return None


def _kubelet_warning(kubelet: Version, topic: str) -> pb.Finding:
    text = (
        f"the kubelet of {kubelet.node_title} is {kubelet.minor}, and answers differently about {topic} than the "
        f"version that you named: --kubernetes {kubelet.minor} shows its answer; in a request, replace `kubernetes` "
        "with `control_plane`"
    )
    return warning_message(OLDER_KUBELET, text, field="kubernetes")

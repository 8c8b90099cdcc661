"""Asks the rules what happens to one Pod on one node. No trial takes room."""

from collections.abc import Mapping, Sequence
from copy import deepcopy
from dataclasses import replace
from functools import partial
from typing import Any

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.answers.known_nodes import KnownNodes, Node, ask_for_report
from podlaw.answers.pod_identity import PodNames, pod_key
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import changed
from podlaw.manifests.subjects import Subject
from podlaw.messages.facets import WHOLE_VERDICT
from podlaw.messages.outcome import doubt_finding
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb


class Trials:
    """Tries the Pods of one unit on nodes. ``settings`` has the version, time and user for all requests."""

    def __init__(
        self, unit: Documents, pods: Sequence[Answer], nodes: KnownNodes, ask: Ask, settings: pb.EvaluateRequest
    ) -> None:
        self._unit = unit
        self._nodes = nodes
        self._ask = ask
        self._settings = settings
        self._names = PodNames(answer.subject for answer in pods)

    def is_running(self, subject: Subject) -> bool:
        """Whether a subject is a Pod that has its room on a node already."""
        return subject.owner is None and pod_key(self._with_name(subject).value) in self._nodes.running_pods

    def try_on(self, subject: Subject, node: Node, *, is_fixed: bool = False) -> pb.PodOnNode:
        """Try a Pod beside all Pods of a node. It ``is_fixed`` if it has the changes that podlaw proposes."""
        pod, state = self._with_name(subject), node.state
        assumes_usage = bool(state.assumed_usage) and not self.is_running(subject)
        ask = partial(self._ask_about_pod, pod, state, assumes_usage=assumes_usage)

        # The report on a large node saves a request, but knows neither fixes nor an assumed usage.
        may_be_in_report = subject.owner is None or state.summary or state.metrics
        if node.residents and may_be_in_report and not is_fixed and not assumes_usage:
            return node.residents.on_node(pod_key(pod.value), ask, pod.value)
        return ask()

    def try_after(self, template: Subject, node: Node, old_pod: Any) -> pb.PodOnNode:
        """Try a template as a new Pod that arrives after one of the node's Pods has gone."""
        state = deepcopy(node.state)
        del state.pods[node.pods.index(old_pod)]
        return self._ask_about_pod(self._with_name(as_further_replica(template)), state, assumes_usage=False)

    def try_as(self, template: Subject, node: Node, running_pod: Any) -> pb.PodOnNode:
        """Try a template as one of the node's Pods. The rules recognize that Pod by its name."""
        _, name = pod_key(running_pod)
        pod = changed(template.value, ("metadata", "name"), name)
        pod = changed(pod, ("spec", "nodeName"), node.name)
        return self._ask_about_pod(self._with_name(replace(template, value=pod)), node.state, assumes_usage=True)

    def find_requests(self, node: Node, running_pod: Any) -> Mapping[str, str]:
        """Return what one of a node's Pods requests. One report answers for all of them."""
        if node.pod_requests is None:
            report = ask_for_report(self._ask, self._settings, node.state) or pb.NodeReport()
            reported = {pod.about: dict(pod.requests) for pod in report.pods}
            node.pod_requests = [reported.get(f"nodePods[{index}]", {}) for index in range(len(node.pods))]
        return node.pod_requests[node.pods.index(running_pod)]

    def _with_name(self, subject: Subject) -> Subject:
        return replace(subject, value=self._names.add_to(subject.value, subject))

    def _ask_about_pod(self, pod: Subject, state: pb.NodeState, *, assumes_usage: bool) -> pb.PodOnNode:
        request = request_with(self._unit.state.inputs_for(pod), self._settings)
        request.node.CopyFrom(state)
        request.facets.append(WHOLE_VERDICT)
        if not assumes_usage:
            request.node.ClearField("assumed_usage")

        try:
            verdict = self._ask(request).verdict
        except RefusedQuestion as error:
            path, text = error.errors[0]
            return make_unknown(path or "node", text if path else f"cannot be used: {text}", warns=True)

        # The version may come from the Node, so the earlier call without one lacks the warnings about it.
        verdict.on_node.findings.extend(finding for finding in verdict.findings if finding.field == "kubernetes")
        return verdict.on_node


def as_further_replica(template: Subject) -> Subject:
    """Return a template without a name. That of a StatefulSet has its first Pod's, and would get that Pod's room."""
    return replace(template, value=changed(template.value, ("metadata", "name"), None))


def make_unknown(path: str, reason: str, *, warns: bool) -> pb.PodOnNode:
    """Return a result in which every part is unknown, because of the input at ``path``."""
    from podlaw.messages.node_report import PARTS

    unknown = [pb.Unknown(part=part, input=path, reason=reason) for parts in PARTS.values() for part in parts]
    pod = pb.PodOnNode(fit={"fits": pb.DECISION_UNKNOWN}, eviction={"evicted": pb.DECISION_UNKNOWN}, unknown=unknown)
    if warns:
        pod.findings.extend(doubt_finding(gap, pod) for gap in unknown if gap.part == "fit")
    return pod

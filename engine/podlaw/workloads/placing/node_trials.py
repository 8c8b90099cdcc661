"""Asks the rules what happens to one Pod on one node. A trial leaves the node's state unchanged."""

from collections import Counter
from collections.abc import Mapping, Sequence
from copy import deepcopy
from dataclasses import replace
from fractions import Fraction
from functools import cache, cached_property, partial
from math import ceil
from typing import Any, Final

from podlaw.engine.values.quantity import parse
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.names import pod_key
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.requests.facets import WHOLE_VERDICT
from podlaw.messages.requests.request_builder import request_for
from podlaw.messages.responses.outcome import not_checked_finding
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion
from podlaw.workloads.placing.known_nodes import KnownNodes, Node, ask_for_report
from podlaw.workloads.placing.pod_identity import PodNames
from podlaw.workloads.placing.shortcuts import Shortcuts, shortcuts_for

_ALL_NEW_PODS: Final = {
    "metadata": {"name": "all-new-pods"},
    "spec": {"containers": [{"name": "all", "image": "all"}], "tolerations": [{"operator": "Exists"}]},
}
"""Stands for the new Pods of a node together. It has no limit, so that only the node can stop its usage."""
_MEMORY: Final = "memory"
_SOME_RESOURCE: Final = "a resource"


class NodeTrials:
    """Tries the Pods of one unit on nodes. ``settings`` has the version, time and user for all requests."""

    def __init__(
        self, unit: Documents, pods: Sequence[Answer], nodes: KnownNodes, ask: Ask, settings: pb.EvaluateRequest
    ) -> None:
        self._unit = unit
        self._nodes = nodes
        self._ask = ask
        self._settings = settings
        self._names = PodNames(answer.subject for answer in pods)
        self._pods = pods
        self._pressures = cache(self._ask_about_pressure)

    @cached_property
    def shortcuts(self) -> Shortcuts:
        """Which trials the rules allow to leave out."""
        return shortcuts_for(self._pods, self._ask)

    def has_limit_ranges(self, subject: Subject) -> bool:
        """Whether the files have a LimitRange for a Pod."""
        return bool(self._unit.state.inputs_for(subject).get("limitRanges"))

    def list_plain_pods(self) -> list[Any]:
        """Return the Pods of the unit that are no templates, with their names and namespaces."""
        return [self._with_name(answer.subject).value for answer in self._pods if answer.subject.owner is None]

    def is_running(self, subject: Subject) -> bool:
        """Whether a subject is a Pod that is on a node already, rather than a new Pod or a template."""
        return subject.owner is None and self.has_namesake(subject)

    def has_namesake(self, subject: Subject) -> bool:
        """Whether a Pod on a node has the name of this one, so that the rules take them for the same."""
        return pod_key(self._with_name(subject).value) in self._nodes.running_pods

    def try_on(self, subject: Subject, node: Node, *, is_fixed: bool = False) -> pb.PodOnNode:
        """Try a Pod beside all Pods of a node. ``is_fixed`` says that it has the changes that podlaw proposes."""
        pod = self._with_name(subject)
        assumes_usage = bool(node.state.assumed_usage) and not self.is_running(subject)
        ask_rules = partial(self._ask_about_pod, pod, node.state, assumes_usage=assumes_usage)

        # A large node has one report on all its Pods, which saves a request for each of them.
        report = node.shared_report
        if report is None or is_fixed or assumes_usage:  # a report is made without these changes
            return ask_rules()

        is_template = subject.owner is not None
        has_statistics = bool(node.state.summary or node.state.metrics)
        if is_template and not has_statistics:
            return ask_rules()  # only statistics can show that a template runs on this node
        return report.on_node(pod.value, ask_rules)

    def try_after(self, template: Subject, node: Node, *old_pods: Any) -> pb.PodOnNode:
        """Try a template as a new Pod that arrives after some of the node's Pods have gone."""
        state = deepcopy(node.state)
        for index in sorted(map(node.pods.index, old_pods), reverse=True):
            del state.pods[index]
        new_pod = self._with_name(as_further_replica(template))
        return self._ask_about_pod(new_pod, state, assumes_usage=False)

    def try_instead_of(self, template: Subject, node: Node, running_pod: Any) -> pb.PodOnNode:
        """Try a template as one of the node's Pods. The rules recognize that Pod by its name."""
        _, name = pod_key(running_pod)
        pod = changed(template.value, ("metadata", "name"), name)
        pod = changed(pod, ("spec", "nodeName"), node.name)
        return self._ask_about_pod(self._with_name(replace(template, value=pod)), node.state, assumes_usage=True)

    def find_requests(self, node: Node, running_pod: Any) -> Mapping[str, str]:
        """Return what one of a node's Pods requests. One report answers for all of them."""
        if node.pod_requests is None:
            report = ask_for_report(self._ask, self._settings, node.state) or pb.NodeReport()
            requests_by_path = {pod.about: dict(pod.requests) for pod in report.pods}
            node.pod_requests = [requests_by_path.get(f"nodePods[{index}]", {}) for index in range(len(node.pods))]
        return node.pod_requests[node.pods.index(running_pod)]

    def find_pressure(self, node_name: str, pods_by_limit: Counter[int]) -> str:
        """Return the signal for which a node evicts Pods if some new ones have the assumed usage; "" if none."""
        node = self._nodes.by_name.get(node_name)
        if node is None or not node.state.assumed_usage:
            return ""
        totals: dict[str, Fraction | int] = {}
        for resource, amount in node.state.assumed_usage.items():
            usage = parse(amount).exact
            if resource == _MEMORY:  # the cgroup of a Pod keeps it within its limit
                totals[resource] = sum(min(usage, limit or usage) * count for limit, count in pods_by_limit.items())
            else:
                totals[resource] = usage * pods_by_limit.total()
        return self._pressures(node_name, frozenset(totals.items()))

    def _ask_about_pressure(self, node_name: str, usage: frozenset[tuple[str, Fraction | int]]) -> str:
        state = self._nodes.by_name[node_name].state
        request = pb.EvaluateRequest(pod={"manifest": encode(_ALL_NEW_PODS)}, node=state, facets=["onNode"])
        request.MergeFrom(self._settings)
        request.node.assumed_usage.update({resource: str(ceil(total)) for resource, total in usage})
        try:
            eviction = self._ask(request).verdict.on_node.eviction
        except RefusedQuestion:  # the state has passed with one Pod, so the sum is above all that the rules accept
            return _SOME_RESOURCE
        return eviction.signal or (_SOME_RESOURCE if eviction.victims else "")

    def _with_name(self, subject: Subject) -> Subject:
        """Return a subject with the namespace and name by which a node would list its Pod."""
        return replace(subject, value=self._names.add_to(subject.value, subject))

    def _ask_about_pod(self, pod: Subject, state: pb.NodeState, *, assumes_usage: bool) -> pb.PodOnNode:
        """Evaluate a Pod on a node. If the request is invalid, the result is unknown and says why."""
        request = request_for(pod, self._unit.state.inputs_for_creation(pod), self._settings)
        request.node.CopyFrom(state)
        request.facets.append(WHOLE_VERDICT)
        if not assumes_usage:
            request.node.ClearField("assumed_usage")

        try:
            verdict = self._ask(request).verdict
        except RefusedQuestion as error:
            path, text = error.errors[0]
            if path:
                return make_unknown(path, text, warns=True)
            return make_unknown("node", f"cannot be used: {text}", warns=True)

        # The Kubernetes version may come from the Node. Admission was evaluated without the Node, so any warnings
        # about that version must be passed on from here.
        verdict.on_node.findings.extend(finding for finding in verdict.findings if finding.field == "kubernetes")
        return verdict.on_node


def as_further_replica(template: Subject) -> Subject:
    """Return a template without a name, so that it counts as an additional Pod.

    The template of a StatefulSet has the name of its first Pod, so the rules would take it for that Pod.
    """
    return replace(template, value=changed(template.value, ("metadata", "name"), None))


def make_unknown(path: str, reason: str, *, warns: bool) -> pb.PodOnNode:
    """Return a result in which every part is unknown, because of the input at ``path``.

    With ``warns``, it also has a finding that says why the fit is unknown.
    """
    from podlaw.evaluation.nodes.pod_results import PARTS

    unknowns = [pb.Unknown(part=part, input=path, reason=reason) for parts in PARTS.values() for part in parts]
    pod = pb.PodOnNode(fit={"fits": pb.DECISION_UNKNOWN}, eviction={"evicted": pb.DECISION_UNKNOWN}, unknown=unknowns)
    if warns:
        pod.findings.extend(not_checked_finding(unknown, pod) for unknown in unknowns if unknown.part == "fit")
    return pod

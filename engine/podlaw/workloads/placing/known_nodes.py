"""Collects the nodes on which new Pods can be placed, each with the Pods that it has already.

A Pod is on a node if it names that node, or if the node's statistics list it. ``Node.state.pods`` has those of the
first kind first. The others follow, and ``state.unbound_pods`` counts them.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from podlaw.manifests.decoding.decoder import decode, encode
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.objects.names import pod_key
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.facets import NODE_REPORT
from podlaw.messages.requests.objects import read
from podlaw.messages.requests.request_builder import request_for
from podlaw.messages.responses.outcome import lacks_statistics
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion
from podlaw.workloads.placing.large_nodes import MAX_SINGLY, Residents
from podlaw.workloads.placing.node_files import NodeManifests, given_node
from podlaw.workloads.placing.pod_identity import PodKey, PodNames, bound_node
from podlaw.workloads.placing.shortcuts import shortcuts_for
from podlaw.workloads.placing.stored_templates import StoredTemplates


@dataclass(slots=True)
class Node:
    """A node before any new Pod arrives."""

    name: str
    """Empty if it is not known."""
    manifest: Any
    """None if only its usage or its Pods are known."""
    state: pb.NodeState
    pods: list[Any] = field(default_factory=list)
    """The decoded ``state.pods``, at the same indices, without the unbound ones."""
    shared_report: Residents | None = None
    """One report on all its Pods, if there are too many to ask about each."""
    pod_requests: list[Mapping[str, str]] | None = None
    """What each of ``pods`` requests; None until that is needed."""


@dataclass(slots=True)
class KnownNodes:
    """The Nodes in the files or, if there is none, the one node that the caller gives."""

    are_in_files: bool
    has_files: bool
    """Whether the files have a Node or a summary."""
    by_name: dict[str, Node] = field(default_factory=dict)
    running_pods: set[PodKey] = field(default_factory=set)
    seen_findings: set[bytes] = field(default_factory=set)
    """The findings about those files that some Pod has reported."""
    stored_templates: StoredTemplates = field(default_factory=StoredTemplates)
    first_report: pb.NodeReport | None = None
    """The report on the first node that has statistics, preferably one with Pods."""


class NodeCollector:
    """Builds the nodes of one unit. ``settings`` has the version, time and user for all requests."""

    def __init__(self, unit: Documents, pods: Sequence[Answer], ask: Ask, settings: pb.EvaluateRequest) -> None:
        self._unit = unit
        self._ask = ask
        self._settings = settings
        self._names = PodNames(answer.subject for answer in pods)
        self._pods = pods

        self._pods_by_node: dict[str | None, list[Answer]] = defaultdict(list)
        """The key is None for workloads, and for Pods that name no node."""
        for answer in pods:
            kubernetes_admits = all(finding.rule.house for finding in answer.refusals)
            if kubernetes_admits or _is_stored(answer.subject):
                self._pods_by_node[_find_node_of(answer.subject)].append(answer)

    def collect(self, files: NodeManifests, given: pb.NodeState) -> KnownNodes:
        """Return the Nodes in the files, or else the ``given`` node."""
        nodes = KnownNodes(are_in_files=bool(files.nodes), has_files=bool(files.nodes or files.summaries))
        nodes.stored_templates = StoredTemplates(self._unit.state.objects)

        manifests = {node.name: node.value for node in files.nodes}
        for name, manifest in manifests.items():
            state = _start_state(given, is_first=not nodes.by_name)
            state.node.manifest = encode(manifest)
            files.add_to(state, name)
            self._add_node(nodes, Node(name, manifest, state))

        if not manifests:
            manifest = given_node(given)
            state = _start_state(given, is_first=True)
            files.add_to(state, "")
            self._add_node(nodes, Node(text_at(manifest, "metadata", "name"), manifest, state))
        return nodes

    def _add_node(self, nodes: KnownNodes, node: Node) -> None:
        """Add a node, and give it the Pods of the files that are there."""
        state = node.state
        nodes.by_name[node.name] = node
        node.pods += (read(pod, "", POD, []) for pod in state.pods)
        nodes.running_pods.update(map(pod_key, node.pods))

        if node.name:
            in_files = map(self._as_stored, self._pods_by_node[node.name])
            added = [pod for pod in in_files if pod_key(pod) not in nodes.running_pods]
            node.pods += added
            state.pods.extend(pb.KubernetesObject(manifest=encode(pod)) for pod in added)
            nodes.running_pods.update(map(pod_key, added))
            candidates = self._pods_by_node[None]
        else:
            # Any Pod could be on a node whose name is not known.
            candidates = [pod for pods in self._pods_by_node.values() for pod in pods]

        if state.summary or state.metrics:
            report = self._add_measured_pods(state, candidates)
            if report is not None and not (nodes.first_report and nodes.first_report.pods):
                nodes.first_report = report
        if len(state.pods) > MAX_SINGLY:
            node.shared_report = self._ask_for_shared_report(state)

    def _ask_for_shared_report(self, state: pb.NodeState) -> Residents | None:
        """Return one report for all Pods of a node, unless the rules need to be asked about each."""
        if not shortcuts_for(self._pods, self._ask).may_share_fits:
            return None
        report = ask_for_report(self._ask, self._settings, state)
        return Residents(report) if report else None

    def _add_measured_pods(self, state: pb.NodeState, candidates: Sequence[Answer]) -> pb.NodeReport | None:
        """Add the candidates that have statistics in the state, and so run on this node. Return the report on it."""
        pods = [pb.KubernetesObject(manifest=encode(self._as_stored(answer))) for answer in candidates]
        report = ask_for_report(self._ask, self._settings, state, pods)
        if report is None:
            return None

        measured = {pod.about for pod in report.pods if not lacks_statistics(pod)}
        for index, pod in enumerate(pods, start=len(state.pods)):
            if f"nodePods[{index}]" in measured:
                state.pods.append(pod)
                state.unbound_pods += 1
        return report

    def _as_stored(self, answer: Answer) -> Any:
        """Return a Pod as a cluster would store it: with its defaults, its priority and a name."""
        subject = answer.subject
        inputs = self._unit.state.inputs_for(subject)
        pod = subject.value

        if not _is_stored(subject) and answer.verdict is not None:
            verdict = answer.verdict
            if not verdict.pod.manifest:  # the caller's facets left the Pod out
                verdict = self._ask(request_for(subject, inputs, self._settings)).verdict
            pod = changed(decode(verdict.pod.manifest), ("status",), None)  # the API server drops that of a new Pod
            if bound_node(subject.value):
                pod = _undo_house_rules(pod, subject, verdict)

        # The state of a node has no PriorityClasses, so each Pod must carry its own priority.
        if "priorityClass" in inputs and at(pod, ("spec", "priority")) is None:
            pod = changed(pod, ("spec", "priority"), at(inputs, ("priorityClass", "value"), 0))
        return self._names.add_to(pod, subject)


def ask_for_report(
    ask: Ask, settings: pb.EvaluateRequest, state: pb.NodeState, unbound: Sequence[pb.KubernetesObject] = ()
) -> pb.NodeReport | None:
    """Return the report on a node and its Pods; None if its state has an error."""
    request = pb.EvaluateRequest(
        kubernetes=settings.kubernetes,
        control_plane=settings.control_plane,
        allow_nearest_kubernetes=settings.allow_nearest_kubernetes,
        node=state,
        facets=[NODE_REPORT],
    )
    request.node.ClearField("assumed_usage")
    request.node.pods.extend(unbound)
    request.node.unbound_pods += len(unbound)
    try:
        return ask(request).node_report
    except RefusedQuestion:
        return None  # the answer about each Pod will report the same error


def _start_state(given: pb.NodeState, *, is_first: bool) -> pb.NodeState:
    """Start the state of a node. All get the caller's configuration, but only the first its Pods and summary."""
    state = pb.NodeState(kubelet_config=given.kubelet_config, assumed_usage=given.assumed_usage)
    if is_first:
        state.CopyFrom(given)
    for setting in ("stored", "unbound_pods"):  # a caller's own settings do not apply here
        state.ClearField(setting)
    return state


def _find_node_of(subject: Subject) -> str | None:
    """Return the node that a Pod is bound to or nominated for. The rules decide what a nomination counts for."""
    if subject.owner is not None:
        return None
    nominated = text_at(subject.value, "status", "nominatedNodeName") if _is_stored(subject) else ""
    return bound_node(subject.value) or nominated or None


def _undo_house_rules(pod: Any, written: Subject, verdict: pb.Verdict) -> Any:
    """Restore the amounts that house rules set or removed: they do not change a Pod that is on its node."""
    for amount in (*verdict.values, *verdict.removed):
        if amount.origin.rule.house:
            steps = steps_of(amount.path)
            pod = changed(pod, steps, at(written.value, steps))
    return pod


def _is_stored(subject: Subject) -> bool:
    return subject.owner is None and is_stored(subject.value)

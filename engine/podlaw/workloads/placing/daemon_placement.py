"""Puts one Pod of a DaemonSet on each of its Nodes.

Suppose that a DaemonSet selects three Nodes:

    a   runs a current Pod     which keeps its room
    b   runs an outdated Pod   whose successor may reuse that room
    c   runs no Pod            so a new one needs room

The answer shows one Node: the first without room, or else one that gets a new Pod, or else one that has a Pod.
Room is taken for the *likely* Pod: the template as *written*, with what admission did to the Pods that run.

All Nodes on which a Pod has the same fit share one request. Otherwise, a DaemonSet would cost one for each Node.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Final, NamedTuple

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import Owner, Subject
from podlaw.messages.responses.outcome import has_room
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.admitted_template import AdmittedTemplate
from podlaw.workloads.placing.known_nodes import KnownNodes, Node
from podlaw.workloads.placing.node_eligibility import runs_on
from podlaw.workloads.placing.node_filling import NodeFiller, is_definite
from podlaw.workloads.placing.node_room import SharedRoom
from podlaw.workloads.placing.node_trials import NodeTrials
from podlaw.workloads.placing.rollout import RolloutSimulator
from podlaw.workloads.placing.running_replicas import Replica, RunningReplicas
from podlaw.workloads.placing.shown_result import ResultChooser

FIELDS_OF_FIT: Final = (
    ("metadata", "labels", "kubernetes.io/os"),
    ("spec", "taints"),
    ("spec", "unschedulable"),
    ("status", "allocatable"),
    ("status", "capacity"),
    ("status", "nodeInfo", "architecture"),
    ("status", "nodeInfo", "kubeletVersion"),
    ("status", "nodeInfo", "operatingSystem"),
)
"""What the shipped rules read of a Node, besides its name, its conditions and the labels that the Pod selects."""


class _Replacements(NamedTuple):
    """What happens on the nodes that have a Pod."""

    with_room: list[Replica]
    """The Pods that stay, or whose successors fit."""
    failed_successors: list[pb.PodOnNode]


class _Additions(NamedTuple):
    """What happens on the nodes that lack a Pod. A node where the fit is unknown is in neither list."""

    nodes_with_room: list[Node]
    full_nodes: list[Node]


class DaemonPlacer:
    """Places the DaemonSets of one unit."""

    def __init__(self, running: RunningReplicas, filler: NodeFiller, trials: NodeTrials, room: SharedRoom) -> None:
        self._running = running
        self._trials = trials
        self._room = room
        self._simulator = RolloutSimulator(filler, trials, room)
        self._results = ResultChooser(filler, trials)

    def place(self, daemon: Subject, owner: Owner, known: KnownNodes) -> pb.PodOnNode | None:
        """Take room for the Pods, and return the result on the Node to show; None if none has a definite answer."""
        nodes = [node for node in known.by_name.values() if runs_on(daemon.value, node.manifest)]
        running = {replica.node.name: replica for replica in self._running.find(daemon)}
        replicas = [running[node.name] for node in nodes if node.name in running]
        without_pod = [node for node in nodes if node.name not in running]

        template = self._running.predict_admission(daemon, replicas)
        outdated = self._running.find_outdated(daemon, replicas)
        replacements = self._replace_pods(template.likely, replicas, outdated)
        additions = self._add_missing_pods(template, owner, without_pod)

        if failure := next(filter(is_definite, replacements.failed_successors), None):
            return self._with_shortage(failure)
        if additions.full_nodes:
            return self._with_shortage(self._trials.try_on(template.likely, additions.full_nodes[0]))
        if additions.nodes_with_room:
            return self._trials.try_on(daemon, additions.nodes_with_room[0])
        if replacements.with_room:
            return self._results.for_running(template, replacements.with_room[0])
        return None

    def _replace_pods(self, pod: Subject, replicas: Sequence[Replica], outdated: Sequence[Replica]) -> _Replacements:
        """Put a new Pod on the node of each replica that is outdated or being deleted."""
        with_room, failed_successors = [], []
        leaving = [replica for replica in replicas if replica in outdated or replica.is_being_deleted]
        with self._simulator.replacing(leaving):
            for replica in replicas:
                if replica not in leaving:
                    with_room.append(replica)
                    continue
                successor = self._trials.try_after(pod, replica.node, replica.pod)
                placed = self._room.take(successor, count=1)
                if placed:
                    with_room.append(replica)
                else:
                    failed_successors.append(successor)
        return _Replacements(with_room, failed_successors)

    def _add_missing_pods(self, template: AdmittedTemplate, owner: Owner, nodes: Sequence[Node]) -> _Additions:
        """Put a Pod on the nodes without one. A stored DaemonSet takes room only for as many as it says it lacks."""
        targets = nodes[: owner.missing] if is_stored(owner.value) else nodes
        additions = self._add_pods(template.likely, targets, self._room)
        if additions.full_nodes or not self._running.count_pending(template.written):
            return additions

        # Look for the nodes that keep its Pods pending. These may be in the files too, and must not take room twice.
        dry_run = self._add_pods(template.likely, nodes, SharedRoom())
        return _Additions(additions.nodes_with_room, dry_run.full_nodes)

    def _add_pods(self, pod: Subject, nodes: Sequence[Node], room: SharedRoom) -> _Additions:
        """Take room for one new Pod on each node."""
        nodes_with_room, full_nodes = [], []
        # One trial serves the nodes that are alike, unless a RuntimeClass may select among them by their labels.
        has_runtime_class = bool(text_at(pod.value, "spec", "runtimeClassName"))
        may_share = len(nodes) > 1 and not has_runtime_class and self._trials.shortcuts.may_share_fits
        fits = _find_fits(nodes, partial(self._trials.try_on, pod), may_share=may_share)
        for node, result in zip(nodes, fits, strict=True):
            placed = room.take_new(result, count=1)
            if placed:
                nodes_with_room.append(node)
            elif is_definite(result):
                full_nodes.append(node)
        return _Additions(nodes_with_room, full_nodes)

    def _with_shortage(self, result: pb.PodOnNode) -> pb.PodOnNode:
        if has_room(result):  # it fits on its own, but other new Pods came first
            result.findings.append(self._room.shortage(result, placed=0, count=1, nodes=1, is_pinned=False))
        return result


def _find_fits(
    nodes: Iterable[Node], try_on: Callable[[Node], pb.PodOnNode], *, may_share: bool
) -> Iterator[pb.PodOnNode]:
    """Yield the fit of a Pod on each node, all of which it selects. The results have only the node, fit and cgroup."""
    shared: dict[str, pb.PodOnNode] = {}

    for node in nodes:
        is_empty = not (node.state.pods or node.state.summary or node.state.metrics)
        if may_share and is_empty:
            key = _describe(node)
            # An unknown fit may come from a damaged field that the other Nodes do not have.
            if key not in shared or shared[key].fit.fits == pb.DECISION_UNKNOWN:
                shared[key] = try_on(node)
            result = shared[key]
        else:
            result = try_on(node)
        yield pb.PodOnNode(node_name=node.name, fit=result.fit, cgroup=result.cgroup)


def _describe(node: Node) -> str:
    """Return a text that is the same for Nodes that are alike. The times and messages of conditions decide nothing."""
    fields = [at(node.manifest, path) for path in FIELDS_OF_FIT]
    for condition in items_at(node.manifest, "status", "conditions"):
        fields += (at(condition, ("type",)), at(condition, ("status",)))
    return repr(fields)

"""Fills the Nodes in order with the new Pods of one subject, and picks the one result that its answer shows.

Suppose that a Deployment needs four Pods. Node ``a`` has room for two of them, and Node ``b`` for one. These three Pods
take their room, so later workloads cannot use it. The answer shows the result on ``a``, the first Node with room, and
has a finding about the Pod that is left over.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any, Final

from podlaw.engine.values.quantity import parse
from podlaw.evaluation.doubts.withdrawal import leave_fit_open
from podlaw.manifests.json_path import at
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.outcome import has_room, not_checked_finding
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.known_nodes import KnownNodes, Node
from podlaw.workloads.placing.node_eligibility import is_kept_off_by_taint, may_use, selection_of, selects
from podlaw.workloads.placing.node_room import PINNED, PODS, SharedRoom, requested_in
from podlaw.workloads.placing.node_trials import NodeTrials, make_unknown
from podlaw.workloads.placing.pod_identity import bound_node, is_daemon
from podlaw.workloads.placing.running_replicas import Replica

_NOT_SELECTED: Final = "selects none of the Nodes; correct its nodeSelector or node affinity, or add its Node"
_NOT_TOLERATED: Final = (
    "does not tolerate the taints of the Nodes that it selects, so the DaemonSet creates no Pod there; "
    "check spec.taints of these Nodes, and add a toleration for each taint that is meant to stay"
)


class FullNodes:
    """What was free for earlier new Pods that named no node, so that not every workload asks about every full node."""

    def __init__(self) -> None:
        self._free: dict[str, dict[str, Fraction]] = defaultdict(dict)

    def remember(self, node: Node, result: pb.PodOnNode) -> None:
        """Note what was free for a new Pod, if the same is free for any other."""
        if node.state.unbound_pods or not all(map(bound_node, node.pods)):
            return  # whether such a Pod counts depends on the name or the priority of the new one
        if not any(row.resource == PODS and parse(row.allocatable).sign for row in result.fit.resources):
            return  # an incomplete Node may have more than it lists
        self._free[node.name].update((row.resource, parse(row.free).exact) for row in result.fit.resources)

    def is_full(self, node: Node, requests: Mapping[str, Fraction], room: SharedRoom) -> bool:
        """Whether a node is known to have no room for a Pod beside the new Pods in ``room``."""
        free = self._free[node.name]
        requested = (resource for resource in free if resource in requests)
        return any(requests[resource] + room.taken(node.name, resource) > free[resource] for resource in requested)


class NodeSearch:
    """Tries one Pod on some nodes, each at most once. It skips those that are known to be full.

    Each trial is a request to the rules, so the iterators try a node only when the caller reaches it.
    """

    def __init__(self, subject: Subject, trials: NodeTrials, full_nodes: FullNodes | None, *, is_fixed: bool) -> None:
        self.results: dict[str, pb.PodOnNode] = {}
        """The trials so far, by the name of the node."""
        self._subject = subject
        self._trials = trials
        self._full_nodes = full_nodes
        self._is_fixed = is_fixed
        self._requests: dict[str, Fraction] = {}
        self._gone: dict[str, list[Any]] = defaultdict(list)

    def remove_pods(self, replicas: Iterable[Replica]) -> None:
        """Try the Pod as if some running Pods had gone."""
        for pod, node in replicas:
            self._gone[node.name].append(pod)

    def try_on(self, node: Node) -> pb.PodOnNode:
        """Return what happens to the Pod on a node."""
        if node.name in self.results:
            return self.results[node.name]

        if node.name in self._gone:
            result = self._trials.try_after(self._subject, node, *self._gone[node.name])
            result.fit.is_node_empty = False  # those Pods show that the node's Pods were given
        else:
            result = self._trials.try_on(self._subject, node, is_fixed=self._is_fixed)
            if self._full_nodes is not None:
                self._full_nodes.remember(node, result)

        self.results[node.name] = result
        self._requests = self._requests or requested_in(result)
        return result

    def on_its_own(self, nodes: Sequence[Node]) -> Iterator[pb.PodOnNode]:
        """Yield the results for the nodes that may have room without other new Pods."""
        return self.beside(SharedRoom(), nodes)

    def beside(self, room: SharedRoom, nodes: Sequence[Node]) -> Iterator[pb.PodOnNode]:
        """Yield the results for the nodes that may have room beside the new Pods so far."""
        full_nodes = self._full_nodes
        for node in nodes:
            if full_nodes is None or node.name in self._gone or not full_nodes.is_full(node, self._requests, room):
                yield self.try_on(node)


class NodeFiller:
    """Finds room for the new Pods of one unit."""

    def __init__(self, nodes: KnownNodes, trials: NodeTrials, room: SharedRoom) -> None:
        self._nodes = nodes
        self._trials = trials
        self._room = room
        self._full_nodes = FullNodes()
        self._selected: dict[str, list[Node]] = {}

    def place(self, subject: Subject, count: int, *, is_fixed: bool = False) -> pb.PodOnNode:
        """Find room for ``count`` Pods. Even for a count of 0, return what would happen to one."""
        search = self.start_search(subject, is_fixed=is_fixed)
        if candidates := self.find_candidates(subject):
            return self.fill(subject, search, candidates, count)
        if name := bound_node(subject.value):
            return make_unknown("node.node", f"is missing: the Pod is bound to node {name}", warns=False)

        # The Pod selects no Node, so it takes no room. A DaemonSet creates no Pod then, but other Pods would wait.
        result = self.fill(subject, search, list(self._nodes.by_name.values()), count=0)
        if is_daemon(subject):
            _mark_without_node(result, _NOT_SELECTED, warns=False)
        elif not all(map(_lacks_resources, search.results.values())):
            _mark_without_node(result, _NOT_SELECTED, warns=count > 0)
        return result

    def preview(self, subject: Subject, *, is_fixed: bool = False) -> pb.PodOnNode:
        """Say what would happen to one more Pod. It takes no room."""
        return self.place(subject, count=0, is_fixed=is_fixed)

    def try_alone(self, subject: Subject, count: int) -> pb.PodOnNode:
        """Say what would happen to ``count`` Pods if no other new Pods came. They take no room."""
        return NodeFiller(self._nodes, self._trials, SharedRoom()).place(subject, count)

    def start_search(self, subject: Subject, *, is_fixed: bool = False) -> NodeSearch:
        """Return a search for a Pod. A bound Pod has other room than a new one, because the kubelet counts it."""
        is_new = not bound_node(subject.value) and not self._trials.has_namesake(subject)
        may_skip = is_new and len(self._nodes.by_name) > 1 and self._trials.shortcuts.may_skip_full_nodes
        return NodeSearch(subject, self._trials, self._full_nodes if may_skip else None, is_fixed=is_fixed)

    def find_candidates(self, subject: Subject) -> list[Node]:
        """Return the Node that a Pod names, or else those that it selects."""
        nodes = self._nodes.by_name
        if not self._nodes.are_in_files:
            return list(nodes.values())
        if name := bound_node(subject.value):
            return [nodes[name]] if name in nodes else []

        has_choice = len(nodes) != 1 or is_daemon(subject)  # one Node is used anyway, as in the call with one Node
        selection = selection_of(subject.value)
        if selection is None or not has_choice:
            return list(nodes.values())

        key = repr(selection)
        if key not in self._selected:
            self._selected[key] = _select(selection, list(nodes.values()))
        return self._selected[key]

    def fill(self, subject: Subject, search: NodeSearch, nodes: Sequence[Node], count: int) -> pb.PodOnNode:
        """Fill the nodes in order with ``count`` Pods, and return what happens on the first one with room."""
        hosts, missing = self._take_room(search.beside(self._room, nodes), count)
        best = hosts[0] if hosts else next(filter(has_room, search.on_its_own(nodes)), None)
        if best is None:
            return _explain_no_room(subject, search, nodes)
        if missing:
            total = max(count, subject.owner.wanted) if subject.owner else count
            all_nodes = len(self._nodes.by_name)  # the Pods that came first may have had a wider choice
            shortage = self._room.shortage(best, total - missing, total, all_nodes, is_pinned=is_pinned(subject))
            best.findings.append(shortage)
        return best

    def mark_if_kept_off(self, subject: Subject, result: pb.PodOnNode) -> None:
        """Replace a no if taints keep a DaemonSet off all its Nodes. Unlike other workloads, it then creates no Pod."""
        if result.fit.fits != pb.DECISION_NO or not is_daemon(subject) or not self._nodes.are_in_files:
            return
        nodes = self.find_candidates(subject)
        if nodes and all(is_kept_off_by_taint(subject.value, node.manifest) for node in nodes):
            _mark_without_node(result, _NOT_TOLERATED, warns=True)

    def _take_room(self, results: Iterator[pb.PodOnNode], count: int) -> tuple[list[pb.PodOnNode], int]:
        """Try nodes until ``count`` Pods have room. Return the results where some have, and how many are left over."""
        hosts = []
        missing = count
        while missing and (result := next(results, None)):
            if replicas := self._room.take_new(result, missing):
                hosts.append(result)
                missing -= replicas
        return hosts, missing


def is_definite(result: pb.PodOnNode) -> bool:
    """Whether it is known if a Pod fits."""
    return result.fit.fits in (pb.DECISION_YES, pb.DECISION_NO)


def is_pinned(subject: Subject) -> bool:
    """Whether a workload names the node of its Pods."""
    return subject.owner is not None and bool(bound_node(subject.value))


def _lacks_resources(result: pb.PodOnNode) -> bool:
    return any(topic_of(finding) == FindingTopic.FIT for finding in result.findings)


def _select(pod: Any, nodes: list[Node]) -> list[Node]:
    selected = [node for node in nodes if selects(pod, node.manifest)]
    have_labels = any(at(node.manifest, ("metadata", "labels")) for node in nodes)
    return selected if selected or have_labels else nodes  # Nodes without labels were written by hand


def _explain_no_room(subject: Subject, search: NodeSearch, nodes: Sequence[Node]) -> pb.PodOnNode:
    """Return the result to show for a Pod that is known to fit on none of the nodes."""

    def is_usable(node: Node) -> bool:
        return len(nodes) == 1 or may_use(subject.value, node.manifest)

    # All nodes that the search has skipped are too small, so only the first usable one of them can be shown.
    skipped = (node for node in nodes if node.name not in search.results)
    if first := next(filter(is_usable, skipped), None):
        search.try_on(first)

    tried = [node for node in nodes if node.name in search.results]
    results = [search.results[node.name] for node in tried]
    usable = [search.results[node.name] for node in tried if is_usable(node)]

    # An unknown fit goes before a no, and among equals, a usable Node goes before a tainted one.
    shown = min([*usable, *results], key=is_definite)

    # A tainted Node leaves the fit unknown, but must not hide that all usable ones are full.
    if not is_definite(shown) and usable and all(map(is_definite, usable)):
        shortages = [one for result in usable for one in result.findings if topic_of(one) == FindingTopic.FIT]
        if shortages:
            shown.findings.insert(0, shortages[0])

    if is_definite(shown) and is_pinned(subject):
        for finding in shown.findings:
            if finding.stage == "fit":
                finding.summary += PINNED
    return shown


def _mark_without_node(result: pb.PodOnNode, reason: str, *, warns: bool) -> None:
    """Leave the fit unknown, because the Pod's Node may only be missing from the files. Its class and so on stay."""
    unknown = pb.Unknown(part="fit", input="pod.spec", reason=reason)
    leave_fit_open(result, unknown)
    if warns:
        result.findings.append(not_checked_finding(unknown, result))

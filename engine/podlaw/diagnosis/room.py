"""Asks the rules how much room the nodes of a cluster have for a Pod."""

from collections.abc import Container, Iterator, Sequence
from typing import Any, Final, NamedTuple

from podlaw.cluster.resources import NODES, PODS
from podlaw.diagnosis.inventory import Inventory, name_of, uid_of
from podlaw.diagnosis.questions import pressure_advice
from podlaw.engine.values.quantity import parse
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.units.subjects import DAEMON_SET, containers
from podlaw.messages.requests.facets import WHOLE_VERDICT
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Ask
from podlaw.workloads.placing.node_eligibility import may_use
from podlaw.workloads.placing.node_room import replicas_in
from podlaw.workloads.placing.pod_identity import bound_node
from podlaw.workloads.placing.shortcuts import find_shortcuts

_MEBI: Final = 2**20


class Shortage(NamedTuple):
    """A resource of which a node has less free than a Pod requests."""

    node: str
    resource: str
    requested: str
    free: str
    allocatable: str
    container_note: str
    """Which container requests the most, in parentheses; empty if the Pod has only one."""

    @property
    def share(self) -> float:
        """The part of the request that is free."""
        return float(parse(self.free).exact / parse(self.requested).exact)

    def text(self, which_node: str = "the closest node") -> str:
        """Describe the shortage to the user."""
        if self.resource == PODS.plural:
            return f"Node {self.node} has reached its maximum number of Pods, {self.allocatable}."
        free = _round_down(self.free) if self.share > 0 else "0"
        return (
            f"Short of {self.resource}: the Pod requests {self.requested}{self.container_note}. The largest request"
            f" that fits on {which_node} is {free} (node {self.node}, {_round_down(self.allocatable)} allocatable)."
        )


class NodeRoom:
    """Finds out what the nodes lack for a Pod. With ``are_empty``, it ignores the Pods that are on them.

    The *closest* node is the one that comes nearest to having room.
    """

    def __init__(self, inventory: Inventory, ask: Ask, kubernetes: str, *, are_empty: bool = False) -> None:
        self._inventory = inventory
        self._ask = ask
        self._kubernetes = kubernetes
        self._are_empty = are_empty
        self._policy_digest = ""
        self._cached_fits: dict[tuple[str, ...], list[pb.ResourceFit]] = {}

    def causes(self, pod: Any) -> Iterator[str]:
        """Yield which resources are short on the node of a Pod, or on all that it may use."""
        all_nodes = self._inventory.listing(NODES)
        if error := all_nodes.error or self._inventory.listing(PODS).error:
            yield f"Whether it fits on a node was not checked: {error}"
            return

        nodes = [node for node in all_nodes.items if _may_use(pod, node)]
        if not nodes:
            if name := bound_node(pod):
                yield f"Node {name} is gone."
            else:
                yield "No node matches its node selector, affinity and tolerations."
            return

        requests = self._total_requests(pod, nodes[0])
        if not requests:
            yield "Whether it fits on a node was not checked: the rules have no answer for this Pod."
            return

        shortages_by_node = {name_of(node): self._find_shortages(pod, node, requests) for node in nodes}
        yield from _describe_shortages(pod, shortages_by_node)

    def pressures(self, pod: Any) -> list[str]:
        """Return which pressure keeps a Pod away from a node that it could use otherwise, and where to look."""
        for node in self._inventory.listing(NODES).items:
            if advice := pressure_advice(pod, node):
                return [advice, f"`kubectl podlaw node {name_of(node)}` shows what fills it."]
        return []

    def shortages_after(self, new: Any, old: Any = None, only: Container[str] | None = None) -> list[Shortage]:
        """Return what the closest node lacks for a new Pod once the old one is gone; nothing if that is unknown.

        ``only`` names the resources that count; by default, all do.
        """
        all_nodes = self._inventory.listing(NODES).items
        if not self._are_empty and self._inventory.listing(PODS).error:
            return []

        # The node of the old Pod always counts: a taint for pressure goes away when that pressure ends.
        nodes = [node for node in all_nodes if name_of(node) == bound_node(old) or _may_use(new, node)]
        requests = self._total_requests(new, nodes[0]) if nodes else {}
        if not requests:
            return []

        shortages_per_node = []
        for node in nodes:
            shortages = self._find_shortages(new, node, requests, ignored_uid=uid_of(old))
            if only is not None:
                shortages = [shortage for shortage in shortages if shortage.resource in only]
            if not shortages:
                return []
            shortages_per_node.append(shortages)
        return min(shortages_per_node, key=_distance_from_fitting)

    @property
    def is_known(self) -> bool:
        """Whether the nodes and all their Pods can be read."""
        return bool(self._inventory.listing(NODES).items) and not self._inventory.listing(PODS).error

    def count_in_place_of(self, old_pods: Sequence[Any], new: Any, enough: int) -> int:
        """Return how many copies of a new Pod the nodes hold once the old Pods are gone, but at most ``enough``."""
        old_uids = set(map(uid_of, old_pods))
        old_nodes = set(map(bound_node, old_pods))
        count = 0
        for node in self._inventory.listing(NODES).items:
            # The nodes of the old Pods always count: a taint for pressure goes away when that pressure ends.
            if name_of(node) not in old_nodes and not _may_use(new, node):
                continue
            neighbours = [other for other in self._pods_on(node) if uid_of(other) not in old_uids]
            fits = self._evaluate_fit(new, node, neighbours)
            count += min((replicas_in(fit.free, fit.requested) for fit in fits), default=0)
            if count >= enough:
                return enough
        return count

    def _total_requests(self, pod: Any, any_node: Any) -> dict[str, str]:
        """Return what a Pod requests in total, by resource. The rules report that with its fit on any node."""
        return {fit.resource: fit.requested for fit in self._evaluate_fit(pod, any_node, [])}

    def _find_shortages(self, pod: Any, node: Any, requests: dict[str, str], ignored_uid: str = "") -> list[Shortage]:
        """Return what one node lacks for a Pod, without counting the Pod that has ``ignored_uid``."""
        if not ignored_uid and bound_node(pod):
            ignored_uid = uid_of(pod)  # a Pod that is on the node does not compete with itself

        # Pods that request the same resources share one evaluation of the node, whatever their amounts.
        key = (name_of(node), ignored_uid, bound_node(pod), *requests)
        is_shared = key in self._cached_fits and find_shortcuts(self._ask, self._policy_digest).may_share_fits
        if not is_shared:
            neighbours = [other for other in self._pods_on(node) if uid_of(other) != ignored_uid]
            self._cached_fits[key] = self._evaluate_fit(pod, node, neighbours)

        shortages = []
        for fit in self._cached_fits[key]:
            requested = requests[fit.resource] if is_shared else fit.requested
            if not replicas_in(fit.free, requested):  # not even one such Pod fits
                note = _largest_container_note(pod, fit.resource)
                shortages.append(Shortage(name_of(node), fit.resource, requested, fit.free, fit.allocatable, note))
        return shortages

    def _pods_on(self, node: Any) -> list[Any]:
        if self._are_empty:
            return []
        return self._inventory.listing(PODS).where(("spec", "nodeName"), name_of(node))

    def _evaluate_fit(self, pod: Any, node: Any, neighbours: list[Any]) -> list[pb.ResourceFit]:
        """Return what is requested and what is free of each resource, on a node that runs the ``neighbours``."""
        is_bound = bool(bound_node(pod))  # then the kubelet counts what it has allocated
        state = pb.NodeState(stored=not is_bound, node={"manifest": encode(node)})
        state.pods.extend(pb.KubernetesObject(manifest=encode(neighbour)) for neighbour in neighbours)

        settings = pb.EvaluateRequest(control_plane=self._kubernetes, node=state, facets=[WHOLE_VERDICT])
        response = self._ask(request_with({"pod": {**pod, "status": {}}}, settings))
        self._policy_digest = response.verdict.policy_digest
        return list(response.verdict.on_node.fit.resources)


def _describe_shortages(pod: Any, by_node: dict[str, list[Shortage]]) -> Iterator[str]:
    """Yield sentences on what the closest node lacks, or that it has room after all."""
    closest = min(by_node, key=lambda name: _distance_from_fitting(by_node[name]))
    shortages = by_node[closest]

    if not shortages:
        yield (
            f"Its requests fit on node {closest}, but the cluster wins: other Pods may just have ended, or"
            " something else keeps the Pod away, such as a volume, a port or Pod affinity."
        )
    elif bound_node(pod):
        yield from (shortage.text("its node") for shortage in shortages)
    elif is_of_daemon_set(pod):
        yield from (shortage.text("its node") for shortage in shortages)
        yield (
            "Next: move other Pods off that node, or give the DaemonSet a higher priority than theirs."
            " Its Pod cannot use another node."
        )
    elif len(shortages) > 1:
        yield from (shortage.text("the closest node") for shortage in shortages)
    else:
        yield from (shortage.text("a node") for shortage in _smallest_single_shortages(by_node))


def _smallest_single_shortages(by_node: dict[str, list[Shortage]]) -> list[Shortage]:
    """Return the smallest shortage of each resource, among the nodes that lack nothing else."""
    singles = [shortages[0] for shortages in by_node.values() if len(shortages) == 1]
    singles.sort(key=lambda shortage: shortage.share)
    last_by_resource = {shortage.resource: shortage for shortage in singles}
    return list(last_by_resource.values())


def is_of_daemon_set(pod: Any) -> bool:
    """Whether a DaemonSet has created a Pod, which ties it to one node."""
    return any(text_at(owner, "kind") == DAEMON_SET for owner in items_at(pod, "metadata", "ownerReferences"))


def _round_down(amount: str) -> str:
    """Return a size in whole Mi, as people write requests; Nodes report Ki or bytes."""
    mebibytes = parse(amount).exact // _MEBI
    return parse(f"{mebibytes}Mi").canonical if mebibytes else amount


def _largest_container_note(pod: Any, resource: str) -> str:
    """Return which of several containers requests the most of a resource."""
    path = ("resources", "requests", resource)
    requests = {container["name"]: at(container, path) for container in containers(pod).values()}
    requesters = [name for name, amount in requests.items() if amount]
    largest = max(requesters, key=lambda name: parse(str(requests[name])).exact, default="")
    if not largest or len(requests) == 1:
        return ""
    return f" (container {largest} requests {requests[largest]})"


def _distance_from_fitting(shortages: list[Shortage]) -> tuple[int, float]:
    """Return a sort key for a node: the fewer resources it lacks, and the less of them, the closer it is."""
    return len(shortages), -sum(shortage.share for shortage in shortages)


def _may_use(pod: Any, node: Any) -> bool:
    if name := bound_node(pod):
        return name_of(node) == name
    return may_use(pod, node)

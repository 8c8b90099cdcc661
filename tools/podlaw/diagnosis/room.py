"""Asks the rules how much room the nodes of a cluster have for a Pod."""

from collections.abc import Container, Iterator
from typing import Any, Final, NamedTuple

from podlaw.answers.answer import Ask
from podlaw.answers.node_room import replicas_in
from podlaw.cluster.resources import NODES, PODS
from podlaw.diagnosis.inventory import Inventory, name_of, uid_of
from podlaw.diagnosis.questions import is_eligible, pressure_advice
from podlaw.engine.values.quantity import parse
from podlaw.manifests.decoder import encode
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.subjects import DAEMON_SET, containers
from podlaw.messages.facets import WHOLE_VERDICT
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_MEBI: Final = 2**20


class Shortage(NamedTuple):
    """A resource of which a node has less free than a Pod requests."""

    node: str
    resource: str
    requested: str
    free: str
    allocatable: str
    largest_share: str

    @property
    def share(self) -> float:
        """The part of the request that is free."""
        return float(parse(self.free).exact / parse(self.requested).exact)

    def text(self, holder: str = "the closest node") -> str:
        """Return it as sentences."""
        if self.resource == PODS.plural:
            return f"Node {self.node} has reached its maximum number of Pods, {self.allocatable}."
        return (
            f"Short of {self.resource}: the Pod requests {self.requested}{self.largest_share}. The largest request"
            f" that fits on {holder} is {_rounded_down(self.free) if self.share > 0 else 0}"
            f" (node {self.node}, {_rounded_down(self.allocatable)} allocatable)."
        )


class NodeRoom:
    """The room on each node; waiting Pods that request the same resources share one evaluation of it."""

    def __init__(self, inventory: Inventory, ask: Ask, kubernetes: str, *, are_empty: bool = False) -> None:
        self._inventory, self._ask, self._kubernetes, self._are_empty = inventory, ask, kubernetes, are_empty
        self._rooms: dict[tuple[str, ...], list[pb.ResourceFit]] = {}

    def causes(self, pod: Any) -> Iterator[str]:
        """Yield which resources are short on the node of a Pod, or on all that it may use."""
        listing, bound = self._inventory.listing(NODES), text_at(pod, "spec", "nodeName")
        if error := listing.error or self._inventory.listing(PODS).error:
            yield f"Whether it fits on a node was not checked: {error}"
            return
        nodes = [node for node in listing.items if _may_use(pod, node)]
        if not nodes:
            yield f"Node {bound} is gone." if bound else "No node matches its node selector, affinity and tolerations."
            return
        requested = {room.resource: room.requested for room in self._fit(pod, nodes[0], [])}
        if not requested:
            yield "Whether it fits on a node was not checked: the rules have no answer for this Pod."
            return
        shortages = {name_of(node): self._shortages(pod, node, requested) for node in nodes}
        closest = min(shortages, key=lambda name: _distance(shortages[name]))
        is_pinned = bound or is_of_daemon_set(pod)
        if not shortages[closest]:
            yield (
                f"Its requests fit on node {closest}, but the cluster wins: other Pods may just have ended, or"
                " something else keeps the Pod away, such as a volume, a port or Pod affinity."
            )
        elif is_pinned or len(shortages[closest]) > 1:
            yield from (
                shortage.text("its node" if is_pinned else "the closest node") for shortage in shortages[closest]
            )
            if not bound and is_of_daemon_set(pod):
                yield (
                    "Next: move other Pods off that node, or give the DaemonSet a higher priority than theirs."
                    " Its Pod cannot use another node."
                )
        else:
            single = sorted((items[0] for items in shortages.values() if len(items) == 1), key=lambda item: item.share)
            yield from {shortage.resource: shortage.text("a node") for shortage in single}.values()

    def pressures(self, pod: Any) -> list[str]:
        """Return which pressure keeps a Pod away from a node that it could use otherwise, and where to look."""
        advice = ((name_of(node), pressure_advice(pod, node)) for node in self._inventory.listing(NODES).items)
        found = next(((name, text) for name, text in advice if text), None)
        return [found[1], f"`kubectl podlaw node {found[0]}` shows what fills it."] if found else []

    def shortages_after(self, new: Any, old: Any = None, only: Container[str] | None = None) -> list[Shortage]:
        """Return what the closest node lacks for a Pod, which may replace another; nothing if that cannot be told.

        ``only`` names the resources that count; by default, all do.
        """
        listing = self._inventory.listing(NODES)
        if not self._are_empty and self._inventory.listing(PODS).error:
            return []
        own = text_at(old, "spec", "nodeName")  # its taint ends with the pressure
        nodes = [node for node in listing.items if name_of(node) == own or _may_use(new, node)]
        requested = {room.resource: room.requested for room in self._fit(new, nodes[0], [])} if nodes else {}
        found = []
        for node in nodes if requested else ():
            shortages = self._shortages(new, node, requested, uid_of(old))
            found.append([one for one in shortages if only is None or one.resource in only])
            if not found[-1]:
                break
        return min(found, key=_distance, default=[])

    def _shortages(self, pod: Any, node: Any, requested: dict[str, str], replaced: str = "") -> list[Shortage]:
        name, gone = name_of(node), replaced or (text_at(pod, "spec", "nodeName") and uid_of(pod))
        key = name, gone, *requested
        if key not in self._rooms:
            on_node = () if self._are_empty else self._inventory.listing(PODS).where(("spec", "nodeName"), name)
            self._rooms[key] = self._fit(pod, node, [other for other in on_node if uid_of(other) != gone])
        return [
            Shortage(
                name,
                room.resource,
                requested[room.resource],
                room.free,
                room.allocatable,
                _largest_share(pod, room.resource),
            )
            for room in self._rooms[key]
            if not replicas_in(room.free, requested[room.resource])
        ]

    def _fit(self, pod: Any, node: Any, others: list[Any]) -> list[pb.ResourceFit]:
        is_bound = bool(text_at(pod, "spec", "nodeName"))  # then the kubelet counts what it has allocated
        state = pb.NodeState(stored=not is_bound)
        wanted = pb.EvaluateRequest(kubernetes=self._kubernetes, node=state, facets=[WHOLE_VERDICT])
        wanted.node.node.manifest = encode(node)
        wanted.node.pods.extend(pb.KubernetesObject(manifest=encode(other)) for other in others)
        return list(self._ask(request_with({"pod": {**pod, "status": {}}}, wanted)).verdict.on_node.fit.resources)


def is_of_daemon_set(pod: Any) -> bool:
    """Whether a DaemonSet has created a Pod, which ties it to one node."""
    return any(text_at(owner, "kind") == DAEMON_SET for owner in items_at(pod, "metadata", "ownerReferences"))


def _rounded_down(amount: str) -> str:
    """Return a size in whole Mi, as people write requests; Nodes report Ki or bytes."""
    mebibytes = parse(amount).exact // _MEBI
    return parse(f"{mebibytes}Mi").canonical if mebibytes else amount


def _largest_share(pod: Any, resource: str) -> str:
    """Return which of several containers requests the most of a resource."""
    requests = {one["name"]: at(one, ("resources", "requests", resource)) for one in containers(pod).values()}
    name = max(filter(requests.get, requests), key=lambda name: parse(str(requests[name])).exact, default="")
    return f" (container {name} requests {requests[name]})" if name and len(requests) > 1 else ""


def _distance(shortages: list[Shortage]) -> tuple[int, float]:
    return len(shortages), -sum(shortage.share for shortage in shortages)


def _may_use(pod: Any, node: Any) -> bool:
    bound = text_at(pod, "spec", "nodeName")
    return name_of(node) == bound if bound else is_eligible(pod, node)

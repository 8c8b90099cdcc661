"""Adds up what new Pods take on nodes. The rules say what each requests, and what is free without the others."""

from collections import defaultdict
from collections.abc import Mapping
from fractions import Fraction
from typing import Final

from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import text_at
from podlaw.manifests.subjects import Subject
from podlaw.messages.outcome import has_room
from podlaw.v1 import policy_pb2 as pb

TOGETHER: Final = "node-room/together"
PINNED: Final = (
    ". With spec.nodeName there is no scheduler: the kubelet fails each Pod that does not fit, and its controller "
    "makes another. Use a nodeSelector instead"
)


def new_pod_count(subject: Subject) -> int:
    """Return how many Pods a subject adds: for a workload from a cluster, only those that do not exist yet."""
    if subject.owner is None:
        return 1
    return subject.owner.missing if text_at(subject.owner.value, "metadata", "uid") else subject.owner.wanted


def replicas_in(free: str, requested: str, taken: Fraction | int = 0) -> int:
    """Return how many Pods with a request have room in what the rules call free, after some of it is taken."""
    return max((parse(free).exact - taken) // parse(requested).exact, 0)


def make_room_warning(pod: pb.PodOnNode, text: str) -> pb.Finding:
    """Return a warning that a Pod lacks room because of other new Pods."""
    return pb.Finding(
        name=TOGETHER, severity=pb.SEVERITY_WARNING, root="pod", object=pod.object, message=text, summary=text
    )


class SharedRoom:
    """What new Pods have taken so far, by node and resource."""

    def __init__(self) -> None:
        """Start without new Pods."""
        self._taken: dict[tuple[str, str], Fraction] = defaultdict(Fraction)

    def take(self, pod: pb.PodOnNode, count: int) -> int:
        """Put up to ``count`` replicas of a Pod on its node, and return how many have room."""
        if not has_room(pod):
            return 0
        placed = min([count, *(self._replicas(pod, row) for row in pod.fit.resources)])
        for row in pod.fit.resources:
            self._taken[pod.node_name, row.resource] += placed * parse(row.requested).exact
        return placed

    def take_over(self, pod: pb.PodOnNode, old_requests: Mapping[str, str]) -> bool:
        """Put a Pod in the place of an old one that it was tried without, and return whether it has room.

        Later Pods are still tried beside the old one, so this one takes only what it requests beyond that.
        """
        if not has_room(pod) or not all(self._replicas(pod, row) for row in pod.fit.resources):
            return False
        for resource, amount in pod.requests.items():
            growth = parse(amount).exact - parse(old_requests.get(resource, "0")).exact
            self._taken[pod.node_name, resource] += max(growth, Fraction(0))
        return True

    def fits_old_pod(self, pod: pb.PodOnNode, old_requests: Mapping[str, str]) -> bool:
        """Whether an earlier version of a Pod has room on the Pod's node."""
        return has_room(pod) and all(
            self._taken[pod.node_name, row.resource] + _old_amount(pod, row, old_requests) <= parse(row.free).exact
            for row in pod.fit.resources
        )

    def count_old_pods(self, pod: pb.PodOnNode, old_requests: Mapping[str, str], change: int) -> None:
        """Add earlier versions of a Pod to its node, or remove them if ``change`` is negative."""
        for row in pod.fit.resources:
            self._taken[pod.node_name, row.resource] += change * _old_amount(pod, row, old_requests)

    def shortage(self, pod: pb.PodOnNode, placed: int, count: int, nodes: int, *, is_pinned: bool) -> pb.Finding:
        """Return the warning about a Pod that fits on its own; ``is_pinned`` if its workload names the node."""
        lacking = ", ".join(row.resource for row in pod.fit.resources if not self._replicas(pod, row))
        which = f"{count - placed} of its {count} replicas" if count > 1 else "it"
        packing = f". The {nodes} nodes were filled in order; the scheduler may pack them differently"
        text = (
            f"the Pod fits only on its own: with all new Pods, {which} would not fit; "
            f"node {pod.node_name} runs out of {lacking}{PINNED if is_pinned else packing if nodes > 1 else ''}"
        )
        return make_room_warning(pod, text)

    def _replicas(self, pod: pb.PodOnNode, row: pb.ResourceFit) -> int:
        return replicas_in(row.free, row.requested, self._taken[pod.node_name, row.resource])


def _old_amount(pod: pb.PodOnNode, row: pb.ResourceFit, old_requests: Mapping[str, str]) -> Fraction:
    if row.resource not in pod.requests:  # such as `pods`, of which every version takes the same
        return parse(row.requested).exact
    return parse(old_requests.get(row.resource, "0")).exact

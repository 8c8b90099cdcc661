"""Adds up what new Pods take on nodes. The rules say what each requests, and what is free without the others."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from fractions import Fraction
from functools import cache
from typing import Final

from podlaw.engine.values.quantity import parse
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.outcome import has_room, warning_message
from podlaw.v1 import policy_pb2 as pb

TOGETHER: Final = "node-room/together"
PODS: Final = "pods"
"""The resource of which each Pod takes 1."""
_USERS: Final = "Pods with the assumed usage"
PINNED: Final = (
    ". With spec.nodeName there is no scheduler: the kubelet fails each Pod that does not fit, and its controller "
    "makes another. Use a nodeSelector instead"
)


def new_pod_count(subject: Subject) -> int:
    """Return how many Pods a subject adds: for a workload from a cluster, only those that do not exist yet."""
    if subject.owner is None:
        return 1
    return subject.owner.missing if is_stored(subject.owner.value) else subject.owner.wanted


def replicas_in(free: str, requested: str, taken: Fraction | int = 0) -> int:
    """Return how many Pods with a request have room in what the rules call free, after some of it is taken."""
    return max((parse(free).exact - taken) // parse(requested).exact, 0)


def to_numbers(requests: Mapping[str, str]) -> dict[str, Fraction]:
    """Return what a Pod with these requests takes on a node."""
    return {PODS: Fraction(1)} | {resource: parse(amount).exact for resource, amount in requests.items()}


def requested_in(result: pb.PodOnNode) -> dict[str, Fraction]:
    """Return the amounts that the rules have compared with the room on a node."""
    return {row.resource: parse(row.requested).exact for row in result.fit.resources}


def make_room_warning(pod: pb.PodOnNode, text: str) -> pb.Finding:
    """Return a warning that a Pod lacks room because of other new Pods."""
    return warning_message(TOGETHER, text, root="pod", object=pod.object)


class SharedRoom:
    """What new Pods have taken so far, by node and resource."""

    def __init__(self, find_pressure: Callable[[str, int], str] = lambda _node, _count: "") -> None:
        """``find_pressure`` returns what a node runs short of if a number of Pods have the assumed usage, or ""."""
        self._find_pressure = cache(find_pressure)
        self._taken: dict[tuple[str, str], Fraction] = defaultdict(Fraction)

    def take(self, pod: pb.PodOnNode, count: int) -> int:
        """Put up to ``count`` replicas of a Pod on its node, and return how many have room."""
        if not has_room(pod):
            return 0
        placed = min([count, *(self._replicas(pod, row) for row in pod.fit.resources)])
        for row in pod.fit.resources:
            self._taken[pod.node_name, row.resource] += placed * parse(row.requested).exact
        return placed

    def take_new(self, pod: pb.PodOnNode, count: int) -> int:
        """Like :meth:`take`, for Pods that replace none. A node gets only as many as can have the assumed usage."""
        if not has_room(pod):
            return 0

        def is_too_many(total: int) -> bool:
            return total > 1 and bool(self._find_pressure(pod.node_name, total))  # the rules warn about a single Pod

        before = int(self._taken[pod.node_name, _USERS])
        fitting = min([count, *(self._replicas(pod, row) for row in pod.fit.resources)])
        placed = self.take(pod, bisect_left(range(before + 1, before + fitting + 1), True, key=is_too_many))
        self._taken[pod.node_name, _USERS] += placed
        return placed

    def taken(self, node_name: str, resource: str) -> Fraction:
        """Return how much of a resource the new Pods have taken on a node."""
        return self._taken.get((node_name, resource), Fraction(0))

    @contextmanager
    def replacing(self, old_pods: Iterable[tuple[str, Mapping[str, str]]]) -> Iterator[None]:
        """Let the Pods of a block replace old ones that they were tried without, given by their nodes and requests.

        Later Pods are still tried beside the old ones, so these take only what they request beyond that.
        """
        before = dict(self._taken)
        yield
        for node_name, requests in old_pods:
            for resource, amount in to_numbers(requests).items():
                key = node_name, resource
                self._taken[key] = max(self._taken[key] - amount, before.get(key, Fraction(0)))

    @contextmanager
    def trying(self) -> Iterator[None]:
        """Give back what the Pods of a block take."""
        before = self._taken.copy()
        yield
        self._taken = before

    def shortage(self, pod: pb.PodOnNode, placed: int, count: int, nodes: int, *, is_pinned: bool) -> pb.Finding:
        """Return the warning about a Pod that fits on its own; ``is_pinned`` if its workload names the node."""
        lacking = ", ".join(row.resource for row in pod.fit.resources if not self._replicas(pod, row))
        which = f"{count - placed} of its {count} replicas" if count > 1 else "it"
        if not lacking:
            users = int(self._taken[pod.node_name, _USERS]) + 1
            cause = f"node {pod.node_name} runs short of {self._find_pressure(pod.node_name, users)}"
            advice = "Add a node, or make the Pods use less"
            text = f"with the assumed usage for {users} new Pods, {cause}, so {which} would cause an eviction. {advice}"
            return make_room_warning(pod, text)
        packing = f". The {nodes} nodes were filled in order; the scheduler may pack them differently"
        text = (
            f"the Pod fits only on its own: with all new Pods, {which} would not fit; "
            f"node {pod.node_name} runs out of {lacking}{PINNED if is_pinned else packing if nodes > 1 else ''}"
        )
        return make_room_warning(pod, text)

    def _replicas(self, pod: pb.PodOnNode, row: pb.ResourceFit) -> int:
        return replicas_in(row.free, row.requested, self._taken[pod.node_name, row.resource])

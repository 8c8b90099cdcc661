"""Adds up what new Pods take on nodes. The rules say what each requests, and what is free without the others."""

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from fractions import Fraction
from typing import Final

from podlaw.engine.values.quantity import parse
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.outcome import has_room, warning_message
from podlaw.v1 import policy_pb2 as pb

TOGETHER: Final = "node-room/together"
PODS: Final = "pods"
"""The resource of which each Pod takes 1."""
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

    def __init__(self, find_pressure: Callable[[str, Counter[int]], str] = lambda _node, _pods: "") -> None:
        """``find_pressure`` returns what a node runs short of if some Pods have the assumed usage, or ""."""
        self._find_pressure = find_pressure
        self._users: dict[str, Counter[int]] = defaultdict(Counter)
        """How many of those Pods each node has, by their memory limit in bytes; 0 stands for none."""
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

        def is_too_many(replicas: int) -> bool:
            users = self._add_users(pod, replicas)
            return users.total() > 1 and bool(self._find_pressure(pod.node_name, users))  # the rules warn about one Pod

        fitting = min([count, *(self._replicas(pod, row) for row in pod.fit.resources)])
        placed = self.take(pod, bisect_left(range(1, fitting + 1), True, key=is_too_many))
        self._users[pod.node_name] = self._add_users(pod, placed)
        return placed

    def _add_users(self, pod: pb.PodOnNode, replicas: int) -> Counter[int]:
        return self._users[pod.node_name] + Counter({pod.cgroup.memory_limit_bytes: replicas})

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
        before = self._taken.copy(), self._users.copy()
        yield
        self._taken, self._users = before

    def shortage(self, pod: pb.PodOnNode, placed: int, count: int, nodes: int, *, is_pinned: bool) -> pb.Finding:
        """Return the warning about a Pod that fits on its own; ``is_pinned`` if its workload names the node."""
        lacking = ", ".join(row.resource for row in pod.fit.resources if not self._replicas(pod, row))
        which = f"{count - placed} of its {count} replicas" if count > 1 else "it"
        if not lacking:
            users = self._add_users(pod, 1)
            cause = f"node {pod.node_name} runs short of {self._find_pressure(pod.node_name, users)}"
            effect = f"{which} would cause an eviction. Add a node, or make the Pods use less"
            return make_room_warning(pod, f"with the assumed usage for {users.total()} new Pods, {cause}, so {effect}")

        text = f"with all new Pods, {which} would not fit; node {pod.node_name} runs out of {lacking}"
        if is_pinned:
            text += PINNED
        elif nodes > 1:
            text += f". The {nodes} nodes were filled in order; the scheduler may pack them differently"
        return make_room_warning(pod, f"the Pod fits only on its own: {text}")

    def _replicas(self, pod: pb.PodOnNode, row: pb.ResourceFit) -> int:
        return replicas_in(row.free, row.requested, self._taken[pod.node_name, row.resource])

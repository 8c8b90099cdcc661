"""Follows an update step by step, to see whether each new Pod has room beside the old ones that are left by then.

The scheduler may put a Pod on any node that has room, and the controller may stop any of the old Pods that rank
equally. So an update can take many courses, and this follows them all.
"""

from collections.abc import Iterable, Iterator, Sequence
from enum import Enum, auto
from operator import add, le, sub
from typing import Final, NamedTuple

from podlaw.workloads.placing.update_strategy import Strategy

Amounts = tuple[int, ...]
"""An amount of each resource that the new Pods request."""

_MAX_WORK: Final = 5_000
"""The most courses to follow at a time, multiplied by their nodes and steps."""


class Ending(Enum):
    """How an update ends."""

    FINISHES = auto()
    MAY_GET_STUCK = auto()
    GETS_STUCK = auto()


class OldPod(NamedTuple):
    """A Pod that the update stops."""

    requests: Amounts
    ordinal: int = 0
    """In a StatefulSet, which stops the highest first, its number counted from 1. Otherwise 0."""


class Host(NamedTuple):
    """A node at one step of the update."""

    free: Amounts
    old_pods: tuple[OldPod, ...] = ()
    new_pods: int = 0
    is_open: bool = True
    """Whether the scheduler puts new Pods here."""
    just_stopped: int = 0
    """The old Pods that have gone in this step. The controller ranks once for all that it stops together."""


_Cluster = tuple[Host, ...]


class RollingUpdate:
    """Replaces the old Pods on some hosts, until there are ``replicas`` new ones with these ``requests``."""

    def __init__(self, hosts: Sequence[Host], requests: Amounts, replicas: int, *, scales_first: bool) -> None:
        """``scales_first`` says that more replicas begin as old Pods, as in a Deployment (deployment.sync)."""
        self._start = tuple(hosts)
        self._requests = requests
        self._replicas = replicas
        self._scales_first = scales_first
        self._max_courses = max(_MAX_WORK // (len(hosts) * replicas), 1)
        self._has_dropped_courses = False

    def find_ending(self, strategy: Strategy) -> Ending:
        """Return how the update ends. All new Pods must have room once the old ones are gone."""
        old_pods = (pod for host in self._start for pod in host.old_pods)
        if strategy.max_unavailable and all(_fits(pod.requests, self._requests) for pod in old_pods):
            return Ending.FINISHES  # each old Pod blocks at most one new one, so there is always one to stop or start

        min_available = self._replicas - strategy.max_unavailable
        can_finish = can_get_stuck = self._has_dropped_courses = False

        clusters = self._scale(min_available)
        while clusters and not (can_finish and can_get_stuck):
            following: set[_Cluster] = set()
            for cluster in clusters:
                if self._must_finish(cluster, min_available):
                    can_finish = True
                    continue
                steps = set(self._take_step(cluster, min_available, self._replicas + strategy.max_surge))
                can_get_stuck |= not steps
                following |= steps
            clusters = self._keep_tightest(following)

        if not can_get_stuck:
            return Ending.FINISHES
        return Ending.MAY_GET_STUCK if can_finish or self._has_dropped_courses else Ending.GETS_STUCK

    def _scale(self, min_available: int) -> list[_Cluster]:
        """Return the clusters in which the update can begin, after its workload has the new number of replicas."""
        clusters = [self._start]
        existing = _count_pods(self._start)
        old_count = sum(len(host.old_pods) for host in self._start)
        for _ in range(min(existing - self._replicas, old_count)):
            clusters = self._keep_tightest(after for cluster in clusters for after in _stop_old_pod(cluster))

        # Further old Pods would be stopped again before they are ready.
        if self._scales_first:
            for _ in range(min_available - existing):
                clusters = self._keep_tightest(after for cluster in clusters for after in _start_old_pod(cluster))
        return self._keep_tightest(map(_rank_again, clusters))

    def _must_finish(self, cluster: _Cluster, min_available: int) -> bool:
        slots = self._count_slots(cluster)
        if slots + sum(host.new_pods for host in cluster) >= self._replicas:
            return True
        can_go_on = slots > 0 or _count_pods(cluster) > min_available
        return can_go_on and all(map(self._frees_a_slot_at_each_stop, cluster))

    def _frees_a_slot_at_each_stop(self, host: Host) -> bool:
        if not host.old_pods:
            return True
        are_large_enough = all(_fits(self._requests, pod.requests) for pod in host.old_pods)
        return host.is_open and min(host.free) >= 0 and are_large_enough

    def _take_step(self, cluster: _Cluster, min_available: int, max_pods: int) -> Iterator[_Cluster]:
        """Yield the cluster after each Pod that can start or stop next."""
        existing = _count_pods(cluster)
        if existing < max_pods:
            yield from map(_rank_again, self._start_new_pod(cluster))
        if existing > min_available:
            for after in _stop_old_pod(cluster):
                yield _rank_again(after)
                if existing - 1 > min_available:
                    yield after

    def _start_new_pod(self, cluster: _Cluster) -> Iterator[_Cluster]:
        for host in set(cluster):
            if host.is_open and _fits(self._requests, host.free):
                free = tuple(map(sub, host.free, self._requests, strict=False))
                yield _swap(cluster, host, host._replace(free=free, new_pods=host.new_pods + 1))

    def _count_slots(self, cluster: _Cluster) -> int:
        return sum(count_slots(host, self._requests) for host in cluster)

    def _keep_tightest(self, clusters: Iterable[_Cluster]) -> list[_Cluster]:
        """Return the clusters to go on with. If there are too many, those with the least room get stuck first."""
        ordered = sorted(set(clusters), key=lambda cluster: (self._count_slots(cluster), cluster))
        self._has_dropped_courses |= len(ordered) > self._max_courses
        return ordered[: self._max_courses]


def count_slots(host: Host, requests: Amounts) -> int:
    """Return how many more new Pods a host has room for."""
    if not host.is_open:
        return 0
    return max(min(free // amount for free, amount in zip(host.free, requests, strict=True)), 0)


def _start_old_pod(cluster: _Cluster) -> Iterator[_Cluster]:
    """Yield the cluster with one more old Pod on each host that has room; unchanged if the Pod stays pending."""
    pod = next(pod for host in cluster for pod in host.old_pods)
    hosts = [host for host in set(cluster) if host.is_open and _fits(pod.requests, host.free)]
    if not hosts:
        yield cluster
    for host in hosts:
        free = tuple(map(sub, host.free, pod.requests, strict=False))
        yield _swap(cluster, host, host._replace(free=free, old_pods=(*host.old_pods, pod)))


def _stop_old_pod(cluster: _Cluster) -> Iterator[_Cluster]:
    """Yield the cluster without each old Pod that can go next."""
    candidates = {(host, pod) for host in cluster for pod in host.old_pods}
    highest = max((_rank(host, pod) for host, pod in candidates), default=None)
    for host, pod in candidates:
        if _rank(host, pod) == highest:
            left = list(host.old_pods)
            left.remove(pod)
            free = tuple(map(add, host.free, pod.requests, strict=False))
            after = host._replace(free=free, old_pods=tuple(left), just_stopped=host.just_stopped + 1)
            yield _swap(cluster, host, after)


def _rank(host: Host, pod: OldPod) -> tuple[int, int]:
    """A ReplicaSet first stops a Pod beside the most Pods of its Deployment (replicaset.getPodsToDelete)."""
    return pod.ordinal, len(host.old_pods) + host.new_pods + host.just_stopped


def _rank_again(cluster: _Cluster) -> _Cluster:
    return tuple(sorted(host._replace(just_stopped=0) if host.just_stopped else host for host in cluster))


def _swap(cluster: _Cluster, before: Host, after: Host) -> _Cluster:
    """Return a cluster with one host changed. It is sorted, so that courses which differ only in names are equal."""
    hosts = list(cluster)
    hosts[hosts.index(before)] = after
    return tuple(sorted(hosts))


def _fits(requests: Amounts, free: Amounts) -> bool:
    return all(map(le, requests, free, strict=False))


def _count_pods(cluster: _Cluster) -> int:
    return sum(len(host.old_pods) + host.new_pods for host in cluster)

"""Generates whole nodes, including what no caller can see. All amounts are in MiB."""

import math
from collections.abc import Callable, Container
from dataclasses import dataclass, replace
from typing import Final, Literal

from recorder.differential.draw import Draw

Resource = Literal["memory", "disk"]


@dataclass(frozen=True)
class Thresholds:
    """The thresholds of a kubelet, and its minimum reclaim. Those of disks are percentages; 0 means none."""

    memory: int = 100
    nodefs: int = 10
    imagefs: int = 15
    inodes: int = 5
    disk_reclaim: int = 0
    memory_reclaim: int = 0
    soft_memory: int = 0
    soft_nodefs: int = 0


DEFAULTS: Final = Thresholds()


@dataclass(frozen=True)
class Pod:
    """What a Pod requests and uses. ``in_volume`` is memory that a finished init container has filled."""

    name: str
    in_app: float
    in_sidecar: int = 0
    in_volume: int = 0
    memory_request: int = 0
    disk: float = 0
    disk_request: int = 0
    priority: int = 0
    crash_state: str = ""
    """The state of its container between two restarts, in which the Pod has no statistics."""

    @property
    def memory(self) -> float:
        """The working set of the whole Pod."""
        return self.in_app + self.in_sidecar + self.in_volume


@dataclass(frozen=True)
class Machine:
    """A node with one disk. The caller asks about its first Pod, and worries about one ``resource``."""

    pods: tuple[Pod, ...]
    resource: Resource = "memory"
    is_pod_new: bool = False
    thresholds: Thresholds = DEFAULTS
    memory: int = 4096
    allocatable: int = 3000
    system_memory: int = 500
    disk: int = 100_000
    system_disk: int = 20_000
    unused_images: int = 0
    """The part of ``system_disk`` that the kubelet can delete."""
    image_of_first_victim: int = 0
    """A further part, which it can delete once it has evicted a Pod."""
    had_pressure: bool = False
    """Whether the resource was short a moment ago."""
    is_pressure_brief: bool = False
    """Whether usage falls again within the grace period of a soft threshold."""

    @property
    def names(self) -> frozenset[str]:
        """The names of all Pods."""
        return frozenset(pod.name for pod in self.pods)

    @property
    def running_pods(self) -> list[Pod]:
        """The Pods that have statistics."""
        return [pod for pod in self.pods if not pod.crash_state]

    @property
    def pods_memory(self) -> float:
        """What all Pods use together."""
        return sum(pod.memory for pod in self.pods)

    @property
    def is_possible(self) -> bool:
        """Whether the Pods can use this much memory. Beyond the node's or their cgroup's, the kernel kills them."""
        return self.pods_memory <= min(self.memory - self.system_memory, self.allocatable + self.thresholds.memory)

    @property
    def free_disk(self) -> float:
        """What neither Pods nor the system use."""
        return self.disk - self.system_disk - sum(pod.disk for pod in self.pods)

    @property
    def measured(self) -> Machine:
        """The node at the time of the call, when a new Pod has not started."""
        return replace(self, pods=self.pods[1:], is_pod_new=False) if self.is_pod_new else self

    @property
    def has_soft_threshold(self) -> bool:
        """Whether the resource has a soft threshold."""
        soft = self.thresholds.soft_memory if self.resource == "memory" else self.thresholds.soft_nodefs
        return soft > 0

    @property
    def room(self) -> float:
        """How much more of the resource can be used before the kubelet acts."""
        thresholds = self.thresholds
        if self.is_pressure_brief:
            thresholds = replace(thresholds, soft_memory=0, soft_nodefs=0)

        if self.resource == "disk":
            percentage = max(thresholds.nodefs, thresholds.imagefs, thresholds.soft_nodefs)
            return self.free_disk - self.disk * percentage / 100 if percentage else math.inf

        threshold = max(thresholds.memory, thresholds.soft_memory)
        if not threshold:
            return math.inf
        for_pods = self.memory - self.system_memory - threshold
        return min(for_pods, self.allocatable) - self.pods_memory

    @property
    def minimum_reclaim(self) -> float:
        """How much of the resource the kubelet frees beyond a threshold."""
        if self.resource == "disk":
            return self.disk * self.thresholds.disk_reclaim / 100
        return self.thresholds.memory_reclaim

    @property
    def usage(self) -> float:
        """What the first Pod uses of the resource."""
        return self.pods[0].disk if self.resource == "disk" else self.pods[0].memory

    def with_usage(self, usage: float) -> Machine:
        """Return the node at the moment when its first Pod uses this much of the resource."""
        subject, *others = self.pods
        if self.resource == "disk":
            subject = replace(subject, disk=usage)
        else:
            # The kubelet ranks by the total, and the other parts decide what is in the manifest.
            subject = replace(subject, in_app=usage - subject.in_sidecar - subject.in_volume)
        return replace(self, pods=(subject, *others))

    def without(self, names: Container[str]) -> Machine:
        """Return the node after some Pods have gone."""
        pods = tuple(pod for pod in self.pods if pod.name not in names)
        unused_images = self.unused_images + self.image_of_first_victim
        return replace(self, pods=pods, unused_images=unused_images, image_of_first_victim=0)

    def without_unused_images(self) -> Machine:
        """Return the node after the kubelet's cleanup."""
        return replace(self, system_disk=self.system_disk - self.unused_images, unused_images=0)


def _tiered_reserve(memory: int) -> int:
    """Return 25% of the first 4Gi, 20% of the next 4Gi and 10% of the rest, which holds up to 16Gi."""
    return min(memory, 4096) // 4 + min(max(memory - 4096, 0), 4096) // 5 + max(memory - 8192, 0) // 10


PLATFORMS: Final[dict[str, tuple[Thresholds, Callable[[int], int]]]] = {
    "plain": (DEFAULTS, lambda _: 0),
    "EKS, 29 Pods": (Thresholds(imagefs=0), lambda _: 255 + 11 * 29),
    "GKE": (Thresholds(imagefs=0), _tiered_reserve),
    "AKS, 30 Pods": (Thresholds(imagefs=0), lambda _: 50 + 20 * 30),
    "AKS before 1.29": (Thresholds(memory=750, imagefs=0), _tiered_reserve),
    "k3s": (Thresholds(memory=0, nodefs=5, imagefs=5, inodes=0, disk_reclaim=10), lambda _: 0),
    "soft thresholds": (Thresholds(soft_memory=500, soft_nodefs=15, imagefs=0), lambda _: 600),
    "minimum reclaim": (Thresholds(memory=500, memory_reclaim=300), lambda _: 1024),
}
"""The thresholds of each platform, and the memory that it reserves on a node of some size."""

_PRIORITIES: Final = (0, 0, 0, 0, 0, 1000, -10)
_CRITICAL: Final = 2_000_000_000
_LARGE_PODS: Final = 10


def machine(draw: Draw) -> Machine:
    """Return a node whose Pods fit, and do not tie. A third are calm, and the others near a threshold or beyond it."""
    thresholds, reserve = draw.choice(list(PLATFORMS.values()))
    resource: Resource = "memory" if draw.chance(0.6) else "disk"
    is_full = draw.chance(2 / 3)
    is_large = draw.chance(0.1)

    memory = 16384 if is_large else draw.choice((4096, 8192, 16384))
    allocatable = memory - reserve(memory) - thresholds.memory
    system_memory = int(max(reserve(memory), 500) * draw.uniform(0.3, 1.2))
    pods_memory = int(allocatable * draw.uniform(0.2, 0.6))
    if is_full and resource == "memory":
        most = memory - max(reserve(memory), system_memory)
        pods_memory = most - draw.randint(1, 2 * max(thresholds.memory, thresholds.soft_memory, DEFAULTS.memory))

    disk = draw.choice((20_480, 51_200, 102_400))
    used = disk * (draw.uniform(0.8, 0.99) if is_full and resource == "disk" else draw.uniform(0.2, 0.6))
    system_disk = int(used * draw.uniform(0.05, 0.6))

    is_pod_new = draw.chance(0.5)
    pods: list[Pod] = []
    while not pods or sum(pod.memory_request for pod in pods) > allocatable:
        count = draw.randint(30, 110) if is_large else draw.randint(3, 7)
        shares = zip(_shares(draw, pods_memory, count), _shares(draw, used - system_disk, count), strict=True)
        pods = _break_ties([_pod(draw, number, *share) for number, share in enumerate(shares)])
    if draw.chance(0.15):
        pods.append(Pod("crashing", in_app=0, crash_state=draw.choice(("waiting", "terminated"))))
    if is_pod_new and resource == "memory":
        # A Pod that wants more than is left crosses the threshold long before it has its final rank.
        beyond = draw.randint(1, memory // 8) if is_full and draw.chance(0.5) else 0
        pods[0] = replace(pods[0], disk=0, in_app=pods[0].in_app + beyond)
        pods = _break_ties(pods)
    return Machine(
        pods=tuple(pods),
        resource=resource,
        is_pod_new=is_pod_new,
        thresholds=thresholds,
        memory=memory,
        allocatable=allocatable,
        system_memory=system_memory,
        disk=disk,
        system_disk=system_disk,
        unused_images=int(system_disk * draw.uniform(0, 0.5)) if draw.chance(0.5) else 0,
        had_pressure=is_full and not is_pod_new and draw.chance(0.1),
    )


def _shares(draw: Draw, total: float, count: int) -> list[int]:
    """Divide a total among some Pods. Those after the first few are small, like most Pods of a large node."""
    weights = [draw.uniform(1, 6) if number < _LARGE_PODS else draw.uniform(0.1, 0.5) for number in range(count)]
    return [int(total * weight / sum(weights)) for weight in weights]


def _pod(draw: Draw, number: int, memory: int, disk: int) -> Pod:
    in_sidecar = memory // 5 if draw.chance(0.25) else 0
    in_volume = int(memory * draw.uniform(0.1, 0.7)) if draw.chance(0.06) else 0
    return Pod(
        name=f"pod-{number}",
        in_app=memory - in_sidecar - in_volume,
        in_sidecar=in_sidecar,
        in_volume=in_volume,
        memory_request=int(memory * draw.uniform(0.1, 1.3)) if draw.chance(0.8) else 0,
        disk=disk,
        disk_request=int(disk * draw.uniform(0.1, 1.2)) if draw.chance(0.3) else 0,
        priority=_CRITICAL if number and draw.chance(0.08) else draw.choice(_PRIORITIES),
    )


def _break_ties(pods: list[Pod]) -> list[Pod]:
    """Raise requests until no two Pods exceed theirs by the same amount, since the kubelet would choose at random."""
    distinct: list[Pod] = []
    for pod in pods:
        by_memory = {other.memory - other.memory_request for other in distinct}
        by_disk = {other.disk - other.disk_request for other in distinct}
        memory_request = _untied_request(pod.memory, pod.memory_request, by_memory)
        disk_request = _untied_request(pod.disk, pod.disk_request, by_disk)
        distinct.append(replace(pod, memory_request=memory_request, disk_request=disk_request))
    return distinct


def _untied_request(usage: float, request: int, excesses: Container[float]) -> int:
    while usage - request in excesses:
        request += 1
    return request

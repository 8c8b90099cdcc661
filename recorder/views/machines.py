"""Generates whole nodes, including what no caller can see. All amounts are in MiB."""

from collections.abc import Callable, Container
from dataclasses import dataclass, replace
from typing import Final, Literal

from recorder.differential.draw import Draw

Resource = Literal["memory", "disk"]


@dataclass(frozen=True)
class Thresholds:
    """The hard thresholds of a kubelet, and its minimum reclaim. Those of disks are percentages; 0 means none."""

    memory: int = 100
    nodefs: int = 10
    imagefs: int = 15
    inodes: int = 5
    disk_reclaim: int = 0


DEFAULTS: Final = Thresholds()


@dataclass(frozen=True)
class Pod:
    """What a Pod requests and uses. ``in_volume`` is memory that a finished init container has filled."""

    name: str
    in_app: int
    in_sidecar: int = 0
    in_volume: int = 0
    memory_request: int = 0
    disk: int = 0
    disk_request: int = 0
    priority: int = 0

    @property
    def memory(self) -> int:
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
    had_pressure: bool = False
    """Whether the resource was short a moment ago."""

    @property
    def pods_memory(self) -> int:
        """What all Pods use together."""
        return sum(pod.memory for pod in self.pods)

    @property
    def free_disk(self) -> int:
        """What neither Pods nor the system use."""
        return self.disk - self.system_disk - sum(pod.disk for pod in self.pods)

    @property
    def measured(self) -> "Machine":
        """The node at the time of the call, when a new Pod has not started."""
        return replace(self, pods=self.pods[1:], is_pod_new=False) if self.is_pod_new else self

    def without(self, names: Container[str]) -> "Machine":
        """Return the node after some Pods have gone."""
        return replace(self, pods=tuple(pod for pod in self.pods if pod.name not in names))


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
}
"""The thresholds of each platform, and the memory that it reserves on a node of some size."""

_PRIORITIES: Final = (0, 0, 0, 0, 0, 1000, -10)
_CRITICAL: Final = 2_000_000_000


def machine(draw: Draw) -> Machine:
    """Return a node whose Pods fit, and do not tie. A third are calm, and the others near a threshold or beyond it."""
    thresholds, reserve = draw.choice(list(PLATFORMS.values()))
    resource: Resource = "memory" if draw.chance(0.6) else "disk"
    is_full = draw.chance(2 / 3)

    memory = draw.choice((4096, 8192, 16384))
    allocatable = memory - reserve(memory) - thresholds.memory
    system_memory = int(max(reserve(memory), 500) * draw.uniform(0.3, 1.2))
    pods_memory = int(allocatable * draw.uniform(0.2, 0.6))
    if is_full and resource == "memory":
        most = memory - max(reserve(memory), system_memory)
        pods_memory = most - draw.randint(1, 2 * max(thresholds.memory, DEFAULTS.memory))

    disk = draw.choice((20_480, 51_200, 102_400))
    used = disk * (draw.uniform(0.8, 0.99) if is_full and resource == "disk" else draw.uniform(0.2, 0.6))
    system_disk = int(used * draw.uniform(0.05, 0.6))

    is_pod_new = draw.chance(0.5)
    pods: list[Pod] = []
    while not pods or _has_tie(pods) or sum(pod.memory_request for pod in pods) > allocatable:
        count = draw.randint(3, 7)
        shares = zip(_shares(draw, pods_memory, count), _shares(draw, used - system_disk, count), strict=True)
        pods = [_pod(draw, number, *share) for number, share in enumerate(shares)]
    if is_pod_new and resource == "memory":
        pods[0] = replace(pods[0], disk=0)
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
    weights = [draw.uniform(1, 6) for _ in range(count)]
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


def _has_tie(pods: list[Pod]) -> bool:
    """Whether the kubelet might choose at random, so that the node has no single outcome."""
    by_memory = {pod.memory - pod.memory_request for pod in pods}
    by_disk = {pod.disk - pod.disk_request for pod in pods}
    return min(len(by_memory), len(by_disk)) < len(pods)

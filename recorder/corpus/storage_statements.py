"""Inputs for statements about local ephemeral storage."""

from collections.abc import Iterator
from typing import Final

from recorder.corpus.objects import GI, MI, Statement, amounts, container, limit_range, measured, on_node, pod, usage
from recorder.differential.draw import Object

_DISK: Final = "nodefs.available"
_FOO: Final = container("foo", requests="ephemeral-storage=14Gi")
_BAR: Final = container("bar", limits="ephemeral-storage=6Gi")
_VOLUMES: Final = [
    {"name": name, "emptyDir": {"sizeLimit": size}} for name, size in (("foo-data", "14Gi"), ("bar-data", "6Gi"))
]
_LONE_LIMIT: Final = pod(_FOO, _BAR, volumes=_VOLUMES)
_ALL_LIMITS: Final = pod(container("foo", limits="ephemeral-storage=14Gi"), _BAR, volumes=_VOLUMES)
_NO_LIMIT: Final = pod(_FOO, container("bar"), volumes=_VOLUMES)


def statements() -> Iterator[Statement]:
    """Yield the statements."""
    for name, text, given in (*_budgets(), *_checks(), *_requests(), *_volumes_in_memory(), *_node()):
        yield name, text, given, ("admission", "onNode", "evictionOrder")
    for name, text, given in _cleanups():
        yield f"{name}-with-signal", text, given, ("onNode",)
        yield name, text, {key: value for key, value in given.items() if key != "signal"}, ("onNode",)


def _using(subject: Object, **used: dict[str, int]) -> Object:
    statistics = usage("web", 0, used.get("layers", {"foo": 0}), used.get("logs"), used.get("volumes"))
    return on_node(subject) | measured(_DISK, statistics)


def _budgets() -> Iterator[tuple[str, str, Object]]:
    yield "lone-limit-becomes-the-pod-budget", "Only declared limits are added up.", on_node(_LONE_LIMIT)
    yield "all-limits-add-up", "With a limit on each container, the budget is their sum.", on_node(_ALL_LIMITS)
    yield "size-limits-add-no-budget", "Without limits on containers there is no budget.", on_node(_NO_LIMIT)
    yield (
        "container-without-limit-uses-the-budget",
        "foo stays below its request, but exceeds the limit of bar.",
        _using(_LONE_LIMIT, layers={"foo": 7 * GI}),
    )
    yield "usage-at-the-budget-stays", "Equal is not above.", _using(_LONE_LIMIT, volumes={"foo-data": 6 * GI})
    yield (
        "pod-check-fires-below-the-size-limit",
        "A volume counts against the budget long before its own sizeLimit.",
        _using(_LONE_LIMIT, volumes={"foo-data": 6 * GI + 1}),
    )
    yield (
        "budget-is-shared-with-volumes",
        "Each part is within its own limit, but the sum is not.",
        _using(_ALL_LIMITS, layers={"foo": 9 * GI}, volumes={"foo-data": 12 * GI}),
    )
    yield "no-limit-means-no-pod-check", "Nothing is compared.", _using(_NO_LIMIT, layers={"bar": 40 * GI})
    pod_level = amounts(limits="cpu=1 memory=1Gi hugepages-2Mi=2Mi")
    yield "pod-level-takes-cpu-memory-and-huge-pages", "These are valid.", on_node(pod(resources=pod_level))
    pod_level = amounts(limits="ephemeral-storage=1Gi")
    yield "pod-level-takes-no-ephemeral-storage", "This is invalid.", on_node(pod(resources=pod_level))


def _checks() -> Iterator[tuple[str, str, Object]]:
    yield (
        "container-check-counts-layer-and-logs",
        "The limit of bar is also its own; crossing it evicts the whole Pod.",
        _using(_ALL_LIMITS, layers={"bar": 4 * GI}, logs={"bar": 3 * GI}),
    )
    yield (
        "container-check-counts-no-volume",
        "The layer and the volume of bar are not added up.",
        _using(_ALL_LIMITS, layers={"bar": 4 * GI}, volumes={"bar-data": 4 * GI}),
    )
    yield (
        "volume-above-its-size-limit-evicts-the-pod",
        "The bytes are on the disk before the kubelet acts.",
        _using(_NO_LIMIT, volumes={"bar-data": 7 * GI}),
    )
    yield (
        "size-limit-is-per-volume",
        "No volume is compared with the sizeLimit of another.",
        _using(_NO_LIMIT, volumes={"foo-data": 13 * GI, "bar-data": 5 * GI}),
    )
    yield (
        "size-limit-sees-only-its-volume",
        "The layer and the logs are not in the volume.",
        _using(_NO_LIMIT, layers={"bar": 7 * GI}, logs={"bar": 7 * GI}, volumes={"bar-data": GI}),
    )
    zero = pod(_FOO, volumes=[{"name": "foo-data", "emptyDir": {"sizeLimit": "0"}}])
    yield "size-limit-must-be-positive", "A sizeLimit of 0 is no limit.", _using(zero, volumes={"foo-data": GI})


def _requests() -> Iterator[tuple[str, str, Object]]:
    yield "request-is-no-cap", "foo uses more than it requests, and stays.", _using(_NO_LIMIT, layers={"foo": 40 * GI})
    yield (
        "limit-is-copied-to-the-request",
        "bar requests its limit, whatever defaultRequest says.",
        on_node(_LONE_LIMIT) | {"limitRanges": [limit_range(defaultRequest="ephemeral-storage=1Gi")]},
    )
    yield (
        "requests-decide-scheduling",
        "14Gi and the copied 6Gi do not fit into 19Gi.",
        on_node(_LONE_LIMIT, allocatable="ephemeral-storage=19Gi"),
    )
    statistics = usage(layers={"foo": 9 * GI}), usage("small", layers={"app": MI})
    yield (
        "request-protects-under-disk-pressure",
        "9Gi within a request goes after 1Mi without one.",
        on_node(_NO_LIMIT, pod(name="small")) | measured(_DISK, *statistics),
    )


def _volumes_in_memory() -> Iterator[tuple[str, str, Object]]:
    for name, text, limits, size in (
        ("starts-from-allocatable-memory", "Without other bounds, the node decides.", "", {}),
        ("is-bounded-by-the-pod", "The memory limit of the Pod is tighter.", "memory=1Gi", {"sizeLimit": "2Gi"}),
        ("is-bounded-by-its-size-limit", "The kernel enforces this size.", "memory=1Gi", {"sizeLimit": "64Mi"}),
    ):
        subject = pod(container(limits=limits), volumes=[{"name": "cache", "emptyDir": {"medium": "Memory", **size}}])
        yield f"memory-volume-{name}", text, on_node(subject, allocatable="memory=3Gi")


def _node() -> Iterator[tuple[str, str, Object]]:
    statistics = usage(layers={"foo": 0}, volumes={"foo-data": 70 * GI})
    unbounded = pod(container("foo"), volumes=[{"name": "foo-data", "emptyDir": {}}])
    yield (
        "unbounded-volume-causes-node-pressure",
        "No limit stops the Pod, so the threshold of the node does.",
        on_node(unbounded) | measured(_DISK, statistics, free_disk=GI),
    )
    for name, text, free in (
        ("unmeasured-layout-enforces-no-limit", "Without isolation, a Pod above its limits stays.", 20 * GI),
        ("unmeasured-layout-leaves-node-pressure", "Without isolation, only the threshold of the node evicts.", GI),
    ):
        given = on_node(_LONE_LIMIT) | measured(_DISK, statistics, free_disk=free)
        given["kubeletConfig"]["localStorageCapacityIsolation"] = False
        yield name, text, given


def _cleanups() -> Iterator[tuple[str, str, Object]]:
    """Yield nodes whose disks have to keep 10Gi free."""
    for disks, short, full in (("one-disk", "nodefs", (5 * GI,)), ("two-disks", "imagefs", (50 * GI, 5 * GI))):
        for name, text, later in (
            ("cleanup-spares-all-pods", "Deleting images reaches the threshold, so no Pod goes.", 10 * GI),
            ("cleanup-is-too-little", "Deleting images frees one byte too few.", 10 * GI - 1),
        ):
            yield f"{name}-on-{disks}", text, _cleaned(short, full, (*full[:-1], later))
    yield (
        "main-disk-gets-no-cleanup",
        "The kubelet deletes nothing for a disk without images, so it does not measure again.",
        _cleaned("nodefs", (5 * GI, 50 * GI), (50 * GI, 90 * GI)),
    )
    soft = {"evictionSoft": {_DISK: "20Gi"}, "evictionSoftGracePeriod": {_DISK: "1m"}}
    for name, text, settings in (
        ("minimum-reclaim", "The threshold alone is not enough.", {"evictionMinimumReclaim": {_DISK: "10Gi"}}),
        ("soft-threshold", "It counts although its grace period is not over.", soft),
    ):
        yield f"cleanup-must-reach-the-{name}", text, _cleaned("nodefs", (5 * GI,), (15 * GI,), **settings)


def _cleaned(file_system: str, before: tuple[int, ...], after: tuple[int, ...], **settings: Object) -> Object:
    """Return a node whose disks have so many bytes free before and after the cleanup. A second disk has the images."""
    statistics = []
    for name, size in (("web", 6), ("small", 4)):
        entry = usage(name, size * MI, {"app": size * GI}, {"app": size * MI})
        for section in ("rootfs", "logs"):
            entry["containers"][0][section]["inodesUsed"] = size
        statistics.append(entry | {"process_stats": {"process_count": size}})

    def figures(free: tuple[int, ...]) -> Object:
        disks = [
            {"availableBytes": left, "capacityBytes": size * GI} for left, size in zip(free, (100, 200), strict=False)
        ]
        return {"nodeName": "node-1", "fs": disks[0], "runtime": {"imageFs": disks[-1]}}

    return on_node(pod(), pod(name="small")) | {
        "signal": f"{file_system}.available",
        "summary": {"node": figures(before), "pods": statistics},
        "summaryAfterReclaim": {"node": figures(after)},
        "kubeletConfig": {"evictionHard": {_DISK: "10Gi", "imagefs.available": "10Gi"}, **settings},
        "diskInfo": {"hasDedicatedImageFs": len(before) > 1},
    }

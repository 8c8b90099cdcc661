"""Inputs for what a Kubernetes version changes, each beside one that it nearly affects.

A language model wrote the inputs from Kubernetes' source. The answers come from the recorder.
"""

from collections.abc import Callable, Iterator
from typing import Any, Final

from recorder.corpus.objects import GI, MI, Statement, amounts, container, limit_range, on_node, pod, usage
from recorder.corpus.profiles.limit_range import CLAIM, claim
from recorder.differential.draw import Object

_ADMISSION: Final = ("admission",)
_TOTALS: Final = ("qosClass", "podRequests", "podLimits", "limitRangerPodLimits")


def _of_1_38() -> Iterator[Statement]:
    for group in (_quotas, _pod_level, _unchanged_amounts, _resized_volumes, _others, _on_nodes):
        yield from group()


BY_VERSION: Final[dict[str, Callable[[], Iterator[Statement]]]] = {"1.38": _of_1_38}


def _quota(hard: str, used: str) -> Object:
    metadata = {"name": "team", "namespace": "shop"}
    return {
        "resourceQuotas": [{"metadata": metadata, "spec": amounts(hard=hard), "status": amounts(hard=hard, used=used)}]
    }


def _resize(old: Object, new: Object, **status: Any) -> Object:
    stored = {"status": status}
    return {"operation": "UPDATE", "subresource": "resize", "oldPod": old | stored, "pod": new | stored}


def _quotas() -> Iterator[Statement]:
    quota = _quota("limits.cpu=6", "limits.cpu=1")
    note = "A pod-level amount stands in for that of the containers only if it is the one that the quota requires."
    for name, limits, app in (
        ("other-pod-level-limit", "memory=2Gi", container()),
        ("pod-level-limit", "cpu=2", container()),
        ("container-limit", "memory=2Gi", container(limits="cpu=2")),
    ):
        yield f"quota/{name}", note, {"pod": pod(app, resources=amounts(limits=limits))} | quota, _ADMISSION
    note = "A container with a limit of 0 leaves the Pod without a total that a quota could count."
    for name, limit in (("limit-of-zero", "0"), ("small-limit", "1m")):
        subject = pod(container(limits="cpu=7"), container("log", limits=f"cpu={limit}"))
        yield f"quota/{name}", note, {"pod": subject} | quota, _ADMISSION
    note = "A quota counts the totals in the status of a Pod, which include the overhead."
    totals = amounts(allocatedResources="cpu=2100m") | {"resources": amounts(requests="cpu=2100m")}
    for name, request in (("resize-within-the-status", "2"), ("resize-above-the-status", "2001m")):
        old, new = (pod(container(requests=f"cpu={cpu}"), overhead={"cpu": "100m"}) for cpu in ("1", request))
        yield f"quota/{name}", note, _resize(old, new, **totals) | _quota("cpu=3", "cpu=3"), _ADMISSION


def _pod_level() -> Iterator[Statement]:
    def with_init(limit: str, request: str = "100m", **role: str) -> Object:
        init = container("setup", requests="memory=1Mi", limits=f"memory={limit}") | role
        whole = amounts(requests="cpu=1 memory=1Gi", limits="memory=1Gi")
        return pod(container(requests=f"cpu={request}"), initContainers=[init], resources=whole)

    note = "The limit of an init container must be within that of the Pod, unless the stored Pod already exceeded it."
    for name, given in (
        ("above", {"pod": with_init("1025Mi")}),
        ("of-a-sidecar-above", {"pod": with_init("1025Mi", restartPolicy="Always")}),
        ("equal", {"pod": with_init("1Gi")}),
        ("stored-above", _resize(with_init("2Gi"), with_init("2Gi", request="200m"))),
        ("resized-above", _resize(with_init("1Gi"), with_init("2Gi"))),
    ):
        yield f"init-limit/{name}", note, given, _ADMISSION
    paged = pod(container(limits="cpu=1 hugepages-2Mi=4Mi"), resources=amounts(limits="cpu=1 hugepages-2Mi=16Mi"))
    for name, most in (("above-max", "14Mi"), ("at-max", "16Mi")):
        given = {"pod": paged, "limitRanges": [limit_range("Pod", max=f"hugepages-2Mi={most}")]}
        yield f"huge-pages/{name}", "LimitRanger reads pod-level huge pages.", given, _ADMISSION
    paged = pod(container(requests="memory=1Gi"), resources=amounts(limits="hugepages-2Mi=16Mi"))
    yield "huge-pages/class", "With huge pages alone, the containers decide.", {"stored": True, "pod": paged}, _TOTALS


def _unchanged_amounts() -> Iterator[Statement]:
    note = "A bound does not apply to amounts that an update leaves as they are."
    old = pod(container(requests="cpu=100m memory=1Gi", limits="cpu=1 memory=4Gi"))
    for bound, amount in (("min", "2Gi"), ("max", "3Gi"), ("maxLimitRequestRatio", "2")):
        for kind in ("Container", "Pod"):
            ranges = {"limitRanges": [limit_range(kind, **{bound: f"memory={amount}"})]}
            for name, requests, limits in (
                ("cpu", "cpu=200m memory=1Gi", "cpu=1 memory=4Gi"),
                ("request", "cpu=100m memory=1025Mi", "cpu=1 memory=4Gi"),
                ("limit", "cpu=100m memory=1Gi", "cpu=1 memory=5Gi"),
            ):
                given = _resize(old, pod(container(requests=requests, limits=limits))) | ranges
                yield f"unchanged/{kind}-{bound}/new-{name}", note, given, _ADMISSION
    bound_claim = {"operation": "UPDATE", "limitRanges": [limit_range(CLAIM, max="storage=5Gi")]}
    for name, size in (("claim", "8Gi"), ("claim-in-other-units", "8192Mi"), ("larger-claim", "9Gi")):
        old, new = (claim(one) | {"status": {"phase": "Bound"}} for one in ("8Gi", size))
        given = bound_claim | {"oldPersistentVolumeClaim": old, "persistentVolumeClaim": new}
        yield f"unchanged/{name}", note, given, _ADMISSION


def _resized_volumes() -> Iterator[Statement]:
    def empty_dir(name: str = "scratch", **source: str) -> Object:
        return {"name": name, "emptyDir": source}

    note = "Of the volumes, a resize can change only the size of an emptyDir in memory."
    disk, memory = empty_dir(sizeLimit="1Gi"), empty_dir("shm", medium="Memory", sizeLimit="1Gi")
    for name, volumes in (
        ("size-on-disk", [empty_dir(sizeLimit="3Gi"), memory]),
        ("same-size-in-other-units", [empty_dir(sizeLimit="1024Mi"), memory]),
        ("no-size-on-disk", [empty_dir(), memory]),
        ("size-in-memory", [disk, empty_dir("shm", medium="Memory", sizeLimit="3Gi")]),
        ("no-size-in-memory", [disk, empty_dir("shm", medium="Memory")]),
        ("medium", [disk, empty_dir("shm", sizeLimit="1Gi")]),
        ("order", [memory, disk]),
        ("omitted", []),
    ):
        yield f"resized-volumes/{name}", note, _resize(pod(volumes=[disk, memory]), pod(volumes=volumes)), _ADMISSION


def _others() -> Iterator[Statement]:
    note = "A Pod has a total limit on cpu or memory only if every container has one."
    limited = container(limits="cpu=1 memory=1Gi ephemeral-storage=1Gi")
    for name, subject in (
        ("container", pod(limited, container("log", limits="cpu=1"))),
        ("init-container", pod(limited, initContainers=[container("setup", limits="memory=2Gi")])),
    ):
        yield f"partial-limits/{name}", note, {"pod": subject}, _TOTALS
    for name, limit in (("at-the-bound", "806m"), ("above", "807m")):
        subject = pod(container(requests="cpu=200m", limits=f"cpu={limit}"))
        given = {"pod": subject, "limitRanges": [limit_range(maxLimitRequestRatio="cpu=4.03")]}
        yield f"ratio/{name}", "The ratio is compared exactly.", given, _ADMISSION
    old, new = (pod(container(requests=f"memory={amount}")) for amount in ("1Gi", "2Gi"))
    given = _resize(old, new, containerStatuses=[{"name": "app", "state": {"running": {}}}])
    yield "resize-without-reported-resources", "Validation no longer asks for them.", given, _ADMISSION
    given = {"pod": pod(runtimeClassName="plain", overhead={}), "runtimeClass": {"metadata": {"name": "plain"}}}
    yield "empty-overhead", "It is the same as none.", given, _ADMISSION
    for resource in ("swap", "pids"):
        for side in ("requests", "limits"):
            note, held = "Its feature gate is off.", {side: f"{resource}=500"}
            yield f"{resource}/{side}-of-a-container", note, {"pod": pod(container(**held))}, _ADMISSION
            yield f"{resource}/{side}-of-a-pod", note, {"pod": pod(resources=amounts(**held))}, _ADMISSION


def _on_nodes() -> Iterator[Statement]:
    note = "The kubelet leaves the size of an emptyDir in memory to the kernel."
    for name, medium in (("in-memory", "Memory"), ("on-disk", "")):
        subject = pod(volumes=[{"name": "shm", "emptyDir": {"medium": medium, "sizeLimit": "64Mi"}}])
        given = {"pod": subject, "summary": {"pods": [usage(volumes={"shm": 65 * MI})]}}
        yield f"full-volume/{name}", note, given, ("localStorageEviction",)
    note = "The requests of containers count for each resource that the pod-level resources lack."
    for resource, signal in (("ephemeral-storage", "nodefs.available"), ("memory", "memory.available")):
        large = pod(container(requests=f"{resource}=3Gi"), name="large", resources=amounts(requests="cpu=1"))
        statistics = [usage("large", 2 * GI, {"app": 2 * GI}), usage("small", GI, {"app": GI})]
        node = {"signal": signal, "nodePods": [large, pod(name="small")], "summary": {"pods": statistics}}
        yield f"ranking/{resource}", note, node, ("ranking", "evicted")
    note = "The totals in the status of a running Pod include its overhead."
    status = {"phase": "Running", "resources": amounts(requests="cpu=2500m"), **amounts(allocatedResources="cpu=2500m")}
    sandboxed = pod(container(requests="cpu=2"), name="sandboxed", overhead={"cpu": "500m"}) | {"status": status}
    for name, request in (("just-fits", "1500m"), ("too-large", "1501m")):
        given = on_node(pod(container(requests=f"cpu={request}")), sandboxed)
        yield f"overhead/{name}", note, given, ("scheduling",)

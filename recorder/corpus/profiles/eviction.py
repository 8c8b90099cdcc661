"""Inputs for the profile ``eviction``."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, Final

from recorder.chain import Kubernetes
from recorder.corpus.objects import MI
from recorder.corpus.profiles.pods import (
    LADDERS,
    PROTECTED,
    UNPROTECTED,
    Named,
    annotated,
    drawn_containers,
    of_earlier_pod,
    pod_of,
    resources,
    with_metadata,
)
from recorder.differential.draw import Draw, Object
from recorder.differential.kubelets import SIGNALS

_MEMORY: Final = "memory.available"
_BYTES: Final = "nodefs.available"
_INODES: Final = "nodefs.inodesFree"
_LAYOUTS: Final[dict[str, Object]] = {
    "one": {},
    "images": {"hasDedicatedImageFs": True},
    "split": {"hasDedicatedImageFs": True, "hasDedicatedContainerFs": True},
}
_VOLUMES: Final[dict[str, Object]] = {
    "scratch": {"emptyDir": {}},
    "in-memory": {"emptyDir": {"medium": "Memory"}},
    "host": {"hostPath": {"path": "/data"}},
    "config": {"configMap": {"name": "config"}},
    "secret": {"secret": {"secretName": "secret"}},
    "claim": {"persistentVolumeClaim": {"claimName": "data"}},
}


@dataclass(frozen=True, slots=True)
class _Running:
    """A Pod and its statistics, which are empty if it has none."""

    pod: Object
    statistics: Object = field(default_factory=dict)


def written() -> Iterator[Named]:
    """Yield the written inputs. No Pod has its rank by accident: most lists are in the opposite order."""
    for group in (_order, _requests, _disks, _protection, _surprises):
        yield from ((f"{group.__name__[1:]}/{name}", given) for name, given in group())


def drawn(draw: Draw) -> Object:
    """Return a random input."""
    ladders = {"memory": LADDERS["memory"][:6], "ephemeral-storage": ("100Mi", "500Mi", "1Gi")}
    pods = []
    for name in "abcd":
        used = {part: draw.randint(1, 900) for part in ("memory", "layer", "logs", "scratch", "processes")}
        containers = [text.partition("/")[0] for text in drawn_containers(draw, ladders, 0.6)]
        pods.append(_running(name, *containers, used=used, priority=draw.choice((0, 0, 1000))))
    signal = draw.choice((_MEMORY, draw.choice(sorted(SIGNALS))))
    return _node(signal, *pods) | {"diskInfo": _LAYOUTS[draw.choice(sorted(_LAYOUTS))]}


def is_ordinary(kubernetes: Kubernetes, given: Object) -> bool:
    """Whether the order is defined: no two Pods rank the same."""
    return not kubernetes(given, "rankingTies")["rankingTies"]


def _running(name: str, *containers: str, used: dict[str, int] | None = None, **spec: Any) -> _Running:
    """Return a Pod that uses ``memory``, ``processes``, and on disk a ``layer``, ``logs`` and volumes by name.

    Amounts are in Mi, and each Mi on disk is one inode.
    """
    if used is None:
        return _Running(pod_of(*containers, name=name, **spec))

    def on_disk(part: str) -> Object:
        return {"usedBytes": used.get(part, 0) * MI, "inodesUsed": used.get(part, 0)}

    statistics: Object = {"podRef": {"name": name, "namespace": "shop", "uid": f"uid-{name}"}}
    if "memory" in used:
        statistics["memory"] = {"workingSetBytes": used["memory"] * MI}
    if "processes" in used:
        statistics["process_stats"] = {"process_count": used["processes"]}
    if parts := {key: on_disk(part) for key, part in (("rootfs", "layer"), ("logs", "logs")) if part in used}:
        statistics["containers"] = [{"name": "app", **parts}]
    if volumes := [volume for volume in _VOLUMES if volume in used]:
        statistics["volume"] = [{"name": volume, **on_disk(volume)} for volume in volumes]
        spec["volumes"] = [{"name": volume, **_VOLUMES[volume]} for volume in volumes]
    return _Running(pod_of(*containers, name=name, **spec), statistics)


def _node(signal: str, *pods: _Running) -> Object:
    summary = {"pods": [one.statistics for one in pods if one.statistics]}
    return {"signal": signal, "nodePods": [one.pod for one in pods], "summary": summary}


def _order() -> Iterator[Named]:
    for signal, resource, part in (
        (_MEMORY, "memory", "memory"),
        ("allocatableMemory.available", "memory", "memory"),
        (_BYTES, "ephemeral-storage", "layer"),
        (_INODES, "ephemeral-storage", "layer"),
        ("pid.available", "memory", "processes"),
    ):
        request = f"{resource}=500Mi"
        pods = (
            _running("within-with-priority", request, used={part: 499}, priority=1),
            _running("far-within", f"{resource}=1Gi", used={part: 600}),
            _running("at-the-request", request, used={part: 500}),
            _running("idle", used={part: 0}, priority=-1),
            _running("above-with-priority", request, used={part: 2000}, priority=1000),
            _running("just-above", request, used={part: 501}),
            _running("without-request", used={part: 100}),
            _running("far-above", request, used={part: 700}),
            _running("unmeasured-with-priority", priority=2000),
            _running("unmeasured", request),
        )
        yield signal, _node(signal, *pods)
    best_effort = _running("best-effort", used={"memory": 100})
    guaranteed = _running("guaranteed", "cpu=1 memory=1Gi / cpu=1 memory=1Gi", used={"memory": 900})
    burstable = _running("burstable", "memory=100M / memory=4Gi", used={"memory": 196})
    yield "class-plays-no-part", _node(_MEMORY, guaranteed, best_effort, burstable)
    finished = (
        _Running(_running(phase.lower()).pod | {"status": {"phase": phase}}) for phase in ("Succeeded", "Failed")
    )
    yield "finished-pods-are-left-out", _node(_MEMORY, *finished, best_effort)


def _requests() -> Iterator[Named]:
    """Yield Pods that use 1000Mi, between two that are 1Mi more and less above their requests."""
    overhead = {"memory": "50Mi"}
    variants: tuple[tuple[str, int, tuple[str, ...], Object], ...] = (
        ("containers-and-sidecars", 700, ("memory=100Mi", "memory=200Mi", "sidecar: memory=400Mi"), {}),
        ("init-container", 600, ("memory=100Mi", "sidecar: memory=200Mi", "init: memory=400Mi"), {}),
        ("overhead", 150, ("memory=100Mi",), {"overhead": overhead}),
        ("overhead-without-request", 0, ("",), {"overhead": overhead}),
        ("pod-level", 300, ("memory=100Mi",), {"resources": resources("memory=300Mi")}),
        ("pod-level-cpu-only", 0, ("memory=100Mi",), {"resources": resources("cpu=1")}),
        ("pod-level-empty", 100, ("memory=100Mi",), {"resources": {}}),
    )
    for name, request, containers, spec in variants:
        less, more = (
            _running(other, used={"memory": 1000 - request + by}) for other, by in (("less", -1), ("more", 1))
        )
        yield name, _node(_MEMORY, less, _running("web", *containers, used={"memory": 1000}, **spec), more)


def _disks() -> Iterator[Named]:
    # The requests differ, so that Pods have an order even where nothing of theirs counts.
    pods = [
        _running(part, f"ephemeral-storage={request}", used={part: amount})
        for part, request, amount in (("layer", 3, 100), ("logs", 2, 200), ("scratch", 1, 300))
    ]
    pods.append(_running("idle", used={"layer": 0}))
    for layout, disks in _LAYOUTS.items():
        for file_system in ("nodefs", "imagefs", "containerfs"):
            for signal in (f"{file_system}.available", f"{file_system}.inodesFree"):
                yield f"{layout}/{signal}", _node(signal, *pods) | {"diskInfo": disks}
    # Only one byte, or one inode, makes up for the higher priority. Neither volume has statistics.
    volumes = [{"name": "scratch", "emptyDir": {}}]
    idle = _running("idle", used={"layer": 0}, volumes=volumes)
    above = _running("above", f"ephemeral-storage={MI - 1}", used={"layer": 1, "logs": 1}, volumes=volumes, priority=1)
    for signal in (_BYTES, _INODES, "imagefs.available", "imagefs.inodesFree"):
        yield f"just-above/{signal}", _node(signal, idle, above) | {"diskInfo": _LAYOUTS["images"]}
    kinds = [_running(kind, used={"layer": number, kind: 100}) for number, kind in enumerate(_VOLUMES, 1)]
    for signal in (_BYTES, _INODES):
        yield f"kinds-of-volumes/{signal}", _node(signal, *kinds)
    small = _running("small", used={"layer": 50})
    clone = _running("clone", used={"layer": 1}, volumes=[{"name": "sources", "gitRepo": {"repository": "shop.git"}}])
    clone.statistics["volume"] = [{"name": "sources", "usedBytes": 100 * MI, "inodesUsed": 100}]
    yield "git-repo", _node(_BYTES, small, clone)
    within = _running("within", "ephemeral-storage=1Gi", used={"layer": 100}, resources=resources("cpu=1"))
    yield "request-beside-pod-level-resources", _node(_BYTES, within, small)


def _protection() -> Iterator[Named]:
    protected = []
    for number, (name, (annotations, spec)) in enumerate(PROTECTED.items(), 1):
        one = _running(name, used={"memory": 100 * number}, **spec)
        protected.append(_Running(annotated(one.pod, annotations), one.statistics))
    web = _running("web", "memory=1Gi", used={"memory": 100}, priority=1_000_000_000)
    from_api = _Running(annotated(web.pod, {"kubernetes.io/config.source": "api"}), web.statistics)
    yield "next-pod-goes", _node(_MEMORY, from_api, *protected)
    yield "no-pod-goes", _node(_MEMORY, *protected)


def _surprises() -> Iterator[Named]:
    small = _running("small", used={"memory": 100, "layer": 100})
    large = _running("large", used={"memory": 200})
    for name, metadata in UNPROTECTED.items():
        unprotected = _Running(*with_metadata(large.pod, large.statistics, metadata))
        yield f"{name}-is-no-protection", _node(_MEMORY, small, unprotected)
    successor = _Running(small.pod, of_earlier_pod(small.statistics))
    yield "earlier-pod-with-the-same-name", _node(_MEMORY, large, successor)
    pending = _Running(large.pod | {"status": {"phase": "Pending"}}, large.statistics)
    yield "pending-pod-is-ranked", _node(_MEMORY, small, pending)
    two = _running("two", "", "", used={"layer": 60})
    two.statistics["containers"].append(two.statistics["containers"][0] | {"name": "log"})
    yield "second-container-counts", _node(_BYTES, small, two)
    near_limit = _running("near-limit", "memory=1Gi / memory=1100Mi", used={"memory": 1099})
    yield "limit-plays-no-part", _node(_MEMORY, near_limit, small)
    guaranteed = _running("guaranteed", "cpu=1 memory=1Gi / cpu=1 memory=1Gi", used={"layer": 200})
    yield "guaranteed-can-go-before-best-effort", _node(_BYTES, small, guaranteed)

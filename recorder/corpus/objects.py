"""Short ways to write the inputs of cases. Amounts are written as ``"cpu=1 memory=1Gi"``."""

from collections.abc import Mapping, Sequence
from typing import Any, Final

from recorder.differential.draw import Object

MI: Final = 2**20
GI: Final = 2**30

_ROOM: Final = "cpu=4 memory=4Gi ephemeral-storage=100Gi pods=110"
_TIME: Final = "2025-11-03T09:00:00Z"

Statement = tuple[str, str, Object, Sequence[str]]
"""The name of a statement, its text, an input that shows it, and the facets to record."""


def amounts(**lists: str) -> Object:
    """Return lists of amounts by their names, such as ``requests``."""
    return {name: dict(pair.split("=") for pair in text.split()) for name, text in lists.items()}


def container(name: str = "app", **lists: str) -> Object:
    """Return a container."""
    return {"name": name, "image": "registry.example/app:1", "resources": amounts(**lists)}


def pod(*containers: Object, name: str = "web", **spec: Any) -> Object:
    """Return a Pod; by default it has one container without resources."""
    metadata = {"name": name, "namespace": "shop", "uid": f"uid-{name}"}
    spec = {"containers": list(containers or [container()]), **spec}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def limit_range(kind: str = "Container", name: str = "limits", **lists: str) -> Object:
    """Return a LimitRange with one item."""
    metadata, items = {"name": name, "namespace": "shop"}, [{"type": kind, **amounts(**lists)}]
    return {"apiVersion": "v1", "kind": "LimitRange", "metadata": metadata, "spec": {"limits": items}}


def usage(
    name: str = "web",
    memory: int = 0,
    layers: Mapping[str, int] | None = None,
    logs: Mapping[str, int] | None = None,
    volumes: Mapping[str, int] | None = None,
) -> Object:
    """Return the statistics of a Pod; bytes on disk are by container or volume."""
    layers, logs, volumes = layers or {"app": 0}, logs or {}, volumes or {}
    return {
        "podRef": {"name": name, "namespace": "shop", "uid": f"uid-{name}"},
        "memory": {"workingSetBytes": memory},
        "containers": [
            {"name": key, "rootfs": {"usedBytes": layers.get(key, 0)}, "logs": {"usedBytes": logs.get(key, 0)}}
            for key in {**layers, **logs}
        ],
        "volume": [{"name": key, "usedBytes": used} for key, used in volumes.items()],
        "ephemeral-storage": {"usedBytes": sum((*layers.values(), *logs.values(), *volumes.values()))},
    }


def on_node(subject: Object, *others: Object, allocatable: str = "") -> Object:
    """Return the input for a Pod on a node with 4 CPUs and 4Gi of memory."""
    status = amounts(capacity=_ROOM, allocatable=f"{_ROOM} {allocatable}")
    node = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node-1"}, "status": status}
    return {"pod": subject, "node": node, "nodePods": list(others)}


def measured(signal: str, *statistics: Object, free_memory: int = 2 * GI, free_disk: int = 50 * GI) -> Object:
    """Return the input for a summary, and for a kubelet that evicts below 100Mi of memory or 10% of its disk."""
    node = {
        "nodeName": "node-1",
        "memory": {"time": _TIME, "availableBytes": free_memory, "workingSetBytes": 4 * GI - free_memory},
        "fs": {"time": _TIME, "availableBytes": free_disk, "capacityBytes": 100 * GI},
    }
    return {
        "signal": signal,
        "summary": {"node": node, "pods": list(statistics)},
        "summaryAfterReclaim": {"node": node},
        "kubeletConfig": {"evictionHard": {"memory.available": "100Mi", "nodefs.available": "10%"}},
    }

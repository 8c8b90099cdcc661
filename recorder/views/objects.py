"""Describes a generated node as Kubernetes does: objects, statistics, metrics and the kubelet's configuration."""

from collections.abc import Container
from typing import Final

from recorder.differential.draw import Object
from recorder.views.machines import Machine, Pod, Thresholds

GRACE_SECONDS: Final = 90
_MI: Final = 2**20
_NODE: Final = "node-1"


def node(machine: Machine, pressures: Container[str]) -> Object:
    """Return the Node, on which some conditions are True."""
    others = {"cpu": "8", "pods": "250", "ephemeral-storage": f"{machine.disk}Mi"}
    names = "MemoryPressure", "DiskPressure", "PIDPressure"
    status = {
        "capacity": others | {"memory": f"{machine.memory}Mi"},
        "allocatable": others | {"memory": f"{machine.allocatable}Mi"},
        "conditions": [{"type": name, "status": str(name in pressures)} for name in names],
    }
    return {"metadata": {"name": _NODE}, "status": status}


def manifest(pod: Pod, *, is_new: bool = False) -> Object:
    """Return a Pod as it runs, or as it is about to be created."""
    of_sidecar = pod.memory_request // 4 if pod.in_sidecar else 0
    app = _container("app", pod.memory_request - of_sidecar, pod.disk_request)
    spec: Object = {"containers": [app], "initContainers": []}
    if pod.priority:
        spec |= {"priority": pod.priority, "priorityClassName": f"priority{pod.priority}"}
    if pod.in_volume:
        spec["volumes"] = [{"name": "data", "emptyDir": {"medium": "Memory"}}]
        spec["initContainers"].append(_container("load") | {"volumeMounts": [{"name": "data", "mountPath": "/data"}]})
    if pod.in_sidecar:
        spec["initContainers"].append(_container("sidecar", of_sidecar) | {"restartPolicy": "Always"})
    if is_new:
        return {"metadata": {"name": pod.name, "namespace": "default"}, "spec": spec}

    status: Object = {"phase": "Running"}
    if pod.crash_state:
        status["containerStatuses"] = [{"name": "app", "state": {pod.crash_state: {}}}]
    return {"metadata": _reference(pod), "spec": spec | {"nodeName": _NODE}, "status": status}


def kubelet_config(thresholds: Thresholds) -> Object:
    """Return a configuration that names all thresholds."""
    shares = {
        "nodefs.available": thresholds.nodefs,
        "imagefs.available": thresholds.imagefs,
        "nodefs.inodesFree": thresholds.inodes,
    }
    config = {"evictionHard": {signal: f"{share}%" for signal, share in shares.items() if share}}
    if thresholds.disk_reclaim:
        config["evictionMinimumReclaim"] = dict.fromkeys(config["evictionHard"], f"{thresholds.disk_reclaim}%")
    if thresholds.memory:
        config["evictionHard"]["memory.available"] = f"{thresholds.memory}Mi"
    if thresholds.memory_reclaim:
        config.setdefault("evictionMinimumReclaim", {})["memory.available"] = f"{thresholds.memory_reclaim}Mi"

    soft = {}
    if thresholds.soft_memory:
        soft["memory.available"] = f"{thresholds.soft_memory}Mi"
    if thresholds.soft_nodefs:
        soft["nodefs.available"] = f"{thresholds.soft_nodefs}%"
    if soft:
        config |= {"evictionSoft": soft, "evictionSoftGracePeriod": dict.fromkeys(soft, f"{GRACE_SECONDS}s")}
    return config


def summary(machine: Machine) -> Object:
    """Return the kubelet's whole summary."""
    memory, disk = memory_summary(machine), disk_summary(machine)
    files = disk["node"]["fs"] | {"inodes": 1_000_000, "inodesFree": 900_000}
    all_pods = {"name": "pods", "memory": _memory(machine.pods_memory, machine.allocatable + machine.thresholds.memory)}
    rest = {"systemContainers": [all_pods], "fs": files, "runtime": {"imageFs": files, "containerFs": files}}
    pods = [of_memory | of_disk for of_memory, of_disk in zip(memory["pods"], disk["pods"], strict=True)]
    return {"node": memory["node"] | rest, "pods": pods}


def summary_after_reclaim(machine: Machine) -> Object:
    """Return the figures of the node once the kubelet has deleted unused images."""
    return {"node": summary(machine.without_unused_images())["node"]}


def memory_summary(machine: Machine) -> Object:
    """Return only the figures of ``memory.available``."""
    pods = [
        {"podRef": _reference(pod), "memory": {"workingSetBytes": _bytes(pod.memory)}} for pod in machine.running_pods
    ]
    return {"node": {"memory": _memory(machine.pods_memory + machine.system_memory, machine.memory)}, "pods": pods}


def disk_summary(machine: Machine) -> Object:
    """Return only the figures of ``nodefs.available``."""
    pods = []
    for pod in machine.running_pods:
        used = {"usedBytes": _bytes(pod.disk)}
        app = {"name": "app", "rootfs": used, "logs": {"usedBytes": 0}}
        pods.append({"podRef": _reference(pod), "containers": [app], "ephemeral-storage": used})
    files = {"availableBytes": _bytes(machine.free_disk), "capacityBytes": _bytes(machine.disk)}
    return {"node": {"fs": files}, "pods": pods}


def metrics(machine: Machine) -> list[Object]:
    """Return what the metrics API has: the memory of the node, and that of running containers."""
    used = machine.pods_memory + machine.system_memory
    items: list[Object] = [{"kind": "NodeMetrics", "metadata": {"name": _NODE}, "usage": {"memory": f"{used}Mi"}}]
    for pod in machine.running_pods:
        usage = {"app": pod.in_app, "sidecar": pod.in_sidecar}
        containers = [{"name": name, "usage": {"memory": f"{size}Mi"}} for name, size in usage.items() if size]
        items.append({"kind": "PodMetrics", "metadata": _reference(pod), "containers": containers})
    return items


def _container(name: str, memory: int = 0, disk: int = 0) -> Object:
    amounts = {"memory": memory, "ephemeral-storage": disk}
    requests = {resource: f"{size}Mi" for resource, size in amounts.items() if size}
    return {"name": name, "image": "app:1", "resources": {"requests": requests}}


def _reference(pod: Pod) -> Object:
    return {"name": pod.name, "namespace": "default", "uid": pod.name}


def _memory(used: float, limit: int) -> Object:
    return {"workingSetBytes": _bytes(used), "availableBytes": _bytes(max(limit - used, 0))}


def _bytes(mebibytes: float) -> int:
    return int(mebibytes * _MI)

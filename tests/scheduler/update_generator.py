"""Generates updates of one workload, on Nodes that have little more room than it needs."""

from dataclasses import dataclass
from random import Random
from typing import Any

SIDECAR, MIRROR, RAISED, LOWERED = "sidecar", "mirror", "raised", "lowered"
"""What admission can do to the Pods: add a container, rewrite the image, or set other requests."""

SIDECAR_REQUESTS = {"cpu": "100m", "memory": "128Mi"}
FIXED_REQUESTS = {RAISED: {"cpu": "600m", "memory": "1200Mi"}, LOWERED: {"cpu": "150m", "memory": "300Mi"}}

_NODE_SIZE = {"cpu": 16_000, "memory": 32_000}
_UNITS = {"cpu": "m", "memory": "Mi"}
_RESTART = {"kubectl.kubernetes.io/restartedAt": "2026-01-01T00:00:00Z"}

_STRATEGIES = [
    *[{}] * 8,
    {"rollingUpdate": {"maxUnavailable": 1}},
    {"rollingUpdate": {"maxUnavailable": 1, "maxSurge": 0}},
    {"rollingUpdate": {"maxUnavailable": 0}},
    {"rollingUpdate": {"maxUnavailable": 0, "maxSurge": "100%"}},
    {"type": "Recreate"},
]


@dataclass
class Update:
    """A workload before and after an edit, which may change nothing. The name is also their namespace."""

    name: str
    admission: str
    nodes: list[Any]
    residents: list[Any]
    old: Any
    new: Any


def generate_updates(seed: int, count: int) -> list[Update]:
    return [_generate(f"update-{seed}-{number}", f"{seed}/{number}") for number in range(count)]


def _generate(name, seed):
    random = Random(seed)  # noqa: S311 - it must be repeatable
    kind = random.choices(["Deployment", "StatefulSet", "DaemonSet"], [14, 2, 4])[0]
    admission = random.choices(["", SIDECAR, MIRROR, RAISED, LOWERED], [10, 4, 2, 1, 1])[0]
    node_count = random.choice([2, 2, 3])

    old_replicas = node_count if kind == "DaemonSet" else random.choice([1, 2, 2, 2, 3, 3, 3, 4, 5])
    new_replicas = old_replicas
    if kind != "DaemonSet":
        new_replicas = max(old_replicas + random.choices([0, 1, -1, -2], [14, 2, 2, 1])[0], 1)

    old_size = {"cpu": random.choice([200, 250, 300, 400, 500]), "memory": random.choice([384, 512, 768, 1024])}
    tight = random.choice([["cpu"], ["memory"], ["cpu", "memory"]])
    edit = random.choices(["requests", "image", "removal", "merger", "restart", "none"], [10, 2, 2, 3, 1, 2])[0]
    factor = random.choice([0.5, 1.25, 1.5, 1.5, 2, 2, 3]) if edit in ("requests", "merger") else 1
    new_size = old_size | {resource: int(old_size[resource] * factor) for resource in tight}

    old_container = _container(old_size) | {"env": [{"name": "DEBUG", "value": "1"}]}
    new_container = old_container | _container(new_size, "app:2" if edit == "image" else "app:1")
    if edit == "removal":
        del new_container["env"]

    old_pod, new_pod = _admitted(old_size, admission), _admitted(new_size, admission)
    old_containers = [old_container]
    if edit == "merger":  # the app takes over the work of a second container
        old_containers.append(_container(old_size) | {"name": "worker"})
        old_pod = {resource: amount + old_size[resource] for resource, amount in old_pod.items()}

    nodes, residents = [], []
    for letter in "abc"[:node_count]:
        used = {}
        for resource in tight:
            needed = max(old_pod[resource] * (old_replicas + 0.7), new_pod[resource] * (new_replicas + 0.7))
            used[resource] = _NODE_SIZE[resource] - int(needed / node_count * random.uniform(0.7, 1.5))
        nodes.append(_node(f"{name}-{letter}"))
        residents.append(_resident(name, letter, used))

    strategy = random.choice(_STRATEGIES)
    old = _workload(name, kind, old_replicas, old_containers, strategy)
    new = _workload(name, kind, new_replicas, [new_container], strategy)
    if edit == "restart":
        new["spec"]["template"]["metadata"]["annotations"] = _RESTART
    return Update(name, admission, nodes, residents, old, new)


def _admitted(size, admission):
    if admission in FIXED_REQUESTS:
        return _to_numbers(FIXED_REQUESTS[admission])
    if admission == SIDECAR:
        return {resource: size[resource] + amount for resource, amount in _to_numbers(SIDECAR_REQUESTS).items()}
    return size


def _to_numbers(requests):
    return {resource: int(amount.removesuffix(_UNITS[resource])) for resource, amount in requests.items()}


def _to_amounts(size):
    return {resource: f"{number}{_UNITS[resource]}" for resource, number in size.items()}


def _container(size, image="app:1"):
    return {"name": "app", "image": image, "resources": {"requests": _to_amounts(size)}}


def _node(name):
    size = _to_amounts(_NODE_SIZE) | {"pods": "110"}
    status = {"capacity": size, "allocatable": size, "conditions": [{"type": "Ready", "status": "True"}]}
    metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}}
    return {"apiVersion": "v1", "kind": "Node", "metadata": metadata, "status": status}


def _resident(namespace, letter, size):
    metadata = {"name": f"other-{letter}", "namespace": namespace}
    spec = {"nodeName": f"{namespace}-{letter}", "containers": [_container(size)]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def _workload(namespace, kind, replicas, containers, strategy):
    template = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": containers}}
    spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template}
    if kind != "DaemonSet":
        spec["replicas"] = replicas
    if kind == "Deployment":
        spec["strategy"] = strategy
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": {"name": "web", "namespace": namespace}, "spec": spec}

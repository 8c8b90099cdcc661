"""Generates cases about a node and the Pods that it runs."""

from collections.abc import Callable, Sequence
from typing import Final

from recorder.differential import kubelets, pod_level, texts, usage
from recorder.differential.amounts import UNUSUAL, size, written
from recorder.differential.draw import Draw, Object
from recorder.differential.nodes import node
from recorder.differential.pods import pod
from recorder.differential.stored import fill_in, status

_PRIORITIES: Final = (0, 0, 0, 1000, -10, 2_000_000_000, 2_000_001_000)
_MAX_PODS: Final = 6
_STORED_AMOUNTS: Final = tuple(amount for amount in UNUSUAL if not str(amount).startswith("-"))

Made = tuple[Object, Sequence[str]]


def _stored(draw: Draw, number: int = 0) -> Object:
    """Return a valid Pod on a node; some have limits on local storage."""
    draw.oddity, draw.stored = 0, True
    one = pod(draw)
    one["metadata"]["name"] = f"{texts.label(draw)[:50]}-{number}"
    if draw.chance(0.15):
        pod_level.add_resources(draw, one["spec"])
    fill_in(draw, one)
    spec = one["spec"]
    for container in (*spec["containers"], *spec.get("initContainers", ())):
        if draw.chance(0.3):
            amount = size(draw, "ephemeral-storage")
            draw.limits["ephemeral-storage"].append(amount)
            for field in ("limits", "requests") if draw.chance(0.5) else ("limits",):
                held = container["resources"].get(field) or {}
                container["resources"][field] = {**held, "ephemeral-storage": written(draw, amount)}
    spec["priority"] = draw.choice(_PRIORITIES)
    if draw.chance(0.05):
        spec["priorityClassName"] = draw.choice(("system-node-critical", "system-cluster-critical"))
    if draw.chance(0.05):
        one["metadata"].setdefault("annotations", {})["kubernetes.io/config.source"] = draw.choice(("file", "api", ""))
    one["status"] = {
        **status(draw, one),
        "phase": draw.choice(("Running", "Running", "Running", "Pending", "Succeeded", "Failed")),
    }
    if draw.chance(0.1):
        _make_unusual(draw, spec)
    return one


def _make_unusual(draw: Draw, spec: Object) -> None:
    """Replace one amount in each resource list by an unusual one."""
    for container in spec["containers"]:
        for held in filter(None, map(container["resources"].get, ("requests", "limits"))):
            held[draw.choice(list(held))] = draw.choice(_STORED_AMOUNTS)


def _cgroups(draw: Draw) -> Made:
    one = _stored(draw)
    given = {"stored": True, "pod": one, "node": node(draw), "kubeletConfig": kubelets.of_cgroups(draw)}
    return given, ("cgroup", "oomScoreAdj", "emptyDirMemorySize", "qosClass", "podRequests", "podLimits")


def _local_storage(draw: Draw) -> Made:
    one = _stored(draw)
    given: Object = {"stored": True, "pod": one, "diskInfo": kubelets.disk_info(draw)}
    given["summary"] = {"node": {"nodeName": "node-1"}, "pods": [usage.of_pod(draw, one)]}
    if draw.chance(0.05):
        given["kubeletConfig"] = {"localStorageCapacityIsolation": draw.chance(0.5)}
    return given, ("localStorageEviction",)


def _ranking(draw: Draw) -> Made:
    pods = _pods(draw)
    given: Object = {"nodePods": pods, "diskInfo": kubelets.disk_info(draw), "signal": draw.choice(kubelets.SIGNALS)}
    given["summary"] = usage.of_node(draw, pods, 0)
    return given, ("ranking", "evicted", "skipped", "rankingTies", "localStorageEvictions", "localStorageEvicted")


def _thresholds(draw: Draw) -> Made:
    draw.oddity *= 2
    return {"nodePods": [], "kubeletConfig": kubelets.of_evictions(draw)}, ("thresholds",)


def _pressure(draw: Draw) -> Made:
    draw.oddity = 0
    given: Object = {"kubeletConfig": kubelets.of_evictions(draw), "diskInfo": kubelets.disk_info(draw)}
    pods = given["nodePods"] = _pods(draw)
    minutes = sorted(draw.sample(range(10), draw.randint(1, 3)))
    given["steps"] = [{"at": f"{at - minutes[0]}m", "summary": usage.of_node(draw, pods, at)} for at in minutes]
    return given, ("steps", "nodeConditions")


def _pods(draw: Draw) -> list[Object]:
    return [_stored(draw, number) for number in range(draw.randint(1, _MAX_PODS))]


KINDS: Final[dict[str, Callable[[Draw], Made]]] = {
    "node cgroups": _cgroups,
    "node storage": _local_storage,
    "node ranking": _ranking,
    "node thresholds": _thresholds,
    "node pressure": _pressure,
}

"""The figures of a kubelet's summary. Those of the plain input stay, except for the sum of a Pod's storage."""

from typing import Final

from recorder.corpus.objects import GI, MI
from recorder.corpus.profiles.realistic.metadata import NAMESPACES, NODE, NOW, earlier
from recorder.corpus.profiles.realistic.specs import containers_of, keeps_running
from recorder.corpus.profiles.realistic.statuses import FINISHED
from recorder.differential.draw import Draw, Object

_STORAGE: Final = "ephemeral-storage"
_INODES: Final = 6_000_000
_TIMES: Final = (NOW, NOW, "2025-11-03T08:59:50Z", "2025-11-03T08:53:00Z")


def fill(summary: Object, pods: list[Object], disks: Object, draw: Draw) -> None:
    """Add the node, all figures of the Pods that have an entry, and entries that belong to none of the Pods."""
    entries, by_uid = summary["pods"], {pod["metadata"]["uid"]: pod for pod in pods}
    measured = {entry["podRef"]["uid"] for entry in entries}
    for uid, pod in by_uid.items():
        if uid not in measured and pod["status"]["phase"] in FINISHED and draw.chance(0.5):
            entries.append({"podRef": {"name": pod["metadata"]["name"], "uid": uid}})
    if draw.chance(0.4):
        entries.append({"podRef": {"name": draw.choice(pods)["metadata"]["name"], "uid": "uid-namesake"}})
    disk, by_name = _disk(100, draw), {pod["metadata"]["name"]: pod for pod in pods}
    for entry in entries:
        reference = entry["podRef"]
        pod = by_name.get(reference["name"], pods[0])
        is_elsewhere = reference["uid"] == "uid-namesake" and draw.chance(0.5)
        reference["namespace"] = draw.choice(NAMESPACES) if is_elsewhere else pod["metadata"]["namespace"]
        _fill_entry(entry, pod, disk, draw)
    draw.shuffle(entries)
    images = _disk(200, draw) if disks.get("hasDedicatedImageFs") else disk
    free = draw.choice((50 * MI, 9 * GI))
    summary["node"] = _processes(64 * GI - free, draw) | {
        "nodeName": NODE,
        "fs": disk,
        "runtime": {"imageFs": images, "containerFs": disk if disks.get("hasDedicatedContainerFs") else images},
        "rlimit": {"time": NOW, "maxpid": 32768, "curproc": draw.choice((9000, 32700))},
        "systemContainers": [{"name": "pods", **_processes(60 * GI - free, draw)}],
    }
    summary["node"]["memory"]["availableBytes"] = free


def _fill_entry(entry: Object, pod: Object, disk: Object, draw: Draw) -> None:
    spec, written = pod["spec"], set(entry)
    working_set = entry.get("memory", {}).get("workingSetBytes", _bytes(draw))
    entry |= _processes(working_set, draw)
    entry["network"] = {"time": NOW, "name": "eth0", "rxBytes": _bytes(draw), "txBytes": _bytes(draw)}
    entry.setdefault("process_stats", {"process_count": draw.randint(1, 900)})
    if draw.chance(0.1):
        stalls = {"total": draw.randint(1, 10**6), **{f"avg{span}": draw.randint(0, 90) for span in (10, 60, 300)}}
        for resource in ("cpu", "memory", "io"):
            entry.setdefault(resource, {"time": NOW})["psi"] = {"full": stalls, "some": stalls}
    _fill_containers(entry, spec, disk, draw)
    claims = [one["name"] for one in spec.get("volumes", ()) if one.keys() & {"persistentVolumeClaim", "ephemeral"}]
    for volume in _listed(entry, "volume", spec.get("volumes", []), draw):
        volume.update(_files(_disk(20, draw) if volume["name"] in claims else disk, draw) | volume)
        if volume["name"] in claims:
            volume["pvcRef"] = {"name": volume["name"], "namespace": entry["podRef"]["namespace"]}
    entry[_STORAGE] = _files(disk, draw) | entry.get(_STORAGE, {})
    if draw.chance(0.2):  # the logs of earlier containers count only here
        entry[_STORAGE]["usedBytes"] += draw.randint(1, 3000) * MI
    for section, figure in (("memory", "workingSetBytes"), ("process_stats", "process_count")):
        if section not in written and draw.chance(0.3):  # not measured yet
            del entry[section][figure]
            if draw.chance(0.5):
                del entry[section]


def _fill_containers(entry: Object, spec: Object, disk: Object, draw: Draw) -> None:
    working_set = entry["memory"]["workingSetBytes"]
    started = [one for one in containers_of(spec) if keeps_running(one, spec) or draw.chance(0.3)]
    containers = _listed(entry, "containers", [*started, *spec.get("ephemeralContainers", ())], draw)
    for container in containers:
        # The Pod is also charged for its volumes in memory, and for containers that have ended.
        container.update(_processes(working_set * draw.randint(5, 100) // 100 // len(containers), draw))
        for section in ("rootfs", "logs"):
            figures = container.pop(section, {})
            if figures.get("usedBytes") or draw.chance(0.5 if figures else 0.9):
                container[section] = _files(disk, draw) | figures


def _listed(entry: Object, field: str, declared: list[Object], draw: Draw) -> list[Object]:
    """Add most of the declared containers or volumes to a list of an entry, at random positions, and return it."""
    found: list[Object] = entry.pop(field, [])
    for one in declared:
        if all(other["name"] != one["name"] for other in found) and draw.chance(0.9):
            found.insert(draw.randint(0, len(found)), {"name": one["name"]})
    if found:
        entry[field] = found
    return found


def _bytes(draw: Draw) -> int:
    return draw.randint(1, draw.choice((10, 100, 300, 1000, 3000))) * MI


def _processes(working_set: int, draw: Draw) -> Object:
    memory = {
        "workingSetBytes": working_set,
        "usageBytes": working_set + _bytes(draw),
        "rssBytes": working_set * draw.randint(1, 16) // 16,
        "availableBytes": _bytes(draw),
        "pageFaults": draw.randint(0, 999) * 100,
        "majorPageFaults": draw.randint(0, 99),
    }
    cpu = {"usageNanoCores": draw.randint(1, 200) * 10**7, "usageCoreNanoSeconds": draw.randint(1, 99) * 10**9}
    swap = {"swapUsageBytes": draw.choice((0, _bytes(draw))), "swapAvailableBytes": GI}
    at = {"time": draw.choice(_TIMES)}
    return {"startTime": earlier(draw), "cpu": at | cpu, "memory": at | memory, "swap": at | swap}


def _disk(size: int, draw: Draw) -> Object:
    """Return a file system of so many Gi, which can be short of bytes or of inodes."""
    free, inodes = size * GI * draw.choice((3, 40)) // 100, _INODES * draw.choice((3, 80)) // 100
    space = {"capacityBytes": size * GI, "availableBytes": free, "usedBytes": size * GI - free}
    return {"time": NOW, **space, "inodes": _INODES, "inodesFree": inodes, "inodesUsed": _INODES - inodes}


def _files(disk: Object, draw: Draw) -> Object:
    return disk | {"time": draw.choice(_TIMES), "usedBytes": _bytes(draw), "inodesUsed": draw.randint(1, 900)}

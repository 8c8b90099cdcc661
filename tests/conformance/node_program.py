"""A program for the profiles local-storage and eviction that knows only what docs/profiles.md says."""

import json
import sys
from decimal import Decimal

STORAGE = "ephemeral-storage"
DECIMAL = {"T": 10**12, "G": 10**9, "M": 10**6, "k": 10**3, "": 1, "m": Decimal("0.001")}
BINARY = {"Ti": 2**40, "Gi": 2**30, "Mi": 2**20, "Ki": 2**10, "": 1, "m": Decimal("0.001")}


def at(value, *path):
    for key in path:
        value = (value or {}).get(key)
    return value


def figure(value, *path):
    return at(value, *path) or 0


def size(terms):
    """An amount is the list of the quantities that add up to it, and is empty if it is absent."""
    return sum(Decimal(one.rstrip("kKMGTi")) * (DECIMAL | BINARY)[one.lstrip("0123456789.")] for one in terms)


def amount(value, *path):
    return [found] if (found := at(value, *path)) else []


def printed(terms):
    if not (number := size(terms)):
        return "0"
    units = BINARY if next(one for one in terms if size([one])).endswith("i") else DECIMAL
    return next(f"{number // unit}{suffix}" for suffix, unit in units.items() if number % unit == 0)


def is_sidecar(container):
    return container.get("restartPolicy") == "Always"


def total(spec, side, resource, *, knows_sidecars=True):
    sidecars, steps = [], []
    for container in spec.get("initContainers", ()):
        own = amount(container, "resources", side, resource)
        if knows_sidecars and is_sidecar(container):
            sidecars += own
        else:
            steps.append(own + sidecars)
    running = [term for one in spec["containers"] for term in amount(one, "resources", side, resource)]
    return max(filter(None, [running + sidecars, *steps]), key=size, default=[])


def with_overhead(terms, spec, resource):
    return terms + amount(spec, "overhead", resource) if size(terms) else terms


def is_protected(pod):
    annotations = pod["metadata"].get("annotations", {})
    is_static = annotations.get("kubernetes.io/config.source", "api") != "api"
    return is_static or "kubernetes.io/config.mirror" in annotations or figure(pod, "spec", "priority") >= 2 * 10**9


def entry_of(pod, given):
    return next((one for one in given["summary"]["pods"] if one["podRef"]["uid"] == pod["metadata"]["uid"]), None)


def excesses(given, minor):
    pod = given["pod"]
    spec, entry = pod["spec"], entry_of(pod, given)
    if not entry or is_protected(pod) or at(given, "kubeletConfig", "localStorageCapacityIsolation") is False:
        return
    measured = {one["name"]: one for one in entry.get("volume", ())}
    for volume in spec.get("volumes", ()):
        if minor >= "1.38" and at(volume, "emptyDir", "medium") == "Memory":
            continue
        limit = amount(volume, "emptyDir", "sizeLimit")
        if 0 < size(limit) < figure(measured, volume["name"], "usedBytes"):
            yield "emptyDir", f'Usage of EmptyDir volume "{volume["name"]}" exceeds the limit "{printed(limit)}". '
    limit = with_overhead(total(spec, "limits", STORAGE), spec, STORAGE)
    if limit and size(limit) < figure(entry, STORAGE, "usedBytes"):
        yield "pod", f"Pod ephemeral local storage usage exceeds the total limit of containers {printed(limit)}. "
    sidecars = filter(is_sidecar, spec.get("initContainers", ())) if minor >= "1.37" else ()
    limited = {one["name"]: one for one in (*spec["containers"], *sidecars)}
    parts = ["logs"] if at(given, "diskInfo", "hasDedicatedImageFs") else ["logs", "rootfs"]
    for container in entry.get("containers", ()):
        name = container["name"]
        limit = amount(limited, name, "resources", "limits", STORAGE)
        if 0 < size(limit) < sum(figure(container, part, "usedBytes") for part in parts):
            yield "container", f'Container {name} exceeded its local ephemeral storage limit "{printed(limit)}". '


def is_local(volume):
    if "emptyDir" in volume:
        return not volume["emptyDir"].get("medium")
    return "hostPath" in volume or "configMap" in volume or "gitRepo" in volume


def on_disk(spec, entry, disks, file_system, field):
    local = {one["name"] for one in spec.get("volumes", ()) if is_local(one)}
    volumes = sum(figure(one, field) for one in entry.get("volume", ()) if one["name"] in local)
    logs, layers = (sum(figure(one, part, field) for one in entry.get("containers", ())) for part in ("logs", "rootfs"))
    if at(disks, "hasDedicatedContainerFs"):
        return 0 if file_system == "imagefs" else volumes + logs + layers
    if at(disks, "hasDedicatedImageFs"):
        return volumes + logs if file_system == "nodefs" else layers
    return volumes + logs + layers


def rank(pod, given, minor):
    spec, entry, priority = pod["spec"], entry_of(pod, given), figure(pod, "spec", "priority")
    source, measure = given["signal"].split(".")
    if source == "pid":
        return priority, bool(entry), -figure(entry, "process_stats", "process_count")
    if not entry:
        return False, False, priority, 0
    if source.endswith("fs"):
        field = "usedBytes" if measure == "available" else "inodesUsed"
        resource, usage = STORAGE, on_disk(spec, entry, given.get("diskInfo"), source, field)
    else:
        resource, usage = "memory", figure(entry, "memory", "workingSetBytes")
    terms = amount(spec, "resources", "requests", resource)
    if minor < "1.34" or not (terms if minor >= "1.38" else any(spec.get("resources", {}).values())):
        terms = total(spec, "requests", resource, knows_sidecars=minor >= "1.34")
    request = size(with_overhead(terms, spec, resource))
    return True, usage <= (request if measure == "available" else 0), priority, request - usage


def answer(given, minor):
    if "pod" in given:
        cause, message = next(excesses(given, minor), ("", ""))
        return {"localStorageEviction": {"evict": bool(cause), "cause": cause, "message": message}}
    pods = [pod for pod in given["nodePods"] if at(pod, "status", "phase") not in ("Succeeded", "Failed")]
    pods.sort(key=lambda pod: rank(pod, given, minor))
    evicted = next((pod["metadata"]["name"] for pod in pods if not is_protected(pod)), "")
    return {"ranking": [pod["metadata"]["name"] for pod in pods], "evicted": evicted}


if __name__ == "__main__":
    for case in map(json.loads, sys.stdin):
        sys.stdout.write(json.dumps({"id": case["id"], "expect": answer(case["input"], case["kubernetes"])}) + "\n")
        sys.stdout.flush()

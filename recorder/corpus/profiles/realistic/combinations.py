"""Random plain inputs that combine what the written ones show one at a time."""

import re
from typing import Final

from recorder.corpus.objects import MI, usage
from recorder.corpus.profiles.limit_range import CLAIM, claim, drawn_item, under
from recorder.corpus.profiles.pods import Ladders, drawn_resources, pod_of, resources
from recorder.corpus.profiles.realistic.specs import AMOUNTS, containers_of, keeps_running
from recorder.corpus.profiles.requests import POD_LADDERS, of_cluster
from recorder.differential.draw import Draw, Object
from recorder.differential.kubelets import SIGNALS

_STORAGE: Final = "ephemeral-storage"
# The amounts of a list are of one kind, because docs/profiles.md does not fix the order of the terms of a total.
_BINARY: Final = {"0": 0, "102400Ki": 100 * MI, "0.25Gi": 256 * MI, "1024Mi": 1024 * MI, "5Gi": 5120 * MI}
_DECIMAL: Final = {"0": 0, "100000k": 10**8, "0.25G": 25 * 10**7, "1000000000": 10**9, "5G": 5 * 10**9}
_SIZES: Final = ("500M", "1G", "1Gi", "1536Mi", "20Gi", "1T", "1Ti")
_SPELLINGS: Final = {"cpu": ("0.5", "500m"), "memory": ("3Gi", "3072Mi", "3221225472")}
_ROOMY: Final = "cpu=12 memory=20Gi / cpu=30 memory=40Gi"


def limit_range(draw: Draw) -> Object:
    """Return a Pod or a claim under up to three LimitRanges."""
    is_pod_level = draw.chance(0.15)
    ladders = {"cpu": ("0", *AMOUNTS["cpu"]), "memory": list(draw.choice((_BINARY, _DECIMAL)))}
    if not is_pod_level:  # the profile does not say what replaces a total that `spec.resources` lacks
        ladders[_STORAGE] = AMOUNTS[_STORAGE]
    ranges = []
    for _ in range(draw.randint(1, 3)):
        bounded = dict(draw.sample(list(ladders.items()), draw.randint(1, 2)))
        items = [drawn_item(draw, kind, bounded) for kind in draw.sample(("Container", "Pod"), draw.randint(1, 2))]
        if draw.chance(0.5):
            sizes = [{"storage": size} for size in sorted(draw.sample(_SIZES, 2), key=_SIZES.index)]
            bounds = list(zip(("min", "max"), sizes, strict=True))
            items.append({"type": CLAIM, **dict(draw.sample(bounds, draw.randint(1, 2)))})
        ranges.append(items)
    if draw.chance(0.15):
        return under(claim(draw.choice(_SIZES)), *ranges)
    spec: Object = {"resources": resources(_ROOMY)} if is_pod_level else {}
    containers = _containers(draw, ladders, draw.choice((0.2, 0.7, 1)))
    if draw.chance(0.4):  # the messages of these bounds show the totals
        bound, amount = draw.choice((("min", "1T"), ("max", "1"), ("max", "0"), ("maxLimitRequestRatio", "1")))
        ranges[0] = [{"type": "Pod", bound: dict.fromkeys(ladders, amount)}]
    elif draw.chance(0.3):  # requests and limits change places
        containers = [re.sub(r"([^:]*)/(.*)", r"\2/\1", text) for text in containers]
    return under(pod_of(*containers, **spec), *ranges)


def qos(draw: Draw) -> Object:
    """Return a Pod that is Guaranteed or BestEffort, or nearly so."""
    subject = pod_of(*_containers(draw, _SPELLINGS, draw.choice((0, 1, 1))))
    holders = containers_of(subject["spec"])
    if draw.chance(0.4):
        running = sum(keeps_running(one, subject["spec"]) for one in holders)
        total = f"cpu={500 * running}m memory={3 * running}Gi"
        subject["spec"]["resources"] = resources(draw.choice((total, f"/ {total}", f"{total} / {total}")))
        holders.append(subject["spec"])
    if draw.chance(0.6):
        amounts = draw.choice(holders).setdefault("resources", {}).setdefault(draw.choice(("requests", "limits")), {})
        resource, near = draw.choice((("cpu", ("499m", "501m")), ("memory", ("3221225471", "3221225473"))))
        amounts[resource] = draw.choice(("0", *near))
        if draw.chance(0.3):
            del amounts[resource]
    return {"pod": subject}


def local_storage(draw: Draw) -> Object:
    """Return a Pod whose containers and volumes each use about their limit, or little."""
    sizes = draw.choice((_BINARY, _DECIMAL))

    def near(limit: str, share: float) -> int:
        size = sizes.get(limit) or 200 * MI
        return draw.choice((size, size + 1, size * 5 // 4)) if draw.chance(share) else size // 16

    volumes: list[Object] = [
        {"name": name, "emptyDir": {"sizeLimit": draw.choice(list(sizes)), **draw.choice(({}, {"medium": "Memory"}))}}
        for name in draw.some(("scratch", "tmp", "build"), 3)
    ]
    spec: Object = {"resources": resources(_ROOMY)} if draw.chance(0.25) else {}
    written = _containers(draw, {_STORAGE: list(sizes)}, 0.8)
    if draw.chance(0.6):  # the Pod then stays within its total, so its containers are checked
        written.append(f"init: / {_STORAGE}=1Ti")
    subject = pod_of(*written, volumes=volumes, **spec)
    containers, layers, logs = containers_of(subject["spec"]), {}, {}
    for container in draw.sample(containers, len(containers)):
        name, used = container["name"], near(container.get("resources", {}).get("limits", {}).get(_STORAGE, ""), 0.7)
        logs[name] = used * draw.randint(0, 2) // 2
        layers[name] = used - logs[name]
    in_volumes = {one["name"]: near(one["emptyDir"]["sizeLimit"], 0.25) for one in reversed(volumes)}
    entry = usage(layers=layers, logs=logs, volumes=in_volumes)
    entry[_STORAGE]["usedBytes"] -= sum(in_volumes[one["name"]] for one in volumes if "medium" in one["emptyDir"])
    return {"pod": subject, "summary": {"pods": [entry]}}


def eviction(draw: Draw) -> Object:
    """Return Pods whose usage is still to be filled in; for memory, two more differ by a single byte."""
    ladders = {"memory": ("0", "50M", *AMOUNTS["memory"][:5]), _STORAGE: ("0", "50M", *AMOUNTS[_STORAGE][:4])}
    pods = []
    for name in draw.sample(("api", "batch", "db", "dns", "queue", "web"), 4):
        spec: Object = {}
        if draw.chance(0.3):
            spec["resources"] = resources(draw.choice(("cpu=30 / cpu=30", "memory=1G / memory=2G", "memory=1Gi")))
        pods.append(pod_of(*_containers(draw, ladders, 0.6, most=2), name=name, **spec))
    entries = [{"podRef": dict(pod["metadata"])} for pod in pods if draw.chance(0.9)]
    for entry in entries[1:]:  # or else all would tie, and no input about processes would be ordinary
        entry["process_stats"] = {"process_count": draw.randint(1, 900)}
    signal = draw.choice((*["memory.available", "nodefs.available", "pid.available"] * 3, *sorted(SIGNALS)))
    if draw.chance(0.2):  # priorities that are close together, or further apart than 32 bits hold
        for pod, priority in zip(pods, (-2_000_000_000, 1_000_000_000, 2_000_000_000, 2_000_001_000), strict=True):
            pod["spec"]["priority"] = priority
    for extra in range(2 if signal.endswith("emory.available") else 0):
        pods.append(pod_of("memory=5Gi", name=f"replica-{extra}", priority=0))
        entries.append(usage(f"replica-{extra}", memory=5121 * MI + extra))
    return {"signal": signal, "nodePods": pods, "summary": {"pods": entries}}


def requests(draw: Draw) -> Object:
    """Return a Pod with up to seven containers, still without its defaults."""
    ladders = {"cpu": ("0", *AMOUNTS["cpu"]), "memory": list(draw.choice((_BINARY, _DECIMAL)))}
    spec: Object = {"resources": resources(drawn_resources(draw, POD_LADDERS, 0.6))} if draw.chance(0.3) else {}
    return of_cluster(pod_of(*_containers(draw, ladders, 0.7), **spec))


def _containers(draw: Draw, ladders: Ladders, share: float, most: int = 3) -> list[str]:
    roles = [*[""] * draw.randint(1, most), *draw.choices(("init:", "sidecar:"), k=draw.randint(0, most + 1))]
    if draw.chance(0.2):  # the init container often decides the total
        roles = ["", "sidecar:", "sidecar:", "init:"]
    return [role + drawn_resources(draw, ladders, share) for role in roles]

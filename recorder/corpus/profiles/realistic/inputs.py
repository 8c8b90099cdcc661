"""The step that makes a plain input of any profile realistic."""

import json
from collections.abc import Collection
from typing import Final

from recorder.chain import Kubernetes
from recorder.corpus.profiles.realistic import margins, metadata, specs, statuses, summaries
from recorder.corpus.profiles.requests import with_defaults
from recorder.differential.draw import Draw, Object

_PLAIN_NAMES: Final = ("app", "log", "cache", *(f"{role}-{n}" for role in ("init", "sidecar") for n in range(1, 5)))
_NAMES: Final = (
    *("app", "main", "server", "istio-proxy", "istio-init", "linkerd-proxy", "sidecar", "init", "pause"),
    *("fluent-bit", "vault-agent", "worker-2", "worker-10"),
)
_EARLIER_ANNOTATION: Final = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu request for container old"}


def realistic(plain: Object, resources: Collection[str], draw: Draw, kubernetes: Kubernetes, minor: str) -> Object:
    """Return a filled copy of an input. Its containers can gain those of ``resources`` that it does not mention."""
    text, names = json.dumps(plain), dict(zip(_PLAIN_NAMES, draw.sample(_NAMES, len(_PLAIN_NAMES)), strict=True))
    given: Object = json.loads(
        text, object_hook=lambda one: one | {"name": names[one["name"]]} if one.get("name") in names else one
    )
    manifests = json.dumps(plain | {"summary": None})
    unused = [resource for resource in resources if f'"{resource}"' not in manifests]
    pods = [given["pod"]] if "pod" in given else given.get("nodePods", [])
    for pod in pods:
        metadata.fill_pod(pod["metadata"], draw)
        specs.fill(pod, unused, draw, minor)
    if "summary" in given:
        _on_node(given, pods, draw, kubernetes)
    elif given.get("stored"):
        _in_cluster(given, draw, kubernetes)
    else:
        _at_admission(given, draw, kubernetes)
    return given


def _in_cluster(given: Object, draw: Draw, kubernetes: Kubernetes) -> None:
    """Give a stored Pod a status that changes no sum: a resize would, and a finished Pod holds nothing."""
    given.update(with_defaults(kubernetes, given))
    pod = given["pod"]
    specs.schedule(pod, draw)
    metadata.store(pod["metadata"], draw)
    pod["status"] = {"phase": draw.choice(("Running", "Running", "Running", "Pending"))}
    statuses.fill(pod, kubernetes(given, "qosClass")["qosClass"], draw, may_resize=False)


def _at_admission(given: Object, draw: Draw, kubernetes: Kubernetes) -> None:
    subject, ranges = given.get("pod") or given["persistentVolumeClaim"], given.get("limitRanges", [])
    if "pod" not in given:
        _fill_claim(subject, ranges, draw)
    elif draw.chance(0.5):  # a manifest that was exported and then edited
        # The facet `qosClass` prefers the class in a status, so that one is right.
        statuses.fill(subject, kubernetes({"pod": subject}, "qosClass")["qosClass"], draw, is_stale=True)
    elif draw.chance(0.5):
        subject["metadata"].pop("uid", None)
        del subject["metadata"]["creationTimestamp"]
    names = draw.sample(("bounds", "default", "limits", "mem-limit-range", "team"), len(ranges))
    for limit_range, name in zip(ranges, names, strict=True):
        metadata.fill(limit_range["metadata"], draw)
        metadata.store(limit_range["metadata"], draw)
        limit_range["metadata"] |= {"name": name, "namespace": subject["metadata"]["namespace"]}
        draw.shuffle(limit_range["spec"]["limits"])
    # The profile does not say what becomes of an earlier annotation unless it is replaced.
    if "status" in subject and kubernetes(given, "admission")["admission"].get("annotation"):
        subject["metadata"].setdefault("annotations", {}).update(_EARLIER_ANNOTATION)


def _fill_claim(claim: Object, ranges: list[Object], draw: Draw) -> None:
    metadata.fill(claim["metadata"], draw)
    claim["spec"] |= {
        "accessModes": [draw.choice(("ReadWriteOnce", "ReadWriteMany", "ReadOnlyMany", "ReadWriteOncePod"))],
        "storageClassName": draw.choice(("", "standard", "local-path")),
        "volumeMode": draw.choice(("Filesystem", "Block")),
    }
    items = [item for one in ranges for item in one["spec"]["limits"] if item["type"] == claim["kind"]]
    if len(items) == 1 and draw.chance(0.5):  # within the bounds, unlike many requests
        claim["spec"]["resources"]["limits"] = items[0].get("max", {"storage": "2Ti"})
    if draw.chance(0.3):
        claim["spec"]["dataSource"] = {"kind": "PersistentVolumeClaim", "name": "original"}
    if draw.chance(0.5):
        size = {"storage": draw.choice(("1Mi", "3Gi", "2Ti"))}
        claim["spec"]["volumeName"] = "pv-1"
        claim["status"] = {"phase": "Bound", "capacity": size, "allocatedResources": size}


def _on_node(given: Object, pods: list[Object], draw: Draw, kubernetes: Kubernetes) -> None:
    for pod in pods:
        specs.schedule(pod, draw)
        phases = ("Running",) if "pod" in given else (*["Running"] * 8, "Pending", "Unknown")
        phase = pod.setdefault("status", {"phase": draw.choice(phases)})["phase"]
        # A real kubelet still ranks a finished Pod while it terminates, but the recorder does not.
        if phase not in statuses.FINISHED:
            metadata.store(pod["metadata"], draw)
        statuses.fill(pod, kubernetes({"pod": pod, "stored": True}, "qosClass")["qosClass"], draw)
    draw.shuffle(pods)
    if "diskInfo" in given or draw.chance(0.6):
        dedicated = draw.choice((0, 0, 1, 2))
        given.setdefault("diskInfo", {"hasDedicatedImageFs": dedicated > 0, "hasDedicatedContainerFs": dedicated > 1})
    if draw.chance(0.5):
        given["kubeletConfig"] = _kubelet_config(draw) | given.get("kubeletConfig", {})
    summaries.fill(given["summary"], pods, given.get("diskInfo", {}), draw)
    if "pod" in given:
        margins.narrow_local_storage(given, draw, kubernetes)
    else:
        margins.narrow_ranking(given, kubernetes)


def _kubelet_config(draw: Draw) -> Object:
    settings = {
        "localStorageCapacityIsolation": True,
        "evictionHard": {"memory.available": "100Mi", "nodefs.available": "10%"},
        "kubeReserved": {"memory": "1Gi", "ephemeral-storage": "1Gi"},
        "containerLogMaxSize": "10Mi",
        "containerLogMaxFiles": 5,
        "failSwapOn": False,
    }
    return {name: value for name, value in settings.items() if draw.chance(0.5)}

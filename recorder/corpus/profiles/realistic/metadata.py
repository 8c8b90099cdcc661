"""Namespaces, labels, annotations, owners and times."""

from typing import Final

from recorder.differential.draw import Draw, Object

NODE: Final = "node-1"
NOW: Final = "2025-11-03T09:00:00Z"
SOURCE: Final = "kubernetes.io/config.source"
MIRROR: Final = "kubernetes.io/config.mirror"
NAMESPACES: Final = ("shop", "default", "kube-system", "kube-system", "kube-public", "monitoring", "openshift-dns")

_LABELS: Final = {
    "app": "shop",
    "app.kubernetes.io/name": "shop",
    "app.kubernetes.io/managed-by": "Helm",
    "k8s-app": "kube-dns",
    "kubernetes.io/cluster-service": "true",
    "pod-template-hash": "5d8f7c9b6",
    "tier": "control-plane",
}
_ANNOTATIONS: Final = {
    "cluster-autoscaler.kubernetes.io/safe-to-evict": "false",
    "controller.kubernetes.io/pod-deletion-cost": "1000",
    "karpenter.sh/do-not-disrupt": "true",
    "kubernetes.io/config.seen": NOW,
    "scheduler.alpha.kubernetes.io/critical-pod": "",
    "sidecar.istio.io/proxyMemory": "3Gi",
}
_OWNERS: Final = {"ReplicaSet": "apps/v1", "StatefulSet": "apps/v1", "DaemonSet": "apps/v1", "Job": "batch/v1"}
_STATIC: Final = ({SOURCE: "file", MIRROR: "0a1b2c"}, {SOURCE: "http"}, {MIRROR: ""}, {MIRROR: "0a1b2c", SOURCE: "api"})


def earlier(draw: Draw) -> str:
    """Return a time between seconds and weeks ago."""
    if draw.chance(0.2):
        return f"2025-11-03T08:59:{draw.randint(10, 40)}Z"
    return f"2025-10-{draw.randint(10, 31)}T{draw.randint(10, 23)}:00:00Z"


def fill(metadata: Object, draw: Draw) -> None:
    """Add what any object has."""
    if metadata["namespace"] == "shop":
        metadata["namespace"] = draw.choice(NAMESPACES)
    metadata["creationTimestamp"] = earlier(draw)
    if labels := draw.some(list(_LABELS.items()), 3):
        metadata["labels"] = dict(labels)


def fill_pod(metadata: Object, draw: Draw) -> None:
    """Add what a Pod has; a few become static Pods."""
    fill(metadata, draw)
    if is_static(metadata) or draw.chance(0.08):
        metadata["annotations"] = draw.choice(_STATIC)
    origin = draw.choice(({}, {SOURCE: "api"}))
    if annotations := dict(draw.some(list(_ANNOTATIONS.items()), 2)) | metadata.get("annotations", origin):
        metadata["annotations"] = annotations
    if is_static(metadata) or draw.chance(0.08):
        owner = {"apiVersion": "v1", "kind": "Node", "name": NODE}
    elif draw.chance(0.8):
        kind = draw.choice(list(_OWNERS))
        owner = {"apiVersion": _OWNERS[kind], "kind": kind, "name": "shop"}
        metadata["generateName"] = "shop-"
    else:
        return
    metadata.setdefault("ownerReferences", [owner | {"uid": "uid-owner", "controller": True}])


def is_static(metadata: Object) -> bool:
    """Whether a Pod is a static one, or its mirror."""
    annotations = metadata.get("annotations", {})
    return MIRROR in annotations or annotations.get(SOURCE, "api") != "api"


def store(metadata: Object, draw: Draw) -> None:
    """Add what a stored object has; some are being deleted."""
    metadata |= {"resourceVersion": str(draw.randint(1000, 9999)), "generation": draw.randint(1, 3)}
    if draw.chance(0.3):
        metadata["finalizers"] = ["example.com/cleanup"]
        if draw.chance(0.5):
            metadata |= {"deletionTimestamp": "2025-11-03T09:00:20Z", "deletionGracePeriodSeconds": 30}

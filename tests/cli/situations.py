"""Objects whose outcome depends on a class. cluster/test_classes.py checks the outcomes with a real API server."""

from typing import NamedTuple


class Situation(NamedTuple):
    around: list
    subject: dict
    outcome: str


def manifest(version, kind, name, metadata=None, **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, **(metadata or {})}, **fields}


def in_shop(kind, name, spec, version="v1", **fields):
    return manifest(version, kind, name, {"namespace": "shop"}, spec=spec, **fields)


def quota(hard, **spec):
    status = {"hard": hard, "used": dict.fromkeys(hard, "0")}
    return in_shop("ResourceQuota", "budget", {"hard": hard, **spec}, status=status)


def pod(cpu, **spec):
    container = {"name": "app", "image": "app:1", "resources": {"requests": {"cpu": cpu}}}
    return in_shop("Pod", "web", {"containers": [container], **spec})


def claim(**spec):
    size = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "8Gi"}}}
    return in_shop("PersistentVolumeClaim", "web", size | spec)


def workload(subject, replicas=1):
    """A StatefulSet that creates such a Pod or claim."""
    is_pod, labels = subject["kind"] == "Pod", {"app": "web"}
    spec = {
        "replicas": replicas,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": (subject if is_pod else pod("1"))["spec"]},
        "volumeClaimTemplates": [] if is_pod else [subject],
    }
    return in_shop("StatefulSet", "web", spec, "apps/v1")


DEFAULT = {"annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
CLASSES = [
    manifest("node.k8s.io/v1", "RuntimeClass", "kata", handler="kata", overhead={"podFixed": {"cpu": "250m"}}),
    manifest("scheduling.k8s.io/v1", "PriorityClass", "usual", value=10, globalDefault=True),
    manifest("scheduling.k8s.io/v1", "PriorityClass", "spare", value=1),
    manifest("storage.k8s.io/v1", "StorageClass", "fast", DEFAULT, provisioner="example.com/disk"),
    manifest("storage.k8s.io/v1", "StorageClass", "cheap", provisioner="example.com/disk"),
]
SCOPE = {"matchExpressions": [{"scopeName": "PriorityClass", "operator": "In", "values": ["usual"]}]}
CPU = [*CLASSES, quota({"requests.cpu": "1"})]
USUAL = [*CLASSES, quota({"requests.cpu": "1"}, scopeSelector=SCOPE)]
FAST = [*CLASSES, quota({"fast.storageclass.storage.k8s.io/requests.storage": "5Gi"})]

SITUATIONS = {
    "quota": Situation(CPU, pod("2"), "rejected"),
    "overhead": Situation(CPU, pod("900m", runtimeClassName="kata"), "rejected"),
    "overhead-fits": Situation(CPU, pod("750m", runtimeClassName="kata"), "admitted"),
    "default-priority": Situation(USUAL, pod("2"), "rejected"),
    "empty-priority": Situation(USUAL, pod("2", priorityClassName=""), "rejected"),
    "other-priority": Situation(USUAL, pod("2", priorityClassName="spare"), "admitted"),
    "default-storage": Situation(FAST, claim(), "rejected"),
    "empty-storage": Situation(FAST, claim(storageClassName=""), "admitted"),
    "other-storage": Situation(FAST, claim(storageClassName="cheap"), "admitted"),
}

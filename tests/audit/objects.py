"""The objects that several tests of audits use."""

import json

from podlaw.manifests.json_path import changed
from tests.builders import container, limit_range, pod

BOUNDS = limit_range(max={"memory": "1Gi"}, default={"memory": "256Mi"})
LARGE = container(requests={"memory": "64Mi"}, limits={"memory": "8Gi"})
DEFAULTED = {"kubernetes.io/limit-ranger": f"LimitRanger plugin set: memory limit for container {LARGE['name']}"}
ORDERS = limit_range("a", default={"cpu": "500m"}), limit_range("b", default={"cpu": "100m"})
NEEDS_300M = pod(container(requests={"cpu": "300m"}))
ANNOTATED_POD = changed(pod(LARGE), ("metadata", "annotations"), DEFAULTED)


def save(file, *objects):
    file.parent.mkdir(exist_ok=True)
    file.write_text("\n---\n".join(map(json.dumps, objects)))
    return file


def stored(value):
    return changed(value, ("metadata", "uid"), "1")


def replica(number, *containers, **spec):
    """Return a running Pod with an annotation of its own, as network plugins write them."""
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "2", "controller": True}
    metadata = {"name": f"web-{number}", "generateName": "web-", "namespace": "shop", "uid": "1"}
    metadata |= {"ownerReferences": [owner], "annotations": {"example.com/ip": f"10.0.0.{number}"}}
    value = pod(*containers)
    return value | {"metadata": metadata, "spec": value["spec"] | spec}

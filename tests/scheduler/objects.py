"""Creates and lists the objects of situations that share a control plane.

A label on their Nodes and a selector in their Pods keep them apart, and are left out of the lists.
"""

from collections import defaultdict
from copy import deepcopy
from http import HTTPStatus

from tests.cluster.control_plane import ControlPlane
from tests.scheduler.generator import pod_spec

LABEL = "situation"


def confine(manifest):
    """Return a Pod or workload that selects only the Nodes of its situation."""
    confined = deepcopy(manifest)
    pod_spec(confined).setdefault("nodeSelector", {})[LABEL] = manifest["metadata"]["namespace"]
    return confined


def list_by_situation(cluster, api_version, kind):
    by_situation = defaultdict(list)
    for item in cluster.items(collection(api_version, kind)):
        del item["metadata"]["managedFields"]
        # A ControllerRevision has its workload in `data`.
        labels = item["metadata"]["labels"] if kind == "Node" else pod_spec(item.get("data", item))["nodeSelector"]
        by_situation[labels.pop(LABEL)].append({"apiVersion": api_version, "kind": kind, **item})
    return by_situation


def create(cluster, manifest):
    path = collection(manifest["apiVersion"], manifest["kind"], manifest["metadata"].get("namespace"))
    call(cluster, "POST", path, manifest)


def collection(api_version, kind, namespace=None):
    group = "/api/v1" if api_version == "v1" else f"/apis/{api_version}"
    scope = f"/namespaces/{namespace}" if namespace else ""
    plural = kind.lower() + ("es" if kind.endswith("s") else "s")
    return f"{group}{scope}/{plural}"


def call(cluster: ControlPlane, method, path, body=None):
    status, answer = cluster.call(method, path, body)
    assert HTTPStatus.OK <= status < HTTPStatus.MULTIPLE_CHOICES, answer

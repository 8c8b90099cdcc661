"""Records whether real controllers and a real scheduler finish updates.

An update counts as stuck only in a state that time cannot change: its controllers have seen everything, and no Node has
room for its pending Pods. So a slow machine only takes longer.
"""

import json
import time
from collections import Counter
from collections.abc import Callable, Sequence
from copy import deepcopy
from pathlib import Path
from typing import Any, NamedTuple

from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import at
from tests.cluster.control_plane import control_plane
from tests.scheduler.objects import LABEL, call, collection, confine, create, list_by_situation
from tests.scheduler.update_generator import FIXED_REQUESTS, MIRROR, SIDECAR, SIDECAR_REQUESTS, Update
from tests.serving import wait_until

FINISHED, STUCK = "finished", "stuck"

_PER_CONTROL_PLANE = 80
_ADMISSION = "admissionregistration.k8s.io/v1beta1"
_FLAGS = "--feature-gates=MutatingAdmissionPolicy=true", f"--runtime-config={_ADMISSION}=true"
_WORKLOADS = ("Deployment", "StatefulSet", "DaemonSet")

_CHANGED_CONTAINERS = {
    SIDECAR: ("proxy", "image: 'proxy:1'", SIDECAR_REQUESTS),
    MIRROR: ("app", "image: 'mirror.example/' + object.spec.containers[0].image", None),
    **{name: ("app", None, requests) for name, requests in FIXED_REQUESTS.items()},
}
"""The name, image and requests of the container that each kind of admission adds or changes."""


class UpdateRecording(NamedTuple):
    """The objects before an update as the API server lists them, the ``new`` manifest, and how its update ended."""

    name: str
    admission: str
    nodes: list[Any]
    pods: list[Any]
    revisions: list[Any]
    """The ReplicaSets or ControllerRevisions."""
    new: Any
    end: str


def record_updates(
    updates: Sequence[Update], folder: Path, revise: Callable[[UpdateRecording], Any] = lambda _: None
) -> list[UpdateRecording]:
    """Run updates on new control planes. Those whose old Pods do not all find room are left out.

    ``revise`` may return a manifest to apply once an update has ended. The recording then has that one, and its end.
    """
    recordings = []
    for start in range(0, len(updates), _PER_CONTROL_PLANE):
        own_folder = folder / f"updates-from-{start}"
        own_folder.mkdir()
        with control_plane(own_folder, *_FLAGS, scheduler=True, has_kubelet=True) as cluster:
            recordings += _record_together(cluster, updates[start : start + _PER_CONTROL_PLANE], revise)
    return recordings


def _record_together(cluster, updates, revise):
    for name in _CHANGED_CONTAINERS:
        _install_admission(cluster, name)
    for update in updates:
        _set_up(cluster, update)
    for update in updates:
        create(cluster, confine(update.old))

    starts = _run_to_the_end(cluster, updates)
    healthy = [update for update in updates if starts[update.name] == FINISHED]
    admissions = {update.name: update.admission for update in healthy}
    nodes, pods = list_by_situation(cluster, "v1", "Node"), list_by_situation(cluster, "v1", "Pod")
    revisions = list_by_situation(cluster, "apps/v1", "ReplicaSet")
    revisions |= list_by_situation(cluster, "apps/v1", "ControllerRevision")

    def apply(manifests):
        for name, manifest in manifests.items():
            call(cluster, "PUT", collection("apps/v1", manifest["kind"], name) + "/web", confine(manifest))
        ends = _run_to_the_end(cluster, [update for update in healthy if update.name in manifests])
        return {
            name: UpdateRecording(
                name, admissions[name], nodes[name], pods[name], revisions[name], manifests[name], end
            )
            for name, end in ends.items()
        }

    recordings = apply({update.name: update.new for update in healthy})
    revised = {name: manifest for name, recording in recordings.items() if (manifest := revise(recording))}
    recordings |= apply(revised)
    return [recordings[update.name] for update in healthy]


def _install_admission(cluster, name):
    """Let the API server change the Pods of the workloads in namespaces with a label, and wait until it does."""
    container, image, requests = _CHANGED_CONTAINERS[name]
    resources = requests and f"resources: Object.spec.containers.resources{{requests: {json.dumps(requests)}}}"
    fields = ", ".join(filter(None, [f"name: '{container}'", image, resources]))
    patch = f"Object{{spec: Object.spec{{containers: [Object.spec.containers{{{fields}}}]}}}}"
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    selectors = {
        "namespaceSelector": {"matchLabels": {"admission": name}},
        "objectSelector": {"matchLabels": {"app": "web"}},
    }
    policy = {
        "matchConstraints": {"resourceRules": [rule], **selectors},
        "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": patch}}],
        "reinvocationPolicy": "Never",
    }
    for plural, spec in (("policies", policy), ("policybindings", {"policyName": name})):
        call(
            cluster, "POST", f"/apis/{_ADMISSION}/mutatingadmission{plural}", {"metadata": {"name": name}, "spec": spec}
        )

    _create_namespace(cluster, name, admission=name)
    probe = {
        "metadata": {"name": "web", "labels": {"app": "web"}},
        "spec": {"containers": [{"name": "app", "image": "a"}]},
    }

    def is_changed():
        _, stored = cluster.call("POST", f"/api/v1/namespaces/{name}/pods?dryRun=All", probe)
        containers = at(stored, ("spec", "containers")) or []
        return any(one["image"] != "a" or one["resources"] for one in containers)

    wait_until(is_changed)


def _create_namespace(cluster, name, **labels):
    create(cluster, {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}})


def _set_up(cluster, update):
    _create_namespace(cluster, update.name, admission=update.admission)
    for node in deepcopy(update.nodes):
        node["metadata"]["labels"][LABEL] = update.name
        create(cluster, node)
    for pod in update.residents:
        create(cluster, confine(pod))


def _run_to_the_end(cluster, updates):
    """Stand in for the kubelets until each workload has finished or is stuck, and return which."""
    ends = {}

    def have_all_ended():
        time.sleep(1)  # listing all objects without a pause would starve the control plane
        # Owners are listed before what they create, so that no step of theirs is missed.
        workloads = {}
        for kind in _WORKLOADS:
            workloads |= list_by_situation(cluster, "apps/v1", kind)
        replica_sets = list_by_situation(cluster, "apps/v1", "ReplicaSet")
        pods = list_by_situation(cluster, "v1", "Pod")

        for update in updates:
            name = update.name
            if name in ends or _act_as_kubelet(cluster, pods[name]):
                continue
            if end := _find_end(*workloads[name], replica_sets[name], pods[name], update.nodes):
                ends[name] = end
        return len(ends) == len(updates)

    wait_until(have_all_ended)
    return ends


def _act_as_kubelet(cluster, pods):
    """Start the bound Pods and remove those that are being deleted. Return whether there were any."""
    starting = [pod for pod in pods if _node_of(pod) and pod["status"]["phase"] == "Pending"]
    stopping = [pod for pod in pods if "deletionTimestamp" in pod["metadata"]]
    ready = {"type": "Ready", "status": "True", "lastTransitionTime": "2020-01-01T00:00:00Z"}

    # A controller may have deleted or replaced a Pod since it was listed.
    for pod in starting:
        status = {"phase": "Running", "conditions": [ready]}
        cluster.call(
            "PATCH", f"{_path_of(pod)}/status", {"metadata": {"uid": pod["metadata"]["uid"]}, "status": status}
        )
    for pod in stopping:
        cluster.call(
            "DELETE", _path_of(pod), {"gracePeriodSeconds": 0, "preconditions": {"uid": pod["metadata"]["uid"]}}
        )
    return bool(starting or stopping)


def _find_end(workload, replica_sets, pods, nodes):
    """Return how the update of a workload has ended; None if it goes on."""
    own = [pod for pod in pods if "ownerReferences" in pod["metadata"]]
    pending = [pod for pod in own if not _node_of(pod)]
    status = workload["status"]

    if not all(map(_is_observed, [workload, *replica_sets])):
        return None
    if any(one["spec"]["replicas"] != _count_owned(one, own) for one in replica_sets):
        return None
    if workload["kind"] == "DaemonSet":
        wanted, counts = len(nodes), ("currentNumberScheduled", "numberAvailable", "updatedNumberScheduled")
    else:
        wanted, counts = workload["spec"]["replicas"], ("replicas", "availableReplicas", "updatedReplicas")
    existing, available, updated = (status.get(count, 0) for count in counts)
    if (existing, available) != (len(own), len(own) - len(pending)):
        return None

    if existing == available == updated == wanted:
        return FINISHED
    if workload["kind"] == "Deployment" and not updated:
        return None  # it has only scaled the old Pods so far
    # The scheduler may have given up on a Pod before an old one made room. Then it will try again.
    if pending and all(_is_unschedulable(pod) and not _has_room(pod, pods, nodes) for pod in pending):
        return STUCK
    return None


def _is_observed(workload):
    return workload["status"].get("observedGeneration") == workload["metadata"]["generation"]


def _count_owned(owner, pods):
    return sum(pod["metadata"]["ownerReferences"][0]["uid"] == owner["metadata"]["uid"] for pod in pods)


def _is_unschedulable(pod):
    return any(condition.get("reason") == "Unschedulable" for condition in pod["status"].get("conditions", []))


def _has_room(pod, pods, nodes):
    affinity = json.dumps(pod["spec"].get("affinity", {}))  # that of a DaemonSet names one Node
    named = [node for node in nodes if node["metadata"]["name"] in affinity]
    for node in named or nodes:
        used = _sum_requests([pod, *(other for other in pods if _node_of(other) == node["metadata"]["name"])])
        if all(amount <= parse(node["status"]["allocatable"][resource]).exact for resource, amount in used.items()):
            return True
    return False


def _sum_requests(pods):
    total = Counter()
    for pod in pods:
        for container in pod["spec"]["containers"]:
            total.update({name: parse(amount).exact for name, amount in container["resources"]["requests"].items()})
    return total


def _node_of(pod):
    return pod["spec"].get("nodeName")


def _path_of(pod):
    return f"/api/v1/namespaces/{pod['metadata']['namespace']}/pods/{pod['metadata']['name']}"

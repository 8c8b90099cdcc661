"""Records what a real scheduler and real controllers do with situations, on Nodes without a kubelet.

Each step waits for the state that ends it, so a slow machine only takes longer.
"""

import time
from collections.abc import Sequence
from copy import deepcopy
from pathlib import Path
from typing import Any, NamedTuple

from tests.cluster.api_server import api_server, running
from tests.cluster.control_plane import client_options, connect
from tests.scheduler.generator import CLASSES, TAINT_OF_TROUBLE, Situation
from tests.scheduler.objects import LABEL, call, confine, create, list_by_situation
from tests.serving import wait_until

_PER_CONTROL_PLANE = 150
"""How many situations run together. The work of the controllers grows with the square of this number."""

_CONTROLLER_OPTIONS = [
    "--controllers=daemonset,deployment,replicaset,nodelifecycle",
    # No kubelet sends heartbeats, but the Nodes must keep their conditions.
    "--node-monitor-grace-period=2h",
    "--node-startup-grace-period=2h",
    "--node-eviction-rate=100",
]


class Recording(NamedTuple):
    """The objects of a situation as the API server lists them, and the ``new`` ones as they were written."""

    name: str
    nodes: list[Any]
    pods_before: list[Any]
    new: list[Any]
    pods_after: list[Any]
    workloads: list[Any]


def record(situations: Sequence[Situation], folder: Path) -> list[Recording]:
    """Run situations on new control planes, which keep their logs below a folder."""
    recordings = []
    for start in range(0, len(situations), _PER_CONTROL_PLANE):
        own_folder = folder / f"from-{start}"
        own_folder.mkdir()
        recordings += _record_together(situations[start : start + _PER_CONTROL_PLANE], own_folder)
    return recordings


def _record_together(situations, folder):
    with api_server(folder) as server, connect(server) as cluster:
        for manifest in CLASSES.values():
            create(cluster, manifest)
        for situation in situations:
            _set_up(cluster, situation)

        # The controllers that taint Nodes and create Pods, and the scheduler, each have a cache that can lag behind.
        # A program that starts after the last taint is set cannot act on an older state.
        with _start(cluster, "kube-controller-manager", _CONTROLLER_OPTIONS, folder):
            _wait_for(_are_nodes_tainted, cluster)
        with (
            _start(cluster, "kube-controller-manager", _CONTROLLER_OPTIONS, folder),
            _start(cluster, "kube-scheduler", [], folder),
        ):
            return _schedule(cluster, situations)


def _start(cluster, program, options, folder):
    return running(cluster.programs / program, client_options(cluster) + options, folder / f"{program}.log")


def _set_up(cluster, situation):
    create(cluster, {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": situation.name}})
    for node in deepcopy(situation.nodes):
        node["metadata"]["labels"][LABEL] = situation.name
        create(cluster, node)

    for pod in situation.residents:
        create(cluster, confine(pod))
        name = pod["metadata"]["name"]
        path = f"/api/v1/namespaces/{situation.name}/pods/{name}"
        phase = "Succeeded" if name.startswith("finished") else "Running"
        call(cluster, "PATCH", f"{path}/status", {"status": {"phase": phase}})
        if name.startswith("terminating"):
            call(cluster, "DELETE", path)  # only a kubelet would complete this


def _schedule(cluster, situations):
    _create_in_turns(cluster, [situation.waiting for situation in situations])
    nodes, before = list_by_situation(cluster, "v1", "Node"), list_by_situation(cluster, "v1", "Pod")

    _create_in_turns(cluster, [situation.new for situation in situations])
    after = list_by_situation(cluster, "v1", "Pod")
    daemon_sets = list_by_situation(cluster, "apps/v1", "DaemonSet")
    deployments = list_by_situation(cluster, "apps/v1", "Deployment")

    recordings = []
    for situation in situations:
        name = situation.name
        workloads = daemon_sets[name] + deployments[name]
        recordings.append(Recording(name, nodes[name], before[name], situation.new, after[name], workloads))
    return recordings


def _create_in_turns(cluster, queues):
    """Create the first object of each queue, wait for the scheduler's decisions, and go on with the second."""
    for turn in range(max(map(len, queues))):
        for queue in queues:
            if turn < len(queue):
                create(cluster, confine(queue[turn]))
        _wait_for(_is_settled, cluster)


def _wait_for(condition, cluster):
    def check():
        time.sleep(1)  # listing all objects without a pause would starve the control plane
        return condition(cluster)

    wait_until(check)


def _are_nodes_tainted(cluster):
    return all(_has_its_taints(node) for node in cluster.items("/api/v1/nodes"))


def _has_its_taints(node):
    """Whether the taints match the conditions. The API server gives every new Node the taint not-ready."""
    troubles = ["cordon"] if node["spec"].get("unschedulable") else []
    for condition in node["status"]["conditions"]:
        healthy = "True" if condition["type"] == "Ready" else "False"
        if condition["status"] != healthy:
            troubles.append(condition["type"])

    expected = {(TAINT_OF_TROUBLE[trouble], "NoSchedule") for trouble in troubles}
    if "Ready" in troubles:
        expected.add((TAINT_OF_TROUBLE["Ready"], "NoExecute"))
    taints = node["spec"].get("taints", [])
    return expected == {(one["key"], one["effect"]) for one in taints if one["key"] in TAINT_OF_TROUBLE.values()}


def _is_settled(cluster):
    """Whether all Pods exist, and the scheduler has decided about each. The Pods are listed last, to miss none."""
    workloads = cluster.items("/apis/apps/v1/daemonsets") + cluster.items("/apis/apps/v1/deployments")
    if not all(map(_has_its_pods, workloads)):
        return False

    pods = cluster.items("/api/v1/pods")
    nodes_with_victims = {pod["spec"].get("nodeName") for pod in pods if "deletionTimestamp" in pod["metadata"]}
    return all(_is_decided(pod, nodes_with_victims) for pod in pods)


def _has_its_pods(workload):
    status = workload["status"]
    if "replicas" in workload["spec"]:
        return status.get("replicas") == workload["spec"]["replicas"]
    return "observedGeneration" in status and status["currentNumberScheduled"] == status["desiredNumberScheduled"]


def _is_decided(pod, nodes_with_victims):
    if pod["spec"].get("nodeName"):
        return True
    if nominated := pod["status"].get("nominatedNodeName"):  # the scheduler deletes the victims in the background
        return nominated in nodes_with_victims
    # After an error, such as a timeout, the reason is a different one, and the scheduler tries again.
    return any(condition.get("reason") == "Unschedulable" for condition in pod["status"].get("conditions", []))

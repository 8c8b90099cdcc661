"""Complete calls with a node and a bad result, and the same calls with one element deleted or renamed."""

import json
from typing import NamedTuple

from podlaw.manifests.json_path import at
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, manifest, node, pod, summary, usage
from tests.slips.slips import walk

NAMES = ("name", "namespace", "uid", "nodeName", "type", "kind", "key", "effect", "signal")
"""The fields whose value can be misspelt too."""

DISK = {"availableBytes": 60 * GI, "capacityBytes": 100 * GI, "inodesFree": 900, "inodes": 1000}
THRESHOLDS = {"memory.available": "500Mi", "nodefs.available": "20%", "nodefs.inodesFree": "5%", "pid.available": "50"}


def memory(available):
    return {"availableBytes": available, "workingSetBytes": 4 * GI - available}


def measured(name="web", inodes=1, processes=1, memory=MI, **files):
    """The statistics of a Pod, with a figure for every eviction order."""
    entry = usage(name, memory, **({"layers": {"app": MI}} | files))
    for part in entry["containers"]:
        part["rootfs"]["inodesUsed"] = inodes
        part["logs"]["inodesUsed"] = 1
    entry["ephemeral-storage"]["inodesUsed"] = (inodes + 1) * len(entry["containers"])
    return entry | {"process_stats": {"process_count": processes}}


def running(*containers, **spec):
    return pod(*containers, nodeName="node-1", **spec)


def state(*statistics, disk=DISK, all_pods=2 * GI, **of_node):
    """A node on which the Pod `other` uses enough of everything for its eviction to end a shortage."""
    other = measured("other", memory=GI, layers={"app": 10 * GI}, inodes=100, processes=100)
    calm = {
        "memory": memory(2 * GI),
        "systemContainers": [{"name": "pods", "memory": memory(all_pods)}],
        "fs": disk,
        "runtime": {"imageFs": disk},
        "rlimit": {"maxpid": 1000, "curproc": 500},
    }
    whole = summary(*statistics, other, **(calm | of_node))
    after_cleanup = {} if disk is DISK else {"summary_after_reclaim": whole}
    return {
        "node": node(allocatable={"memory": "3596Mi"}, conditions=[]),
        "pods": [running(name="other")],
        "summary": whole,
        "kubelet_config": {"evictionHard": THRESHOLDS},
        **after_cleanup,
    }


def limited(name, storage):
    return container(name, limits={"ephemeral-storage": storage})


def pod_metrics(name, **used):
    containers = [{"name": key, "usage": {"memory": amount}} for key, amount in used.items()]
    return manifest("PodMetrics", name, "metrics.k8s.io/v1beta1", containers=containers)


TWO_LIMITS = running(limited("app", "1Gi"), limited("log", "5Gi"))
LARGE = pod(container(requests={"cpu": "2"}))
METRICS = {
    "node": node(conditions=[]),
    "pods": [running(name="other")],
    "kubelet_config": {"evictionHard": {"memory.available": "500Mi"}},
    "signal": "memory.available",
    "metrics": [
        pod_metrics("web", app="2Gi", log="1Mi"),
        pod_metrics("other", app="1Gi"),
        {"kind": "NodeMetrics", "metadata": {"name": "node-1"}, "usage": {"memory": "3800Mi"}},
    ],
}
SHORT_DISK = DISK | {"availableBytes": 15 * GI}

# The Pod of each call, and the state of its node.
CALLS = {
    "container limit": (TWO_LIMITS, state(measured(layers={"app": 900 * MI, "log": MI}, logs={"app": 200 * MI}))),
    "Pod limit": (running(limited("app", "1Gi"), container("log")), state(measured(layers={"app": 0, "log": 2 * GI}))),
    "volume limit": (
        running(volumes=[{"name": "cache", "emptyDir": {"sizeLimit": "1Gi"}}]),
        state(measured(volumes={"cache": 2 * GI})),
    ),
    "memory": (running(), state(measured(memory=2 * GI), memory=memory(300 * MI))),
    "memory of all Pods": (running(), state(measured(memory=2700 * MI), all_pods=372 * MI)),
    "second victim": (
        running(priority=1),
        state(measured(memory=2 * GI), memory=memory(300 * MI))
        | {"kubelet_config": {"evictionHard": THRESHOLDS, "evictionMinimumReclaim": {"memory.available": "2Gi"}}},
    ),
    "layer on a full disk": (running(), state(measured(layers={"app": 50 * GI}), disk=SHORT_DISK)),
    "volume on a full disk": (
        running(volumes=[{"name": "cache", "emptyDir": {}}]),
        state(measured(volumes={"cache": 50 * GI}), disk=SHORT_DISK),
    ),
    "inodes": (running(), state(measured(inodes=800), disk=DISK | {"inodesFree": 10})),
    "processes": (running(), state(measured(processes=800), rlimit={"maxpid": 1000, "curproc": 990})),
    "assumed usage": (pod(), state() | {"assumed_usage": {"memory": "1800Mi"}, "signal": "memory.available"}),
    "metrics": (running(container(), container("log")), METRICS),
    "small node": (LARGE, {"node": node(allocatable={"cpu": "1"})}),
    "full node": (
        LARGE,
        {"node": node(), "pods": [running(container(requests={"cpu": "3"}), name="other"), running(name="idle")]},
    ),
    "too many Pods": (pod(), {"node": node(allocatable={"pods": "1"}), "pods": [running(name="other")]}),
    "reported pressure": (pod(), {"node": node(conditions=[{"type": "DiskPressure", "status": "True"}])}),
    "taint for pressure": (
        pod(),
        {"node": node() | {"spec": {"taints": [{"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"}]}}},
    ),
    "measured pressure": (pod(), state(memory=memory(300 * MI))),
}


class Gap(NamedTuple):
    """A change to one element of a node's state: "delete", "rename" for its key, or "misspell" for its value."""

    change: str
    steps: tuple

    def apply(self, complete):
        smaller = json.loads(json.dumps(complete))  # unlike deepcopy, this separates the parts that a call shares
        holder, step = at(smaller, self.steps[:-1]), self.steps[-1]
        value = holder.pop(step)
        if self.change == "rename":
            holder[f"{step}x"] = value
        elif self.change == "misspell":
            holder[step] = f"{value}x"
        return smaller

    def __str__(self):
        return f"{self.change} {'/'.join(map(str, self.steps))}"


def gaps_in(complete):
    for steps, _ in walk(complete):
        yield Gap("delete", steps)
        if len(steps) > 1 and isinstance(steps[-1], str):  # protobuf fixes the names at the top
            yield Gap("rename", steps)
        if steps[-1] in NAMES:
            yield Gap("misspell", steps)


def request_for(subject, node_state):
    fields = dict(node_state)
    for name in fields.keys() & {"summary", "summary_after_reclaim", "kubelet_config"}:
        fields[name] = json.dumps(fields[name])
    if "node" in fields:
        fields["node"] = {"text": json.dumps(fields["node"])}
    fields["pods"] = [{"text": json.dumps(other)} for other in fields.get("pods", ())]
    fields["metrics"] = [json.dumps(document) for document in fields.get("metrics", ())]
    return pb.EvaluateRequest(pod={"text": json.dumps(subject)}, node=fields, facets=["onNode"])

"""Requests that bind a stored Pod to a node."""

import json

from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, node, pod, summary, usage

DISK = {"fs": {"availableBytes": 60 * GI, "capacityBytes": 100 * GI, "inodesFree": 900, "inodes": 1000}}
DISK["runtime"] = {"imageFs": DISK["fs"]}
SETTINGS = json.dumps({"evictionHard": {"memory.available": "100Mi"}})
USED = {"a": 600 * MI, "b": 400 * MI}
"""Of the node's 4Gi, 1000Mi are free, and 900Mi of these are above the threshold."""
SUMMARY = summary(
    *(usage(name, used) for name, used in USED.items()),
    memory={"availableBytes": 1000 * MI, "workingSetBytes": 3096 * MI},
    **DISK,
)


def stored(*containers, name="web", phase="Pending", **spec):
    value = pod(*containers, name=name, **spec)
    value["metadata"]["uid"] = name
    return value | {"status": {"phase": phase}}


NEIGHBOURS = [stored(name=name, phase="Running", nodeName="node-1") for name in USED]


def sent(value):
    return pb.KubernetesObject(text=json.dumps(value))


def listing(kind, items):
    return {"kind": kind, "items": items}


def node_metrics(memory, name="node-1"):
    return {"kind": "NodeMetrics", "metadata": {"name": name}, "usage": {"cpu": "1", "memory": memory}}


def pod_metrics(name, *amounts):
    containers = [{"name": f"c{n}", "usage": {"memory": str(amount)}} for n, amount in enumerate(amounts)]
    return {"metadata": {"name": name, "namespace": "shop"}, "containers": containers}


POD_METRICS = listing("PodMetricsList", [pod_metrics("a", "500Mi", "102400Ki"), pod_metrics("b", 400 * MI)])
METRICS = [json.dumps(node_metrics("3096Mi")), json.dumps(POD_METRICS)]


def binding(subject=None, on=None, pods=NEIGHBOURS, **state):
    state = {"kubelet_config": SETTINGS, **({} if "metrics" in state else {"summary": json.dumps(SUMMARY)}), **state}
    state = pb.NodeState(node=sent(on or node()), pods=map(sent, pods), **state)
    return pb.EvaluateRequest(pod=sent(subject or stored()), operation=pb.OPERATION_BIND, node=state)

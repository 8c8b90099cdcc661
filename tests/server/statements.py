"""Short ways to write the objects that statements about Kubernetes speak of, and to send them over gRPC."""

import json

from podlaw.v1 import policy_pb2 as pb
from tests.serving import DEADLINE

MI, GI = 2**20, 2**30
ROOM = {"cpu": "4", "memory": "4Gi", "ephemeral-storage": "100Gi", "pods": "110"}


def sent(value):
    return pb.KubernetesObject(text=json.dumps(value))


def container(name="app", **resources):
    return {"name": name, "image": "app:1", "resources": resources}


def pod(*containers, name="web", **spec):
    metadata = {"name": name, "namespace": "shop"}
    return {"kind": "Pod", "metadata": metadata, "spec": {"containers": containers or [container()], **spec}}


def limit_range(name="bounds", **item):
    return {"kind": "LimitRange", "metadata": {"name": name}, "spec": {"limits": [{"type": "Container", **item}]}}


def usage(name="web", memory=0, layers=None, logs=None, volumes=None):
    """The statistics of a Pod; bytes on disk are by the name of the container or volume."""
    layers, logs, volumes = layers or {}, logs or {}, volumes or {}
    return {
        "podRef": {"name": name, "namespace": "shop"},
        "memory": {"workingSetBytes": memory},
        "containers": [
            {"name": key, "rootfs": {"usedBytes": layers.get(key, 0)}, "logs": {"usedBytes": logs.get(key, 0)}}
            for key in layers | logs
        ],
        "volume": [{"name": key, "usedBytes": used} for key, used in volumes.items()],
        "ephemeral-storage": {"usedBytes": sum([*layers.values(), *logs.values(), *volumes.values()])},
    }


def node(*statistics, pods=(), allocatable=None, measured=None, **fields):
    status = {"capacity": ROOM, "allocatable": ROOM | (allocatable or {})}
    summary = {"node": {"nodeName": "node-1", **(measured or {})}, "pods": statistics}
    return pb.NodeState(
        node=sent({"kind": "Node", "metadata": {"name": "node-1"}, "status": status}),
        pods=map(sent, pods),
        summary=json.dumps(summary) if statistics else "",
        **fields,
    )


def evaluate(stub, subject, *limit_ranges, **fields):
    request = pb.EvaluateRequest(pod=subject and sent(subject), limit_ranges=map(sent, limit_ranges), **fields)
    return stub.Evaluate(request, timeout=DEADLINE)


def on_node(stub, subject, state=None):
    return evaluate(stub, subject, node=state or node()).verdict.on_node


def order(stub, state):
    """The names of the Pods in the order of eviction, for the signal of the state."""
    pods = evaluate(stub, None, node=state).node_report.pods
    return [ranked.object.name for ranked in sorted(pods, key=lambda ranked: ranked.ranks[0].rank)]


def rejections(verdict):
    return "\n".join(finding.message for finding in verdict.findings if finding.reported)


def names(verdict):
    return [finding.name for finding in verdict.findings]

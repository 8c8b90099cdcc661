"""Nodes and workloads for the tests of placement."""

import json

from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, deployment, node, pod

TAINT = {"key": "pool", "effect": "NoSchedule"}
NO_ROOM = {"node-room/together", "node-fit/does-not-fit"}


def worker(name, cpu="2", **spec):
    metadata = {"name": name, "labels": {"os": "linux", "name": name}}
    return node(name, {"cpu": cpu, "memory": "8Gi", "pods": "110"}) | {"metadata": metadata, "spec": spec}


def workload(cpu, replicas=1, name="web", kind="Deployment", **spec):
    manifest = deployment(container(requests={"cpu": cpu}), name=name, **spec)
    return changed(manifest, ("spec", "replicas"), replicas) | {"kind": kind}


def agent(cpu="900m", name="agent", **spec):
    return workload(cpu, None, name, "DaemonSet", **spec)


def replica(name, node_name, cpu, owner=("ReplicaSet", "web-abc"), **spec):
    """Return a running Pod, by default one of the Deployment web."""
    manifest = pod(container(requests={"cpu": cpu}), name=name, nodeName=node_name, **spec)
    reference = {"apiVersion": "apps/v1", "kind": owner[0], "name": owner[1], "uid": "u", "controller": True}
    labels = {"app": owner[1].removesuffix("-abc"), "pod-template-hash": "abc"}
    manifest["metadata"] |= {"uid": name, "labels": labels, "ownerReferences": [reference]}
    return manifest | {"status": {"phase": "Running"}}


def as_text(*objects):
    return "\n---\n".join(map(json.dumps, objects))


def place(policy, *objects, **fields):
    """Return what happens on the nodes to each Pod or workload, in order."""
    request = pb.EvaluateManifestsRequest(files=[{"text": as_text(*objects)}], **fields)
    return [answer.verdict.on_node for answer in evaluate_manifests(request, policy).objects]


def warnings_of(on_node):
    return {finding.name for finding in on_node.findings}

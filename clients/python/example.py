"""Asks a podlaw server about a Pod: python example.py ADDRESS POD LIMIT-RANGE [NODE SUMMARY OTHER-POD...]."""

import os
import sys
from importlib.resources import files
from pathlib import Path

import grpc

from podlaw.v1 import policy_pb2 as pb
from podlaw.v1 import policy_pb2_grpc

address, *paths = sys.argv[1:]
pod, limit_range, *node_files = (pb.KubernetesObject(text=Path(path).read_text("utf-8")) for path in paths)
state = None
if node_files:
    node, summary, *other_pods = node_files
    state = pb.NodeState(node=node, summary=summary.text, pods=other_pods, signal="memory.available")
    state.assumed_usage["memory"] = "450Mi"  # a new Pod has no statistics
request = pb.EvaluateRequest(pod=pod, limit_ranges=[limit_range], node=state)
if namespace := os.environ.get("NAMESPACE_FILE"):  # house rules can read its labels
    request.namespace.text = Path(namespace).read_text("utf-8")
service_config = files("podlaw.v1").joinpath("service_config.json").read_text()
options = [
    ("grpc.service_config", service_config),
    ("grpc.per_rpc_retry_buffer_size", 5 << 20),  # gRPC retries only calls that fit
]
with grpc.insecure_channel(address, options) as channel:
    response = policy_pb2_grpc.PolicyServiceStub(channel).Evaluate(request, timeout=10)
verdict = response.verdict
print(pb.Admission.Name(response.outcome), response.reason)
for finding in verdict.findings:
    print(f"{finding.name}: {finding.summary}")
qos_class, requests = verdict.conclusions.qos_class, verdict.conclusions.pod_request_numbers
print(f"QoS class {qos_class}, requests {requests['cpu']:.3f} cores and {requests['memory']:.0f} bytes")
if verdict.HasField("on_node"):
    fits, evicted = verdict.on_node.fit.fits, verdict.on_node.eviction.evicted
    print(f"fits: {pb.Decision.Name(fits)}, evicted: {pb.Decision.Name(evicted)}")
    for container in verdict.on_node.containers:
        if container.HasField("oom_score_adj"):
            score, cgroup = container.oom_score_adj, container.cgroup
            print(f"container {container.name}: oom_score_adj {score}, memory.max {cgroup.memory_max}")
    for rank in verdict.on_node.ranks:
        print(f"eviction rank {rank.rank} of {rank.pod_count}: {rank.reason}")
print("digest:", verdict.digest)

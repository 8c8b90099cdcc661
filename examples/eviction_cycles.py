"""Follows a node through two cycles of the kubelet's eviction manager, with the question `nodePressure`.

The node is short of memory from the start, but its grace period is 30 seconds, so only the second cycle evicts a Pod.
Start `podlaw serve`, and run this file with podlaw's Python. Its argument is the server's address.

Ask once for each cycle, with the time since the first cycle in `node.at`. podlaw stores nothing between calls, so copy
the conclusions `history`, `conditionsSeen` and `observationsSeen` into `node.memories` of the next request. Remove an
evicted Pod from `node.pods`. On the command line, `podlaw node simulate --steps FILE` runs the same cycles.

The conclusion `evictions` covers only node pressure. Pods that exceed their own storage limits are in
`localStorageMessage`.

Without a `kubelet_config`, or with one that lacks `evictionHard` or `evictionPressureTransitionPeriod`, podlaw uses the
kubelet's defaults, and lists them in the conclusion `filledIn`. For no hard thresholds, send `evictionHard: {}`.
"""

import json
import sys
from pathlib import Path

import grpc

from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub

files = Path(__file__).parent / "node"
state = pb.NodeState(
    pods=[pb.KubernetesObject(text=(files / "pods.json").read_text())],
    kubelet_config=(files / "kubelet-config.yaml").read_text(),
)
with grpc.insecure_channel(sys.argv[1] if sys.argv[1:] else "127.0.0.1:50051") as channel:
    service = PolicyServiceStub(channel)
    for step in json.loads((files / "steps.json").read_text())["steps"][:2]:
        state.at = step["at"]
        state.summary = json.dumps(step["summary"])
        response = service.Evaluate(pb.EvaluateRequest(question="nodePressure", node=state), timeout=30)

        conclusions = response.verdict.conclusions.more
        for name in ("history", "conditionsSeen", "observationsSeen"):  # podlaw stores nothing between calls
            state.memories[name] = conclusions[name].json
        evicted = [eviction["pod"] for eviction in json.loads(conclusions["evictions"].json or "[]")]
        print(state.at, conclusions["nodeConditions"].json, evicted)

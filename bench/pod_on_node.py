"""The requests for Evaluate(Pod, LimitRanges, NodeState)."""

import json
from collections.abc import Iterator, Sequence
from itertools import count

from bench import full_node
from podlaw.api import node_state
from podlaw.v1 import policy_pb2 as pb

LIMIT_RANGE = {"metadata": {"name": "bounds"}, "spec": {"limits": [{"type": "Container", "default": {"cpu": "1"}}]}}
REMEMBERED = 16 << 20
"""What a worker keeps by default."""


def requests(
    size: int = 110, *, is_known: bool, facets: Sequence[str] = ("onNode",), signal: str = "", pressure: str = ""
) -> Iterator[bytes]:
    """Yield requests about a node with so many Pods, each with another Pod and another summary.

    On a known node, every third request replaces one of the other Pods. On a new one, all are different.
    ``pressure`` is "memory", "disk" or empty. Only the memory usage of the new Pod is assumed.
    """
    for number in count():
        name = "known" if is_known else f"node-{number}"
        generations = ((number // 3 + slot) // (size - 1) for slot in range(size - 1))
        pods = [full_node.running_pod(f"{name}-{slot}-{age}", name) for slot, age in enumerate(generations)]
        state = node_state(full_node.node(name), pods, full_node.summary(name, pods, number, pressure))
        state.signal, state.kubelet_config = signal, json.dumps(full_node.KUBELET_CONFIG)
        state.assumed_usage["memory"] = "1Gi"
        pod = full_node.new_pod(f"new-{number}")
        subject, limit_range = (pb.KubernetesObject(text=json.dumps(value)) for value in (pod, LIMIT_RANGE))
        yield pb.EvaluateRequest(pod=subject, limit_ranges=[limit_range], node=state, facets=facets).SerializeToString()

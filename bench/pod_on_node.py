"""Measures Evaluate(Pod, LimitRanges, NodeState), from the bytes of a request to those of its response.

python -m bench.pod_on_node
"""

import gc
import json
import sys
import time
from collections.abc import Iterator, Sequence
from itertools import count, islice
from statistics import median

from bench import full_node
from podlaw.api import load_rules, node_state
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.server.worker import GARBAGE_THRESHOLD
from podlaw.v1 import policy_pb2 as pb

LIMIT_RANGE = {"metadata": {"name": "bounds"}, "spec": {"limits": [{"type": "Container", "default": {"cpu": "1"}}]}}
SIZES = (30, 110)
CALLS = 30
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


def answer(data: bytes, memory: ResponseCache | None) -> bytes:
    """Return the response, as a worker of the server does."""
    return evaluate(pb.EvaluateRequest.FromString(data), load_rules(), None, memory).SerializeToString()


def milliseconds(asked: Iterator[bytes]) -> float:
    """Return the median CPU time of a call; exit if it has no ranks."""
    memory, times = ResponseCache(REMEMBERED), []
    for data in islice(asked, CALLS):
        start = time.process_time()
        response = answer(data, memory)
        times.append(time.process_time() - start)
        if not pb.EvaluateResponse.FromString(response).verdict.on_node.ranks:
            raise SystemExit("the Pod must get ranks")
    return median(times) * 1000


def main() -> None:
    """Print a table."""
    kinds = {"one signal": {"signal": "memory.available"}, "all signals": {}, "report": {"facets": ("nodeReport",)}}
    sys.stdout.write(f"{'milliseconds':<20}{''.join(f'{title:>14}' for title in kinds)}\n")
    for size in SIZES:
        for title, is_known in (("new", False), ("known", True)):
            cells = (milliseconds(requests(size, is_known=is_known, **options)) for options in kinds.values())
            sys.stdout.write(f"{f'{size} Pods, {title}':<20}{''.join(f'{cell:>14.1f}' for cell in cells)}\n")


if __name__ == "__main__":
    gc.set_threshold(GARBAGE_THRESHOLD)
    main()

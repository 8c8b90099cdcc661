"""Measures Evaluate(Pod, LimitRanges, NodeState) on a full node: the whole report, and the answer about the Pod alone.

python -m bench.pod_on_node
"""

import json
import sys

from bench.nodes import REPORTED, least, node
from podlaw.api import load_rules, node_state
from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb

NODE = {"status": {"capacity": {"cpu": "128", "memory": "256Gi", "ephemeral-storage": "2Ti", "pods": "110"}}}
LIMIT_RANGE = {"metadata": {"name": "bounds"}, "spec": {"limits": [{"type": "Container", "default": {"cpu": "1"}}]}}


def request(only_pod: bool) -> bytes:
    """Return a request about the last Pod of a full node."""
    given = node(REPORTED)
    pod = given["nodePods"].pop()
    for container in pod["spec"]["containers"]:
        container["image"] = "app"
    state = node_state(NODE, given["nodePods"], given["summary"])
    state.only_pod = only_pod
    subject, limit_range = (pb.KubernetesObject(text=json.dumps(value)) for value in (pod, LIMIT_RANGE))
    return pb.EvaluateRequest(pod=subject, limit_ranges=[limit_range], node=state).SerializeToString()


def answer(data: bytes) -> bytes:
    """Return the response, as a worker of the server does."""
    return evaluate(pb.EvaluateRequest.FromString(data), load_rules()).SerializeToString()


def main() -> None:
    """Print CPU time and size of both responses, and their ratios."""
    whole, alone = request(only_pod=False), request(only_pod=True)
    large, small = answer(whole), answer(alone)
    first, second = (pb.EvaluateResponse.FromString(data).verdict.on_node for data in (large, small))
    if first != second or not first.ranks:
        raise SystemExit("both requests must give the Pod the same answer, with ranks")
    slow, fast = least(lambda: answer(whole)), least(lambda: answer(alone))
    sys.stdout.write(f"whole report {slow:6.0f} ms {len(large):8} bytes\n")
    sys.stdout.write(f"only_pod     {fast:6.0f} ms {len(small):8} bytes\n")
    sys.stdout.write(f"ratio        {fast / slow:6.2f}    {len(small) / len(large):8.2f}\n")


if __name__ == "__main__":
    main()

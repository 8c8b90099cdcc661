"""Asks a podlaw server about a LimitRange, local storage, QoS classes and eviction: python tour.py ADDRESS."""

import sys
import textwrap
from collections.abc import Callable, Iterable
from pathlib import Path

import grpc

from podlaw.v1 import policy_pb2 as pb
from podlaw.v1 import policy_pb2_grpc

Evaluate = Callable[[pb.EvaluateRequest], pb.EvaluateResponse]
ROWS = ("nothing-declared", "only-limits", "request-above-default-limit", "ratio-nine", "memory-limit-above-max")


def read(name: str) -> pb.KubernetesObject:
    """Return a file of this folder."""
    return pb.KubernetesObject(text=(Path(__file__).parent / name).read_text("utf-8"))


def say(text: str, indent: int = 2) -> None:
    """Print a text within 80 columns."""
    margin = " " * indent
    print(textwrap.fill(text, 80, initial_indent=margin, subsequent_indent=f"{margin}  ", break_on_hyphens=False))


def amounts(values: Iterable[pb.Value]) -> str:
    """Return requests and limits in words."""
    sides: dict[str, list[str]] = {"requests": [], "limits": []}
    for value in values:
        sides[value.list].append(f"{value.resource} {value.value}")
    return "; ".join(f"{side} {', '.join(sorted(texts))}" for side, texts in sides.items() if texts) or "nothing"


def node_state() -> pb.NodeState:
    """Return node-1 with the Pods a, b and c, and the kubelet's statistics."""
    return pb.NodeState(
        node=read("node-state/node.yaml"),
        pods=[read(f"node-state/pod-{name}.yaml") for name in "abc"],
        summary=read("node-state/summary.json").text,
        signal="memory.available",
    )


def limit_range(evaluate: Evaluate) -> None:
    """Show what five containers declare, what they get, and whether they are admitted."""
    print("\n1. A LimitRange adds defaults, then checks bounds (examples/limit-range.yaml)")
    for name in ROWS:
        response = evaluate(pb.EvaluateRequest(pod=read(f"{name}.yaml"), limit_ranges=[read("limit-range.yaml")]))
        verdict = response.verdict
        declared = (value for value in verdict.values if value.origin.kind == pb.ORIGIN_KIND_DECLARED)
        outcome = pb.Admission.Name(response.outcome).removeprefix("ADMISSION_").lower()
        reasons = "; ".join(finding.summary for finding in verdict.findings if finding.reported)
        say(f"Pod {name} declares {amounts(declared)}")
        say(f"gets {amounts(verdict.values)}", 4)
        say(f"{outcome}: {reasons or verdict.conclusions.qos_class}", 4)


def local_storage(evaluate: Evaluate) -> None:
    """Show a Pod that is evicted at the limit of its sidecar, far below its request."""
    print("\n2. One storage limit caps the whole Pod (examples/tutorial/potato.yaml)")

    def using(amount: str) -> pb.PodOnNode:
        node = pb.NodeState(assumed_usage={"ephemeral-storage": amount})
        request = pb.EvaluateRequest(pod=read("tutorial/potato.yaml"), node=node)
        return evaluate(request).verdict.on_node

    full, over = using("6Gi"), using("6145Mi")
    say(f"Pod potato requests {full.requests['ephemeral-storage']}, but its budget is {full.storage.budget}:")
    for container in full.containers:
        request, limit = (side.get("ephemeral-storage", "none") for side in (container.requests, container.limits))
        say(f"container {container.name}: request {request}, limit {limit}", 4)
    for pod in (full, over):
        is_evicted = pod.eviction.evicted == pb.DECISION_YES
        fate = f"evicted: {pod.eviction.message}" if is_evicted else "within its budget."
        say(f"With {pod.storage.used} in use, it is {fate}")


def eviction_order(evaluate: Evaluate) -> None:
    """Show the classes and OOM scores of three Pods, and the order in which they go if memory runs short."""
    print("\n3. QoS classes, OOM scores and the order of eviction (examples/node-state)")
    node = node_state()
    for sent in node.pods:
        pod = evaluate(pb.EvaluateRequest(pod=sent, node=node)).verdict.on_node
        say(f"Pod {pod.object.name}: {pod.qos.qos_class}, oom_score_adj {pod.containers[0].oom_score_adj}")
        for rank in pod.ranks:
            say(f"eviction rank {rank.rank} of {rank.pod_count}: {rank.reason}", 4)


def whole_call(evaluate: Evaluate) -> None:
    """Show all that one call says about a new Pod on that node."""
    print("\n4. Evaluate(Pod, LimitRanges, NodeState) for nothing-declared.yaml on node-1")
    request = pb.EvaluateRequest(
        pod=read("nothing-declared.yaml"), limit_ranges=[read("limit-range.yaml")], node=node_state()
    )
    request.node.assumed_usage["memory"] = "450Mi"  # a new Pod has no statistics
    response = evaluate(request)
    pod = response.verdict.on_node
    say(pb.Admission.Name(response.outcome))
    say(f"fits: {pb.Decision.Name(pod.fit.fits)}, evicted: {pb.Decision.Name(pod.eviction.evicted)}")
    say(f"QoS class {pod.qos.qos_class}: {pod.qos.reason}")
    for container in pod.containers:
        score, cgroup = container.oom_score_adj, container.cgroup
        say(f"container {container.name}: oom_score_adj {score}, memory.max {cgroup.memory_max}")
    for rank in pod.ranks:
        say(f"eviction rank {rank.rank} of {rank.pod_count}: {rank.reason}")
    say(f"digest: {response.verdict.digest}")


if __name__ == "__main__":
    # These calls set no deadline, so the server's --default-seconds applies.
    with grpc.insecure_channel(sys.argv[1], [("grpc.enable_http_proxy", 0)]) as channel:
        try:
            for part in (limit_range, local_storage, eviction_order, whole_call):
                part(policy_pb2_grpc.PolicyServiceStub(channel).Evaluate)
        except grpc.RpcError as error:
            sys.exit(f"tour.py: the call failed: {error.details()}")

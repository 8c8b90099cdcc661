"""Compares the plain call with a node with the same call to OPA, and prints a table in Markdown. It needs Linux.

    python -m bench.node_peers [--opa PROGRAM]

The servers take turns, and get the same objects. Each counts with the CPU time of all its processes.
OPA computes what peers/node.rego lists, and must agree with podlaw.
"""

import argparse
import json
import re
import shutil
import sys
from collections.abc import Callable, Sequence
from contextlib import ExitStack, closing
from functools import partial
from http import HTTPStatus
from http.client import HTTPConnection
from itertools import islice
from statistics import median
from typing import Any, NamedTuple

import grpc
from google.protobuf import json_format

from bench import pod_on_node
from bench.peers.fleets import millis
from bench.peers.loading import machine, print_row
from bench.peers.services import FOLDER
from bench.processes import cpu_seconds, memory
from bench.serving import free_address, is_listening, podlaw_server, running
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub

CALLS_IN_A_ROUND = 12
TIMEOUT = 30
OPA_TUNING = "GOGC=800", "GOMAXPROCS=1"
SHORTAGES = {"cpu": "1"}, {"memory": "1Gi"}, {"pods": "1"}
"""Changes of what a Node can allocate, so that the servers have to agree on more than a yes."""


class Decision(NamedTuple):
    """What all servers must agree on."""

    lacking: list[str]
    qos: str
    rank: int
    free: dict[str, int]
    """Thousandths of CPU and memory, by resource."""
    pressure: list[str]
    containers: list[dict[str, int]]
    first_for_disk: str
    """The other Pod that is evicted first for disk space. The orders for processes and inodes have ties."""


class Server(NamedTuple):
    """A running server, and how it is asked."""

    pid: int
    ask: Callable[[pb.EvaluateRequest], Decision]


def decision_of(response: pb.EvaluateResponse) -> Decision:
    """Return the part of podlaw's answer that OPA has too."""
    pod = response.verdict.on_node
    ranks = {rank.signal: rank.rank for rank in pod.ranks}
    reasons = {threshold.signal: threshold.reason for threshold in pod.usage_thresholds}
    containers = [
        {
            "shares": container.cgroup.cpu_shares,
            "quota": container.cgroup.cpu_quota,
            "memory": container.cgroup.memory_limit_bytes,
            "oomScore": container.oom_score_adj,
        }
        for container in pod.containers
    ]
    return Decision(
        lacking=sorted(pod.fit.reasons),
        qos=pod.qos.qos_class,
        rank=ranks["memory.available"],
        free={one.resource: millis(one.free) for one in pod.fit.resources if one.resource != "pods"},
        pressure=[pod.eviction.signal] if pod.eviction.signal else [],
        containers=containers,
        first_for_disk=re.findall(rf"{pod.node_name}-\d+-\d+", reasons["nodefs.available"])[0],
    )


def as_json(request: pb.EvaluateRequest) -> dict[str, Any]:
    """Return a request with plain objects, as docs/service.md shows it for HTTP."""
    state = request.node
    return {
        "pod": json.loads(request.pod.text),
        "limitRanges": [json.loads(limit_range.text) for limit_range in request.limit_ranges],
        "node": {
            "node": json.loads(state.node.manifest),
            "pods": [json.loads(pod.manifest) for pod in state.pods],
            "summary": json.loads(state.summary),
            "kubeletConfig": json.loads(state.kubelet_config),
            "assumedUsage": dict(state.assumed_usage),
        },
    }


def post(address: str, path: str, content: object) -> bytes:
    """Send JSON, and return the body of the response; exit if it is an error."""
    with closing(HTTPConnection(address, timeout=TIMEOUT)) as connection:
        body = json.dumps(content, separators=(",", ":")).encode()
        connection.request("POST", path, body, {"Content-Type": "application/json"})
        response = connection.getresponse()
        answer = response.read()
    if response.status != HTTPStatus.OK:
        sys.exit(f"{path} fails with status {response.status}: {answer.decode()}")
    return answer


def ask_over_http(address: str, request: pb.EvaluateRequest) -> Decision:
    """Send a request to podlaw as JSON."""
    answer = post(address, "/podlaw.v1.PolicyService/Evaluate", as_json(request))
    return decision_of(json_format.Parse(answer, pb.EvaluateResponse(), ignore_unknown_fields=True))


def ask_opa(address: str, request: pb.EvaluateRequest) -> Decision:
    """Send the objects of a request to OPA."""
    objects = as_json(request)
    result = json.loads(post(address, "/v1/data/node/answer", {"input": objects | objects["node"]}))["result"]
    return Decision(
        lacking=result["lacking"],
        qos=result["qos"],
        rank=result["rank"],
        free={"cpu": result["free"]["cpu"], "memory": result["free"]["memory"] * 1000},
        pressure=result["pressure"],
        containers=result["containers"],
        first_for_disk=result["first"]["ephemeral-storage"],
    )


def start_grpc(stack: ExitStack) -> Server:
    """Start podlaw, and ask it over gRPC."""
    address = free_address()
    server = stack.enter_context(podlaw_server(address, sys.executable, "--workers=1"))
    stub = PolicyServiceStub(stack.enter_context(grpc.insecure_channel(address)))
    return Server(server.pid, lambda request: decision_of(stub.Evaluate(request, timeout=TIMEOUT)))


def start_http(stack: ExitStack, python: str = sys.executable) -> Server:
    """Start a podlaw for JSON alone, so that it does not profit from the nodes that another has cached."""
    address = free_address()
    server = stack.enter_context(podlaw_server(free_address(), python, "--workers=1", f"--http={address}"))
    return Server(server.pid, partial(ask_over_http, address))


def start_opa(stack: ExitStack, program: str, *variables: str) -> Server:
    """Start OPA without a log of calls."""
    address = free_address()
    options = "--server", "--skip-version-check", "--log-level=error", f"--addr={address}"
    command = "env", *variables, program, "run", *options, str(FOLDER / "node.rego")
    server = stack.enter_context(running(command, lambda _: is_listening(address)))
    return Server(server.pid, partial(ask_opa, address))


def measure_round(servers: Sequence[Server], requests: Sequence[pb.EvaluateRequest]) -> list[float]:
    """Return the CPU seconds of a call for each server; exit if they disagree."""
    seconds, answers = [], []
    for server in servers:
        start = cpu_seconds(server.pid)
        answers.append([server.ask(request) for request in requests])
        seconds.append((cpu_seconds(server.pid) - start) / len(requests))
    for decisions in zip(*answers, strict=True):
        if any(decision != decisions[0] for decision in decisions):
            sys.exit("the servers disagree:\n" + "\n".join(map(str, decisions)))
    return seconds


def add_shortage(request: pb.EvaluateRequest, shortage: dict[str, str]) -> None:
    """Let the Node of a request allocate less."""
    node = json.loads(request.node.node.manifest)
    node["status"]["allocatable"].update(shortage)
    request.node.node.manifest = json.dumps(node).encode()


def milliseconds(servers: Sequence[Server], pod_count: int, rounds: int, *, is_known: bool) -> list[float]:
    """Return the median CPU time of a call for each server. In a warm-up, some of the Pods do not fit."""
    requests = map(pb.EvaluateRequest.FromString, pod_on_node.requests(pod_count, is_known=is_known, facets=()))
    warm_up = list(islice(requests, CALLS_IN_A_ROUND))
    for request, shortage in zip(warm_up, SHORTAGES, strict=False):
        add_shortage(request, shortage)
    measure_round(servers, warm_up)

    results = [measure_round(servers, list(islice(requests, CALLS_IN_A_ROUND))) for _ in range(rounds)]
    return [median(seconds) * 1000 for seconds in zip(*results, strict=True)]


def main() -> None:
    """Start the servers, measure them, and print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--opa", default="opa", metavar="PROGRAM")
    parser.add_argument("--pods", type=int, nargs="+", default=[12, 30, 110], help="on a node, with the new one")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    if not shutil.which(options.opa):
        parser.error(f"{options.opa} is not a program: see bench/README.md")
    if options.rounds < 1 or min(options.pods) <= 1:
        parser.error("--rounds must be at least 1, and --pods at least 2")

    with ExitStack() as stack:
        servers = [start_grpc(stack), start_http(stack)]
        servers += [start_opa(stack, options.opa), start_opa(stack, options.opa, *OPA_TUNING)]
        sys.stdout.write(f"{machine()}\n")
        print_row("Pods, node", "gRPC", "JSON", "OPA", "tuned OPA", "gRPC / OPA", "JSON / OPA", "gRPC / tuned OPA")
        print_row(*["---"] * 8)
        for pod_count in options.pods:
            for state in ("new", "known"):
                times = milliseconds(servers, pod_count, options.rounds, is_known=state == "known")
                over_grpc, over_http, opa, tuned = times
                speeds = opa / over_grpc, opa / over_http, tuned / over_grpc
                cells = [f"{time:.1f} ms" for time in times] + [f"{speed:.2f}" for speed in speeds]
                print_row(f"{pod_count}, {state}", *cells)

        sizes = over_grpc, over_http, opa, tuned = [memory(server.pid) for server in servers]
        ratios = over_grpc / opa, over_http / opa, over_grpc / tuned
        print_row("memory", *(f"{size:.0f} MiB" for size in sizes), *(f"{ratio:.1f}" for ratio in ratios))


if __name__ == "__main__":
    main()

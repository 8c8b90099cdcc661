"""Compares the call with a node with the same call to OPA, and prints a table in Markdown. It needs Linux.

    python -m bench.node_peers [--opa PROGRAM]

The servers take turns, and get the same JSON texts. Each counts with the CPU time of all its processes.
OPA computes only the fit, the QoS class and the rank for memory, and must agree with podlaw on these.
"""

import argparse
import json
import shutil
import sys
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from itertools import cycle, islice
from pathlib import Path
from statistics import median
from typing import NamedTuple

import grpc

from bench import pod_on_node
from bench.peers.loading import machine, print_row
from bench.serving import free_address, is_listening, running
from bench.starting import cpu_seconds
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub

CALLS_IN_A_ROUND = 8
TIMEOUT = 30
OPA_POLICY = Path(__file__).parent / "peers" / "node.rego"
PODLAW_FACETS = {
    "podlaw, `onNode`": ["onNode"],
    "podlaw, `nodeReport`": ["nodeReport"],
    "podlaw, no facets": [],
}
OPA_VARIABLES = {"OPA": [], "OPA with `GOGC=800 GOMAXPROCS=1`": ["GOGC=800", "GOMAXPROCS=1"]}
SHORTAGES = ({}, {"cpu": "1"}, {}, {"memory": "1Gi"}, {}, {"pods": "1"})
"""Changes of what a Node can allocate, so that the servers have to agree on more than a yes."""


class Decision(NamedTuple):
    """What all servers must agree on."""

    lacking: list[str]
    qos: str
    rank: int


class Reply(NamedTuple):
    """A decision, and the size of the whole answer in bytes."""

    decision: Decision
    size: int


@dataclass
class Candidate:
    """One row of the table: a server, how it is asked, and its measurements."""

    title: str
    pid: int
    ask: Callable[[pb.EvaluateRequest], Reply]
    seconds: list[float] = field(default_factory=list)
    sizes: list[int] = field(default_factory=list)

    def measure(self, requests: Sequence[pb.EvaluateRequest]) -> list[Decision]:
        """Send the requests of one round, and note the mean cost of a call."""
        start = cpu_seconds(self.pid)
        replies = [self.ask(request) for request in requests]
        self.seconds.append((cpu_seconds(self.pid) - start) / len(requests))
        self.sizes += [reply.size for reply in replies]
        return [reply.decision for reply in replies]


def generate_requests(pod_count: int) -> Iterator[pb.EvaluateRequest]:
    """Yield requests about nodes that no server has seen."""
    for data, shortage in zip(pod_on_node.requests(pod_count, is_known=False), cycle(SHORTAGES)):
        request = pb.EvaluateRequest.FromString(data)
        node = json.loads(request.node.node.manifest)
        node["status"]["allocatable"].update(shortage)
        request.node.node.manifest = json.dumps(node).encode()
        yield request


def ask_podlaw(stub: PolicyServiceStub, facets: list[str], request: pb.EvaluateRequest) -> Reply:
    """Call ``Evaluate`` with some facets."""
    request.facets[:] = facets
    response = stub.Evaluate(request, timeout=TIMEOUT)
    pod = response.verdict.on_node
    ranks = {rank.signal: rank.rank for rank in pod.ranks}
    decision = Decision(sorted(pod.fit.reasons), pod.qos.qos_class, ranks["memory.available"])
    return Reply(decision, response.ByteSize())


def ask_opa(address: str, request: pb.EvaluateRequest) -> Reply:
    """Send the objects of a request to OPA, as one JSON document."""
    state = request.node
    objects = {
        "pod": json.loads(request.pod.text),
        "limitRanges": [json.loads(limit_range.text) for limit_range in request.limit_ranges],
        "node": json.loads(state.node.manifest),
        "pods": [json.loads(pod.manifest) for pod in state.pods],
        "summary": json.loads(state.summary),
        "kubeletConfig": json.loads(state.kubelet_config),
        "assumedUsage": dict(state.assumed_usage),
    }
    body = json.dumps({"input": objects}, separators=(",", ":")).encode()
    with urllib.request.urlopen(f"http://{address}/v1/data/node/answer", body, TIMEOUT) as response:
        answer = response.read()
    return Reply(Decision(**json.loads(answer)["result"]), len(answer))


def start_podlaw(stack: ExitStack, title: str) -> Candidate:
    """Start a server for one row, so that no row profits from the nodes that another has cached."""
    address = free_address()
    command = sys.executable, "-m", "podlaw", "serve", "--workers=1", f"--listen={address}"
    server = stack.enter_context(running(command, lambda log: '"prepared"' in log))
    stub = PolicyServiceStub(stack.enter_context(grpc.insecure_channel(address)))
    return Candidate(title, server.pid, partial(ask_podlaw, stub, PODLAW_FACETS[title]))


def start_opa(stack: ExitStack, title: str, program: str) -> Candidate:
    """Start OPA without a log of calls."""
    address = free_address()
    options = "--server", "--skip-version-check", "--log-level=error", f"--addr={address}"
    command = "env", *OPA_VARIABLES[title], program, "run", *options, str(OPA_POLICY)
    server = stack.enter_context(running(command, lambda _: is_listening(address)))
    return Candidate(title, server.pid, partial(ask_opa, address))


def take_turns(candidates: Sequence[Candidate], requests: Iterator[pb.EvaluateRequest], rounds: int) -> None:
    """Measure all candidates after a round that warms them up; exit if they disagree."""
    for _ in range(rounds + 1):
        batch = list(islice(requests, CALLS_IN_A_ROUND))
        expected = candidates[0].measure(batch)
        for candidate in candidates[1:]:
            decisions = candidate.measure(batch)
            if decisions != expected:
                sys.exit(f"{candidate.title} answers {decisions}, but {candidates[0].title} answers {expected}")

    for candidate in candidates:
        del candidate.seconds[0]


def print_table(candidates: Sequence[Candidate]) -> None:
    """Print the medians of the rounds."""
    print_row(machine(), "CPU time", "first row / this row", "answer")
    print_row(*["---"] * 4)
    first = median(candidates[0].seconds)
    for candidate in candidates:
        seconds = median(candidate.seconds)
        kilobytes = median(candidate.sizes) / 1000
        print_row(candidate.title, f"{seconds * 1000:.0f} ms", f"{first / seconds:.2f}", f"{kilobytes:.1f} KB")


def main() -> None:
    """Start the servers, measure them, and print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--opa", default="opa", metavar="PROGRAM")
    parser.add_argument("--pods", type=int, default=110, help="on each node, with the new one")
    parser.add_argument("--rounds", type=int, default=10)
    options = parser.parse_args()
    if not shutil.which(options.opa):
        parser.error(f"{options.opa} is not a program: see bench/README.md")
    if options.rounds < 1 or options.pods <= 1:
        parser.error("--rounds must be at least 1, and --pods at least 2")

    with ExitStack() as stack:
        candidates = [start_podlaw(stack, title) for title in PODLAW_FACETS]
        candidates += [start_opa(stack, title, options.opa) for title in OPA_VARIABLES]
        take_turns(candidates, generate_requests(options.pods), options.rounds)
    print_table(candidates)


if __name__ == "__main__":
    main()

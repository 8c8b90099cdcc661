"""Compares `podlaw serve` with OPA and Cerbos, if they are on the PATH, and prints a table in Markdown.

It needs Go for the load generator. bench/README.md describes the method.
"""

import argparse
import gc
import json
import os
import platform
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, nullcontext
from itertools import islice, product
from pathlib import Path
from statistics import median
from typing import NamedTuple

from bench import pod_on_node
from bench.peers.fleets import Item, distinct, replicas
from bench.peers.services import FOLDER, Cerbos, Opa, Podlaw, Service
from bench.workloads import NAMES, ROOT, workload

BATCH = 50
CHECKED = 300
"""How many Pods of a fleet all services must agree on."""

NODE_REQUESTS = 200
"""A worker keeps far fewer nodes, so a new one is new again when its turn comes back."""

PEER_PODS = 3000
"""The peers cache no answers, so they can get the same Pods again."""


class Scenario(NamedTuple):
    """A row of the table."""

    title: str
    workload: str
    callers: int
    size: int
    facets: Sequence[str] = Podlaw.facets


SCENARIOS = (
    Scenario("w5, 1 caller", "w5", 1, 1),
    Scenario("w5, 50 callers", "w5", 50, 1),
    Scenario("w5, batches", "w5", 4, BATCH),
    Scenario("w5, decision alone, 50 callers", "w5", 50, 1, ("decision",)),
    Scenario("w5, decision alone, batches", "w5", 4, BATCH, ("decision",)),
    Scenario("w4, 50 callers", "w4", 50, 1),
    Scenario("w4, batches", "w4", 4, BATCH),
)


def machine() -> str:
    """Describe the processor and the build of Python."""
    info = Path("/proc/cpuinfo")
    model = re.search(r"model name\s*: (.*)", info.read_text() if info.exists() else "")
    flags = sysconfig.get_config_var("CONFIG_ARGS") or ""
    options = {"PGO": "--enable-optimizations", "LTO": "--with-lto"}
    build = ", ".join(f"{'with' if flag in flags else 'without'} {name}" for name, flag in options.items())
    python = f"{platform.python_implementation()} {platform.python_version()} ({platform.python_compiler()}, {build})"
    return f"{model[1] if model else platform.machine()}, {os.cpu_count()} cores; {python}"


def batches(items: list[Item], size: int) -> list[list[Item]]:
    """Return full batches of a size."""
    return [items[end - size : end] for end in range(size, len(items) + 1, size)]


def check_agreement(podlaw: Service, peers: list[Service], fleets: dict[str, list[Item]]) -> None:
    """Exit unless everything that a peer returns is what podlaw returns."""
    samples = {name: batches(items[:CHECKED], BATCH) for name, items in fleets.items()}
    for name, sample in {"w1 to w3": [list(map(workload, NAMES))], **samples}.items():
        expected = [decision for batch in sample for decision in podlaw.decide(batch)]
        for peer in peers:
            actual = (decision for batch in sample for decision in peer.decide(batch))
            for number, (ours, theirs) in enumerate(zip(expected, actual, strict=True)):
                for part, value in theirs.items():
                    if value != ours[part]:
                        sys.exit(f"{name}, Pod {number}, {part}: podlaw says {ours[part]}, {peer.name} says {value}")
        rejected = sum(not decision["allowed"] for decision in expected)
        sys.stderr.write(f"{name}: all agree on {len(expected)} Pods, and reject {rejected}\n")


def measure(service: Service, scenario: Scenario, folder: Path, seconds: float) -> tuple[float, float]:
    """Return Pods per second and the 99th percentile."""
    needs_empty_cache = isinstance(service, Podlaw) and scenario.workload == "w5"
    options = {
        "url": service.url(scenario.size > 1),
        "requests": folder / service.name,
        "callers": scenario.callers,
        "duration": f"{seconds}s",
        "once": needs_empty_cache,
    }
    command = [str(folder / "load"), *(f"-{name}={value}" for name, value in options.items())]
    with service.run() if needs_empty_cache else nullcontext():
        result = json.loads(subprocess.check_output(command))  # noqa: S603
    return result["rate"] * scenario.size, result["p99"]


def write_requests(service: Service, items: list[Item], size: int, folder: Path) -> None:
    """Write the file that the load generator reads."""
    requests = map(service.request, batches(items if isinstance(service, Podlaw) else items[:PEER_PODS], size))
    (folder / service.name).write_bytes(framed(requests))


def framed(requests: Iterable[bytes]) -> bytes:
    """Return requests as the load generator reads them."""
    return b"".join(len(request).to_bytes(4) + request for request in requests)


def measure_nodes(
    podlaw: Podlaw, folder: Path, seconds: float, rounds: int
) -> Iterator[tuple[str, list[list[tuple[float, float]]]]]:
    """Yield the rows for one caller who asks about a Pod on a node, which no peer can answer."""
    with podlaw.run():
        for size, is_known in product(pod_on_node.SIZES, (True, False)):
            requests = pod_on_node.requests(size, is_known=is_known, signal="memory.available")
            (folder / podlaw.name).write_bytes(framed(islice(requests, NODE_REQUESTS)))
            scenario = Scenario(f"{'known' if is_known else 'new'} node of {size} Pods, 1 caller", "node", 1, 1)
            yield scenario.title, [[measure(podlaw, scenario, folder, seconds)] for _ in range(rounds)]


def cells(rounds: list[list[tuple[float, float]]]) -> list[str]:
    """Return the medians of each service, then median and range of podlaw's rate divided by each peer's."""
    columns = [tuple(zip(*results, strict=True)) for results in zip(*rounds, strict=True)]
    by_peer = ([results[0][0] / results[peer][0] for results in rounds] for peer in range(1, len(columns)))
    return [
        *(f"{median(rates):,.0f} ({median(tails):.0f})" for rates, tails in columns),
        *(f"{median(ratios):.1f} ({min(ratios):.1f} to {max(ratios):.1f})" for ratios in by_peer),
    ]


def print_row(*texts: str) -> None:
    """Print a row of the table."""
    sys.stdout.write(f"| {' | '.join(texts)} |\n")
    sys.stdout.flush()


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(prog="python -m bench.peers", description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=2.0, help="of each measurement")
    parser.add_argument("--pods", type=int, default=10_000 * min(os.cpu_count() or 1, 16), help="in each fleet")
    options = parser.parse_args()
    if options.rounds < 1 or options.seconds <= 0 or options.pods < BATCH:
        parser.error(f"--rounds and --seconds must be positive, and --pods at least {BATCH}")
    go = shutil.which("go") or sys.exit("the load generator needs Go: https://go.dev/doc/install")
    podlaw, peers = Podlaw(), list[Service]()
    gc.disable()  # the fleets are millions of objects that stay
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        subprocess.run([go, "build", "-o", folder / "load", FOLDER / "load.go"], cwd=ROOT / "clients/go", check=True)  # noqa: S603
        for peer in (Opa(), Cerbos()):
            if shutil.which(peer.name.lower()):
                stack.enter_context(peer.run())
                peers.append(peer)
            else:
                sys.stderr.write(f"{peer.name.lower()} is not on the PATH, and is left out\n")
        services, fleets = [podlaw, *peers], {"w4": replicas(options.pods), "w5": distinct(options.pods)}
        with podlaw.run():
            check_agreement(podlaw, peers, fleets)
        sys.stdout.write(f"{machine()}.\nPods per second (99th percentile of a call, in ms):\n\n")
        titles = [f"{service.name} {service.version()}" for service in services]
        print_row("", *titles, *(f"podlaw / {peer.name}" for peer in peers))
        print_row(*["---"] * 2 * len(services))
        for scenario in SCENARIOS:
            podlaw.facets = scenario.facets
            for service in services:
                write_requests(service, fleets[scenario.workload], scenario.size, folder)
            with podlaw.run() if scenario.workload == "w4" else nullcontext():
                if scenario.workload == "w4":
                    measure(podlaw, scenario, folder, options.seconds)  # fills the response cache of each worker
                rounds = [
                    [measure(service, scenario, folder, options.seconds) for service in services]
                    for _ in range(options.rounds)
                ]
            print_row(scenario.title, *cells(rounds))
        for title, rounds in measure_nodes(podlaw, folder, options.seconds, options.rounds):
            print_row(title, *cells(rounds), *["-"] * 2 * len(peers))


if __name__ == "__main__":
    main()

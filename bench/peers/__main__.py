"""Compares `podlaw serve` with OPA and Cerbos, if they are on the PATH, and prints a table in Markdown.

It needs Go for the load generator. The peers must first agree with podlaw on 300 Pods of each fleet, and on w1 to w3,
which have 1, 3 and 20 containers under 1, 2 and 3 LimitRanges.

Then the services take turns on cores that they share with the load generator. Each caller waits for its answer, and
batches have 50 Pods, from four callers. Rounds are measured after 1 s of warm-up. For replicas (w4), an extra round
fills podlaw's cache; the peers have none. For unique Pods (w5), podlaw starts anew each time.
"""

import argparse
import gc
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, nullcontext
from pathlib import Path
from statistics import median

from bench.peers.fleets import Item, distinct, replicas
from bench.peers.loading import BATCH, Load, LoadGenerator, Result, batches, machine, print_row
from bench.peers.services import Cerbos, Opa, Podlaw, Service
from bench.workloads import NAMES, workload

CHECKED = 300
"""How many Pods of a fleet all services must agree on."""

CALLS = {"no facets": (), "`onNode`": ("onNode",), "`decision`": ("decision",)}
FLEETS = {"w4": "replicas", "w5": "unique Pods"}

ROWS = {
    Load("w4", 50, 1): ("no facets",),
    Load("w5", 1, 1): ("no facets",),
    Load("w5", 50, 1): ("no facets", "`onNode`", "`decision`"),
    Load("w5", 4, BATCH): ("`decision`",),
}
"""The calls for each load. The peers have one call, and are measured once for all."""


def check_agreement(podlaw: Service, peers: list[Service], fleets: dict[str, list[Item]]) -> None:
    """Exit unless everything that a peer returns is what podlaw returns."""
    samples = {name: batches(items[:CHECKED], BATCH) for name, items in fleets.items()}
    for name, sample in {"w1 to w3": [list(map(workload, NAMES))], **samples}.items():
        expected = [decision for batch in sample for decision in podlaw.decide(batch)]
        for peer in peers:
            actual = (decision for batch in sample for decision in peer.decide(batch))
            for number, (ours, theirs) in enumerate(zip(expected, actual, strict=True)):
                for field, value in theirs.items():
                    if value != ours[field]:
                        sys.exit(f"{name}, Pod {number}, {field}: podlaw says {ours[field]}, {peer.name} says {value}")
        rejected = sum(not decision["allowed"] for decision in expected)
        sys.stderr.write(f"{name}: all agree on {len(expected)} Pods, and reject {rejected}\n")


def measure_fleet(
    generator: LoadGenerator, services: Sequence[Service], load: Load, items: list[Item], rounds: int
) -> Iterator[tuple[str, list[list[Result]]]]:
    """Yield the rows for one load, each with the results of all services in each round."""
    podlaw, *peers = services
    own = [generator.prepared(podlaw, CALLS[call], load, items) for call in ROWS[load]]
    others = [generator.prepared(peer, (), load, items) for peer in peers]
    with podlaw.run() if load.workload == "w4" else nullcontext():
        for run in own if load.workload == "w4" else ():
            run()  # fills the response cache of each worker
        results = [[run() for run in (*own, *others)] for _ in range(rounds)]
    callers = "batches" if load.size > 1 else f"{load.callers} caller{'s' * (load.callers > 1)}"
    for number, call in enumerate(ROWS[load]):
        yield f"{FLEETS[load.workload]}, {call}, {callers}", [[one[number], *one[len(own) :]] for one in results]


def cells(rounds: list[list[Result]]) -> list[str]:
    """Return the medians of each service, then median and range of podlaw's rate divided by each peer's."""
    columns = [tuple(zip(*results, strict=True)) for results in zip(*rounds, strict=True)]
    by_peer = ([results[0][0] / results[peer][0] for results in rounds] for peer in range(1, len(columns)))
    return [
        *(f"{median(rates):,.0f} ({median(tails):.0f})" for rates, tails, _ in columns),
        *(f"{median(ratios):.1f} ({min(ratios):.1f} to {max(ratios):.1f})" for ratios in by_peer),
    ]


def memory_cells(rounds: list[list[Result]]) -> list[str]:
    """Return the most memory of each service, then podlaw's divided by each peer's."""
    ours, *theirs = sizes = [max(result.mebibytes for result in results) for results in zip(*rounds, strict=True)]
    return [*(f"{size:.0f} MiB" for size in sizes), *(f"{ours / size:.1f}" for size in theirs)]


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(prog="python -m bench.peers", description=__doc__)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=1.0, help="of each measurement")
    parser.add_argument("--pods", type=int, default=10_000 * min(os.cpu_count() or 1, 16), help="in each fleet")
    options = parser.parse_args()
    if options.rounds < 1 or options.seconds <= 0 or options.pods < BATCH:
        parser.error(f"--rounds and --seconds must be positive, and --pods at least {BATCH}")
    podlaw, peers = Podlaw(), list[Service]()
    gc.disable()  # the fleets are millions of objects that stay
    with ExitStack() as stack:
        generator = LoadGenerator(Path(stack.enter_context(tempfile.TemporaryDirectory())), options.seconds)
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
        print_row("load", *titles, *(f"podlaw / {peer.name}" for peer in peers))
        print_row(*["---"] * 2 * len(services))
        all_rounds = []
        for load in ROWS:
            for title, rounds in measure_fleet(generator, services, load, fleets[load.workload], options.rounds):
                print_row(title, *cells(rounds))
                all_rounds += rounds
        print_row("memory", *memory_cells(all_rounds))


if __name__ == "__main__":
    main()

"""Compares this checkout with an earlier release, in turns, and prints the speed-ups as a table in Markdown.

The other checkout needs `make install`, with this version of Python. The load generator needs Go.
bench/README.md describes the method.

    python -m bench.release FOLDER
"""

import argparse
import gc
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from statistics import median

from bench import checkouts
from bench.peers.fleets import replicas
from bench.peers.loading import BATCH, Load, LoadGenerator, machine, print_row
from bench.peers.services import Podlaw
from bench.workloads import ROOT

SERVED = {"w4, `onNode`, batches": Load("w4", 4, BATCH), "w4, `onNode`, 50 callers": Load("w4", 50, 1)}
IN_PROCESS = {
    "known node, `nodeReport` against no facets": "typed-report",
    "known node, `onNode`": "known-node",
    "known node, `onNode`, one signal": "known-node-signal",
    "new node, `onNode`": "new-node",
    "known node, no facets": "whole-report",
    "w5, values and patch": "w5",
    "w5, no facets": "w5-all",
    "w5, `decision`": "w5-decision",
}

Row = tuple[str, list[float]]
"""A title, and the speed-up of each round."""


def served(other: Path, options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for two servers that answer replicas."""
    services = [Podlaw(checkout.resolve() / ".venv" / "bin" / "python") for checkout in (ROOT, other)]
    items = replicas(options.pods)
    with ExitStack() as stack:
        generator = LoadGenerator(Path(stack.enter_context(tempfile.TemporaryDirectory())), options.seconds)
        for service in services:
            stack.enter_context(service.run())
        for title, load in SERVED.items():
            runs = [generator.prepared(service, ("onNode",), load, items) for service in services]
            for run in runs:
                run()  # fills the response cache of each worker
            rates = ([run().rate for run in runs] for _ in range(options.rounds))
            yield title, [here / there for here, there in rates]


def in_process(other: Path, options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for calls from bytes to bytes."""
    checkouts.use_one_core()
    with checkouts.worker(ROOT) as ours, checkouts.worker(other) as theirs:
        for title, name in IN_PROCESS.items():
            requests = checkouts.requests_of(name, options.pods, options.node_calls)
            here, there = checkouts.microseconds((ours, theirs), requests)
            yield title, [there / here]


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="the other checkout")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=2.0, help="of each measurement of a server")
    parser.add_argument("--pods", type=int, default=6000, help="in each fleet")
    parser.add_argument("--node-calls", type=int, default=2 * checkouts.NODE_CALLS, help="for each row with a node")
    options = parser.parse_args()
    if min(options.rounds, options.node_calls) < 1 or options.seconds <= 0 or options.pods < BATCH:
        parser.error(f"--rounds, --node-calls and --seconds must be positive, and --pods at least {BATCH}")
    if not (options.folder / ".venv").is_dir():
        parser.error(f"{options.folder} has no .venv: run `make install` there")
    gc.disable()  # the fleets are millions of objects that stay
    print_row(f"call ({machine()})", "speed-up")
    print_row("---", "---")
    for rows in (served, in_process):  # the second one keeps this process to one core
        for title, ratios in rows(options.folder, options):
            spread = f" ({min(ratios):.2f} to {max(ratios):.2f})" if ratios[1:] else ""
            print_row(title, f"{median(ratios):.2f}{spread}")


if __name__ == "__main__":
    main()

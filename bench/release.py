"""Compares this checkout with the last release, in turns, and prints the speed-ups as a table in Markdown.

The other checkout needs `make install`, with this version of Python.
bench/README.md describes the method.

    python -m bench.release FOLDER
"""

import argparse
import gc
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from math import ceil
from pathlib import Path
from statistics import median

from bench import checkouts
from bench.image_starts import Image
from bench.peers.fleets import replicas
from bench.peers.loading import BATCH, Load, LoadGenerator, machine, print_row
from bench.peers.services import Podlaw
from bench.workloads import ROOT

SERVED = {"w4, `onNode`, batches": Load("w4", 4, BATCH), "w4, `onNode`, 50 callers": Load("w4", 50, 1)}
IN_PROCESS = {
    "new node, `onNode`": "new-node",
    "known node, `onNode`": "known-node",
    "known node, memory pressure": "memory-pressure",
    "known node, disk pressure": "disk-pressure",
    "500 Pods, disk pressure": "disk-pressure-500",
    "known node, `nodeReport`": "typed-report",
    "known node, no facets": "plain-call",
    "w5, `onNode`": "w5-on-node",
    "w5, values and patch": "w5",
    "w5, no facets": "w5-all",
    "w5, `decision`": "w5-decision",
}

Row = tuple[str, str, float, float]
"""A title, a unit, and the costs in this checkout and in the other one."""


def starts(images: list[Image], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for starts and for a reload."""
    rounds = [[image.measure_start() for image in images] for _ in range(options.rounds)]
    here, there = map(median, zip(*rounds, strict=True))
    yield "start from the image's cache", "s", here, there
    start, reload, peak = zip(*(image.measure_reload() for image in images), strict=True)
    yield "the same with house rules", "s", *start
    yield "reload with one new house rule", "s", *reload
    yield "peak memory of that reload", "MiB", *peak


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
            rounds = [[1000 / run().rate for run in runs] for _ in range(options.rounds)]
            here, there = map(median, zip(*rounds, strict=True))
            yield title, "ms", here, there


def in_process(images: list[Image], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for calls from bytes to bytes."""
    checkouts.use_one_core()
    with ExitStack() as stack:
        workers = [stack.enter_context(checkouts.worker(image.checkout, image.cache)) for image in images]
        for title, name in IN_PROCESS.items():
            calls = ceil(options.node_calls / 4) if name == "disk-pressure-500" else options.node_calls
            here, there = checkouts.microseconds(workers, checkouts.requests_of(name, options.pods, calls))
            yield title, "ms", here / 1000, there / 1000


def rows(options: argparse.Namespace) -> Iterator[Row]:
    """Yield all rows."""
    if options.replicas:
        yield from served(options.folder, options)
    with tempfile.TemporaryDirectory() as folder, ThreadPoolExecutor() as threads:
        images = list(threads.map(Image, (ROOT, options.folder), (Path(folder, "here"), Path(folder, "there"))))
        yield from starts(images, options)
        yield from in_process(images, options)  # this comes last, because it keeps the process to one core


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, help="the other checkout")
    parser.add_argument("--replicas", action="store_true", help="also load two servers with w4; it needs Go")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=2.0, help="of each measurement of a server")
    parser.add_argument("--pods", type=int, default=2000, help="in each fleet")
    parser.add_argument("--node-calls", type=int, default=30, help="for each row with a node")
    options = parser.parse_args()
    if min(options.rounds, options.node_calls) < 1 or options.seconds <= 0 or options.pods < BATCH:
        parser.error(f"--rounds, --node-calls and --seconds must be positive, and --pods at least {BATCH}")
    if not (options.folder / ".venv").is_dir():
        parser.error(f"{options.folder} has no .venv: run `make install` there")
    gc.disable()  # the fleets are millions of objects that stay
    print_row(machine(), "this checkout", "the other", "ratio")
    print_row(*["---"] * 4)
    for title, unit, here, there in rows(options):
        print_row(title, f"{here:.4g} {unit}", f"{there:.4g} {unit}", f"{there / here:.2f}")


if __name__ == "__main__":
    main()

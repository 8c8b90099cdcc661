"""Measures calls, starts and reloads, and prints a table in Markdown. It needs Linux.

    python -m bench.release [FOLDER] [--only TEXT ...]

FOLDER is another checkout, such as the last release. It needs `make install`, with this version of Python.
The two take turns, and must agree. A ratio is the other's cost divided by this one's, so higher is better.
"""

import argparse
import gc
import sys
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from math import ceil
from pathlib import Path
from statistics import median

from bench import checkouts, node_peers
from bench.image_starts import Image
from bench.peers.fleets import replicas
from bench.peers.loading import BATCH, Load, LoadGenerator, machine, print_row
from bench.peers.services import Podlaw
from bench.workloads import ROOT

SERVED = {"replicas, `onNode`, batches": Load("w4", 4, BATCH), "replicas, `onNode`, 50 callers": Load("w4", 50, 1)}
OVER_HTTP = {"new node, JSON over HTTP": False, "known node, JSON over HTTP": True}
"""Whether the node, which has 110 Pods, is known."""
STARTS = "start from the image's cache", "start with house rules", "reload with one new house rule", "peak of a reload"
IN_PROCESS = {
    "new node, `onNode`": "new-node",
    "known node, `onNode`": "known-node",
    "known node, memory pressure": "memory-pressure",
    "known node, disk pressure": "disk-pressure",
    "500 Pods, disk pressure": "disk-pressure-500",
    "known node, `nodeReport`": "typed-report",
    "known node, no facets": "plain-call",
    "unique Pods, `onNode`": "w5-on-node",
    "unique Pods, values and patch": "w5",
    "unique Pods, no facets": "w5-all",
    "unique Pods, `decision`": "w5-decision",
}

Row = tuple[str, str, Sequence[float]]
"""A title, a unit, and the cost in each checkout."""


def selected(titles: Iterable[str], options: argparse.Namespace) -> list[str]:
    """Return the titles that ``--only`` asks for."""
    return [title for title in titles if any(text in title for text in options.only)]


def python_of(checkout: Path) -> Path:
    """Return the Python that has a checkout installed."""
    return checkout.resolve() / ".venv" / "bin" / "python"


def starts(folders: list[Path], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for starts and for a reload."""
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor() as threads:
        images = list(threads.map(Image, folders, (Path(scratch, "here"), Path(scratch, "there"))))
        rounds = [[image.measure_start() for image in images] for _ in range(options.rounds)]
        start = list(map(median, zip(*rounds, strict=True)))
        with_house_rules = zip(*(image.measure_reload() for image in images), strict=True)
        yield from zip(STARTS, ("s", "s", "s", "MiB"), (start, *with_house_rules), strict=True)


def served(folders: list[Path], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for servers that answer replicas."""
    services = [Podlaw(python_of(folder)) for folder in folders]
    items = replicas(options.pods)
    with ExitStack() as stack:
        generator = LoadGenerator(Path(stack.enter_context(tempfile.TemporaryDirectory())), options.seconds)
        for service in services:
            stack.enter_context(service.run())
        for title in selected(SERVED, options):
            runs = [generator.prepared(service, ("onNode",), SERVED[title], items) for service in services]
            for run in runs:
                run()  # fills the response cache of each worker
            rounds = [[1000 / run().rate for run in runs] for _ in range(options.rounds)]
            yield title, "ms", list(map(median, zip(*rounds, strict=True)))


def over_http(folders: list[Path], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for servers that get the plain call with a node as JSON."""
    with ExitStack() as stack:
        servers = [node_peers.start_http(stack, str(python_of(folder))) for folder in folders]
        for title in selected(OVER_HTTP, options):
            yield title, "ms", node_peers.milliseconds(servers, 110, options.rounds, is_known=OVER_HTTP[title])


def in_process(folders: list[Path], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the rows for calls from bytes to bytes."""
    checkouts.use_one_core()
    with ExitStack() as stack:
        workers = [stack.enter_context(checkouts.worker(folder)) for folder in folders]
        for title in selected(IN_PROCESS, options):
            name = IN_PROCESS[title]
            calls = ceil(options.node_calls / 4) if name == "disk-pressure-500" else options.node_calls
            times = checkouts.microseconds(workers, checkouts.requests_of(name, options.pods, calls))
            yield title, "ms", [time / 1000 for time in times]


def rows(folders: list[Path], options: argparse.Namespace) -> Iterator[Row]:
    """Yield the selected rows."""
    if options.replicas and selected(SERVED, options):
        yield from served(folders, options)
    if selected(OVER_HTTP, options):
        yield from over_http(folders, options)
    if selected(STARTS, options):
        yield from starts(folders, options)
    if selected(IN_PROCESS, options):
        yield from in_process(folders, options)  # this comes last, because it keeps the process to one core


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path, nargs="?", help="the other checkout")
    parser.add_argument("--only", nargs="+", default=[""], metavar="TEXT", help="only rows with one of these texts")
    parser.add_argument("--replicas", action="store_true", help="also load servers with replicas; it needs Go")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=2.0, help="of each measurement of a server")
    parser.add_argument("--pods", type=int, default=2000, help="in each fleet")
    parser.add_argument("--node-calls", type=int, default=30, help="for each row with a node")
    options = parser.parse_args()
    if min(options.rounds, options.node_calls) < 1 or options.seconds <= 0 or options.pods < BATCH:
        parser.error(f"--rounds, --node-calls and --seconds must be positive, and --pods at least {BATCH}")
    if options.folder and not (options.folder / ".venv").is_dir():
        parser.error(f"{options.folder} has no .venv: run `make install` there")
    if not selected([*SERVED, *OVER_HTTP, *STARTS, *IN_PROCESS], options):
        parser.error("no row has one of these texts: run without --only to see the rows")
    gc.disable()  # the fleets are millions of objects that stay

    folders, columns = [ROOT], ["measurement", "this checkout"]
    if options.folder:
        folders.append(options.folder)
        columns += ["the other", "ratio"]
    sys.stdout.write(f"{machine()}\n")
    print_row(*columns)
    print_row(*["---"] * len(columns))
    for title, unit, costs in rows(folders, options):
        here, *others = costs
        print_row(title, *(f"{cost:.3g} {unit}" for cost in costs), *(f"{there / here:.2f}" for there in others))


if __name__ == "__main__":
    main()

"""Compares `podlaw evaluate` and the start of a server with OPA, and prints a table in Markdown.

    python -m bench.commands [--wheel FILE]

It needs Linux, and `opa` on the PATH. Both programs read the same files, and must reject the same workloads.
A first run has an empty cache. Python's bytecode exists in all runs, as it does after an installation with pip.
"""

import argparse
import json
import os
import shutil
import sys
import tempfile
import urllib.request
from collections.abc import Callable
from functools import partial
from pathlib import Path
from statistics import median
from zipfile import ZipFile

import grpc
import yaml

from bench import full_node
from bench.peers.loading import machine, print_row
from bench.peers.services import FOLDER, Opa
from bench.processes import Run, cpu_seconds, memory, run
from bench.serving import free_address, running
from bench.workloads import request_of, workload

Measure = Callable[[], Run]

TIMEOUT = 120
PODLAW = sys.executable, "-P", "-m", "podlaw"
BOUNDS = {
    "type": "Container",
    "defaultRequest": {"cpu": "100m", "memory": "128Mi"},
    "default": {"cpu": "1", "memory": "512Mi"},
    "max": {"cpu": "4", "memory": "1995Mi"},
}
"""They reject about one workload in a hundred."""
LIMIT_RANGE = {
    "apiVersion": "v1",
    "kind": "LimitRange",
    "metadata": {"name": "bounds", "namespace": "shop"},
    "spec": {"limits": [BOUNDS]},
}


def deployment(name: str) -> full_node.Json:
    """Return a Deployment; the name selects its containers and their amounts."""
    pod = full_node.new_pod(name)
    del pod["spec"]["priority"]
    labels = pod["metadata"]["labels"]
    template = {"metadata": {"labels": labels}, "spec": pod["spec"]}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {"replicas": 2, "selector": {"matchLabels": labels}, "template": template},
    }


def write_files(folder: Path, count: int) -> None:
    """Write a LimitRange and some Deployments, each into a folder of its own, because OPA merges a folder's files."""
    for content in (LIMIT_RANGE, *(deployment(f"app-{number}") for number in range(count))):
        file = folder / content["metadata"]["name"] / "manifest.yaml"
        file.parent.mkdir(parents=True)
        without_aliases = json.loads(json.dumps(content))
        file.write_text(yaml.dump(without_aliases, Dumper=yaml.CSafeDumper))


def evaluate_with_opa(folder: Path) -> Run:
    """Let OPA print the rejected workloads in a folder."""
    data = FOLDER / "limits.rego", FOLDER / "files.rego", "manifests:."
    return run(["opa", "eval", "--format=raw", *(f"--data={path}" for path in data), "data.files.rejected"], folder)


def prepare_evaluate(folder: Path, count: int) -> Measure:
    """Write some workloads, and return a function that runs podlaw on them; exit if OPA rejects others."""
    write_files(folder, count)
    theirs = set(json.loads(evaluate_with_opa(folder).output))
    command, status = [*PODLAW, "evaluate", "-f", "."], 1 if theirs else 0
    pods = json.loads(run([*command, "-o", "json"], folder, status).output)["pods"]
    ours = {pod["owner"].removeprefix("Deployment ") for pod in pods if pod["outcome"] == "rejected"}
    if ours != theirs or len(pods) != count:
        sys.exit(f"podlaw checks {len(pods)} workloads and rejects {sorted(ours)}, but OPA rejects {sorted(theirs)}")
    sys.stderr.write(f"both reject {len(ours)} of {count} workloads\n")
    return partial(run, command, folder, status)


def start_podlaw() -> Run:
    """Return what a server has cost when it has admitted its first Pod."""
    address = free_address()
    command = *PODLAW, "serve", f"--listen={address}"
    with running(command, lambda log: '"serving"' in log) as server, grpc.insecure_channel(address) as channel:
        channel.unary_unary("/podlaw.v1.PolicyService/Evaluate")(request_of(workload("w1"), ()), timeout=TIMEOUT)
        return Run(cpu_seconds(server.pid), memory(server.pid))


def start_opa() -> Run:
    """Return the same for OPA."""
    opa = Opa()
    with opa.run():
        urllib.request.urlopen(opa.url(False), opa.request([workload("w1")]), TIMEOUT).close()  # noqa: S310 - our own URL
        return Run(cpu_seconds(opa.pid), memory(opa.pid))


def with_empty_cache(measure: Measure, cache: Path) -> Run:
    """Measure a first run."""
    shutil.rmtree(cache, ignore_errors=True)
    return measure()


def compare(title: str, podlaw: Measure, opa: Measure, rounds: int) -> None:
    """Measure both programs in turns, and print their row."""
    turns = [(podlaw(), opa()) for _ in range(rounds)]
    costs = [
        f"{median(one.seconds for one in runs):.2f} s, {median(one.mebibytes for one in runs):.0f} MiB"
        for runs in zip(*turns, strict=True)
    ]
    speed = median(theirs.seconds / ours.seconds for ours, theirs in turns)
    size = median(ours.mebibytes / theirs.mebibytes for ours, theirs in turns)
    print_row(title, *costs, f"{speed:.2f}", f"{size:.1f}")


def main() -> None:
    """Print the table."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--wheel", type=Path, metavar="FILE", help="of `make dist`; default: measure this checkout")
    parser.add_argument("--workloads", type=int, default=2000, help="default: %(default)s")
    parser.add_argument("--rounds", type=int, default=3, help="default: %(default)s")
    options = parser.parse_args()
    if not shutil.which("opa"):
        parser.error("opa is not on the PATH: see bench/README.md")
    if min(options.rounds, options.workloads) < 1:
        parser.error("--rounds and --workloads must be positive")
    if options.wheel and not options.wheel.is_file():
        parser.error(f"{options.wheel} is not a file: run `make dist`")

    with tempfile.TemporaryDirectory() as scratch:
        one, many, cache = (Path(scratch, name) for name in ("one", "many", "cache"))
        for name in ("PODLAW_RULES", "PYTHONDONTWRITEBYTECODE"):
            os.environ.pop(name, None)
        os.environ |= {"XDG_CACHE_HOME": str(cache), "PYTHONPYCACHEPREFIX": f"{scratch}/bytecode"}
        if options.wheel:
            os.environ["PYTHONPATH"] = f"{scratch}/wheel"
            with ZipFile(options.wheel) as wheel:
                wheel.extractall(f"{scratch}/wheel")

        evaluate_one, evaluate_many = prepare_evaluate(one, 1), prepare_evaluate(many, options.workloads)
        evaluate_one()  # these two let Python compile the modules that they import
        start_podlaw()
        rows: dict[str, tuple[Measure, Measure]] = {
            "first `evaluate`, one workload": (
                partial(with_empty_cache, evaluate_one, cache),
                partial(evaluate_with_opa, one),
            ),
            "later `evaluate`, one workload": (evaluate_one, partial(evaluate_with_opa, one)),
            f"later `evaluate`, {options.workloads:,} workloads": (evaluate_many, partial(evaluate_with_opa, many)),
            "first `serve`, until it has answered": (partial(with_empty_cache, start_podlaw, cache), start_opa),
        }
        sys.stdout.write(f"{machine()}\n")
        print_row("command", "podlaw", "OPA", "speed / OPA", "memory / OPA")
        print_row(*["---"] * 5)
        for title, (podlaw, opa) in rows.items():
            compare(title, podlaw, opa, options.rounds)


if __name__ == "__main__":
    main()

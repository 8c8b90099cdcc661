"""Puts a service under load, and prints the results."""

import json
import os
import platform
import re
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from collections.abc import Callable, Sequence
from contextlib import nullcontext
from functools import partial
from pathlib import Path
from typing import NamedTuple

from bench.peers.fleets import Item
from bench.peers.services import FOLDER, Podlaw, Service
from bench.processes import memory
from bench.workloads import ROOT

BATCH = 50

PEER_PODS = 3000
"""The peers cache no answers, so they can get the same Pods again."""


class Load(NamedTuple):
    """Who asks about which Pods, and about how many in one call."""

    workload: str
    callers: int
    size: int


class Result(NamedTuple):
    """Pods per second, the 99th percentile of a call in milliseconds, and the server's memory afterwards."""

    rate: float
    tail: float
    mebibytes: float


class LoadGenerator:
    """The program ``load.go``, with its files in a folder."""

    def __init__(self, folder: Path, seconds: float) -> None:
        """Build it; each measurement takes so many seconds."""
        self._folder, self._seconds = folder, seconds
        go = shutil.which("go") or sys.exit("the load generator needs Go: https://go.dev/doc/install")
        subprocess.run([go, "build", "-o", folder / "load", FOLDER / "load.go"], cwd=ROOT / "clients/go", check=True)  # noqa: S603

    def prepared(self, service: Service, facets: Sequence[str], load: Load, items: list[Item]) -> Callable[[], Result]:
        """Return a function that measures a service with a fleet; only podlaw has facets."""
        if isinstance(service, Podlaw):
            service.facets = facets
        else:
            items = items[:PEER_PODS]
        requests = map(service.request, batches(items, load.size))
        with tempfile.NamedTemporaryFile(dir=self._folder, delete=False) as file:
            file.writelines(len(request).to_bytes(4) + request for request in requests)
        return partial(self._measure, service, load, file.name)

    def _measure(self, service: Service, load: Load, file: str) -> Result:
        needs_empty_cache = isinstance(service, Podlaw) and load.workload == "w5"
        options = {
            "url": service.url(load.size > 1),
            "requests": file,
            "callers": load.callers,
            "duration": f"{self._seconds}s",
            "once": needs_empty_cache,
        }
        command = [str(self._folder / "load"), *(f"-{name}={value}" for name, value in options.items())]
        with service.run() if needs_empty_cache else nullcontext():
            result = json.loads(subprocess.check_output(command))  # noqa: S603
            return Result(result["rate"] * load.size, result["p99"], memory(service.pid))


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


def print_row(*texts: str) -> None:
    """Print a row of the table."""
    sys.stdout.write(f"| {' | '.join(texts)} |\n")
    sys.stdout.flush()

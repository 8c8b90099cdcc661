"""Measures the CPU time and the memory of commands and servers. It needs Linux."""

import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

# Linux counts a parent's memory in the peak of its child, so a small process starts the command.
_LAUNCHER = """
import os, sys
_, status, usage = os.wait4(os.posix_spawnp(sys.argv[2], sys.argv[2:], os.environ), 0)
with open(sys.argv[1], "w") as report:
    print(os.waitstatus_to_exitcode(status), usage.ru_utime + usage.ru_stime, usage.ru_maxrss, file=report)
"""


@dataclass(frozen=True)
class Run:
    """What a command has cost, and what it has printed."""

    seconds: float
    mebibytes: float
    output: str = ""
    errors: str = ""


def run(command: Sequence[str], folder: Path, expected_status: int = 0) -> Run:
    """Run a command in a folder, and exit if it ends with another status. Its memory is the resident peak."""
    with tempfile.NamedTemporaryFile("r") as report:
        launcher = sys.executable, "-IS", "-c", _LAUNCHER, report.name, *command
        done = subprocess.run(launcher, cwd=folder, capture_output=True, text=True, check=False)  # noqa: S603
        if done.returncode:
            sys.exit(f"{' '.join(command)} did not start:\n{done.stderr}")
        status, seconds, kibibytes = report.read().split()
    if int(status) != expected_status:
        sys.exit(f"{' '.join(command)} ended with status {status}:\n{done.stdout}{done.stderr}")
    return Run(float(seconds), int(kibibytes) / 1024, done.stdout, done.stderr)


def _read(pid: int, name: str) -> str:
    """Return a file about a process in /proc; it is empty if the process has ended."""
    try:
        return Path(f"/proc/{pid}/{name}").read_text()
    except FileNotFoundError, ProcessLookupError:
        return ""


def children(pid: int) -> list[int]:
    """Return the children of a process."""
    return list(map(int, _read(pid, f"task/{pid}/children").split()))


def cpu_seconds(pid: int) -> float:
    """Return the CPU time of a process and its descendants, including those that it has waited for."""
    clock = ~pid << 3 | 2  # what clock_getcpuclockid(3) returns; the ticks in /proc are too coarse for short calls
    try:
        own = time.clock_gettime(clock)
    except OSError:  # the process has ended
        return 0
    ticks_of_ended = _read(pid, "stat").rpartition(")")[2].split()[13:15]
    return own + sum(map(int, ticks_of_ended)) / os.sysconf("SC_CLK_TCK") + sum(map(cpu_seconds, children(pid)))


def memory(pid: int, field: str = "Pss_Anon") -> float:
    """Return MiB of a process and its descendants; shared pages count once.

    By default, mapped files do not count: their share depends on which other programs use the same libraries.
    """
    own = _read(pid, "smaps_rollup").partition(f"\n{field}:")[2].split()[:1]
    return sum(map(int, own)) / 1024 + sum(memory(child, field) for child in children(pid))

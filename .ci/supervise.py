"""supervise.py RUNNER COMMAND...: runs a stage. If the stage leaves processes behind, kills them and fails.

Linux makes this process the parent of the stage's orphans, so it finds all of them, and no unrelated process.
If the process RUNNER exits, the stage is stopped too.
While the process PODLAW_GUEST_JOB runs, the stage does not use the first core. Afterwards, it gets all cores.
"""

import ctypes
import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

PR_SET_CHILD_SUBREAPER = 36
GRACE_SECONDS = float(os.environ.get("PODLAW_GRACE_SECONDS", "60"))
"""How long orphans get to end by themselves, as the workers of a killed server and the helpers of Go and git do."""
CLEANUP_SECONDS = 5
INTERRUPTED = 130


def children() -> dict[int, str]:
    """Return the command of each child by its process id."""
    found = {}
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):  # it has just ended
            if f"\nPPid:\t{os.getpid()}\n".encode() in (folder / "status").read_bytes():
                found[int(folder.name)] = (folder / "cmdline").read_text(errors="replace").replace("\0", " ")
    return found


def give_cores(process: int, cores: set[int]) -> None:
    """Let all threads of a process, and of its descendants, run on some cores."""
    with suppress(OSError):  # the process has just ended
        for thread in Path(f"/proc/{process}/task").iterdir():
            with suppress(OSError):
                os.sched_setaffinity(int(thread.name), cores)
                for child in (thread / "children").read_text().split():
                    give_cores(int(child), cores)


def spare_a_core(guest_job: str) -> None:
    """Keep this process and its descendants off the first core, until the job that runs the guests has ended."""
    cores = os.sched_getaffinity(0)
    os.sched_setaffinity(0, cores - {min(cores)})
    os.environ.setdefault("PYTEST_XDIST_AUTO_NUM_WORKERS", str(len(cores)))  # pytest counts cores only once

    def return_the_core() -> None:
        while Path("/proc", guest_job).exists():
            time.sleep(0.2)
        for _ in range(2):  # the first pass can miss a process that starts meanwhile
            give_cores(os.getpid(), cores)
            time.sleep(1)

    threading.Thread(target=return_the_core, daemon=True).start()


def wait_for_stage(stage: int, is_interrupted: Callable[[], bool]) -> int:
    """Return the exit status. Orphans are reaped meanwhile, because tests wait for them to disappear."""
    while not is_interrupted():
        ended, status = os.waitpid(-1, os.WNOHANG)
        if ended == stage:
            return os.waitstatus_to_exitcode(status)
        if not ended:
            time.sleep(0.05)
    os.killpg(stage, signal.SIGTERM)
    return INTERRUPTED


def have_all_ended(seconds: float) -> bool:
    """Wait until all children have exited, or the time is up."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            ended, _ = os.waitpid(-1, os.WNOHANG)
        except ChildProcessError:
            return True
        if not ended:
            if time.monotonic() > deadline:
                return False
            time.sleep(0.05)


def kill_orphans() -> dict[int, str]:
    """Kill the children, and then their descendants; return their commands."""
    killed = {}
    while orphans := children():
        for process in orphans:
            os.kill(process, signal.SIGKILL)
            os.waitpid(process, 0)
        killed |= orphans
    return killed


def main(runner: str, *command: str) -> int | str:
    """Return the exit status of the stage, or an error message."""
    if ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0):
        return "cannot adopt the orphans of the stage: .ci/run needs Linux"
    received = []
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda number, _: received.append(number))
    if guest_job := os.environ.pop("PODLAW_GUEST_JOB", ""):
        spare_a_core(guest_job)

    # Linux shares the cores among sessions, so a stage does not starve the low-priority workers of another one.
    # The program `setsid` starts the session, because conda-forge's Python lacks that option of posix_spawnp.
    ignored_here = signal.SIGPIPE, signal.SIGQUIT, signal.SIGXFSZ
    stage = os.posix_spawnp("setsid", ("setsid", *command), os.environ, setsigdef=ignored_here)
    status = wait_for_stage(stage, lambda: bool(received) or not Path("/proc", runner).exists())

    if have_all_ended(CLEANUP_SECONDS if status == INTERRUPTED else GRACE_SECONDS):
        return status
    lines = (f"  {process} {words}" for process, words in kill_orphans().items())
    return "\n".join(("The stage left these processes behind, and they were killed:", *lines))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

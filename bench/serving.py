"""Starts servers for benchmarks, on free ports of this machine."""

import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path

_START_SECONDS = 300


def free_address() -> str:
    """Return a local address that nothing listens on."""
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return f"127.0.0.1:{listener.getsockname()[1]}"


def is_listening(address: str) -> bool:
    """Whether a server accepts connections."""
    host, _, port = address.partition(":")
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


@contextmanager
def running(command: Sequence[str], is_ready: Callable[[str], bool]) -> Iterator[None]:
    """Run a server, and stop it with SIGTERM; ``is_ready`` gets its output so far."""
    with tempfile.NamedTemporaryFile() as log, subprocess.Popen(command, stdout=log, stderr=log) as process:  # noqa: S603
        try:
            end = time.monotonic() + _START_SECONDS
            while not is_ready(output := Path(log.name).read_text()):
                if process.poll() is not None or time.monotonic() > end:
                    sys.exit(f"{command[0]} did not start:\n{output}")
                time.sleep(0.05)
            yield
        finally:
            process.terminate()


def podlaw_server(address: str) -> AbstractContextManager[None]:
    """Run ``podlaw serve`` with its default settings, and wait until everything is compiled."""
    return running((sys.executable, "-m", "podlaw", "serve", "--listen", address), lambda log: '"prepared"' in log)

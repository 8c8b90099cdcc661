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


class Running:
    """A server process, and the file with its output."""

    def __init__(self, process: subprocess.Popen[bytes], log: Path) -> None:
        """Take both."""
        self.pid = process.pid
        self._process = process
        self._log = log

    def wait_until(self, is_ready: Callable[[str], bool], pause: float = 0.01) -> None:
        """Wait for a condition on the output so far; exit if the server ends first."""
        end = time.monotonic() + _START_SECONDS
        while not is_ready(output := self._log.read_text()):
            if self._process.poll() is not None or time.monotonic() > end:
                sys.exit(f"the server did not start: {self._process.args!r}\n{output}")
            time.sleep(pause)


@contextmanager
def running(command: Sequence[str], is_ready: Callable[[str], bool] = lambda _: True) -> Iterator[Running]:
    """Run a server, and stop it with SIGTERM; ``is_ready`` gets its output so far."""
    with tempfile.NamedTemporaryFile() as log, subprocess.Popen(command, stdout=log, stderr=log) as process:  # noqa: S603
        try:
            server = Running(process, Path(log.name))
            server.wait_until(is_ready)
            yield server
        finally:
            process.terminate()


def podlaw_server(address: str, python: str = sys.executable, *options: str) -> AbstractContextManager[Running]:
    """Run ``podlaw serve``, and wait until everything is compiled."""
    return running((python, "-m", "podlaw", "serve", "--listen", address, *options), lambda log: '"prepared"' in log)

"""Measures how the server of a checkout starts and reloads with the compiled rules of its image. It needs Linux."""

import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import grpc

from bench.processes import children, cpu_seconds, memory
from bench.serving import Running, free_address, running
from bench.workloads import ROOT
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub

_NEW_RULE = """\
ruleset: one-more
version: 1.0.0
stage: houseRules
rules:
- {name: one container, when: size(pod.containers) = 1, deny: the Pod has only one container}
"""
_POD = "{kind: Pod, metadata: {name: web}, spec: {containers: [{name: app, image: a}]}}"
_FILL = "-m", "scripts.fill_cache", "--bytecode"
_FILL_OF_0_15 = "-c", "from podlaw.server.image_cache import fill; fill()"


class Image:
    """A checkout, and a cache with what its Dockerfile compiles."""

    def __init__(self, checkout: Path, cache: Path) -> None:
        """Fill the cache."""
        self.checkout, self.cache = checkout.resolve(), cache
        self._python = "env", f"XDG_CACHE_HOME={cache}", str(self.checkout / ".venv" / "bin" / "python")
        fill = _FILL if (checkout / "scripts/fill_cache.py").exists() else _FILL_OF_0_15
        subprocess.run([*self._python, *fill], cwd=checkout, check=True)  # noqa: S603
        self._original = shutil.copytree(cache, f"{cache}-original")

    def measure_start(self) -> float:
        """Return the CPU seconds until a server has prepared the shipped rules."""
        with self._serve(free_address()) as server:
            return cpu_seconds(server.pid)

    def measure_reload(self) -> tuple[float, float, float]:
        """Return the CPU seconds of a start with house rules and of a reload with one more, and its peak in MiB.

        The reload counts until the new rule has answered. The peak also covers the preparation that follows.
        """
        address = free_address()
        with tempfile.TemporaryDirectory() as folder:
            house = shutil.copytree(ROOT / "examples" / "house", Path(folder, "house"))
            with self._serve(address, f"--rules={house}") as server:
                start = cpu_seconds(server.pid)
                earlier = children(server.pid)
                _ask_for_findings(address)  # a reload begins with what callers have used

                self._reset_cache()
                (house / "one-more.yaml").write_text(_NEW_RULE, "utf-8")
                peak_before = _peak_until_repeated(server, "serving")
                if "one-more/one-container" not in _ask_for_findings(address):
                    sys.exit(f"{self.checkout} does not answer with the new rule")
                loaders = set(children(server.pid)).difference(earlier)
                reload = sum(map(cpu_seconds, loaders))

                peak_after = _peak_until_repeated(server, "prepared")
                return start, reload, max(peak_before, peak_after)

    @contextmanager
    def _serve(self, address: str, *options: str) -> Iterator[Running]:
        self._reset_cache()
        command = *self._python, "-P", "-m", "podlaw", "serve", "--workers=2", f"--listen={address}", *options
        with running(command, lambda log: '"prepared"' in log) as server:
            yield server

    def _reset_cache(self) -> None:
        """Remove what a server has written, because a container cannot write to its image."""
        shutil.rmtree(self.cache)
        shutil.copytree(self._original, self.cache)


def _ask_for_findings(address: str) -> list[str]:
    """Return the names of a server's findings about a small Pod."""
    request = pb.EvaluateRequest(pod=pb.KubernetesObject(text=_POD))
    with grpc.insecure_channel(address) as channel:
        response = PolicyServiceStub(channel).Evaluate(request, timeout=30)
    return [finding.name for finding in response.verdict.findings]


def _peak_until_repeated(server: Running, event: str) -> float:
    """Wait until a server logs an event for the second time, and return its most memory meanwhile, in MiB."""
    sizes = []

    def is_repeated(log: str) -> bool:
        sizes.append(memory(server.pid, "Pss"))
        return log.count(f'"{event}"') > 1

    server.wait_until(is_repeated, pause=0.1)
    return max(sizes)

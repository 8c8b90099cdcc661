"""Time and memory of `podlaw evaluate` and `podlaw quota` for many workloads in one namespace.

    python -m bench.namespace

Each run is a process of its own. The cost of a run with one workload is subtracted; linear growth gives a ratio of 1.
"""

import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

SIZES = (300, 1000, 3000)


def objects(count: int) -> Iterator[dict[str, Any]]:
    """Yield a ResourceQuota that is too small, and Deployments that all differ, with Services and some autoscalers."""

    def named(version: str, kind: str, name: str, spec: dict[str, Any]) -> dict[str, Any]:
        return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}

    hard = {"requests.cpu": f"{150 * count}m", "pods": 9 * count, "services": count - 1}
    yield named("v1", "ResourceQuota", "budget", {"hard": hard})
    for number in range(count):
        name, requests = f"app{number}", {"cpu": "100m", "memory": f"{64 + number}Mi"}
        pod = {"containers": [{"name": "app", "image": "app:1", "resources": {"requests": requests}}]}
        template, selector = {"metadata": {"labels": {"app": name}}, "spec": pod}, {"matchLabels": {"app": name}}
        yield named("apps/v1", "Deployment", name, {"replicas": 2, "selector": selector, "template": template})
        yield named("v1", "Service", name, {"ports": [{"port": 80}]})
        if number % 3 == 0:
            scaling = {"scaleTargetRef": {"kind": "Deployment", "name": name}, "maxReplicas": 5}
            yield named("autoscaling/v2", "HorizontalPodAutoscaler", name, scaling)


def cost(command: str, count: int) -> tuple[float, float]:
    """Return the processor seconds and the peak MiB of a command; exit if its answer is not about the namespace."""
    with tempfile.TemporaryDirectory() as folder:
        manifests, output = Path(folder, "all.json"), Path(folder, "output")
        manifests.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": list(objects(count))}))
        with output.open("w") as stream:
            process = subprocess.Popen([sys.executable, "-m", "podlaw", command, "-f", manifests], stdout=stream)  # noqa: S603
            _, process.returncode, usage = os.wait4(process.pid, 0)
        if "services" not in output.read_text():
            sys.exit(f"{command} says nothing about the Service that does not fit")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main() -> None:
    """Print the cost of each size, and per workload relative to the smallest."""
    cost("evaluate", 1)  # compiles the rules
    for command in ("evaluate", "quota"):
        start_seconds, start_memory = cost(command, 1)
        shares = []
        for count in SIZES:
            seconds, memory = cost(command, count)
            shares.append(((seconds - start_seconds) / count, (memory - start_memory) / count))
            ratios = f"time x{shares[-1][0] / shares[0][0]:.2f}, memory x{shares[-1][1] / shares[0][1]:.2f}"
            sys.stdout.write(
                f"{command:8} {count:5} workloads {seconds:6.1f} s {memory:5.0f} MiB   per workload: {ratios}\n"
            )


if __name__ == "__main__":
    main()

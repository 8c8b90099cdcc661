"""Measures how long a real API server takes to create Deployments, with and without the webhook.

    PODLAW_API_SERVER=$(scripts/kubernetes_programs.sh) python -m bench.webhook [--calls N] [--objects N]

It also creates objects while the webhook is killed and started again and again, and counts what was stored.
"""

import argparse
import http.client
import json
import ssl
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path
from typing import Any

from tests.webhook.asking import REVIEWS, Asked
from tests.webhook.real_cluster import Cluster, deployment, real_cluster

PARALLEL = 50
CREATED = 201

Send = Callable[[int], int]
"""Sends the request with a number, and returns the status of the answer."""


def creating(cluster: Cluster, namespace: str, query: str = "") -> Send:
    """Return what creates a Deployment in a namespace; each thread has its own connection."""
    config = json.loads(cluster.server.kubeconfig.read_text())
    headers = {"Authorization": f"Bearer {config['users'][0]['user']['token']}", "Content-Type": "application/json"}
    context = ssl.create_default_context()
    cluster.server.authority.configure_trust(context)
    path = f"/apis/apps/v1/namespaces/{namespace}/deployments{query}"

    def connect() -> http.client.HTTPSConnection:
        return http.client.HTTPSConnection("127.0.0.1", cluster.server.port, context=context)

    return _sending(connect, path, headers, lambda number: deployment(f"web-{number}", namespace=namespace))


def asking(webhook: Asked) -> Send:
    """Return what sends a review to the webhook itself."""
    headers = {"Content-Type": "application/json"}
    return _sending(webhook.connection, "/review", headers, lambda _: REVIEWS["Deployment web"])


def _sending(
    connect: Callable[[], http.client.HTTPSConnection], path: str, headers: dict[str, str], body: Callable[[int], Any]
) -> Send:
    own = threading.local()

    def send(number: int) -> int:
        if not hasattr(own, "connection"):
            own.connection = connect()
        own.connection.request("POST", path, json.dumps(body(number)), headers)
        response = own.connection.getresponse()
        response.read()
        return int(response.status)

    return send


def measured(send: Send, calls: int, parallel: int) -> tuple[list[float], list[int]]:
    """Send requests, some at a time; return the sorted milliseconds that they took, and their statuses."""

    def timed(number: int) -> tuple[float, int]:
        begin = time.perf_counter()
        status = send(number)
        return (time.perf_counter() - begin) * 1000, status

    with ThreadPoolExecutor(parallel) as pool:
        taken, statuses = zip(*pool.map(timed, range(calls)), strict=True)
    return sorted(taken), list(statuses)


def row(name: str, taken: list[float]) -> None:
    """Print the median, the 99th percentile and the largest time."""
    figures = (taken[len(taken) // 2], taken[len(taken) * 99 // 100], taken[-1])
    sys.stdout.write(f"{name:<40}{''.join(f'{one:>10.1f}' for one in figures)}\n")


def restarting(cluster: Cluster, stopped: threading.Event) -> Iterator[int]:
    """Start the webhook and kill it, again and again; yield how often."""
    for number in count(1):
        with cluster.webhook():
            stopped.wait(2)
        yield number
        if stopped.is_set():
            return


def main() -> None:
    """Print the figures."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--calls", type=int, default=2000)
    parser.add_argument("--objects", type=int, default=2000)
    options = parser.parse_args()
    sys.stdout.write(f"{'milliseconds':<40}{'median':>10}{'99 %':>10}{'most':>10}\n")
    with tempfile.TemporaryDirectory() as folder, real_cluster(Path(folder)) as cluster:
        with cluster.webhook() as webhook:
            compared = {
                "API server without the webhook": creating(cluster, "quiet", "?dryRun=All"),
                "API server with the webhook": creating(cluster, "shop", "?dryRun=All"),
                "the webhook itself": asking(webhook),
            }
            for send in compared.values():  # the first requests make connections
                measured(send, 200, PARALLEL)
            for parallel, calls in ((1, options.calls // 10), (PARALLEL, options.calls)):
                for name, send in compared.items():
                    row(f"{name}, {parallel} at once", measured(send, calls, parallel)[0])
        cluster.create_namespace("busy")
        stopped = threading.Event()
        with ThreadPoolExecutor(1) as pool:
            restarts = pool.submit(lambda: max(restarting(cluster, stopped)))
            taken, statuses = measured(creating(cluster, "busy"), options.objects, 1)
            stopped.set()
        row(f"one at a time, webhook killed {restarts.result()} times", taken)
        sys.stdout.write(f"{statuses.count(CREATED)} of {options.objects} objects were created\n")


if __name__ == "__main__":
    main()

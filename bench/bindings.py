"""Measures what a binding costs the Go webhook.

    PODLAW_API_SERVER=$(scripts/kubernetes_programs.sh) python -m bench.bindings

The API server is real. The Pods and their statistics are copies of one from the guest, and a thread serves the summary.
"""

import json
import sys
import tempfile
from collections.abc import Iterator
from http import HTTPStatus
from pathlib import Path
from statistics import median

from tests.builders import GI, MI
from tests.cluster.control_plane import ControlPlane, control_plane
from tests.integrations.fake_kubelet import kubelet, node_at, summary_of
from tests.integrations.webhooks import ASSUMED_USAGE, bind, go_webhook, wait_for_answers
from tests.kubelet.replay import capture
from tests.serving import serving

PODS = "/api/v1/namespaces/default/pods"
SIZES, CALLS = (10, 109), 50


def require_success(status: int, answer: object) -> None:
    """Stop if the API server has rejected a request."""
    if status not in (HTTPStatus.OK, HTTPStatus.CREATED):
        sys.exit(f"the API server answered {status}: {answer}")


def add_pod(cluster: ControlPlane, number: int, node: str) -> None:
    """Create a Pod whose requests differ from those of all others. On a node, it runs."""
    real = capture("memory-ranking")["pods"]["items"][0]
    app = real["spec"]["containers"][0] | {"resources": {"requests": {"cpu": "10m", "memory": f"{8000 + number}Ki"}}}
    metadata = {"name": f"pod-{number}", "labels": {"app": "web"}, "annotations": {ASSUMED_USAGE: "memory=100Mi"}}
    spec = real["spec"] | {"nodeName": node, "containers": [app], "priorityClassName": "", "priority": 0}
    require_success(*cluster.call("POST", PODS, {"metadata": metadata, "spec": spec}))
    if node:
        statuses = [real["status"]["containerStatuses"][0] | {"resources": app["resources"]}]
        statuses[0]["allocatedResources"] = app["resources"]["requests"]
        running = {key: real["status"][key] for key in ("phase", "conditions")} | {"containerStatuses": statuses}
        require_success(*cluster.call("PATCH", f"{PODS}/pod-{number}/status", {"status": running}))


def rows(folder: Path) -> Iterator[str]:
    """Yield a row of the table for each number of Pods."""
    documents = {"/configz": capture("memory-ranking")["configz"]}
    with (
        control_plane(folder, "--authorization-mode=RBAC", has_kubelet=True) as cluster,
        kubelet(cluster.authority, documents) as port,
        serving() as server,
        go_webhook(folder, cluster, server.address, "pods/binding") as logged,
    ):
        cluster.apply(node_at("node-1", port))
        add_pod(cluster, 0, "")
        for size in SIZES:
            for number in range(len(cluster.items(PODS)), size + 1):
                add_pod(cluster, number, "node-1")
            pods = cluster.items(f"{PODS}?fieldSelector=spec.nodeName=node-1")
            documents["/stats/summary"] = summary_of("node-1", pods, 10 * MI, 2 * GI)
            read = len(json.dumps([pods, documents, cluster.items("/api/v1/nodes")], separators=(",", ":")))
            wait_for_answers(cluster, logged, "node-1")
            for _ in range(CALLS):
                require_success(*bind(cluster, "pod-0", "node-1", dry_run=True))
            lines = logged()[-CALLS:]
            sent, received, took = (
                median(one[key] for one in lines) for key in ("sentBytes", "receivedBytes", "milliseconds")
            )
            yield f"| {size} | {read / 1000:.0f} KB | {sent / 1000:.0f} KB | {received / 1000:.1f} KB | {took:.0f} ms |"


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        sys.stdout.writelines(f"{row}\n" for row in rows(Path(temporary)))

"""A real API server with Kubernetes' controllers, on 127.0.0.1 and for a bounded time.

    with control_plane(folder) as cluster:
        cluster.apply(quota, deployment)
        wait_until(lambda: len(cluster.items("/api/v1/namespaces/default/pods")) == 3)

No container runs: a thread stands in for the kubelet. It marks Pods ready, except those with the annotation
:data:`KEEP_STATUS`, and removes those that are being deleted.
"""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from pathlib import Path
from threading import Event
from typing import Any

import urllib3

from tests.cluster.api_server import SECONDS, ApiServer, api_server, running
from tests.serving import wait_until

KEEP_STATUS = "tests.podlaw/keep-status"
"""The annotation of a Pod whose status a test writes itself."""

_CONTROLLERS = (
    "cronjob,daemonset,deployment,garbagecollector,horizontalpodautoscaling,job,namespace,pvc-protection,replicaset,"
    "replicationcontroller,resourceclaim-controller,resourcequota,root-ca-cert-publisher,serviceaccount,statefulset"
)
_READY = {
    "phase": "Running",
    "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": "2020-01-01T00:00:00Z"}],
}


@dataclass(frozen=True)
class ControlPlane(ApiServer):
    """An API server with controllers. Its calls cost far less than kubectl, and threads may share it."""

    connections: urllib3.HTTPSConnectionPool

    def call(self, method: str, path: str, body: Any = None) -> tuple[int, Any]:
        """Return the status code and the JSON of a response; PATCH takes a JSON merge patch."""
        content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {**self.connections.headers, "Content-Type": content_type}
        response = self.connections.request(method, path, json=body, headers=headers)
        return response.status, response.json()

    def items(self, path: str) -> list[Any]:
        """Return the objects of a list, such as ``/api/v1/pods``."""
        status, body = self.call("GET", path)
        assert status == HTTPStatus.OK, body
        return list(body["items"])


@contextmanager
def control_plane(
    folder: Path,
    *flags: str,
    scheduler: bool = False,
    has_kubelet: bool = False,
    seconds: int = SECONDS,
    controller_accounts: bool = False,
) -> Iterator[ControlPlane]:
    """Start a control plane that keeps its files and logs in a folder; the flags are those of the API server.

    With a scheduler, only Pods that have a node become ready. Nodes are objects that the test creates.
    If the test has a real kubelet, nothing stands in for it. With ``controller_accounts``, each controller uses its own
    service account, as in most clusters, and ephemeral volumes get their claims.
    """
    defaults = ("--disable-admission-plugins=TaintNodesByCondition", "--service-cluster-ip-range=10.96.0.0/16")
    with ExitStack() as stack:
        server = stack.enter_context(api_server(folder, *defaults, *flags, seconds=seconds))
        cluster = stack.enter_context(connect(server))
        common = client_options(server)
        programs = {"kube-controller-manager": [*common, f"--controllers={_CONTROLLERS}"]}
        if controller_accounts:
            programs["kube-controller-manager"] += [
                "--use-service-account-credentials",
                "--controllers=ephemeral-volume",
            ]
        for name, options in (programs | ({"kube-scheduler": common} if scheduler else {})).items():
            stack.enter_context(running(server.programs / name, options, folder / f"{name}.log", seconds))
        wait_until(lambda: cluster.items("/api/v1/namespaces/default/serviceaccounts"))
        if not has_kubelet:
            stopped, threads = Event(), stack.enter_context(ThreadPoolExecutor(1))
            stack.callback(threads.submit(_kubelet, cluster, stopped, needs_node=scheduler).result)
            stack.callback(stopped.set)
        yield cluster


@contextmanager
def connect(server: ApiServer) -> Iterator[ControlPlane]:
    """Open connections to an API server."""
    with server.open_connections() as connections:
        yield ControlPlane(server.programs, server.kubeconfig, server.port, server.authority, connections)


def client_options(server: ApiServer) -> list[str]:
    """Return the options that the scheduler and the controller manager share."""
    options = [f"--kubeconfig={server.kubeconfig}", "--secure-port=0", "--leader-elect=false"]
    return [*options, "--kube-api-qps=1000", "--kube-api-burst=1000"]


def _kubelet(cluster: ControlPlane, stopped: Event, *, needs_node: bool) -> None:
    while not stopped.wait(0.2):
        on_nodes = cluster.items("/api/v1/pods?resourceVersion=0&fieldSelector=spec.nodeName!=")
        pending = "/api/v1/pods?resourceVersion=0&fieldSelector=spec.nodeName=,status.phase=Pending"
        for pod in on_nodes + ([] if needs_node else cluster.items(pending)):
            metadata = pod["metadata"]
            path = f"/api/v1/namespaces/{metadata['namespace']}/pods/{metadata['name']}"
            if "deletionTimestamp" in metadata:
                cluster.call("DELETE", path, {"gracePeriodSeconds": 0, "preconditions": {"uid": metadata["uid"]}})
            elif pod["status"]["phase"] == "Pending" and KEEP_STATUS not in metadata.get("annotations", {}):
                version = {"resourceVersion": metadata["resourceVersion"]}
                cluster.call("PATCH", f"{path}/status", {"metadata": version, "status": _READY})

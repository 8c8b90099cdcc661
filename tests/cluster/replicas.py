"""Replicas of the webhook behind a Service, with a readiness probe, and a network that a test can damage.

No container runs. Each Pod of the webhook is a process with the arguments, volumes and rights of its Deployment.
"""

import json
import select
import socket
import ssl
import time
from base64 import b64decode
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from http.client import HTTPSConnection
from socketserver import BaseRequestHandler, ThreadingTCPServer
from threading import Thread

from tests.cluster.api_server import free_ports
from tests.cluster.chart_release import CONFIGURATIONS, OWN, start_webhook
from tests.serving import wait_until


class Link(ThreadingTCPServer):
    """The way from one replica to the API server. It can be cut, or delay what the replica sends by some seconds."""

    daemon_threads = True
    request_queue_size = 128

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), _Forwarder)
        self.target = ("127.0.0.1", port)
        self.is_cut = False
        self.delay = 0


class _Forwarder(BaseRequestHandler):
    def handle(self):
        link = self.server
        with suppress(OSError), socket.create_connection(link.target) as api_server:
            other_end = {api_server: self.request, self.request: api_server}
            while ready := select.select(list(other_end), [], [], 600)[0]:
                data = ready[0].recv(65536)
                if link.is_cut or not data:
                    return
                if ready[0] is self.request:
                    time.sleep(link.delay)
                other_end[ready[0]].sendall(data)


@contextmanager
def linked(cluster, folder):
    """Yield a link, and the cluster as a replica sees it through that link."""
    with Link(cluster.port) as link:
        port = link.server_address[1]
        kubeconfig = folder / f"kubeconfig-{port}"
        kubeconfig.write_text(cluster.kubeconfig.read_text().replace(f":{cluster.port}", f":{port}"))
        Thread(target=link.serve_forever, daemon=True).start()
        try:
            yield link, replace(cluster, kubeconfig=kubeconfig)
        finally:
            link.shutdown()


def send(port, method, path, body=None):
    """Call a Pod as any other Pod can, and return the status and the text."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    with closing(HTTPSConnection("127.0.0.1", port, timeout=60, context=context)) as connection:
        connection.request(method, path, body and json.dumps(body))
        response = connection.getresponse()
        return response.status, response.read().decode()


def is_ready(port):
    with suppress(OSError):
        return send(port, "GET", "/readyz")[0] == 200
    return False


@contextmanager
def serving_pod(cluster, proxy, folder, own=OWN, certificate=None, *, clock=None):  # noqa: PLR0913
    """Run a Pod of the current Deployment, and make it an endpoint of the Service once it is ready."""
    spec = cluster.call("GET", f"{own.replace('api', 'apis/apps')}/deployments/podlaw-webhook")[1]["spec"]
    if certificate is None:
        data = cluster.call("GET", f"{own}/secrets/podlaw-webhook-certificate")[1]["data"]
        certificate = {name: b64decode(value).decode() for name, value in data.items()}
    (port,) = free_ports(1)
    folder = folder / str(port)
    folder.mkdir()

    with start_webhook(
        cluster, folder, port, certificate, spec["template"]["spec"], own=own, is_patient=True, clock=clock
    ) as running:
        wait_until(lambda: is_ready(port))
        running.port = port
        proxy.ports = [*proxy.ports, port]
        try:
            yield running
        finally:
            proxy.ports = [other for other in proxy.ports if other != port]


def registered_paths(cluster):
    entries = [entry for path in CONFIGURATIONS for one in cluster.items(path) for entry in one["webhooks"]]
    return {entry["clientConfig"]["service"].get("path", "") for entry in entries}

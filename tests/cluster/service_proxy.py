"""Stands in for the network between an API server and a Service, so that no manifest needs to be changed.

The API server sends all its connections into the cluster through a Unix socket, as it does with Konnectivity.
"""

import itertools
import json
import select
import socket
from contextlib import contextmanager, suppress
from socketserver import StreamRequestHandler, ThreadingUnixStreamServer
from tempfile import TemporaryDirectory
from threading import Thread


class ServiceProxy(ThreadingUnixStreamServer):
    """Leads the connections to the ``ports`` of this machine in turn."""

    daemon_threads = True
    request_queue_size = 128

    def __init__(self, folder):
        super().__init__(f"{folder}/socket", _Tunnel)
        self.flag = f"--egress-selector-config-file={folder}/egress.json"
        self.ports = []
        self.turns = itertools.count()


class _Tunnel(StreamRequestHandler):
    def handle(self):
        while self.rfile.readline().strip():  # the CONNECT request
            pass
        ports = self.server.ports
        if not ports:
            return
        port = ports[next(self.server.turns) % len(ports)]
        with suppress(OSError), socket.create_connection(("127.0.0.1", port)) as pod:
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            other_end = {pod: self.connection, self.connection: pod}
            while ready := select.select(list(other_end), [], [], 600)[0]:
                data = ready[0].recv(65536)
                if not data:
                    return
                other_end[ready[0]].sendall(data)


@contextmanager
def service_proxy():
    """Run a proxy; its ``flag`` is for the API server."""
    with TemporaryDirectory() as folder, ServiceProxy(folder) as proxy:  # the path of a socket must be short
        connection = {"proxyProtocol": "HTTPConnect", "transport": {"uds": {"udsName": proxy.server_address}}}
        configuration = {
            "apiVersion": "apiserver.k8s.io/v1beta1",
            "kind": "EgressSelectorConfiguration",
            "egressSelections": [{"name": "cluster", "connection": connection}],
        }
        with open(f"{folder}/egress.json", "w") as file:  # noqa: PTH123
            json.dump(configuration, file)
        Thread(target=proxy.serve_forever, daemon=True).start()
        try:
            yield proxy
        finally:
            proxy.shutdown()

"""Stands in for the HTTPS port of a kubelet, with documents like those of the guest."""

import json
import ssl
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from tests.builders import GI, node
from tests.kubelet.replay import capture


@contextmanager
def kubelet(authority, documents):
    """Serve documents by their paths, and yield the port."""

    class Handler(BaseHTTPRequestHandler):
        protocol_version, disable_nagle_algorithm = "HTTP/1.1", True

        def do_GET(self):
            body = json.dumps(documents[self.path]).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert("127.0.0.1").configure_cert(context)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


def node_at(name, port):
    addresses = [{"type": "InternalIP", "address": "127.0.0.1"}]
    return node(name, addresses=addresses, daemonEndpoints={"kubeletEndpoint": {"Port": port}})


def summary_of(name, pods, used, available):
    """Return a summary of the guest with these Pods, each of which uses the same."""
    real = capture("memory-ranking")["summary"]
    memory = real["node"]["memory"] | {"availableBytes": available, "workingSetBytes": 4 * GI - available}
    (first, *_), statistics = real["pods"], []
    for one in pods:
        own = {"memory": first["memory"] | {"workingSetBytes": used}}
        reference = {key: one["metadata"][key] for key in ("name", "namespace", "uid")}
        statistics.append(first | own | {"podRef": reference, "containers": [first["containers"][0] | own]})
    return {"node": real["node"] | {"nodeName": name, "memory": memory, "systemContainers": []}, "pods": statistics}

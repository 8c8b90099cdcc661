"""Captures what a real API server sends to webhooks about the Pods of ``kinds.py``, and what it then does. It needs Go:

PODLAW_API_SERVER=$(scripts/kubernetes_programs.sh) .venv/bin/python -m tests.callers.capture
"""

import json
import lzma
import ssl
import subprocess
import tempfile
from base64 import b64encode
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from tests.builders import HEALTHY, namespace, node, pod, within
from tests.callers.kinds import CLASSES, DEFAULT_CLASS, KINDS, UNDER_DEFAULT_CLASS
from tests.cluster.control_plane import control_plane
from tests.places import ROOT
from tests.serving import wait_until

CAPTURED = Path(__file__).with_name("reviews.json.xz")
MARSHAL = ROOT / "build" / "marshal"
WEBHOOKS = {"mutating": "pods", "validating": "pods", "binding": "pods/binding"}


@contextmanager
def webhooks(cluster):
    """Register webhooks that allow everything. Yield the requests that they get, by namespace and webhook."""
    seen = {}

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            request = review.pop("request")
            seen.setdefault(request["namespace"], {})[self.path[1:].partition("?")[0]] = request
            body = json.dumps(review | {"response": {"uid": request["uid"], "allowed": True}}).encode()
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_):
            pass

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    cluster.authority.issue_cert("127.0.0.1").configure_cert(context)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        cluster.apply(*(registration(cluster, name, server.server_port) for name in WEBHOOKS))
        wait_until(lambda: dry_run(cluster) and "validating" in seen.get("default", ()))
        yield seen
        server.shutdown()


def registration(cluster, name, port):
    bundle = b64encode(cluster.authority.cert_pem.bytes()).decode()
    webhook = {
        "name": f"{name}.podlaw.dev",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "clientConfig": {"url": f"https://127.0.0.1:{port}/{name}", "caBundle": bundle},
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": [WEBHOOKS[name]]}],
    }
    return {
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "MutatingWebhookConfiguration" if name == "mutating" else "ValidatingWebhookConfiguration",
        "metadata": {"name": name},
        "webhooks": [webhook],
    }


def dry_run(cluster):
    return cluster.call("POST", "/api/v1/namespaces/default/pods?dryRun=All", within("", pod()))[1]


def both_forms(kind, value):
    """Return an object as JSON, and as the bytes that a caller in Go makes of it."""
    data = subprocess.check_output([MARSHAL, kind], input=json.dumps(value).encode())
    return {"json": value, "bytes": b64encode(data).decode()}


def capture(cluster, seen, name, objects):
    """Create the objects in a namespace of their own, and bind the Pod if there is one."""
    path = f"/api/v1/namespaces/{name}"
    *limits, subject = (within(name, value) for value in objects)
    cluster.apply(namespace(name), *limits)
    wait_until(lambda: cluster.items(f"{path}/serviceaccounts"))
    wait_until(lambda: all(quota["status"].get("used") for quota in cluster.items(f"{path}/resourcequotas")))
    found = {
        "limitRanges": [both_forms("LimitRange", value) for value in cluster.items(f"{path}/limitranges")],
        "resourceQuotas": cluster.items(f"{path}/resourcequotas"),
        "rejection": cluster.kubectl("create", "-f", "-", stdin=json.dumps(subject)).stderr,
    }
    stored = None
    if not found["rejection"]:
        wait_until(lambda: cluster.items(f"{path}/pods"))
        (stored,) = cluster.items(f"{path}/pods")
        binding = {"metadata": {"name": stored["metadata"]["name"]}, "target": {"name": "node-1"}}
        assert cluster.call("POST", f"{path}/pods/{stored['metadata']['name']}/binding", binding)[0] == 201
    # The review of a binding has only names, so its webhook gets the Pod and the Node from the API server.
    pods = {webhook: stored if webhook == "binding" else review["object"] for webhook, review in seen[name].items()}
    return found | {"reviews": seen[name], "pods": {key: both_forms("Pod", value) for key, value in pods.items()}}


def main():
    build = ["go", "build", "-o", MARSHAL, "./marshal"]
    subprocess.run(build, cwd=ROOT / "tests" / "go_client", check=True)
    with (
        tempfile.TemporaryDirectory() as folder,
        control_plane(Path(folder), has_kubelet=True, controller_accounts=True) as cluster,
        webhooks(cluster) as seen,
    ):
        ready = [*HEALTHY, {"type": "Ready", "status": "True"}]
        cluster.apply(*CLASSES, node(allocatable={"nvidia.com/gpu": "1"}, conditions=ready))
        kinds = {name: capture(cluster, seen, name, objects) for name, objects in KINDS.items()}
        cluster.apply(DEFAULT_CLASS)
        wait_until(lambda: dry_run(cluster)["spec"]["priority"])
        kinds |= {name: capture(cluster, seen, name, objects) for name, objects in UNDER_DEFAULT_CLASS.items()}
        stored_node = both_forms("Node", *cluster.items("/api/v1/nodes"))
        captured = {"kubernetes": cluster.minor(), "node": stored_node, "kinds": kinds}
    CAPTURED.write_bytes(lzma.compress(json.dumps(captured).encode()))


if __name__ == "__main__":
    main()

"""The reviews that a real API server sends about the objects of ``objects.yaml``.

``reviews.json`` has them by kind and name. `make test-cluster` says how to get an API server; then
`python -m tests.webhook.recorded_reviews` records them again.
"""

import json
import ssl
import tempfile
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import trustme
import yaml

from tests.webhook.manifests import configuration

FOLDER = Path(__file__).parent
FILE = FOLDER / "reviews.json"


def recorded() -> dict[str, Any]:
    """The reviews, such as ``Deployment web``."""
    found: dict[str, Any] = json.loads(FILE.read_text("utf-8"))
    return found


def _record() -> None:
    from tests.cluster.api_server import api_server

    found = {}

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            asked = review["request"]
            asked["object"]["metadata"].pop("managedFields", None)
            found[f"{asked['kind']['kind']} {asked['name']}"] = review
            response = {"uid": asked["uid"], "allowed": True}
            body = json.dumps({"apiVersion": review["apiVersion"], "kind": review["kind"], "response": response})
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body.encode())

    authority = trustme.CA()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    authority.issue_cert("127.0.0.1").configure_cert(context)
    with (
        tempfile.TemporaryDirectory() as folder,
        api_server(Path(folder)) as server,
        HTTPServer(("127.0.0.1", 0), Handler) as listening,
    ):
        listening.socket = context.wrap_socket(listening.socket, server_side=True)
        Thread(target=listening.serve_forever, args=(0.01,), daemon=True).start()
        server.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}})
        webhook = configuration(f"https://127.0.0.1:{listening.server_port}/review", authority)
        del webhook["webhooks"][0]["matchConditions"]
        server.apply(webhook)
        time.sleep(2)  # until the API server has noticed the webhook
        server.apply(*yaml.safe_load_all((FOLDER / "objects.yaml").read_text("utf-8")))
        listening.shutdown()
    FILE.write_text(json.dumps(found, indent=1) + "\n", "utf-8")


if __name__ == "__main__":
    _record()

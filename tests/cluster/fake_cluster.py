"""A small API server in memory: it lists objects, and reports changes to those who watch."""

import json
import re
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Condition, Event, Thread
from typing import Any
from urllib.parse import parse_qs, urlsplit

PLURALS = {
    "Namespace": "namespaces",
    "LimitRange": "limitranges",
    "ResourceQuota": "resourcequotas",
    "PriorityClass": "priorityclasses",
    "RuntimeClass": "runtimeclasses",
    "StorageClass": "storageclasses",
    "Node": "nodes",
    "Pod": "pods",
    "Deployment": "deployments",
    "StatefulSet": "statefulsets",
}
_ONE = re.compile(r".*/namespaces/([^/]+)/([^/]+)/([^/]+)")


class FakeCluster:
    """Objects, and what happened to them; a test can refuse requests and forget old changes."""

    def __init__(self) -> None:
        self.requests: list[str] = []
        self.is_refusing = False
        self.forbidden: tuple[str, ...] = ()
        self.documents: dict[str, Any] = {}
        """Answers by path, such as single objects and discovery."""
        self.kubelets: dict[str, Any] = {}
        """Answers by path; for other paths to a kubelet, the connection ends without one."""
        self.is_awake = Event()
        """Until this is set again, the server is silent when a client wants a list."""
        self.is_awake.set()
        self.kubeconfig = Path()
        self.version = "v1.35.4"
        """Without a version, something answers that is no API server."""
        self._changed = Condition()
        self._events: list[tuple[str, str, Any]] = []
        self._oldest = 0
        self._watches = 0

    def apply(self, *objects: Any) -> None:
        """Create or replace objects."""
        for one in objects:
            self._happen("MODIFIED" if one in self.items(PLURALS[one["kind"]]) else "ADDED", one)

    def delete(self, one: Any) -> None:
        self._happen("DELETED", one)

    def forget(self) -> None:
        """End all watches, and know no longer what happened before: clients have to list again."""
        with self._changed:
            self._oldest = len(self._events) + 1
            self._events.append(("", "", {"metadata": {}}))
            self._watches += 1
            self._changed.notify_all()

    def items(self, plural: str, namespace: str = "") -> list[Any]:
        """The objects that exist now."""
        found = {}
        for kind, where, one in tuple(self._events):
            metadata = one["metadata"]
            key = metadata.get("namespace"), metadata.get("name")
            if where == plural and namespace in ("", key[0]):
                found[key] = one
                if kind == "DELETED":
                    del found[key]
        return list(found.values())

    def one(self, namespace: str, plural: str, name: str) -> tuple[int, Any]:
        """The status and the body of the answer about one object."""
        found = [item for item in self.items(plural, namespace) if item["metadata"]["name"] == name]
        return (200, found[0]) if found else (404, {"message": f'{plural} "{name}" not found'})

    def _happen(self, kind: str, one: Any) -> None:
        with self._changed:
            version = {"resourceVersion": str(len(self._events) + 1)}
            self._events.append((kind, PLURALS[one["kind"]], {**one, "metadata": one["metadata"] | version}))
            self._changed.notify_all()

    def list(self, plural: str, namespace: str) -> Any:
        """A list as the API server sends it: its items have no kind."""
        kind = next((kind for kind, name in PLURALS.items() if name == plural), "Other")
        items = [{key: one[key] for key in one if key != "kind"} for one in self.items(plural, namespace)]
        return {"kind": f"{kind}List", "metadata": {"resourceVersion": str(len(self._events))}, "items": items}

    def watch(self, plural: str, version: int, seconds: float) -> Iterator[Any]:
        """Yield what happens after a version, for some seconds. The `clock` of a test does not shorten them."""
        if version < self._oldest:
            yield {"type": "ERROR", "object": {"code": 410, "message": "too old resource version"}}
            return
        watches = self._watches
        end = time.perf_counter() + seconds
        while (left := end - time.perf_counter()) > 0:
            with self._changed:
                self._changed.wait_for(lambda at=version: len(self._events) > at or self._watches > watches, left)
                if self._watches > watches:
                    return
                news, version = self._events[version:], len(self._events)
            yield from ({"type": kind, "object": one} for kind, where, one in news if where == plural)


class _Handler(BaseHTTPRequestHandler):
    cluster: FakeCluster
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True  # or each body waits 40 ms until its headers are acknowledged

    def do_GET(self) -> None:  # noqa: C901 - one branch for each kind of path
        url = urlsplit(self.path)
        query = parse_qs(url.query)
        self.cluster.requests.append(self.path)
        namespaces = {f"/api/v1/namespaces/{v['metadata']['name']}": v for v in self.cluster.items("namespaces")}
        if self.cluster.is_refusing or url.path.endswith(self.cluster.forbidden):
            self._answer(403, {"message": "no"})
        elif url.path in self.cluster.documents:
            self._answer(200, self.cluster.documents[url.path])
        elif url.path in self.cluster.kubelets:
            self._answer(200, self.cluster.kubelets[url.path])
        elif "/proxy/" in url.path:
            self.close_connection = True
        elif url.path in namespaces:
            self._answer(200, namespaces[url.path])
        elif url.path == "/version":
            self._answer(200, {"gitVersion": self.cluster.version} if self.cluster.version else "<html>")
        elif one := _ONE.fullmatch(url.path):
            self._answer(*self.cluster.one(*one.groups()))
        elif "watch" not in query and not self.cluster.is_awake.is_set():
            self.cluster.is_awake.wait()
            self.close_connection = True
        elif "watch" not in query:
            steps = url.path.split("/")
            namespace = steps[-2] if "namespaces" in steps[:-1] else ""
            self._answer(200, self.cluster.list(steps[-1], namespace))
        else:
            self.send_response(200)
            self.send_header("Transfer-Encoding", "chunked")
            self.end_headers()
            version, seconds = int(query["resourceVersion"][0]), int(query["timeoutSeconds"][0])
            for event in self.cluster.watch(url.path.rpartition("/")[2], version, seconds):
                self._send(json.dumps(event).encode() + b"\n")
            self._send(b"")

    def _send(self, part: bytes) -> None:
        self.wfile.write(b"%x\r\n%s\r\n" % (len(part), part))

    def _answer(self, status: int, value: Any) -> None:
        body = json.dumps(value).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: Any) -> None:
        pass


@contextmanager
def fake_cluster(folder: Path, *objects: Any) -> Iterator[FakeCluster]:
    """Serve a cluster with some objects on this machine; its kubeconfig is in the folder."""
    cluster = FakeCluster()
    cluster.apply(*objects)
    handler = type("Handler", (_Handler,), {"cluster": cluster})
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        server.daemon_threads = True
        Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        config = {
            "current-context": "fake",
            "clusters": [{"name": "fake", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}],
            "users": [{"name": "someone", "user": {"token": "t"}}],
            "contexts": [{"name": "fake", "context": {"cluster": "fake", "user": "someone"}}],
        }
        cluster.kubeconfig = folder / "kubeconfig"
        cluster.kubeconfig.write_text(json.dumps(config))
        yield cluster
        cluster.is_awake.set()
        cluster.forget()
        server.shutdown()

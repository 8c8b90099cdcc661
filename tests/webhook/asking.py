"""A webhook on this machine, and reviews for it as the API server sends them."""

import copy
import http.client
import json
import re
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import trustme

from tests.clock import Clock
from tests.serving import DEADLINE, Running, serving, wait_until
from tests.webhook.recorded_reviews import recorded

REVIEWS = recorded()


@dataclass(frozen=True)
class Asked:
    """A running webhook, and whom to trust."""

    running: Running
    authority: trustme.CA

    def connection(self) -> http.client.HTTPSConnection:
        """Return a new connection."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)  # without the system's certificates, which are slow to load
        self.authority.configure_trust(context)
        return http.client.HTTPSConnection(urlsplit(self.running.address).netloc, timeout=DEADLINE, context=context)

    def send(self, method: str, path: str, body: bytes | None = None) -> tuple[int, bytes]:
        """Send a request over a new connection."""
        connection = self.connection()
        try:
            connection.request(method, path, body, {"Content-Type": "application/json"})
            response = connection.getresponse()
            return response.status, response.read()
        finally:
            connection.close()

    def review(self, review: Any) -> Any:
        """Return the response to a review; on a busy machine, the first can come too late to say anything."""

        def response() -> Any:
            status, body = self.send("POST", "/review", json.dumps(review).encode())
            if status == 500:
                return None
            assert status == 200, body
            found = json.loads(body)["response"]
            is_late = re.search("podlaw did not check|had time|no time", str(found.get("auditAnnotations")))
            return None if is_late else found

        return wait_until(response)

    def first(self, review: Any) -> Any:
        """Return the first response to a review."""
        status, body = self.send("POST", "/review?timeout=1s", json.dumps(review).encode())
        assert status == 200, body
        answer = json.loads(body)
        assert answer["response"]["uid"] == review["request"]["uid"]
        return answer["response"]

    def warnings(self, name: str, **changes: Any) -> list[str]:
        """Return the warnings about a recorded review."""
        found: list[str] = self.review(changed(name, **changes)).get("warnings", [])
        return found


def changed(name: str, *, namespace: str = "shop", kind: str = "", old: Any = None, **paths: Any) -> Any:
    """A recorded review with changes of its object: ``spec__replicas=0``; ``old`` makes it an update."""
    review = copy.deepcopy(REVIEWS[name])
    request = review["request"]
    request["namespace"] = request["object"]["metadata"]["namespace"] = namespace
    request["kind"]["kind"] = request["object"]["kind"] = kind or request["kind"]["kind"]
    for path, value in paths.items():
        *steps, last = path.split("__")
        within = request["object"]
        for step in steps:
            within = within[int(step) if isinstance(within, list) else step]
        within[last] = value
    if old is not None:
        request |= {"operation": "UPDATE", "oldObject": old["request"]["object"]}
    return review


def issue(authority: trustme.CA, folder: Path, name: str = "tls") -> None:
    """Write a new certificate, as a cluster does it: not both files at once."""
    issued = authority.issue_cert("127.0.0.1")
    for suffix, blob in (("crt", issued.cert_chain_pems[0]), ("key", issued.private_key_pem)):
        (folder / "new").write_bytes(blob.bytes())
        (folder / "new").replace(folder / f"{name}.{suffix}")


@contextmanager
def asked(
    folder: Path,
    kubeconfig: Path,
    *options: object,
    authority: trustme.CA | None = None,
    clock: Clock | None = None,
    is_patient: bool = False,
) -> Iterator[Asked]:
    """Start a webhook for a cluster; its certificate is in the folder. A patient one has time for every review.

    Without ``is_patient``, it stops checking a request after 0.7 seconds, so a test could fail on a busy machine.
    """
    authority = authority or trustme.CA()
    issue(authority, folder)
    files = ("--tls-cert", folder / "tls.crt", "--tls-key", folder / "tls.key", "--kubeconfig", kubeconfig)
    module = "tests.webhook.patient" if is_patient else "podlaw"
    with serving(*files, *options, command="webhook", clock=clock, module=module) as running:
        yield Asked(running, authority)

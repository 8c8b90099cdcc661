"""Requests as any HTTP client sends them."""

import http.client
import json
import ssl
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from prometheus_client.parser import text_string_to_metric_families

from tests.places import ROOT
from tests.serving import DEADLINE

POD = (ROOT / "examples" / "ratio-nine.yaml").read_text()
LIMIT_RANGE = (ROOT / "examples" / "limit-range.yaml").read_text()
REFUSED = {"pod": {"text": POD}, "limitRanges": [{"text": LIMIT_RANGE}]}


@dataclass(frozen=True)
class Response:
    status: int
    headers: Mapping[str, str]
    body: bytes

    @property
    def json(self) -> Any:
        return json.loads(self.body)


def get(url: str, path: str, trusted: ssl.SSLContext | None = None, **headers: str) -> Response:
    return _ask(_connection(url, trusted), "GET", path, None, headers)


def call(
    url: str,
    method: str,
    message: object,
    encoding: str = "json",
    trusted: ssl.SSLContext | None = None,
    **headers: str,
) -> Response:
    """Call a method; header names have _ instead of -."""
    body = message if isinstance(message, bytes) else json.dumps(message).encode()
    named = {name.replace("_", "-"): value for name, value in headers.items()}
    path = f"/podlaw.v1.PolicyService/{method}"
    return _ask(_connection(url, trusted), "POST", path, body, {"content-type": f"application/{encoding}"} | named)


def provide(url: str, keys: object, query: str = "") -> Any:
    """Ask as Gatekeeper asks an external data provider."""
    version = "externaldata.gatekeeper.sh/v1beta1"
    body = json.dumps({"apiVersion": version, "kind": "ProviderRequest", "request": {"keys": keys}}).encode()
    headers = {"content-type": "application/json"}
    answer = _ask(_connection(url, None), "POST", f"/gatekeeper{query}", body, headers).json
    assert (answer["apiVersion"], answer["kind"]) == (version, "ProviderResponse")
    return answer["response"]


def _connection(url: str, trusted: ssl.SSLContext | None) -> http.client.HTTPConnection:
    address = urlsplit(url).netloc
    if trusted:
        return http.client.HTTPSConnection(address, timeout=DEADLINE, context=trusted)
    return http.client.HTTPConnection(address, timeout=DEADLINE)


def _ask(
    connection: http.client.HTTPConnection, method: str, path: str, body: bytes | None, headers: Mapping[str, str]
) -> Response:
    try:
        connection.request(method, path, body, headers)
        response = connection.getresponse()
        return Response(response.status, response.headers, response.read())
    finally:
        connection.close()


def metrics(server):
    """The values by name and labels."""
    families = text_string_to_metric_families(get(server.url, "/metrics").body.decode())
    return {(one.name, *sorted(one.labels.items())): one.value for family in families for one in family.samples}

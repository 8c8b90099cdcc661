"""Sends the requests of the client library as kubectl would: with its certificates, proxy and headers."""

import ssl
from dataclasses import replace
from http import HTTPStatus
from tempfile import NamedTemporaryFile
from threading import Lock
from typing import Any, Final
from urllib.parse import quote

from kubernetes.client import ApiClient, Configuration
from urllib3 import BaseHTTPResponse, HTTPHeaderDict, HTTPResponse, PoolManager, disable_warnings
from urllib3.exceptions import InsecureRequestWarning

from podlaw.cluster.credentials import Credential, Credentials
from podlaw.cluster.kubeconfig import Target, no_connection
from podlaw.cluster.pools import new_pool, proxy_for, proxy_headers, read_url, verifying_context
from podlaw.termination import uninterrupted

_CONNECTIONS: Final = 32
_SHORTEST_SECRET: Final = 12
"""Shorter credentials are hidden only with their scheme, as they can be ordinary words of a message."""


def api_client(target: Target) -> Any:
    """Return a client for a context; raise :class:`ClusterError` if its settings or credentials cannot be used."""
    transport = _Transport(target)
    client = ApiClient(Configuration(host=transport.server.url.rstrip("/"), proxy=""))
    client.rest_client.pool_manager = transport
    return client


class _Transport:
    """Takes the place of the library's pool of connections."""

    def __init__(self, target: Target) -> None:
        self._target = target
        self._cluster = cluster = target.cluster
        uses_tls = any(key.startswith(("certificate-", "client-", "insecure-")) for key in (*cluster, *target.user))
        self.server = read_url(cluster["server"], "server", "https" if uses_tls else "http")._replace(auth=None)
        self._proxy = proxy_for(self.server, cluster.get("proxy-url", ""))
        self._impersonation = _impersonation(target.user)
        is_encrypted = self.server.scheme == "https"  # otherwise kubectl sends no credentials, and runs no plugin
        self._credentials = Credentials(target if is_encrypted else replace(target, user={}))
        self._lock = Lock()
        self._certificate = self._credentials.current().certificate
        self._pool = self._new_pool(self._certificate)

    def request(self, method: str, url: str, **options: Any) -> BaseHTTPResponse:
        """Send a request, and once more if its credential is rejected and there is a new one."""
        sent = self._credentials.current()
        response = self._send(sent, method, url, **options)
        if response.status == HTTPStatus.UNAUTHORIZED:
            new = self._credentials.current(rejected=sent)
            if (new.authorization, new.certificate) != (sent.authorization, sent.certificate):
                return self._send(new, method, url, **options)
        return response

    def clear(self) -> None:
        """Close all connections."""
        self._pool.clear()

    def _send(self, credential: Credential, method: str, url: str, **options: Any) -> BaseHTTPResponse:
        with self._lock:
            if credential.certificate != self._certificate:
                self._pool = self._new_pool(credential.certificate)
                self._certificate = credential.certificate

        headers = self._impersonation | options.pop("headers", {})
        if credential.authorization:
            headers["Authorization"] = credential.authorization
        response = self._pool.request(method, url, headers=headers, redirect=False, **options)
        if response.status < HTTPStatus.MULTIPLE_CHOICES:
            return response
        return self._hide_secrets(response, credential)

    def _hide_secrets(self, response: BaseHTTPResponse, credential: Credential) -> HTTPResponse:
        """Return a failed response without credentials: the error page of a gateway can repeat the request."""
        body = response.data
        for header in filter(None, (credential.authorization, *proxy_headers(self._proxy).values())):
            secret = header.partition(" ")[2]
            if len(secret) < _SHORTEST_SECRET:
                secret = header
            body = body.replace(secret.encode(), b"(hidden)")

        # With an empty body, urllib3 would give None as the data.
        return HTTPResponse(body or b" ", {"Retry-After": response.headers.get("Retry-After", "")}, response.status)

    def _new_pool(self, certificate: bytes) -> PoolManager:
        options: dict[str, Any] = {"maxsize": _CONNECTIONS}
        if self.server.scheme == "https":
            context = options["ssl_context"] = _tls_context(self._cluster)
            options |= {"server_hostname": self._cluster.get("tls-server-name"), "cert_reqs": context.verify_mode}
            if certificate:
                _load_certificate(context, certificate, self._target.user)

        return new_pool(self._proxy, lambda: _tls_context(self._cluster), **options)


def _tls_context(cluster: dict[str, Any]) -> ssl.SSLContext:
    if "insecure-skip-tls-verify" not in cluster:
        return verifying_context(cluster, "certificate-authority")

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    disable_warnings(InsecureRequestWarning)
    return context


def _load_certificate(context: ssl.SSLContext, certificate: bytes, user: dict[str, Any]) -> None:
    """Add the client certificate. ssl reads only files, and a temporary one needs a writable folder."""
    try:
        if "client-certificate" in user and "client-key" in user:
            context.load_cert_chain(user["client-certificate"], user["client-key"], password="")
            return
        with uninterrupted(), NamedTemporaryFile(buffering=0) as file:
            file.write(certificate)
            context.load_cert_chain(file.name, password="")
    except OSError as error:
        raise no_connection(f"the client certificate and its key cannot be used: {error.strerror}") from None


def _impersonation(user: dict[str, Any]) -> HTTPHeaderDict:
    """Return the headers that ask the server to act as the user in ``as``."""
    fields = {"User": user.get("as"), "Uid": user.get("as-uid"), "Group": user.get("as-groups")}
    fields |= {f"Extra-{quote(str(key), safe='')}": values for key, values in user.get("as-user-extra", {}).items()}
    if any(fields.values()) and "as" not in user:
        raise no_connection("as-uid, as-groups and as-user-extra need a user in `as`")

    headers = HTTPHeaderDict()
    for name, setting in fields.items():
        if not setting:
            continue
        values = setting if isinstance(setting, list) else [setting]
        for value in map(str, values):
            if not value.isprintable():
                raise no_connection("the user to impersonate has a control character")
            # http.client encodes headers as Latin-1, so this sends the bytes of UTF-8.
            headers.add(f"Impersonate-{name}", value.encode().decode("latin-1"))
    return headers

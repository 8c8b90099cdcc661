"""Sends the requests of the client library as kubectl would: with its certificates, proxy and headers."""

import os
import ssl
from http import HTTPStatus
from importlib.util import find_spec
from ipaddress import ip_address
from tempfile import NamedTemporaryFile
from threading import Lock
from typing import Any, Final
from urllib.parse import quote, unquote

from kubernetes.client import ApiClient, Configuration
from kubernetes.client.rest import should_bypass_proxies
from urllib3 import BaseHTTPResponse, HTTPHeaderDict, HTTPResponse, PoolManager, ProxyManager, disable_warnings
from urllib3.exceptions import InsecureRequestWarning
from urllib3.util import Url, parse_url

from podlaw.cluster.credentials import Credential, Credentials, basic
from podlaw.cluster.kubeconfig import Target, content_of, no_connection
from podlaw.installation import missing_extra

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
        self.server = _parse_url(cluster["server"], "server", "https" if uses_tls else "http")._replace(auth=None)
        self._proxy = proxy_for(self.server, cluster.get("proxy-url", ""))
        self._impersonation = _impersonation(target.user)
        self._credentials = Credentials(target)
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
        for header in filter(None, (credential.authorization, *self._proxy_headers().values())):
            secret = header.partition(" ")[2]
            if len(secret) < _SHORTEST_SECRET:
                secret = header
            body = body.replace(secret.encode(), b"(hidden)")

        # With an empty body, urllib3 would give None as the data.
        return HTTPResponse(body or b" ", {"Retry-After": response.headers.get("Retry-After", "")}, response.status)

    def _proxy_login(self) -> tuple[str, str]:
        if self._proxy is None or not self._proxy.auth:
            return "", ""
        name, _, password = self._proxy.auth.partition(":")
        return unquote(name), unquote(password)

    def _proxy_headers(self) -> dict[str, str]:
        return {"Proxy-Authorization": basic(*self._proxy_login())} if any(self._proxy_login()) else {}

    def _new_pool(self, certificate: bytes) -> PoolManager:
        options: dict[str, Any] = {"retries": False, "maxsize": _CONNECTIONS}
        if self.server.scheme == "https":
            context = options["ssl_context"] = _tls_context(self._cluster)
            options |= {"server_hostname": self._cluster.get("tls-server-name"), "cert_reqs": context.verify_mode}
            if certificate:
                _load_certificate(context, certificate, self._target.user)

        if self._proxy is None:
            return PoolManager(**options)
        if self._proxy.scheme in ("http", "https"):
            trusted = _tls_context(self._cluster) if self._proxy.scheme == "https" else None
            address = self._proxy._replace(auth=None).url
            return ProxyManager(address, proxy_headers=self._proxy_headers(), proxy_ssl_context=trusted, **options)
        if self._proxy.scheme not in ("socks5", "socks5h"):
            raise no_connection("the proxy must use http, https or socks5")
        if find_spec("socks") is None:
            raise no_connection(missing_extra("a SOCKS proxy", "cluster"))
        from urllib3.contrib.socks import SOCKSProxyManager

        return SOCKSProxyManager(f"socks5h://{self._proxy.netloc}", *self._proxy_login(), **options)


def proxy_for(server: Url, configured: str) -> Url | None:
    """Return the proxy of the kubeconfig, else that of the environment, which never applies to this machine."""
    if configured:
        return _parse_url(configured, "proxy-url")

    variable = f"{server.scheme}_proxy".upper()
    proxy = _getenv_in_either_case(variable)
    exceptions = _getenv_in_either_case("NO_PROXY").replace("*.", ".")
    if not proxy or _is_local(server) or should_bypass_proxies(server.url, exceptions):
        return None
    return _parse_url(proxy, variable)


def _getenv_in_either_case(name: str) -> str:
    return os.environ.get(name) or os.environ.get(name.lower(), "")


def _is_local(server: Url) -> bool:
    try:
        return ip_address(str(server.host).strip("[]")).is_loopback
    except ValueError:
        return server.host == "localhost"


def _parse_url(text: str, source: str, scheme: str = "http") -> Url:
    try:
        url = parse_url(text if "://" in text else f"{scheme}://{text}")
    except ValueError:
        url = Url()
    if not url.host:
        raise no_connection(f"{source} is not a URL")
    return url


def _tls_context(cluster: dict[str, Any]) -> ssl.SSLContext:
    """Return a context without the strict checks of Python 3.13, which the certificates of older clusters fail."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    if "insecure-skip-tls-verify" in cluster:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        disable_warnings(InsecureRequestWarning)
    elif any(key.startswith("certificate-authority") for key in cluster):
        try:
            context.load_verify_locations(cadata=content_of(cluster, "certificate-authority").decode("ascii", "ignore"))
        except (ssl.SSLError, ValueError):
            raise no_connection("certificate-authority is not a certificate in PEM") from None
    else:
        context.load_default_certs()
    return context


def _load_certificate(context: ssl.SSLContext, certificate: bytes, user: dict[str, Any]) -> None:
    """Add the client certificate. ssl reads only files, and a temporary one needs a writable folder."""
    try:
        if "client-certificate" in user and "client-key" in user:
            context.load_cert_chain(user["client-certificate"], user["client-key"], password="")
            return
        with NamedTemporaryFile(buffering=0) as file:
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

"""Opens pools of connections with the proxy and the certificate authorities that kubectl would use."""

import os
import ssl
from base64 import b64encode
from collections.abc import Callable
from importlib.util import find_spec
from ipaddress import ip_address
from typing import Any
from urllib.parse import unquote

from kubernetes.client.rest import should_bypass_proxies
from urllib3 import PoolManager, ProxyManager
from urllib3.util import Url, parse_url

from podlaw.cluster.kubeconfig import content_of, no_connection
from podlaw.installation import missing_extra


def new_pool(proxy: Url | None, proxy_tls: Callable[[], ssl.SSLContext], **options: Any) -> PoolManager:
    """Return a pool that repeats no request. ``proxy_tls`` is called only for a proxy that itself uses TLS."""
    options["retries"] = False
    if proxy is None:
        return PoolManager(**options)
    if proxy.scheme in ("http", "https"):
        trusted = proxy_tls() if proxy.scheme == "https" else None
        address = proxy._replace(auth=None).url
        return ProxyManager(address, proxy_headers=proxy_headers(proxy), proxy_ssl_context=trusted, **options)
    if proxy.scheme not in ("socks5", "socks5h"):
        raise no_connection("the proxy must use http, https or socks5")
    if find_spec("socks") is None:
        raise no_connection(missing_extra("a SOCKS proxy", "cluster"))
    from urllib3.contrib.socks import SOCKSProxyManager

    return SOCKSProxyManager(f"socks5h://{proxy.netloc}", *_proxy_login(proxy), **options)


def verifying_context(entry: dict[str, Any], key: str) -> ssl.SSLContext:
    """Return a context that trusts the certificate authority in an entry of a kubeconfig, else those of the system.

    It lacks the strict checks of Python 3.13, which the certificates of older clusters fail.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    if key in entry or f"{key}-data" in entry:
        try:
            context.load_verify_locations(cadata=content_of(entry, key).decode("ascii", "ignore"))
        except ssl.SSLError, ValueError:
            raise no_connection(f"{key} is not a certificate in PEM") from None
    else:
        context.load_default_certs()
    return context


def basic(name: str, password: str) -> str:
    """Return the header value for basic authentication."""
    return "Basic " + b64encode(f"{name}:{password}".encode()).decode()


def proxy_headers(proxy: Url | None) -> dict[str, str]:
    """Return the header with the login of a proxy, if its URL has one."""
    login = _proxy_login(proxy)
    return {"Proxy-Authorization": basic(*login)} if any(login) else {}


def _proxy_login(proxy: Url | None) -> tuple[str, str]:
    if proxy is None or not proxy.auth:
        return "", ""
    name, _, password = proxy.auth.partition(":")
    return unquote(name), unquote(password)


def proxy_for(server: Url, configured: str) -> Url | None:
    """Return the proxy of the kubeconfig, else that of the environment, which never applies to this machine."""
    if configured:
        return read_url(configured, "proxy-url")

    variable = f"{server.scheme}_proxy".upper()
    proxy = _getenv_in_either_case(variable)
    exceptions = _getenv_in_either_case("NO_PROXY").replace("*.", ".")
    if not proxy or is_local(server) or should_bypass_proxies(server.url, exceptions):
        return None
    return read_url(proxy, variable)


def _getenv_in_either_case(name: str) -> str:
    return os.environ.get(name) or os.environ.get(name.lower(), "")


def is_local(server: Url) -> bool:
    """Whether a URL names this machine."""
    try:
        return ip_address(str(server.host).strip("[]")).is_loopback
    except ValueError:
        return server.host == "localhost"


def read_url(text: str, source: str, scheme: str = "http") -> Url:
    """Parse a URL; ``source`` names it in the error, and ``scheme`` is the default."""
    try:
        url = parse_url(text if "://" in text else f"{scheme}://{text}")
    except ValueError:
        url = Url()
    if not url.host:
        raise no_connection(f"{source} is not a URL")
    return url

"""Asks an OpenID Connect provider for new tokens, with the same requests as kubectl."""

import json
import os
import ssl
from collections.abc import Mapping
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Any, Final
from urllib.parse import quote_plus, urlencode, urljoin

import certifi
from urllib3 import BaseHTTPResponse
from urllib3.exceptions import HTTPError, SSLError
from urllib3.util import Url

from podlaw.cluster.errors import ClusterError, innermost_reason
from podlaw.cluster.kubeconfig import no_connection
from podlaw.cluster.pools import basic, is_local, new_pool, proxy_for, read_url, verifying_context
from podlaw.cluster.resets import repeat_after_reset
from podlaw.manifests.json_path import text_at

_TIMEOUT_SECONDS: Final = 30
_MAX_REDIRECTS: Final = 10
_REDIRECTS_OF_POST: Final = (HTTPStatus.TEMPORARY_REDIRECT, HTTPStatus.PERMANENT_REDIRECT)
_AUTHORITY: Final = "idp-certificate-authority"
_CHECK_ISSUER: Final = "Check idp-issuer-url in the kubeconfig"
_CHECK_CLIENT: Final = "Check client-id and client-secret in the kubeconfig"
_REMEDIES: Final = {
    "invalid_grant": "Log in again",
    "invalid_request": "Log in again",
    "invalid_client": _CHECK_CLIENT,
    "unauthorized_client": _CHECK_CLIENT,
}
"""By the error codes of OAuth. Nothing else of an answer is shown, because it can repeat the token."""


def renewal_error(problem: str, remedy: str) -> ClusterError:
    """Return the error for a login that cannot be renewed."""
    return no_connection(f"the ID token has expired, and {problem}. {remedy}")


def _create_tls_context(config: dict[str, str]) -> ssl.SSLContext:
    """Trust the kubeconfig's certificate authority, or else those of the system and of Kubernetes' Python client."""
    context = verifying_context(config, _AUTHORITY)
    bundle = os.environ.get("REQUESTS_CA_BUNDLE") or os.environ.get("CURL_CA_BUNDLE") or certifi.where()
    if config.keys().isdisjoint((_AUTHORITY, f"{_AUTHORITY}-data")):
        with suppress(OSError):  # kubectl ignores these variables, so a wrong one must not prevent a login
            if Path(bundle).is_dir():
                context.load_verify_locations(capath=bundle)
            else:
                context.load_verify_locations(cafile=bundle)
    return context


class IdentityProvider:
    """The provider that the settings of an ``auth-provider`` name. All methods raise :class:`ClusterError`."""

    def __init__(self, config: dict[str, str]) -> None:
        for key in ("refresh-token", "idp-issuer-url", "client-id"):
            if key not in config:
                raise renewal_error(f"the kubeconfig has no {key}", "Log in again")
        self._config = config
        self._issuer = read_url(config["idp-issuer-url"], "idp-issuer-url", "https")
        self._tls = _create_tls_context(config)

    def find_token_endpoint(self) -> str:
        """Return the URL that takes the refresh token."""
        response = self._request("GET", f"{self._issuer.url.removesuffix('/')}/.well-known/openid-configuration")
        endpoint = _read_field(response, "token_endpoint")
        if response.status != HTTPStatus.OK or not endpoint:
            raise renewal_error(f"{self._issuer.netloc} names no token endpoint ({response.status})", _CHECK_ISSUER)
        return endpoint

    def exchange(self, endpoint: str) -> dict[str, str]:
        """Spend the refresh token, and return the tokens that the provider sends, by their keys in a kubeconfig."""
        client_id = self._config["client-id"]
        secret = self._config.get("client-secret", "")
        form = {"grant_type": "refresh_token", "refresh_token": self._config["refresh-token"]}

        # Some providers want the client in a header, and others in the form.
        responses = [self._post(endpoint, form, {"Authorization": basic(quote_plus(client_id), quote_plus(secret))})]
        if not _read_tokens(responses[0]):
            responses.append(self._post(endpoint, form | {"client_id": client_id, "client_secret": secret}, {}))
        if tokens := _read_tokens(responses[-1]):
            return tokens

        problem = f"{self._issuer.netloc} does not renew it"
        codes = [_read_field(response, "error") for response in responses]
        for code, remedy in _REMEDIES.items():
            if code in codes:
                raise renewal_error(f"{problem} ({code})", remedy)
        raise renewal_error(f"{problem} (status {responses[-1].status})", "Try again later, or log in again")

    def _post(self, address: str, form: Mapping[str, str], headers: dict[str, str]) -> BaseHTTPResponse:
        body = urlencode({key: value for key, value in form.items() if value})
        formats = {"Content-Type": "application/x-www-form-urlencoded", "Accept": "application/json"}
        return self._request("POST", address, body=body, headers=headers | formats)

    def _request(self, method: str, address: str, **options: Any) -> BaseHTTPResponse:
        """Send a request, and follow redirects."""
        for _ in range(_MAX_REDIRECTS):
            response = self._send(method, read_url(address, "an address of the identity provider", "https"), **options)
            location = response.get_redirect_location()
            if not location or (method == "POST" and response.status not in _REDIRECTS_OF_POST):
                break
            try:
                address = urljoin(address, location)
            except ValueError:
                break
        return response

    def _send(self, method: str, url: Url, **options: Any) -> BaseHTTPResponse:
        may_be_plain = self._issuer.scheme == "http" and is_local(url)
        if url.scheme != "https" and not may_be_plain:
            raise renewal_error(f"{url.netloc} would renew it without TLS", _CHECK_ISSUER)

        try:
            with new_pool(proxy_for(url, ""), lambda: self._tls, ssl_context=self._tls) as pool:
                send = partial(pool.request, method, url.url, redirect=False, timeout=_TIMEOUT_SECONDS, **options)
                return repeat_after_reset(send) if method == "GET" else send()
        except (HTTPError, OSError) as error:
            remedy = f"Check {_AUTHORITY} in the kubeconfig" if isinstance(error, SSLError) else "Try again later"
            raise renewal_error(f"{url.netloc} cannot be reached: {innermost_reason(error)}", remedy) from None


def _read_tokens(response: BaseHTTPResponse) -> dict[str, str]:
    if response.status >= HTTPStatus.MULTIPLE_CHOICES:
        return {}
    tokens = {"id-token": _read_field(response, "id_token"), "refresh-token": _read_field(response, "refresh_token")}
    return {key: token for key, token in tokens.items() if token}


def _read_field(response: BaseHTTPResponse, name: str) -> str:
    """Return a string in a JSON answer; "" if there is none."""
    with suppress(ValueError, RecursionError):
        return text_at(json.loads(response.data), name)
    return ""

"""The credentials of a kubeconfig user, renewed when they expire. No error contains them."""

import json
import math
import os
import subprocess
import time
from base64 import b64encode, urlsafe_b64decode
from dataclasses import dataclass
from datetime import datetime
from threading import Lock
from typing import Any, Final

from kubernetes.client import Configuration
from kubernetes.config.kube_config import KubeConfigLoader

from podlaw.cluster.errors import ClusterError
from podlaw.cluster.identity_provider import IdentityProvider, renewal_error
from podlaw.cluster.kubeconfig import Target, content_of, no_connection
from podlaw.cluster.pools import basic
from podlaw.cluster.token_store import TokenStore, provider_config
from podlaw.engine.syntax.encodings import file_text
from podlaw.termination import uninterrupted

_FILE_SECONDS: Final = 50
"""After this time, files are read again."""

_CLUSTER_INFO: Final = ("server", "tls-server-name", "insecure-skip-tls-verify", "proxy-url", "disable-compression")

_CLOCK_SKEW_SECONDS: Final = 10
"""As in kubectl, a token is treated as expired this much earlier."""


@dataclass(frozen=True, slots=True, repr=False)
class Credential:
    """The Authorization header, a client certificate with its key in PEM, and when they expire."""

    authorization: str = ""
    certificate: bytes = b""
    end: float = 0


class Credentials:
    """Provides the current credential to all threads."""

    def __init__(self, target: Target) -> None:
        """Read no file and run no plugin until :meth:`current` is called."""
        self._target = target
        self._lock = Lock()
        self._current = Credential()
        self._oidc: _OidcLogin | None = None

    def current(self, rejected: Credential | None = None) -> Credential:
        """Return the credential, a new one if it has expired or was rejected; raise :class:`ClusterError`."""
        with self._lock:
            if self._current is rejected or self._current.end <= time.time():
                self._current = self._load()
            return self._current

    def _load(self) -> Credential:
        """Read the credential from the kubeconfig and its files. Only if they have none, ask the plugin."""
        user = self._target.user
        certificate = content_of(user, "client-certificate")
        if certificate:
            certificate += b"\n" + content_of(user, "client-key")
        authorization = self._authorization()

        if "exec" in user and not authorization and not certificate:
            return _ask_plugin(user["exec"], self._target.cluster)
        end = time.time() + _FILE_SECONDS
        if self._oidc:
            end = min(end, self._oidc.end)
        return Credential(authorization, certificate, end)

    def _authorization(self) -> str:
        """Return the Authorization header from the first source that the user has; "" if there is none."""
        user = self._target.user
        if "tokenFile" in user:
            try:
                return _bearer(file_text(content_of(user, "tokenFile")), "tokenFile")
            except ClusterError:
                if self._current.authorization:  # the file is being replaced
                    return self._current.authorization
                if "token" not in user:
                    raise

        if "token" in user:
            return _bearer(user["token"], "token")
        if "auth-provider" in user:
            return self._ask_auth_provider(user)
        if "username" in user:
            return basic(user["username"], user.get("password", ""))
        return ""

    def _ask_auth_provider(self, user: dict[str, Any]) -> str:
        if user["auth-provider"].get("name") != "oidc":
            return _ask_client_library(user)
        self._oidc = self._oidc or _OidcLogin(self._target)
        return _bearer(self._oidc.token(), "auth-provider oidc")


def _bearer(token: str, source: str) -> str:
    """Return the header value for a token; ``source`` names its origin in errors."""
    token = token.strip()
    if not (token and token.isascii() and token.isprintable()):
        raise no_connection(f"{source} must give one line of ASCII as the token")
    return f"Bearer {token}"


def _ask_client_library(user: dict[str, Any]) -> str:
    """Return the header for the provider ``gcp``. Its renewal spends no token, so nothing has to be saved."""
    config = {
        "clusters": [{"name": "own", "cluster": {"server": "unused"}}],
        "users": [{"name": "own", "user": user}],
        "contexts": [{"name": "own", "context": {"cluster": "own", "user": "own"}}],
    }
    settings = Configuration()
    source = f"auth-provider {user['auth-provider'].get('name')}"

    try:
        KubeConfigLoader(config, "own").load_and_set(settings)
        token = settings.api_key["BearerToken"].removeprefix("Bearer ")
    except Exception as error:  # several libraries can raise here, and their messages can contain tokens
        raise no_connection(f"{source} gives no token ({type(error).__name__}): log in again") from None
    return _bearer(token, source)


def _ask_plugin(plugin: dict[str, Any], cluster: dict[str, Any]) -> Credential:
    """Run the ``exec`` plugin of a user, and return the credential that it prints."""
    source = f"the credential plugin {plugin.get('command', '')}"
    output = _run_plugin(plugin, cluster, source)
    try:
        answer = json.loads(output)
        if answer["apiVersion"] != plugin["apiVersion"]:
            raise no_connection(f"{source} does not answer in {plugin['apiVersion']}")
        return _read_status(answer["status"], source)
    except AttributeError, LookupError, TypeError, ValueError:
        raise no_connection(f"{source} prints no ExecCredential with a token or a certificate") from None


def _read_status(status: Any, source: str) -> Credential:
    """Read the status of an ExecCredential, which must have a token, a certificate, or both."""
    end = math.inf
    if expiry := status.get("expirationTimestamp"):
        end = datetime.fromisoformat(expiry).timestamp()

    certificate = b""
    if pem := status.get("clientCertificateData"):
        certificate = f"{pem}\n{status['clientKeyData']}".encode()

    if certificate and not status.get("token"):
        return Credential(certificate=certificate, end=end)
    return Credential(_bearer(status["token"], source), certificate, end)


def _run_plugin(plugin: dict[str, Any], cluster: dict[str, Any], source: str) -> bytes:
    """Return the output of a plugin. It shares standard error, and standard input if that is a terminal."""
    if "command" not in plugin or "apiVersion" not in plugin:
        raise no_connection("exec needs a command and an apiVersion")

    is_interactive = plugin.get("interactiveMode") != "Never" and os.isatty(0)
    if plugin.get("interactiveMode") == "Always" and not is_interactive:
        raise no_connection(f"{source} needs a terminal as standard input")

    spec: dict[str, Any] = {"interactive": is_interactive}
    if "provideClusterInfo" in plugin:  # false fields were dropped when the kubeconfig was read
        spec["cluster"] = _cluster_info(cluster)
    info = json.dumps({"kind": "ExecCredential", "apiVersion": plugin["apiVersion"], "spec": spec}, default=str)

    try:
        return subprocess.check_output(  # noqa: S603 - the user's kubeconfig names it
            [plugin["command"], *map(str, plugin.get("args", ()))],
            stdin=None if is_interactive else subprocess.DEVNULL,
            env={**os.environ, **plugin.get("env", {}), "KUBERNETES_EXEC_INFO": info},
        )
    except subprocess.CalledProcessError as error:
        raise no_connection(f"{source} ended with status {error.returncode}") from None
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", "its arguments are invalid")
        hint = " ".join(str(plugin.get("installHint", "")).split())
        if hint:
            reason = f"{reason}. {hint}"
        raise no_connection(f"{source} cannot be run: {reason}") from None


def _cluster_info(cluster: dict[str, Any]) -> dict[str, Any]:
    """Return what a plugin learns about the cluster."""
    info = {key: cluster[key] for key in _CLUSTER_INFO if key in cluster} | {"config": None}
    if authority := content_of(cluster, "certificate-authority"):
        info["certificate-authority-data"] = b64encode(authority).decode()
    for extension in cluster.get("extensions", ()):
        if isinstance(extension, dict) and extension.get("name") == "client.authentication.k8s.io/exec":
            info["config"] = extension.get("extension")
    return info


class _OidcLogin:
    """Provides the ID token of a user with ``auth-provider: oidc``.

    Many providers accept a refresh token only once. Whoever spends one must therefore save its successor, or the user's
    kubectl stops working. The client library cannot be used: it renews early, and does not always verify TLS.
    """

    def __init__(self, target: Target) -> None:
        self._source = target.user_source
        self._config = provider_config(target.user)

    @property
    def end(self) -> float:
        """When the current ID token expires, in seconds since 1970."""
        if "id-token" not in self._config:
            return 0
        try:
            _, payload, _ = self._config["id-token"].split(".")
            claims = json.loads(urlsafe_b64decode(f"{payload}=="))
            return float(claims.get("exp", math.inf)) - _CLOCK_SKEW_SECONDS
        except ArithmeticError, AttributeError, RecursionError, TypeError, ValueError:
            raise no_connection("the id-token in the kubeconfig is not a JSON Web Token: log in again") from None

    def token(self) -> str:
        """Return the ID token, after renewing it if it has expired; raise :class:`ClusterError`."""
        if self.end <= time.time():
            if self._source is None:
                raise renewal_error("there is no kubeconfig to save a new one in", "Log in again")
            store = TokenStore(self._source)
            with store.locked():
                self._reload(store)
                if self.end <= time.time():
                    self._renew(store)
        return self._config["id-token"]

    def _reload(self, store: TokenStore) -> None:
        """Read the tokens again, because another command may have renewed them."""
        stored = store.read()
        if any(stored.get(key) != self._config.get(key) for key in ("idp-issuer-url", "client-id")):
            raise renewal_error("the kubeconfig no longer has this login", "Run the command again")
        self._config = stored

    def _renew(self, store: TokenStore) -> None:
        provider = IdentityProvider(self._config)
        store.require_writable()
        endpoint = provider.find_token_endpoint()

        # kubectl does not wait for podlaw, and may have been quicker.
        self._reload(store)
        if self.end > time.time():
            return

        provider = IdentityProvider(self._config)
        with uninterrupted():
            tokens = provider.exchange(endpoint)
            store.save(tokens, spent=self._config["refresh-token"])
        self._config |= tokens
        if "id-token" not in tokens:
            raise renewal_error("the identity provider sends no new one", "Log in again, with the scope openid")

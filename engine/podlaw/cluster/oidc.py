"""The login of a user with ``auth-provider: oidc``.

Many providers accept a refresh token only once. Whoever spends one must therefore save its successor, or the user's
kubectl stops working. The client library cannot be used: it renews early, and does not always verify TLS.
"""

import json
import math
import time
from base64 import urlsafe_b64decode
from typing import Final

from podlaw.cluster.identity_provider import IdentityProvider, renewal_error
from podlaw.cluster.kubeconfig import Target, no_connection
from podlaw.cluster.token_store import TokenStore, provider_config
from podlaw.termination import uninterrupted

_CLOCK_SKEW_SECONDS: Final = 10
"""As in kubectl, a token is treated as expired this much earlier."""


class OidcLogin:
    """Provides the ID token of a user."""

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

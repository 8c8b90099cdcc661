"""Finds the policy that answered a logged call, although the server may have reloaded its rules since."""

from collections.abc import Callable, Sequence
from typing import Final

from podlaw.cases.masking import Masking
from podlaw.engine import Policy

_MAX_EARLIER_POLICIES: Final = 8
"""How many replaced policies are kept, for calls that began before a reload."""


LoadedPolicy = tuple[Policy, Masking]
"""A policy, and the masking that hides what its rules cannot read."""


class PolicyCache:
    """The policies of a server, by digest."""

    def __init__(self, loaders: Sequence[Callable[[], Policy]]) -> None:
        """Each function loads one served policy. They are called again when a digest is unknown."""
        self._loaders = loaders
        self._loaded: dict[str, LoadedPolicy] = {}
        self._tried_digests: set[str] = set()

    def use(self, policies: Sequence[Policy]) -> None:
        """Add the policies that the server now uses, and stop loading any."""
        self._loaders = ()
        current = _by_digest(policies)
        earlier = [(digest, loaded) for digest, loaded in self._loaded.items() if digest not in current]
        self._loaded = current | dict(earlier[:_MAX_EARLIER_POLICIES])

    def find(self, digest: str) -> LoadedPolicy:
        """Return the policy with a digest, or the first policy if even loading again does not find it."""
        if self._loaders and digest not in self._tried_digests:
            self._loaded = _by_digest([load() for load in self._loaders])
            self._tried_digests = {digest, *self._loaded}
        return self._loaded.get(digest) or next(iter(self._loaded.values()))


def _by_digest(policies: Sequence[Policy]) -> dict[str, LoadedPolicy]:
    return {policy.digest: (policy, Masking(policy)) for policy in policies}

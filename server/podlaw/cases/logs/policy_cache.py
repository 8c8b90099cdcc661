"""Finds the policy that answered a logged call, although the server may have reloaded its rules since."""

from collections.abc import Sequence
from typing import Final

from podlaw.cases.masking import Masking
from podlaw.engine import Policy

_MAX_EARLIER_POLICIES: Final = 8
"""How many replaced policies are kept, for calls that began before a reload."""


LoadedPolicy = tuple[Policy, Masking]
"""A policy, and the masking that hides what its rules cannot read."""


class PolicyCache:
    """The policies of a server, by digest."""

    def __init__(self, policies: Sequence[Policy] = ()) -> None:
        self._loaded: dict[str, LoadedPolicy] = {}
        self.use(policies)

    def use(self, policies: Sequence[Policy]) -> None:
        """Add the policies that the server now uses."""
        current = {policy.digest: (policy, Masking(policy)) for policy in policies}
        earlier = [(digest, loaded) for digest, loaded in self._loaded.items() if digest not in current]
        self._loaded = current | dict(earlier[:_MAX_EARLIER_POLICIES])

    def find(self, digest: str) -> LoadedPolicy:
        """Return the policy with a digest, or the first policy if it is no longer kept."""
        return self._loaded.get(digest) or next(iter(self._loaded.values()))

"""Signs secret paths, so that a replica can recognize one that it has not read from the API server.

    /review/6b3c1f58c41d9e07a2b35f6688d0e1aa
            '------''----------------------'
            when it is due for renewal, and a signature of that time

All replicas have the private key of the webhook's certificate, so that is the key of the signature.
"""

import hmac
import time
from collections.abc import Callable
from typing import Final

_RENEWAL_SECONDS: Final = 600
"""How often the secret is replaced. If a call fails under ``failurePolicy: Fail``, the error shows its URL."""

_EXPIRY_SECONDS: Final = 60
"""How long a secret still works when its renewal is due. This covers the renewal, and clocks that differ."""

_KEY_SPREAD_SECONDS: Final = 300
"""How long it can take until the kubelets have given a new key to all replicas."""

_DAY: Final = 24 * 3600
_TIME_DIGITS: Final = 8
_SIGNATURE_DIGITS: Final = 24


class PathSigner:
    """Makes and checks secrets, which are the last part of a path."""

    def __init__(self, read_key: Callable[[], bytes]) -> None:
        self._read_key = read_key
        self._key = self._previous_key = read_key()
        self._changed_at = time.monotonic()

    def make_secret(self) -> str:
        """Return a new secret, signed with a key that the other replicas have too."""
        oldest_key = self._list_keys(overlap_seconds=_KEY_SPREAD_SECONDS)[0]
        return _sign(oldest_key, int(time.time()) + _RENEWAL_SECONDS)

    def is_valid(self, secret: str) -> bool:
        """Whether a replica has made these 32 hexadecimal digits, and they have not expired."""
        due = int(secret[:_TIME_DIGITS], 16)
        keys = self._list_keys(overlap_seconds=_KEY_SPREAD_SECONDS + _RENEWAL_SECONDS)
        is_signed = any(hmac.compare_digest(secret, _sign(key, due)) for key in keys)
        return is_signed and time.time() < due + _EXPIRY_SECONDS

    def _list_keys(self, overlap_seconds: int) -> list[bytes]:
        """Return the keys, the oldest first. After a change of the key, the previous one stays for the overlap."""
        if (key := self._read_key()) != self._key:
            self._previous_key, self._key, self._changed_at = self._key, key, time.monotonic()
        is_recent = time.monotonic() - self._changed_at < overlap_seconds
        return [self._previous_key, key] if is_recent else [key]


def is_due(secret: str) -> bool:
    """Whether a secret needs a renewal. A random one, as the chart writes it, has no plausible time.

    The signature does not count, or two replicas with different keys would replace each other's secrets without end.
    """
    return not 0 < int(secret[:_TIME_DIGITS], 16) - time.time() < _DAY


def _sign(key: bytes, due: int) -> str:
    signature = hmac.digest(key, f"podlaw path {due}".encode(), "sha256").hex()
    return f"{due:0{_TIME_DIGITS}x}{signature[:_SIGNATURE_DIGITS]}"

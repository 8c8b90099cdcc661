"""Makes a pause between calls, in which a gRPC server can close its port."""

import asyncio
from contextlib import suppress
from typing import Final

_TICK_SECONDS: Final = 0.02
"""Time is counted in sleeps of this length: a throttled process must not mistake its own stall for a pause."""

_IDLE_TICKS: Final = 3
"""A server without any traffic for so long is idle."""

_QUIET_TICKS: Final = 15
"""On a busy server, no call is assumed to be on its way after so long."""

_LINGER_SECONDS: Final = 0.2
"""The extra delay for one response of each connection, which gives the others time to be sent.

gRPC closes a connection after its last response, and that can discard unsent data.
"""


class ResponseGate:
    """Holds responses back, so that callers which wait for theirs send nothing new.

    gRPC tells clients to go elsewhere (GOAWAY) only after it has begun to cancel all calls that have not reached a
    handler. Clients do not normally retry those.
    """

    def __init__(self) -> None:
        """Start open."""
        self.is_closed = False
        self._opened = asyncio.Event()
        self._ticks_left = 0
        self._delayed_peers: set[str] = set()

    def note_traffic(self) -> None:
        """Record that a call has arrived, or has been evaluated."""
        self._ticks_left = _QUIET_TICKS

    async def hold(self, peer: str, seconds_left: float | None) -> None:
        """Wait until the gate opens, for at most half of the time that a call has left."""
        with suppress(TimeoutError):
            async with asyncio.timeout(None if seconds_left is None else seconds_left / 2):
                await self._opened.wait()
                if peer not in self._delayed_peers:
                    self._delayed_peers.add(peer)
                    await asyncio.sleep(_LINGER_SECONDS)

    async def close(self, max_seconds: float) -> None:
        """Close the gate, and wait until the traffic has ceased."""
        self.is_closed = True
        self._ticks_left = _IDLE_TICKS
        for _ in range(int(max_seconds / _TICK_SECONDS)):
            self._ticks_left -= 1
            await asyncio.sleep(_TICK_SECONDS)
            if not self._ticks_left:
                return

    def open(self) -> None:
        """Let all responses pass."""
        self.is_closed = False
        self._opened.set()

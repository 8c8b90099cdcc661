"""HTTP connections with limits, so that slow clients do not keep others out."""

import asyncio
import contextlib
import ssl
from typing import Any, Final

from uvicorn.protocols.http.h11_impl import H11Protocol

MAX_CONNECTIONS: Final = 256
RECEIVE_SECONDS: Final = 10.0
"""How long a request can take to arrive; for the first one, this includes the TLS handshake."""

IDLE_SECONDS: Final = 75
"""How long a connection can stay open without a request: longer than load balancers keep theirs."""


class Connection(H11Protocol):
    """A connection that is closed if no complete request arrives in time.

    If there are too many, the one that has waited longest for a request is closed; a new one is always accepted.
    """

    def __init__(self, *arguments: Any, tls: ssl.SSLContext | None = None, **options: Any) -> None:
        """Pass all arguments on to uvicorn, except ``tls``, which turns on HTTPS."""
        super().__init__(*arguments, **options)
        self.waits_since = 0.0
        self._tls = tls
        self._handshake: asyncio.Task[None] | None = None
        self._is_idle = False
        self._timer: asyncio.TimerHandle | None = None

    @property
    def is_answering(self) -> bool:
        """Whether a complete request has arrived, and its answer is not finished."""
        return self.cycle is not None and not self.cycle.more_body and not self.cycle.response_complete

    @property
    def priority(self) -> tuple[bool, bool, float]:
        """The key for choosing a connection to close, lowest first.

        First come those that wait for a request, then those with an unread answer, then those being answered.
        """
        return self.is_answering, self.transport.get_write_buffer_size() > 0, self.waits_since

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override] # as in uvicorn
        """Begin to wait for the first request.

        The TLS handshake begins here instead of in uvicorn, so that connections count from their start.
        """
        super().connection_made(transport)
        self._restart_timer(RECEIVE_SECONDS)

        if len(self.connections) > MAX_CONNECTIONS:
            others = (other for other in self.connections if isinstance(other, Connection) and other is not self)
            closed = min(others, key=lambda other: other.priority)
            closed.transport.abort()
            self.connections.discard(closed)  # connection_lost() would do this only later

        if self._tls is not None:
            transport.pause_reading()  # until the handshake begins
            self._handshake = self.loop.create_task(self._encrypt(transport, self._tls))

    def data_received(self, data: bytes) -> None:
        """Limit the time of a request from its first byte."""
        if self._handshake is not None and not self._handshake.done():  # its last step can bring a request, too
            self.loop.call_soon(self.data_received, data)
            return
        if self._is_idle:
            self._is_idle = False
            self._restart_timer(RECEIVE_SECONDS)
        super().data_received(data)

    def on_response_complete(self) -> None:
        """Begin to wait for the next request; this is also the time that the client has to read the answer."""
        self._is_idle = True
        self._restart_timer(IDLE_SECONDS)
        super().on_response_complete()

    def close_if_idle(self) -> None:
        """Close the connection if it has been answered, and no further request has begun."""
        if self._is_idle and not self.transport.is_closing():
            self.transport.close()

    def connection_lost(self, exc: Exception | None) -> None:
        """Forget the connection."""
        super().connection_lost(exc)
        if self._timer is not None:
            self._timer.cancel()

    async def _encrypt(self, transport: asyncio.Transport, tls: ssl.SSLContext) -> None:
        """Continue with TLS, or close the connection if the handshake fails."""
        encrypted = None
        if not transport.is_closing():
            with contextlib.suppress(OSError):
                encrypted = await self.loop.start_tls(transport, self, tls, server_side=True)
        if encrypted is None:
            self.connection_lost(None)
        else:
            super().connection_made(encrypted)

    def _restart_timer(self, seconds: float) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self.waits_since = self.loop.time()
        self._timer = self.loop.call_later(seconds, self._give_up)

    def _give_up(self) -> None:
        if not self.is_answering:
            self.transport.abort()

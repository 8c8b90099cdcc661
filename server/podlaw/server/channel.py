"""Exchanges messages with a child process, without ever waiting for one that does not read or write."""

import asyncio
import pickle
import socket
import struct
from collections.abc import Callable
from typing import Any, Final, cast

_LENGTH: Final = struct.Struct("!i")


class Channel(asyncio.Protocol):
    """The server's end of a socket, whose other end is a :class:`multiprocessing.connection.Connection`.

    Each message is pickled, and begins with its length.
    """

    transport: asyncio.Transport

    def __init__(self, end: socket.socket, on_message: Callable[[Any], None], on_end: Callable[[], None]) -> None:
        """Begin to listen. ``on_end`` is called if the process closes its end first."""
        self.is_open = True
        self._on_message = on_message
        self._on_end = on_end
        self._buffer = bytearray()
        loop = asyncio.get_running_loop()
        self.connecting = loop.create_task(loop.create_unix_connection(lambda: self, sock=end))
        """Send nothing before this is done, or a message has arrived."""

    def send(self, message: object) -> None:
        """Send a message, or keep it until the process reads."""
        data = pickle.dumps(message)
        self.transport.write(_LENGTH.pack(len(data)) + data)

    def close(self) -> None:
        """Close the socket, and drop what is not sent yet."""
        self.is_open = False
        if hasattr(self, "transport"):
            self.transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Keep the transport, unless the channel was closed meanwhile."""
        self.transport = cast("asyncio.Transport", transport)
        if not self.is_open:
            self.transport.abort()

    def data_received(self, data: bytes) -> None:
        """Pass on each complete message."""
        self._buffer += data
        while len(self._buffer) >= _LENGTH.size:
            end = _LENGTH.size + _LENGTH.unpack_from(self._buffer)[0]
            if len(self._buffer) < end:
                return
            message = pickle.loads(self._buffer[_LENGTH.size : end])  # noqa: S301 - from our own process
            del self._buffer[:end]
            self._on_message(message)

    def connection_lost(self, _: Exception | None) -> None:
        """Report that the process has ended."""
        if self.is_open:
            self.is_open = False
            self._on_end()

"""Checks the address of a Ray cluster: Ray itself tries a wrong one for minutes."""

import os
import socket
from typing import Final

_ADVICE: Final = "run podlaw on a node of the cluster or with `ray job submit`, and use `auto` or HOST:PORT of the head"
_TIMEOUT_SECONDS: Final = 5


class RayAddressError(ConnectionError):
    """An address that an audit cannot use."""

    def __init__(self, reason: str) -> None:
        """Add the advice to the reason."""
        super().__init__(f"--ray: {reason}; {_ADVICE}")


def check_address(address: str) -> None:
    """Raise :class:`RayAddressError` for an address of another kind, or one where nothing listens."""
    if address == "auto":
        address = os.environ.get("RAY_ADDRESS") or "auto"
    if address in ("auto", "local"):
        return

    if address.startswith("ray://"):
        raise RayAddressError("Ray Data does not work through Ray Client (ray://)")
    host, _, port = address.rpartition(":")
    if "://" in address or not host or not port.isdecimal():
        raise RayAddressError("this is not HOST:PORT")

    try:
        socket.create_connection((host.strip("[]"), int(port)), _TIMEOUT_SECONDS).close()
    except (OSError, OverflowError, ValueError) as error:
        raise RayAddressError(f"{address} cannot be reached: {getattr(error, 'strerror', '') or error}") from None

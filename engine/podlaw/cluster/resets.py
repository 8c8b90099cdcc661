"""Repeats a GET whose connection breaks off, as when a load balancer closes an idle connection."""

import ssl
from collections.abc import Callable
from time import sleep
from typing import Final

_PAUSES: Final = (0, 0.05, 0.1, 0.2, 0.4)
"""The seconds to wait before each repetition. They are short, because the webhook has little time."""


def repeat_after_reset[Response](get: Callable[[], Response]) -> Response:
    """Return the result of a request that is safe to repeat; raise its last error if all attempts fail."""
    for pause in _PAUSES:
        try:
            return get()
        except Exception as error:  # urllib3 and the client library wrap the cause in errors of their own
            if not _is_reset(error):
                raise
        sleep(pause)
    return get()


def _is_reset(error: BaseException | None) -> bool:
    """Whether an open connection ended too early. That excludes timeouts and connections that were never made."""
    from urllib3.exceptions import ProtocolError

    while error:
        if isinstance(error, ProtocolError | ConnectionResetError | ssl.SSLEOFError):
            return True
        error = error.__cause__ or error.__context__
    return False

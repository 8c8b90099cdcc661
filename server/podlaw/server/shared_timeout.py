"""A timeout for many short waits; ``asyncio.timeout`` would start and cancel a timer for each."""

import asyncio
import time
from collections.abc import Awaitable
from typing import Any, cast

from podlaw.engine import Cancelled


class SharedTimeout:
    """Limits all waits to the same time, with one timer for the oldest."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._deadlines: dict[asyncio.Task[Any], float] = {}
        self._has_timer = False

    async def wait(self, data: Awaitable[bytes]) -> bytes:
        """Return data that arrives in time, or raise :class:`Cancelled`."""
        task = cast("asyncio.Task[Any]", asyncio.current_task())
        self._deadlines[task] = time.monotonic() + self._seconds
        if not self._has_timer:
            self._expire()
        try:
            return await data
        except asyncio.CancelledError:
            if task in self._deadlines or task.uncancel():  # somebody else cancelled it
                raise
            raise Cancelled from None
        finally:
            self._deadlines.pop(task, None)

    def _expire(self) -> None:
        """End overdue waits, and set the timer for the next."""
        for task, deadline in list(self._deadlines.items()):
            if (left := deadline - time.monotonic()) > 0:
                asyncio.get_running_loop().call_later(left, self._expire)
                break
            del self._deadlines[task]
            task.cancel()
        self._has_timer = bool(self._deadlines)

"""A clock that a test controls, in its own process and in those of a server.

It replaces `time.monotonic`, which asyncio reads too. It runs like the real one until the test stops or advances it, so
the small pauses of a server pass by themselves. Give the limit under test a long time, and advance the clock past it.

The clock affects only podlaw's own servers, and not other programs such as a real API server.
"""

import asyncio
import mmap
import time
from contextlib import contextmanager
from pathlib import Path

HOUR = 3600
_real = time.monotonic
_real_date = time.time
_LEAD, _STOPPED_AT = range(2)
_START_UP = """
import time
from tests.clock import Clock, use_asyncio_timers
clock = Clock({folder!r})
time.monotonic, time.time = clock.now, clock.date
use_asyncio_timers()
"""


class Clock:
    """Its state is in a file of the folder. A process follows it if that folder is in its PYTHONPATH."""

    def __init__(self, folder):
        self.folder = Path(folder)
        file = self.folder / "state"
        if not file.exists():
            file.write_bytes(bytes(16))
            (self.folder / "sitecustomize.py").write_text(_START_UP.format(folder=str(folder)))
        with file.open("r+b") as opened:
            self._state = memoryview(mmap.mmap(opened.fileno(), 0)).cast("d")

    def now(self):
        return (self._state[_STOPPED_AT] or _real()) + self._state[_LEAD]

    def date(self):
        """What `time.time` returns in a server: it advances too, but never stops."""
        return _real_date() + self._state[_LEAD]

    def advance(self, seconds):
        self._state[_LEAD] += seconds

    async def pass_time(self, seconds):
        """Let the tasks of this event loop begin to wait, advance, and let those that are due finish."""
        await _settled()
        self.advance(seconds)
        await _settled()

    @contextmanager
    def stopped(self):
        """Let no time pass, except by `advance`. Afterwards the clock catches up."""
        self._state[_STOPPED_AT] = _real()
        try:
            yield
        finally:
            self._state[_STOPPED_AT] = 0


async def _settled():
    for _ in range(10):  # a timer wakes a task, which wakes another
        await asyncio.sleep(0)


def use_asyncio_timers():
    """The timers of uvloop read the clock in C."""
    import uvloop

    uvloop.new_event_loop = asyncio.new_event_loop

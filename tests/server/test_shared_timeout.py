"""One timer limits all waits for requests."""

import asyncio

from podlaw.engine import Cancelled
from podlaw.server.shared_timeout import SharedTimeout
from tests.serving import DEADLINE


def test_each_stalled_wait_ends_at_its_own_time(clock):
    async def run():
        timeout, waits, ended = SharedTimeout(20), [], []
        with clock.stopped():
            for begins, seconds in ((True, 11), (True, 11), (False, 11), (True, 19), (False, 2)):
                if begins:
                    waits.append(asyncio.create_task(timeout.wait(asyncio.Event().wait())))
                await clock.pass_time(seconds)
                ended.append(sum(wait.done() for wait in waits))
        assert ended == [0, 1, 2, 2, 3]
        assert [type(wait.exception()) for wait in waits] == [Cancelled] * 3

    asyncio.run(run())


def test_other_waits_keep_their_result_or_cancellation():
    async def run():
        timeout = SharedTimeout(DEADLINE)
        leaving = asyncio.create_task(timeout.wait(asyncio.sleep(DEADLINE)))
        assert await timeout.wait(asyncio.sleep(0, b"data")) == b"data"
        leaving.cancel()
        await asyncio.wait([leaving])
        assert leaving.cancelled()

    asyncio.run(run())

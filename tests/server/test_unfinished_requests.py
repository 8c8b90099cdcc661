"""A call whose request has not arrived holds up no other, and its own wait is counted."""

import asyncio
import time
from types import SimpleNamespace

import pytest

from podlaw.server.access import Access, Caller
from podlaw.server.calls import Calls, Limits
from podlaw.server.jobs import JobResult

CALLER = Caller("ipv4:192.0.2.1:4711")


class Service:
    """Answers at once, and keeps the calls that have ended and the seconds that each had left."""

    def __init__(self):
        self.ended, self.seconds_left = [], []
        self.calls = Calls(SimpleNamespace(answer=self.evaluate), Access(), Limits(), (self.ended.append,))

    async def evaluate(self, _method, _data, _request_id, _caller, end):
        self.seconds_left.append(end - time.monotonic())
        return JobResult(b"")

    def call(self, name, *, arrives_after, deadline=None, caller=CALLER):
        async def receive():
            return await asyncio.sleep(arrives_after, b"")

        return asyncio.create_task(self.calls.answer("Evaluate", caller, name, deadline, receive))

    def codes(self):
        return [(call.request_id, call.code) for call in self.ended]


@pytest.fixture
def service(clock):
    with clock.stopped():
        yield Service()


def test_stalled_calls_hold_up_no_other_call_of_their_address(service, clock):
    async def scenario():
        for _ in range(150):
            service.call("stalled", arrives_after=100)
        service.call("whole", arrives_after=0)
        await clock.pass_time(0)
        assert service.codes() == [("whole", "OK")]
        await clock.pass_time(10.1)
        assert service.codes()[1:] == [("stalled", "DEADLINE_EXCEEDED")] * 150

    asyncio.run(scenario())


def test_too_many_stalled_calls_end_the_oldest_of_the_same_caller(service, clock):
    async def scenario():
        service.call("of another", arrives_after=100, caller=Caller("ipv4:192.0.2.2:4711"))
        for number in range(400):
            service.call(str(number), arrives_after=100)
        await clock.pass_time(0)
        assert service.codes() == []
        service.call("whole", arrives_after=0)
        await clock.pass_time(0)
        assert sorted(service.codes()) == [("0", "RESOURCE_EXHAUSTED"), ("whole", "OK")]

    asyncio.run(scenario())


def test_the_wait_for_a_request_counts_in_the_deadline_and_in_the_log(service, clock):
    async def scenario():
        service.call("late", arrives_after=3, deadline=5)
        service.call("too late", arrives_after=9, deadline=2)
        await clock.pass_time(4)

    asyncio.run(scenario())
    assert sorted(service.codes()) == [("late", "OK"), ("too late", "DEADLINE_EXCEEDED")]
    assert service.seconds_left == [pytest.approx(1)]
    assert [call.waited for call in service.ended] == [pytest.approx(4)] * 2

"""How much time a call gets, with the options of `podlaw serve`."""

import asyncio
import time
from types import SimpleNamespace

import pytest

from podlaw.cli.arguments import parser
from podlaw.server.access import Access, Caller
from podlaw.server.calls import Calls, Limits
from podlaw.server.jobs import JobResult


@pytest.mark.parametrize(
    ("words", "deadline", "expected"),
    [
        ("", None, 30),
        ("", 2, 2),
        ("", 90, 30),
        ("--default-seconds 5", None, 5),
        ("--default-seconds 5", 20, 20),
        ("--max-seconds 5", None, 5),
        ("--max-seconds 120", None, 30),
        ("--max-seconds 120", 90, 90),
        ("--default-seconds 60", None, 30),
        ("--default-seconds 60 --max-seconds 120", None, 60),
    ],
)
def test_the_seconds_of_a_call(clock, words, deadline, expected):
    granted = []

    async def answer(_method, _data, _request_id, _caller, end):
        granted.append(end - time.monotonic())
        return JobResult(b"")

    options = parser(["serve"]).parse_args(["serve", *words.split()])
    dispatcher = SimpleNamespace(answer=answer)
    calls = Calls(dispatcher, Access(), Limits(options.max_seconds, options.default_seconds), ())
    with clock.stopped():
        asyncio.run(calls.answer("Evaluate", Caller("unix:"), "id", deadline, lambda: asyncio.sleep(0, b"")))
    assert granted == [pytest.approx(expected)]

"""The traceback of an internal error in one item of a batch reaches the log."""

import asyncio
from unittest.mock import AsyncMock

from podlaw.server.calls import Call, CallLog
from podlaw.server.dispatcher import Dispatcher
from podlaw.server.jobs import JobResult
from podlaw.v1 import policy_pb2 as pb
from tests.builders import pod
from tests.conformance.logged_calls import text
from tests.server.conftest import Scripted, admitted, answered


def test_a_batch_that_takes_two_turns_keeps_the_traceback(monkeypatch):
    def fail(_):
        raise KeyError

    batch = pb.BatchEvaluateRequest(requests=[pb.EvaluateRequest(pod=text(pod()))] * 2)
    first = answered(Scripted(fail), batch, "BatchEvaluate", batch_turn=-1.0)
    second = answered(Scripted(lambda _: admitted()), batch, "BatchEvaluate", first=1, digests=first.digests)
    assert first.rest == 1
    assert "fault" not in second.logged

    dispatcher = Dispatcher(1, 8)
    monkeypatch.setattr(Dispatcher, "can_answer", True)
    monkeypatch.setattr(dispatcher, "_quick", AsyncMock(answer=AsyncMock(return_value=first)))
    monkeypatch.setattr(dispatcher, "_slow", AsyncMock(answer=AsyncMock(return_value=second)))
    whole = asyncio.run(dispatcher.answer("BatchEvaluate", b"", "id-1", "", 0.0))
    assert "KeyError" in whole.logged["fault"]


def test_neither_sampling_nor_the_log_level_hides_it(caplog):
    log = CallLog(every=100)
    for logged in ({}, {"fault": "KeyError"}):
        log(Call("BatchEvaluate", "id-1", "", "OK", 0.0, b"", JobResult(b"", logged=logged)))
    assert [(record.levelname, record.fields["fault"]) for record in caplog.records] == [("ERROR", "KeyError")]

"""A server records the calls that its decision log loses."""

import asyncio
import json
import pickle
import sys
from unittest.mock import Mock

import pytest

from podlaw.cases.logs import decision_writer
from podlaw.conformance.case_files.format import read_corpus
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.server import decision_log
from podlaw.server.calls import Call
from podlaw.server.decision_log import DecisionLog
from podlaw.server.jobs import JobResult
from podlaw.v1 import policy_pb2 as pb
from tests.builders import pod
from tests.conformance.logged_calls import exchange, text
from tests.places import RULES
from tests.serving import DEADLINE

STUCK_WRITER = sys.executable, "-c", "import time; time.sleep(1000)"
EMPTY_CALL = Call("Evaluate", "id-1", "", "OK", 0.0, b"", JobResult(b""))


async def until(condition):
    async with asyncio.timeout(DEADLINE):
        while not condition():
            await asyncio.sleep(0.01)


@pytest.mark.long
def test_a_gap_is_recorded_when_writing_resumes(tmp_path, policy):
    file = tmp_path / "not yet there" / "log"
    method, request, response = exchange(policy, pb.EvaluateRequest(pod=text(pod())))
    call = Call(method, "id-1", "", "OK", 0.0, request, JobResult(response))

    async def run():
        command = (sys.executable, "-m", "podlaw.cases.logs.decision_writer", str(file), "1")
        async with DecisionLog(command, file=file) as log:
            log.use_rules(pickle.dumps([rule_files(RULES)]))
            for _ in range(3):
                log(call)
            await until(lambda: log.lost == 3)
            file.parent.mkdir()
            log(call)
            await until(lambda: file.exists() and "expect" in file.read_text())

    asyncio.run(run())
    assert read_corpus([file], [].append).missing_calls == 3
    assert "expect" in file.read_text().splitlines()[-1]


def test_the_server_records_what_a_killed_writer_has_left(tmp_path, monkeypatch):
    monkeypatch.setattr(decision_log, "_FLUSH_SECONDS", 0.0)

    async def run():
        async with DecisionLog(STUCK_WRITER, file=tmp_path / "log") as log:
            for _ in range(28):
                log(EMPTY_CALL)

    asyncio.run(run())
    assert json.loads((tmp_path / "log").read_text())["count"] == 28


def test_the_end_of_a_burst_is_reported_without_another_loss(monkeypatch, caplog):
    monkeypatch.setattr(decision_log, "_REPORT_SECONDS", 0.0)

    async def run():
        never_started = DecisionLog(STUCK_WRITER)
        for _ in range(271):
            never_started(EMPTY_CALL)
        await until(lambda: len(caplog.records) > 1)

    asyncio.run(run())
    assert [record.fields["total"] for record in caplog.records] == [1, 271]


def test_the_writer_lowers_its_priority_once_it_has_rules(monkeypatch, tmp_path):
    steps = []
    server = Mock(recv=Mock(side_effect=[pickle.dumps([]), pickle.dumps([]), EOFError]))
    monkeypatch.setattr(decision_writer, "_switch_rules", lambda *_: steps.append("load"))
    monkeypatch.setattr("os.nice", lambda _: steps.append("lower"))
    monkeypatch.setattr("signal.signal", lambda *_: None)
    decision_writer.main(server, tmp_path / "log", 100)
    assert steps == ["load", "lower", "load"]

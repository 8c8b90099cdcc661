"""What Prometheus reads."""

import os
import signal
import subprocess
import sys
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest
import trustme
from google.protobuf.json_format import MessageToDict

from bench.pod_on_node import requests
from podlaw.http_api.metrics import MAX_FINDING_NAMES, Metrics
from podlaw.server.tls import https_context
from podlaw.v1 import policy_pb2 as pb
from tests.http_api.asking import LIMIT_RANGE, POD, REFUSED, call, metrics
from tests.places import SMALL_RULES
from tests.serving import environment, serving, wait_until


def test_calls_are_counted_by_method_code_and_reason(server):
    before = metrics(server)
    for request in (REFUSED, REFUSED, {}):
        call(server.url, "Evaluate", request)
    after = metrics(server)

    def more(name, **labels):
        key = (name, *sorted({"method": "Evaluate", **labels}.items()))
        return after[key] - before.get(key, 0)

    assert more("podlaw_calls_total", code="OK", reason="") == 2
    assert more("podlaw_calls_total", code="INVALID_ARGUMENT", reason="INVALID_REQUEST") == 1
    total, waiting, evaluation = (f"podlaw_call_{name}_seconds" for name in ("duration", "waiting", "evaluation"))
    for name in (total, waiting, evaluation):
        assert more(f"{name}_count") == more(f"{name}_bucket", le="+Inf") == 3
    assert 0 < more(f"{evaluation}_sum") < more(f"{total}_sum")
    assert abs(more(f"{total}_sum") - more(f"{waiting}_sum") - more(f"{evaluation}_sum")) < 1e-6


@pytest.mark.long
def test_remembered_answers_are_counted():
    """For single calls and for batches; each of the two workers evaluates a new request once."""
    request = {**REFUSED, "facets": ["qosClass"]}
    # The shared server may bypass its cache after the misses of other tests.
    with serving("--http", "127.0.0.1:0") as server:
        before = metrics(server)
        for _ in range(3):
            call(server.url, "Evaluate", request)
        call(server.url, "BatchEvaluate", {"requests": [request, request, {}]})
        after = metrics(server)
    yes, no = (
        after[key] - before.get(key, 0)
        for key in (("podlaw_evaluations_total", ("remembered", word)) for word in ("yes", "no"))
    )
    assert no in (1, 2)
    assert yes >= 3  # more if a batch begins again because its turn is over


def test_the_rules_are_named(server):
    (line,) = server.log("serving")
    labels = ("digest", line["policyDigest"]), ("version", line["policyVersion"])
    assert metrics(server)["podlaw_policy_info", *labels] == 1


@pytest.mark.long
@pytest.mark.slowest
def test_what_is_kept_of_nodes_is_measured_and_dropped_on_a_reload():
    request = MessageToDict(pb.EvaluateRequest.FromString(next(requests(5, is_known=True))))
    with serving("--http", "127.0.0.1:0") as running:
        running.wait_for("prepared")
        assert call(running.url, "Evaluate", request).status == 200
        assert 0 < metrics(running)["podlaw_remembered_node_bytes",] < 1 << 20
        running.process.send_signal(signal.SIGHUP)
        wait_until(lambda: metrics(running)["podlaw_remembered_node_bytes",] == 0)


@pytest.mark.long
def test_reloads_and_restarts_are_counted():
    with serving("--http", "127.0.0.1:0", rules=SMALL_RULES) as running:
        running.process.send_signal(signal.SIGHUP)
        running.wait_for("serving", 2)
        wait_until(running.is_complete)
        before = metrics(running)
        os.kill(running.processes()[1], signal.SIGKILL)
        wait_until(lambda: metrics(running)["podlaw_worker_restarts_total",])
    assert before["podlaw_reloads_total", ("result", "success")] == 1
    assert before["podlaw_reloads_total", ("result", "failure")] == 0
    assert before["podlaw_worker_restarts_total",] == before["podlaw_calls_waiting",] == 0


@pytest.mark.long
def test_lost_log_lines_are_counted():
    command = [sys.executable, "-m", "podlaw", "serve", "--rules", str(SMALL_RULES), "--workers", "1"]
    command += ["--listen", "127.0.0.1:0", "--http", "127.0.0.1:0"]
    reading, writing = os.pipe()
    os.close(reading)
    with subprocess.Popen(command, env=environment(), stdout=subprocess.PIPE, stderr=writing, text=True) as process:
        os.close(writing)
        try:
            process.stdout.readline()
            found = metrics(SimpleNamespace(url=process.stdout.readline().split()[-1]))
        finally:
            process.terminate()
    assert found["podlaw_log_lines_lost_total",] >= len(("loading", "serving"))
    assert found["podlaw_decisions_not_logged_total",] == 0


def test_outcomes_and_findings_are_counted_for_each_kind_of_call(server):
    before = metrics(server)
    (finding,) = call(server.url, "Evaluate", REFUSED).json["verdict"]["findings"]
    call(server.url, "BatchEvaluate", {"requests": [REFUSED, {"pod": REFUSED["pod"]}, {}]})
    files = [{"name": f"{number}.yaml", "text": text} for number, text in enumerate((POD, LIMIT_RANGE))]
    call(server.url, "EvaluateManifests", {"files": files})
    more = {key: value - before.get(key, 0) for key, value in metrics(server).items()}
    assert more["podlaw_outcomes_total", ("outcome", "rejected")] == 3
    assert more["podlaw_outcomes_total", ("outcome", "admitted")] == 2  # the Pod without it, and the LimitRange
    assert more["podlaw_findings_total", ("name", finding["name"])] == 3


def test_the_names_of_findings_are_bounded():
    counting = Metrics()
    counting.count_findings([*map(str, range(MAX_FINDING_NAMES + 2)), "0"])
    values = (counting.registry.get_sample_value("podlaw_findings_total", {"name": name}) for name in ("0", "other"))
    assert list(values) == [2, 2]


@pytest.mark.parametrize("year", [2031, 2051])  # X.509 has another form of time from 2050 on
def test_the_expiry_is_that_of_the_current_certificate(tmp_path, monkeypatch, year):
    monkeypatch.setattr("podlaw.server.files._LOOK_SECONDS", -1.0)
    file, end = tmp_path / "tls.pem", datetime(year, 2, 3, 4, 5, 6, tzinfo=UTC)
    authority = trustme.CA().create_child_ca()
    authority.issue_cert("a").private_key_and_cert_chain_pem.write_to_path(file)
    registry = Metrics(https_context(file, file)).registry
    authority.issue_cert("a", not_after=end).private_key_and_cert_chain_pem.write_to_path(file)
    assert registry.get_sample_value("podlaw_certificate_expiry_timestamp_seconds") == end.timestamp()

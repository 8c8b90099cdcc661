"""Benchmarks keep up with the code: those within one process run on a tiny scale, and no time is judged."""

import importlib
import subprocess
import sys

import pytest

from bench import checkouts, evaluation, node_peers, nodes, pod_on_node, processes, quantity, soak, workloads
from podlaw.engine import Request
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.places import ROOT


@pytest.mark.parametrize("name", sorted(file.stem for file in (ROOT / "bench").glob("*.py")))
def test_a_benchmark_can_be_loaded(name):
    assert importlib.import_module(f"bench.{name}").__doc__


@pytest.mark.parametrize(("name", "is_admitted"), [("w1", True), ("w2", True), ("w3", False)])
def test_a_workload_is_what_it_is_described_as(policy, name, is_admitted):
    assert policy.evaluate(Request(workloads.workload(name))).allowed is is_admitted


def test_each_part_of_an_evaluation_is_measured(policy, monkeypatch):
    monkeypatch.setattr(evaluation, "EVALUATIONS", 1)
    assert {"reading the Pod", "listing its values", "in all"} <= set(evaluation.where_time_goes(policy))


def test_the_benchmark_of_nodes_runs(monkeypatch, capsys):
    for name, value in {"ROUNDS": 1, "SIZES": (8,), "REPORTED": 2}.items():
        monkeypatch.setattr(nodes, name, value)
    measure = nodes.least
    monkeypatch.setattr(nodes, "least", lambda ask: measure(ask) + 1)  # a coarse clock gives 0, and it is a divisor
    nodes.main()  # exits if its floor ranks differently
    assert "report of 2 Pods" in capsys.readouterr().out


def test_a_call_with_a_node_has_all_that_is_compared_with_opa(policy):
    request = pb.EvaluateRequest.FromString(next(pod_on_node.requests(2, is_known=False, facets=())))
    node_peers.add_shortage(request, {"pods": "1"})
    decision = node_peers.decision_of(evaluate(request, policy))
    assert decision.lacking == ["Too many pods"]
    assert decision.first_for_disk == "node-0-0-0"  # the only other Pod


@pytest.mark.skipif(sys.platform != "linux", reason="other systems count memory in other units")
def test_the_memory_of_a_command_is_its_own(tmp_path):
    ballast = b"x" * (64 << 20)
    assert processes.run(["true"], tmp_path).mebibytes < len(ballast) >> 20


def test_the_benchmark_of_quantities_runs(monkeypatch, capsys):
    monkeypatch.setattr(quantity, "_LOOPS", 1)
    quantity.main()
    assert "ns  from_int" in capsys.readouterr().out


def test_the_soak_gets_the_answers_that_it_expects(policy, monkeypatch):
    monkeypatch.setattr(soak, "_POLICY", [policy])
    monkeypatch.setattr(soak, "resident", float)
    samples, wrong = soak.work(0, soak.SAMPLES)
    assert len(samples) == soak.SAMPLES
    assert wrong == 0


@pytest.mark.long
@pytest.mark.slowest
def test_all_benchmarks_call_what_exists():
    """This covers those that need servers or other programs."""
    command = [sys.executable, "-m", "mypy", "bench"]
    checked = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert "source files" in checked.stdout, checked.stdout + checked.stderr
    # The types of grpc demand arguments that are optional.
    errors = [line for line in checked.stdout.splitlines() if line.startswith("bench") and 'of "Channel"' not in line]
    assert [line for line in errors if line.endswith(("[attr-defined]", "[call-arg]"))] == []


@pytest.mark.long
def test_the_worker_of_a_checkout_answers():
    with checkouts.worker(ROOT) as answer:
        _, (response,) = answer([workloads.request_of(workloads.workload("w3"))])
    assert pb.EvaluateResponse.FromString(response).outcome == pb.ADMISSION_REJECTED

"""`podlaw evaluate` with the summary of a kubelet among its files."""

import json
import shutil

import pytest

from tests.places import ROOT

EXAMPLES = ROOT / "examples"
NEW_POD = ("evaluate", "-f", EXAMPLES / "limit-range.yaml", EXAMPLES / "nothing-declared.yaml")


@pytest.fixture
def state(tmp_path):
    return shutil.copytree(EXAMPLES / "node-state", tmp_path / "state")


def words(ran):
    return " ".join(ran.out.split())


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_new_pod_gets_its_rank(podlaw, state, encoding):
    """It is 66Mi above its request: less than Pods a and b. Running Pods keep their measured usage."""
    summary = state / "summary.json"
    summary.write_text(summary.read_text("utf-8"), encoding)
    ran = podlaw(*NEW_POD, state, "--assumed-usage", "memory=450Mi", "-v")
    assert "eviction rank 3 of 4 for memory: is assumed to use 450Mi" in words(ran)
    assert "eviction rank 1 of 3 for memory: uses 600Mi" in words(ran)
    assert "Skipped" not in ran.out


def test_without_an_assumed_usage_it_gets_thresholds(podlaw, state):
    """Pod a is 600Mi above its request, and the new one requests 384Mi."""
    assert "up to 384Mi; the first to go above 984Mi" in words(podlaw(*NEW_POD, *state.iterdir()))


def test_the_summary_of_another_node_is_not_used(podlaw, state):
    summary = state / "summary.json"
    summary.write_text(json.dumps(json.loads(summary.read_text()) | {"node": {"nodeName": "other"}}))
    assert "is not used: Node 'other' is not among the files" in words(podlaw(*NEW_POD, *state.iterdir()))
    assert "is not used" not in podlaw(*NEW_POD, state).out  # a repository may have any JSON file


def test_an_invalid_usage_is_one_error(podlaw, state):
    ran = podlaw(*NEW_POD, state, "--assumed-usage", "memory=-1")
    assert ran.err == "podlaw: --assumed-usage: memory must not be negative\n"
    assert ran.status == 2

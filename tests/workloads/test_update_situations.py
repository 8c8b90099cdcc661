"""Exports of a real control plane of 1.34.3, each with a manifest. The tables say what its controllers then did."""

import pytest

from tests.places import ROOT

FOLDER = ROOT / "tests/situations/updates"

LEFT_A_POD_PENDING = {
    "more-smaller-replicas": "update gets stuck",
    "pending": "would not fit",
    "restarted-in-file": "update gets stuck",
    "volume-keeps-zone": "may get stuck: Pod web-0 stops, but no longer fits on node sts-volume-pins-a",
}
FALSE_ALARM = pytest.mark.xfail(strict=True, reason="docs/differences.md lists this false alarm")
FINISHED = [
    "daemonset-drops-sidecar",
    pytest.param("annotated-by-a-tool", marks=FALSE_ALARM),
    pytest.param("partition", marks=FALSE_ALARM),
]


def evaluate(podlaw, name):
    ran = podlaw("evaluate", "--strict", "-f", *sorted((FOLDER / name).iterdir()))
    return ran.status, " ".join(ran.out.split())


@pytest.mark.parametrize("name", LEFT_A_POD_PENDING)
def test_a_pending_pod_is_foreseen(podlaw, name):
    status, text = evaluate(podlaw, name)
    assert status == 1
    assert LEFT_A_POD_PENDING[name] in text


@pytest.mark.parametrize("name", FINISHED)
def test_a_finished_update_gets_a_tick(podlaw, name):
    status, text = evaluate(podlaw, name)
    assert status == 0
    assert "left out" not in text


def test_the_anti_affinity_that_stopped_an_update_is_named(podlaw):
    status, text = evaluate(podlaw, "one-pod-for-each-node")
    assert status == 0
    assert "the first on node dep-anti-a, with anti-affinity among replicas and across nodes left out" in text

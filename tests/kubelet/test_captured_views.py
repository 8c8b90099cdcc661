"""A real kubelet with a threshold of 750Mi evicted a new Pod that took all Pods above the allocatable memory."""

import json

import pytest

from podlaw import api
from podlaw.v1 import policy_pb2 as pb
from tests.kubelet.replay import capture

FILES = capture("above-allocatable")
SUMMARY = FILES["summary"]
VIEWS = {
    "everything": {"summary": SUMMARY, "kubelet_config": FILES["kubelet"]},
    "no configuration": {"summary": SUMMARY},
    "default configuration": {"summary": SUMMARY, "kubelet_config": {"kind": "KubeletConfiguration"}},
    "one signal": {"summary": SUMMARY | {"node": {"memory": SUMMARY["node"]["memory"]}}, "signal": "memory.available"},
    "metrics": {},
    "metrics and configuration": {"kubelet_config": FILES["kubelet"]},
}


def eviction(policy, view, memory):
    state = api.node_state(FILES["node"], FILES["pods"]["items"], assumed_usage={"memory": memory}, **VIEWS[view])
    if not state.summary:
        state.metrics.extend(json.dumps(FILES[name]) for name in ("node-metrics", "pod-metrics"))
    return api.evaluate(FILES["new-pod"], node=state, rules=policy).on_node.eviction


@pytest.mark.parametrize("view", VIEWS)
def test_no_view_misses_the_eviction(policy, view):
    shows_volume = "summary" in VIEWS[view]  # a neighbour has 330Mi in a volume in memory
    assert eviction(policy, view, "422Mi").evicted == (pb.DECISION_YES if shows_volume else pb.DECISION_UNKNOWN)


@pytest.mark.parametrize("view", VIEWS)
def test_a_smaller_pod_stays(policy, view):
    answer = eviction(policy, view, "100Mi")
    assert answer.evicted == pb.DECISION_NO
    assert list(answer.victims) == []


def test_the_summary_shows_the_threshold(policy):
    answer = eviction(policy, "no configuration", "422Mi")
    assert "Threshold quantity: 750Mi" in answer.message
    assert answer.has_assumed_thresholds

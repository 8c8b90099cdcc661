"""Forecasts for Pods that a real kubelet did not evict, and for Pods that differ from them in one thing."""

import json

import pytest

from podlaw import api
from podlaw.evaluation.call import evaluate
from podlaw.manifests.json_path import changed
from podlaw.v1.policy_pb2 import DECISION_NO, DECISION_UNKNOWN, DECISION_YES, EvaluateRequest
from tests.builders import container
from tests.kubelet.replay import capture

IMPORT = capture("init-without-limit")
KILL = "assumed-limits/memory"
INIT = ("spec", "initContainers", 0)
APP = ("spec", "containers", 0)
VOLUMES = ("spec", "volumes")
MOUNT = {"name": "scratch", "mountPath": "/scratch"}


def forecast(policy, state, edits=(), usage=None):
    """Ask about the new Pod of a capture, or else its first Pod, with some values replaced by their paths."""
    pods = state["pods"]["items"]
    pod = state.get("new-pod") or pods[0]
    for path, value in dict(edits).items():
        pod = changed(pod, path, value)
    node = api.node_state(
        state["node"], pods, summary=state["summary"], kubelet_config=state["kubelet"], assumed_usage=usage
    )
    return api.evaluate(pod, node=node, rules=policy)


def warns_of_kill(result):
    return KILL in [finding.name for finding in result.findings]


def in_memory(holder, size, **mount):
    volume = {"name": "scratch", "emptyDir": {"medium": "Memory", "sizeLimit": size}}
    return {VOLUMES: [volume], (*holder, "volumeMounts"): [MOUNT | mount]}


@pytest.mark.parametrize("memory", ["600Mi", "1500Mi", "3Gi"])
@pytest.mark.parametrize(
    "edits",
    [
        pytest.param({}, id="as captured"),
        pytest.param({("spec", "initContainers"): []}, id="no init container"),
        pytest.param({(*INIT, "resources"): {"requests": {"memory": "1Mi"}, "limits": {"memory": "1Gi"}}}, id="large"),
        pytest.param({("spec", "resources"): {"limits": {"memory": "1Gi"}}}, id="pod-level limit"),
        pytest.param(in_memory(INIT, "1Mi"), id="small volume"),
        pytest.param(in_memory(INIT, None), id="volume of unknown size"),
        pytest.param(in_memory(INIT, "1Gi", readOnly=True), id="read-only volume"),
        pytest.param(in_memory(APP, "1Gi"), id="volume of the app"),
    ],
)
def test_a_kill_at_the_limit_makes_no_eviction_certain(policy, edits, memory):
    result = forecast(policy, IMPORT, edits, {"memory": memory, "ephemeral-storage": "1Mi"})
    assert warns_of_kill(result)
    assert result.on_node.eviction.evicted == DECISION_UNKNOWN
    assert DECISION_YES not in [victim.evicted for victim in result.on_node.eviction.victims]


@pytest.mark.parametrize(
    "edits",
    [
        pytest.param({(*INIT, "restartPolicy"): "Always"}, id="sidecar without a limit"),
        pytest.param(in_memory(INIT, "472Mi"), id="volume of the init container"),
    ],
)
def test_a_pod_that_can_take_the_memory_is_evicted(policy, edits):
    result = forecast(policy, IMPORT, edits, {"memory": "600Mi", "ephemeral-storage": "1Mi"})
    assert not warns_of_kill(result)
    assert result.on_node.eviction.evicted == DECISION_YES


@pytest.mark.parametrize("left_out", ["", pytest.param("gold-crash", id="no crashing Pod goes first")])
@pytest.mark.parametrize(("limit", "expected"), [("1Gi", DECISION_YES), ("128Mi", DECISION_UNKNOWN)])
def test_a_pod_is_evicted_if_it_fills_the_node_below_its_limit(policy, left_out, limit, expected):
    pods = [pod for pod in IMPORT["pods"]["items"] if pod["metadata"]["name"] != left_out]
    state = IMPORT | {"pods": {"items": pods}}
    edits = {(*APP, "resources"): {"requests": {"memory": "1Mi"}, "limits": {"memory": limit}}}
    assert forecast(policy, state, edits, {"memory": "1500Mi"}).on_node.eviction.evicted == expected


@pytest.mark.parametrize(("limit", "evicts"), [("128Mi", False), ("600Mi", True)])
def test_the_report_on_the_other_pods_allows_for_the_kill(policy, limit, evicts):
    pod = changed(IMPORT["new-pod"], (*APP, "resources", "limits", "memory"), limit)
    measured = {"summary": IMPORT["summary"], "kubelet_config": IMPORT["kubelet"], "assumed_usage": {"memory": "600Mi"}}
    pods = [pod for pod in IMPORT["pods"]["items"] if pod["metadata"]["name"] != "gold-crash"]
    request = EvaluateRequest(pod={"text": json.dumps(pod)}, node=api.node_state(IMPORT["node"], pods, **measured))
    request.facets.append("nodeReport")
    decisions = [other.eviction.evicted for other in evaluate(request, policy).node_report.pods]
    assert (DECISION_YES in decisions) == evicts, decisions


@pytest.mark.parametrize(("memory", "is_killed"), [("40Mi", False), ("70Mi", True)])
def test_a_kill_on_a_node_with_room(policy, memory, is_killed):
    result = forecast(policy, IMPORT, {(*APP, "resources", "limits", "memory"): "40Mi"}, {"memory": memory})
    assert warns_of_kill(result) == is_killed
    assert result.on_node.eviction.evicted == DECISION_NO


@pytest.mark.parametrize(
    ("edits", "expected"),
    [
        ({}, DECISION_NO),
        # The Pod uses 16Ki of the disk, and 540Ki of memory.
        ({(*VOLUMES, 0, "emptyDir"): {"sizeLimit": "16Ki"}}, DECISION_NO),
        ({(*VOLUMES, 0, "emptyDir"): {"sizeLimit": "15Ki"}}, DECISION_UNKNOWN),
        ({(*VOLUMES, 0, "emptyDir"): {"sizeLimit": "540Ki", "medium": "Memory"}}, DECISION_NO),
        ({(*VOLUMES, 0, "emptyDir"): {"sizeLimit": "539Ki", "medium": "Memory"}}, DECISION_UNKNOWN),
        ({(*APP, "volumeMounts"): [MOUNT]}, DECISION_UNKNOWN),
        ({("spec", "initContainers"): [container("load") | {"volumeMounts": [MOUNT]}]}, DECISION_UNKNOWN),
        ({("spec", "ephemeralContainers"): [{"name": "sh", "image": "sh", "volumeMounts": [MOUNT]}]}, DECISION_UNKNOWN),
    ],
)
def test_a_volume_that_the_kubelet_never_measures(policy, edits, expected):
    assert forecast(policy, capture("unmounted-volume"), edits).on_node.eviction.evicted == expected


def test_an_unmounted_volume_needs_the_total_of_its_pod(policy):
    state = changed(capture("unmounted-volume"), ("summary", "pods", 0, "ephemeral-storage"), None)
    assert forecast(policy, state).on_node.eviction.evicted == DECISION_UNKNOWN


@pytest.mark.parametrize(("layer", "expected"), [("13Mi", DECISION_NO), ("21Mi", DECISION_YES)])
def test_one_writable_layer_counts_against_the_limit(policy, layer, expected):
    result = forecast(policy, capture("restarted"), usage={"memory": "2Mi", "ephemeral-storage": layer})
    assert result.on_node.eviction.evicted == expected

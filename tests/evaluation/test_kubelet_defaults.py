"""When the kubelet's default thresholds apply. The node has 50Mi available, and the default threshold is 100Mi."""

import json

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, node, pod, usage

SUMMARY = {"node": {"memory": {"availableBytes": 50 * MI, "workingSetBytes": 4 * GI}}, "pods": [usage(memory=GI)]}
CONFIGZ_WITH_THRESHOLD = '{"kubeletconfig": {"evictionHard": {"memory.available": "60Mi"}}}'
CONFIGZ_WITHOUT_THRESHOLDS = '{"kubeletconfig": {"maxPods": 110}}'


def state_with(**fields):
    objects = {"node": {"text": json.dumps(node())}, "pods": [{"text": json.dumps(pod())}]}
    return pb.NodeState(summary=json.dumps(SUMMARY), **objects, **fields)


@pytest.mark.parametrize(
    ("fields", "conditions"),
    [
        ({}, ["MemoryPressure"]),
        ({"kubelet_config": "{}"}, ["MemoryPressure"]),
        ({"kubelet_config": "{evictionHard: {}}"}, []),
        ({"kubelet_config": "{}", "fill_in": True}, ["MemoryPressure"]),
        ({"kubelet_config": CONFIGZ_WITHOUT_THRESHOLDS, "fill_in": True}, []),
    ],
)
def test_a_cycle_of_the_eviction_manager(policy, fields, conditions):
    request = pb.EvaluateRequest(question="nodePressure", node=state_with(at="0s", **fields))
    assert json.loads(evaluate(request, policy).verdict.conclusions.more["nodeConditions"].json) == conditions


def test_the_thresholds_without_a_configuration(policy):
    request = pb.EvaluateRequest(question="thresholds", node=pb.NodeState())
    assert '"100Mi"' in evaluate(request, policy).verdict.conclusions.more["thresholds"].json


@pytest.mark.parametrize(
    ("fields", "evicted"),
    [
        ({}, pb.DECISION_YES),
        ({"at": "0s"}, pb.DECISION_YES),
        ({"kubelet_config": '{"kind": "KubeletConfiguration", "maxPods": 110}'}, pb.DECISION_YES),
        ({"kubelet_config": CONFIGZ_WITH_THRESHOLD}, pb.DECISION_YES),
        ({"kubelet_config": CONFIGZ_WITHOUT_THRESHOLDS}, pb.DECISION_NO),
    ],
)
def test_the_report_on_a_node(policy, fields, evicted):
    state = state_with(**fields)
    state.ClearField("node")  # its conditions would say that there is no pressure
    assert evaluate(pb.EvaluateRequest(node=state), policy).node_report.pods[0].eviction.evicted == evicted

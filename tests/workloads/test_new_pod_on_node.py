"""A new Pod's own annotations, phase or rejection do not exempt it from the checks of a node."""

import json

import pytest

from podlaw import api
from podlaw.evaluation import call
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, node, pod


@pytest.mark.parametrize("key", ["kubernetes.io/config.source", "kubernetes.io/config.mirror"])
@pytest.mark.parametrize("is_listed", [False, True])
def test_a_new_pod_cannot_make_itself_static(key, is_listed):
    web = pod(container(), nodeName="node-1")
    web["metadata"]["annotations"] = {key: "file"}
    state = api.node_state(node(capacity={"memory": "4Gi"}), [web] if is_listed else [])
    state.assumed_usage["memory"] = "100Gi"
    assert api.evaluate(web, node=state).on_node.eviction.evicted == pb.DECISION_YES


def test_a_new_bound_pod_needs_room_whatever_its_phase():
    web = pod(container(requests={"memory": "100Gi"}), nodeName="node-1") | {"status": {"phase": "Succeeded"}}
    assert api.evaluate(web, node=api.node_state(node(), [web])).on_node.fit.fits == pb.DECISION_NO


@pytest.mark.parametrize("request_", ["1", "2"])
def test_a_rejection_does_not_hide_the_pressure_of_a_node(policy, request_):
    value = pod(container(requests={"cpu": request_}, limits={"cpu": "1"}))
    message = request_with({"pod": value}, pb.EvaluateRequest(facets=["onNode"]))
    message.node.node.text = json.dumps(node(conditions=[{"type": "DiskPressure", "status": "True"}]))
    assert call.evaluate(message, policy).verdict.on_node.fit.fits == pb.DECISION_NO

"""A server answers again and again about the documents of a real node, whose settings have fractions."""

import json

import pytest

from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import pod
from tests.kubelet.replay import capture


@pytest.mark.parametrize("extra", [{}, {"podlaw": 1}, {"huge": 10**30}], ids=["plain", "a note", "a huge number"])
def test_a_real_node_gets_the_same_answer_each_time(policy, extra):
    state = capture("memory-ranking")
    assert state["configz"]["kubeletconfig"]["memoryThrottlingFactor"] == 0.9
    node = pb.NodeState(
        node={"text": json.dumps(state["node"])},
        pods=[{"text": json.dumps(one | extra)} for one in state["pods"]["items"]],
        summary=json.dumps(state["summary"]),
        kubelet_config=json.dumps(state["configz"]),
    )
    request = pb.EvaluateRequest(pod={"text": json.dumps(pod())}, node=node, facets=["onNode"])
    memory = ResponseCache(1 << 24)
    assert [evaluate(request, policy, cache=memory) for _ in range(3)] == [evaluate(request, policy)] * 3

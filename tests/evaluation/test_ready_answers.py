"""A caller can hand on ``reason`` and the totals. ``tests/cluster/test_reasons.py`` asks a real API server for more."""

import json
import math

import pytest

from podlaw.engine import Request
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, node, pod

MAXIMUM = limit_range(max={"cpu": "1"})


def ask(policy, value, *facets, cache=None):
    objects = {"pod": {"text": json.dumps(value)}, "limit_ranges": [{"text": json.dumps(MAXIMUM)}]}
    return evaluate(pb.EvaluateRequest(facets=facets, **objects), policy, None, cache)


@pytest.mark.parametrize("facets", [[], ["decision"], ["onNode"]], ids=str)
@pytest.mark.parametrize(
    ("resources", "reason"),
    [
        ({"limits": {"cpu": "1"}}, ""),
        ({"limits": {"cpu": "2"}}, 'pods "NAME" is forbidden: maximum cpu usage per Container is 1, but limit is 2'),
        (
            {"requests": {"cpu": "2"}},
            (
                'Pod "NAME" is invalid: spec.containers[0].resources.requests: Invalid value: "2": '
                "must be less than or equal to cpu limit of 1"
            ),
        ),
    ],
)
def test_each_replica_gets_the_message_of_the_api_server(policy, facets, resources, reason):
    cache = ResponseCache(1 << 20)
    for name in ("web-1", "web-2"):
        response = ask(policy, pod(container(**resources), name=name), *facets, cache=cache)
        assert response.reason == reason.replace("NAME", name)
    assert cache.counts == (1, 1)


@pytest.mark.parametrize(
    ("memory", "number"), [("1Gi", 2**30), ("129e6", 129e6), ("451122547200m", 451122547.2), ("1e400", math.inf)]
)
def test_the_totals_are_numbers_too(policy, memory, number):
    app = container(requests={"cpu": "250m"}, limits={"cpu": "1", "memory": memory})
    conclusions = ask(policy, pod(app)).verdict.conclusions
    assert conclusions.pod_request_numbers == {"cpu": 0.25, "memory": number}
    assert conclusions.pod_limit_numbers == {"cpu": 1, "memory": number}


def test_the_numbers_come_with_the_facet_of_their_total(policy):
    conclusions = ask(policy, pod(), "podRequests").verdict.conclusions
    assert (conclusions.pod_request_numbers, conclusions.pod_limit_numbers) == ({"cpu": 1}, {})


@pytest.mark.parametrize("minor", ["1.34", "1.35"])
def test_every_subpolicy_serves_every_version(policy, minor):
    selecting = pod(nodeSelector={"kubernetes.io/os": "linux"})
    objects = {"pod": {"text": json.dumps(selecting)}, "node": {"node": {"text": json.dumps(node())}}}
    response = evaluate(pb.EvaluateRequest(kubernetes=minor, facets=["nodeReport", "answers"], **objects), policy)
    assert "known versions" not in str(response)
    inputs = {"waitingPod": selecting, "candidateNode": node()}
    assert policy.evaluate(Request(inputs, minor, question="nodeEligibility")).kubernetes == minor

"""An evaluation does not become more expensive unnoticed. Its cost is a count, so the machine does not matter."""

import json
import sys
from itertools import count, islice

import pytest

from bench.pod_on_node import REMEMBERED, requests
from bench.workloads import request_of, workload
from podlaw.api import evaluate_manifests
from podlaw.engine import Policy
from podlaw.engine.runtime.fact_reader import WARM_UP
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, deployment, manifest, quota
from tests.places import ROOT

STEPS = {"w1": 2900, "w2": 6000, "w3": 34_000, "w2 decision": 3400, "known node": 38_000, "new node": 89_000}
"""Calls and executed lines from the bytes of a request to those of its response, on Python 3.14."""
TOLERANCE = 0.1


def steps(function):
    counter = count()

    def trace(_frame, event, _argument):
        if event in ("call", "line"):
            next(counter)
        return trace

    other = sys.gettrace()
    sys.settrace(trace)
    try:
        function()
    finally:
        sys.settrace(other)
    return next(counter)


def assert_cost(cost, name):
    assert cost <= STEPS[name] * (1 + TOLERANCE), f"{cost} steps: make the change cheaper, or raise STEPS and say why"
    assert cost >= STEPS[name] * (1 - TOLERANCE), f"{cost} steps: lower STEPS to keep the gain"


@pytest.fixture(scope="module")
def policy():
    """No other test has warmed this one up."""
    return Policy.load(ROOT / "rules")


@pytest.mark.parametrize("name", ["w1", "w2", "w3", "w2 decision"])
def test_the_cost_of_an_evaluation(policy, name):
    item, *facets = name.split()
    data = request_of(workload(item), facets or ("values", "jsonPatch"))

    def respond():
        return evaluate(pb.EvaluateRequest.FromString(data), policy).SerializeToString()

    for _ in range(WARM_UP + 1):
        respond()
    assert_cost(min(steps(respond) for _ in range(3)), name)  # a cache may fill up and start again


@pytest.mark.parametrize("name", ["known node", "new node"])
def test_the_cost_of_a_pod_on_a_node(policy, name):
    asked, memory = requests(30, is_known=name == "known node", signal="memory.available"), ResponseCache(REMEMBERED)

    def cost():
        message = pb.EvaluateRequest.FromString(next(asked))
        return steps(lambda: evaluate(message, policy, None, memory).SerializeToString())

    for data in islice(asked, WARM_UP + 1):
        evaluate(pb.EvaluateRequest.FromString(data), policy, None, memory)
    # The requests differ in cost. Take several cheap ones, since the cache of quantities may fill up and start again.
    assert_cost(min(cost() for _ in range(8)), name)


@pytest.mark.long
def test_disk_pressure_costs_no_more_for_each_pod_on_a_larger_node(policy):
    def cost_per_pod(size):
        message = pb.EvaluateRequest.FromString(next(requests(size, is_known=False, pressure="disk")))
        assert evaluate(message, policy).verdict.on_node.eviction.evicted == pb.DECISION_UNKNOWN
        return steps(lambda: evaluate(message, policy)) / size

    assert cost_per_pod(120) < cost_per_pod(30)


def application(name):
    """A Deployment with both kinds of autoscalers."""
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    return (
        deployment(container(requests={"cpu": "1"}), name=name),
        manifest("HorizontalPodAutoscaler", name, "autoscaling/v2", spec={"scaleTargetRef": target, "maxReplicas": 3}),
        manifest("VerticalPodAutoscaler", name, "autoscaling.k8s.io/v1", spec={"targetRef": target}),
    )


@pytest.mark.long
@pytest.mark.parametrize("cpu_for_each", [0.5, 2], ids=["short at rest", "short at full scale"])
def test_each_further_application_in_a_namespace_costs_the_same(policy, cpu_for_each):
    def cost(size):
        items = [quota({"requests.cpu": str(size * cpu_for_each)})]
        items += (item for number in range(size) for item in application(f"app-{number}"))
        text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
        assert not evaluate_manifests(text, rules=policy).errors
        return steps(lambda: evaluate_manifests(text, rules=policy))

    large, medium, small = map(cost, (60, 40, 20))
    assert large - medium < (medium - small) * 1.01

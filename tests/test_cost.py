"""An evaluation does not become more expensive unnoticed. Its cost is a count, so the machine does not matter."""

import json
import sys
from itertools import count

import pytest

from bench.workloads import workload
from podlaw.engine import Policy
from podlaw.engine.runtime.fact_reader import WARM_UP
from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.places import ROOT

STEPS = {"w1": 2600, "w2": 5250, "w3": 33_000}
"""Calls and executed lines from the bytes of a request to those of its response, on Python 3.11."""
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


@pytest.mark.parametrize("name", STEPS)
def test_the_cost_of_an_evaluation(name):
    policy, inputs = Policy.load(ROOT / "rules"), workload(name)
    pod, *limit_ranges = ({"manifest": json.dumps(value).encode()} for value in (inputs["pod"], *inputs["limitRanges"]))
    data = pb.EvaluateRequest(pod=pod, limit_ranges=limit_ranges, facets=["values", "jsonPatch"]).SerializeToString()

    def respond():
        return evaluate(pb.EvaluateRequest.FromString(data), policy).SerializeToString()

    for _ in range(WARM_UP + 1):
        respond()
    cost = min(steps(respond) for _ in range(3))  # a cache may fill up and start again
    assert cost <= STEPS[name] * (1 + TOLERANCE), f"{cost} steps: make the change cheaper, or raise STEPS and say why"
    assert cost >= STEPS[name] * (1 - TOLERANCE), f"{cost} steps: lower STEPS to keep the gain"

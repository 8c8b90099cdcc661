"""The returned Pod is built from the log of effects where possible, and else from its facts. Nobody can tell which."""

import json

import pytest

from podlaw.engine import Request
from podlaw.engine.runtime.fact_reader import WARM_UP

LIMITS = {"default": {"cpu": "1", "memory": "1Gi"}, "defaultRequest": {"cpu": "100m"}}
DEFAULTS = {"metadata": {"name": "defaults"}, "spec": {"limits": [{"type": "Container", **LIMITS}]}}


def verdict(policy, resources):
    """Return the verdict of an evaluator that has generated its readers."""
    pod = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "app", "resources": resources, "image": "a"}]}}
    request = Request({"pod": pod, "limitRanges": [DEFAULTS]})
    return [policy.evaluate(request) for _ in range(WARM_UP + 1)][-1]


@pytest.mark.parametrize(
    "requests",
    [
        pytest.param({"cpu": "500m", "memory": "1Gi"}, id="canonical"),
        pytest.param({"memory": "1Gi", "cpu": "500m"}, id="other order"),
        pytest.param({"cpu": "0.5", "memory": "1024Mi"}, id="other notations"),
        pytest.param({"cpu": 0.5, "memory": "1Gi"}, id="fraction"),
    ],
)
def test_amounts_come_back_sorted_and_canonical(policy, requests):
    (container,) = verdict(policy, {"requests": requests}).objects["pod"]["spec"]["containers"]
    resources = {"requests": {"cpu": "500m", "memory": "1Gi"}, "limits": LIMITS["default"]}
    assert json.dumps(container) == json.dumps({"name": "app", "resources": resources, "image": "a"})


def test_a_caller_who_changes_the_patch_changes_nothing_else(policy):
    answer = verdict(policy, {})
    before = json.dumps(answer.patches["pod"])
    for operation in answer.patches["pod"]:
        operation["value"].clear()
    assert json.dumps(answer.patches["pod"]) == before
    assert answer.objects["pod"]["spec"]["containers"][0]["resources"]["limits"] == LIMITS["default"]


def test_an_input_that_is_a_map_has_an_empty_patch(policy):
    inputs = {"nodePods": [], "summary": {}, "assumedUsage": {"memory": "1Gi"}}
    assert policy.evaluate(Request(inputs, question="outlook")).patches["assumedUsage"] == []

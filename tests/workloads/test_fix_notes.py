"""The risk of a fix and the quota that it needs reach every format."""

import pytest

from podlaw.analysis.fixes import find_fix
from podlaw.engine import Request
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, limit_range, pod

LIMITS = """
{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {memory: 2Gi}}]}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: %s}}}
"""
WORKLOAD = """---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %s}
spec: {replicas: 2, template: {spec: {containers: [{name: app, image: a, resources: {limits: {memory: %s}}}]},
  metadata: {labels: {a: b}}}, selector: {matchLabels: {a: b}}}
"""


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(quota, limit, *options):
        file = tmp_path / "team.yaml"
        file.write_text(LIMITS % quota + WORKLOAD % ("cache", "512Mi") + WORKLOAD % ("db", limit))
        return " ".join(podlaw("evaluate", "-f", file, *options).out.split())

    return run


@pytest.mark.parametrize("output", ["text", "json", "sarif", "github", "junit"])
def test_a_fix_names_its_risk_and_the_quota_for_the_whole_namespace(evaluate, output):
    out = evaluate("4Gi", "3Gi", "-o", output)
    assert "the memory limit falls from 3Gi to 2Gi" in out
    assert "raise max.memory in LimitRange l to 3Gi" in out
    assert "Raise limits.memory of quota q to 5Gi" in out


def test_a_fix_that_just_fits_needs_no_quota(evaluate):
    out = evaluate("5Gi", "3Gi")
    assert "Risky alternative: limits.memory: 2Gi" in out
    assert "after the risky change" not in out


def test_the_needed_quota_is_named_once(evaluate):
    out = evaluate("1Gi", "2Gi")
    assert "Raise limits.memory of quota q to 5Gi" in out
    assert "to 4Gi" not in out


@pytest.mark.parametrize("output", ["text", "sarif", "github", "junit"])
def test_the_wider_limit_range_comes_before_the_cut(evaluate, output):
    fix, _, cut = evaluate("5Gi", "32Gi", "-o", output).partition("Risky alternative: limits.memory: 2Gi")
    assert "Fix: raise max.memory in LimitRange l to 32Gi" in fix
    assert "set default.memory in LimitRange l to 2Gi" in fix
    assert "Raise limits.memory of quota q to 65Gi" in fix
    assert "OOMKilled" in cut


def manifests(**fields):
    text = LIMITS % "5Gi" + WORKLOAD % ("db", "3Gi")
    return pb.EvaluateManifestsRequest(files=[{"name": "a.yaml", "text": text}], advice=True, **fields)


def test_no_admission_is_evaluated_twice(policy, monkeypatch):
    evaluate, asked = policy.evaluate, []

    def recording(request, *rest):
        if "pod" in request.inputs and request.inputs.get("resourceQuotas"):
            asked.append((request.kubernetes, request.inputs["pod"]["spec"]["containers"][0]["resources"]["limits"]))
        return evaluate(request, *rest)

    monkeypatch.setitem(vars(policy), "evaluate", recording)  # `setattr` would leave a bound method behind
    response = evaluate_manifests(manifests(kubernetes="1.35", compare_with="1.34", questions=["qos"]), policy)
    assert response.objects[-1].answers
    written = under_wider_range = "1.35", {"memory": "3Gi"}
    assert asked == [written, ("1.35", {"memory": "2Gi"}), under_wider_range, ("1.34", {"memory": "3Gi"})]


@pytest.mark.parametrize("trace", pb.TraceLevel.values())
def test_a_comparison_changes_no_verdict(policy, trace):
    compared = evaluate_manifests(manifests(trace=trace, compare_with="1.35"), policy)
    for answer in compared.objects:
        assert not answer.comparison.differences
        answer.ClearField("comparison")
    assert compared == evaluate_manifests(manifests(trace=trace), policy)


@pytest.mark.parametrize(("least", "is_proposed"), [("100m", True), ("500m", False)])
def test_a_wider_limit_range_must_be_valid(policy, least, is_proposed):
    """Kubernetes rejects a ratio of 5 if max is less than five times min."""
    bounds = limit_range(min={"cpu": least}, max={"cpu": "2"}, maxLimitRequestRatio={"cpu": "4"})
    request = Request(
        {"pod": pod(container(requests={"cpu": "500m"}, limits={"cpu": "2200m"})), "limitRanges": [bounds]}
    )
    fix = find_fix(policy, request, policy.evaluate(request))
    assert ("raise maxLimitRequestRatio.cpu in LimitRange bounds to 5" in fix.alternative.texts) == is_proposed, (
        fix.alternative.texts
    )


@pytest.mark.parametrize(
    ("item", "bound", "largest"),
    [
        ({"type": "Pod", "max": {"memory": "6Gi"}}, "6Gi for the whole Pod", "6Gi"),
        ({"maxLimitRequestRatio": {"memory": "1.5"}}, "1.5 times the request", "1536Mi"),
    ],
)
def test_a_missing_limit_is_set_and_the_bound_stays(policy, item, bound, largest):
    def request(**limits):
        value = pod(container(requests={"memory": "1Gi"}, limits=limits))
        return Request({"pod": value, "limitRanges": [limit_range(**item)]})

    (step,) = find_fix(policy, request(), policy.evaluate(request())).alternative.steps
    assert (step.text, step.root) == (f"set limits.memory above the peak usage (at most {bound})", "")
    assert policy.evaluate(request(memory=largest)).allowed


def test_a_missing_limit_beside_one_above_its_maximum(policy):
    bounds = limit_range(type="Pod", max={"cpu": "1", "memory": "6Gi"})
    request = Request({"pod": pod(container(limits={"cpu": "2"})), "limitRanges": [bounds]})
    steps = find_fix(policy, request, policy.evaluate(request)).alternative.steps
    assert [(step.path, step.after) for step in steps] == [("spec.limits[0].max[cpu]", "2"), ("", "")]


def test_a_limit_alone_is_no_fix_for_a_request_above_the_maximum(policy):
    bounds = limit_range(type="Pod", max={"memory": "2Gi"})
    request = Request({"pod": pod(container(requests={"memory": "3Gi"})), "limitRanges": [bounds]})
    fix = find_fix(policy, request, policy.evaluate(request))
    assert [change.after for change in fix.changes] == ["2Gi", "2Gi"]
    assert fix.alternative.texts == ()

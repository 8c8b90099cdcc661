"""The facet ``decision`` gives the decision and the patch of a full answer, and nothing else."""

import json

import pytest

from bench.peers.fleets import distinct
from bench.workloads import request_of, workload
from podlaw.engine import RequestError
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, namespace, pod, within
from tests.language.small import load

ORDER = "default-limits/order-of-the-limitranges-decides"


def asked(item, *facets):
    return pb.EvaluateRequest.FromString(request_of(item, facets))


@pytest.mark.parametrize("pods", [60, pytest.param(2000, marks=pytest.mark.long)])
@pytest.mark.slowest
def test_it_is_the_decision_of_the_full_answer(policy, pods):
    memory, outcomes, left_out = ResponseCache(1 << 20), set(), 0
    with_warning = workload("w1") | {"pod": within("", pod(container(limits={"memory": "512m"})))}
    for item in (workload("w3"), with_warning, *distinct(pods)):
        full = evaluate(asked(item, "jsonPatch"), policy, None, memory)
        alone = evaluate(asked(item, "decision", "jsonPatch"), policy, None, memory)
        reported = [finding for finding in full.verdict.findings if finding.reported or finding.name == ORDER]
        left_out += len(full.verdict.findings) - len(reported)
        del full.verdict.findings[:]
        full.verdict.findings.extend(reported)
        full.verdict.digest = ""
        assert alone == full
        full.verdict.json_patch = ""
        assert evaluate(asked(item, "decision"), policy, None, memory) == full
        outcomes.add(alone.outcome)
    assert outcomes == {pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED}
    assert left_out > 0


FACTS = """
inputs: {pod: {type: Pod, about: A Pod.}}
notes: {remarks: {type: list of Remark, about: Remarks.}}
conclusions: {%s: {type: text, about: A result.}}
kinds:
  Pod: {about: A Pod., fields: {name: {type: text, path: metadata.name, about: Its name.}}}
  Remark: {about: A remark., fields: {text: {type: text, about: Its text.}}}
"""
POD = {"text": json.dumps({"metadata": {"name": "web"}})}


def test_what_leads_to_a_denial_still_runs(tmp_path):
    rules = [
        {"name": "first", "note": {"remarks": {"text": "pod.name"}}},
        {"name": "second", "when": "remarks is not empty", "conclude": {"result": "pod.name"}},
        {
            "name": "third",
            "first": [{"when": 'pod.name = "db"', "warn": "w"}, {"when": "result is present", "deny": "no"}],
        },
    ]
    policy = load(tmp_path, FACTS % "result", f"rules: {json.dumps(rules)}")
    assert evaluate(pb.EvaluateRequest(pod=POD, facets=["decision"]), policy).outcome == pb.ADMISSION_REJECTED


def test_a_rule_declares_that_its_warning_comes_with_the_decision(tmp_path):
    rules = [
        {"name": "first", "note": {"remarks": {"text": "pod.name"}}},
        {"name": "second", "when": "remarks is not empty", "warn": "kept", "with decision": True},
        {"name": "third", "warn": "left out", "with decision": False},
        {"name": "fourth", "first": [{"when": 'pod.name = "web"', "warn": "left out"}, {"deny": "no"}]},
    ]
    policy = load(tmp_path, FACTS % "result", f"rules: {json.dumps(rules)}")
    verdict = evaluate(pb.EvaluateRequest(pod=POD, facets=["decision"]), policy).verdict
    assert [finding.message for finding in verdict.findings] == ["kept"]


@pytest.mark.parametrize(("item_type", "is_valid"), [("", False), ("container", False), ("Container", True)])
def test_it_has_the_warning_about_an_invalid_limit_range(policy, item_type, is_valid):
    bounds = {"text": json.dumps(limit_range(type=item_type, max={"memory": "1Gi"}))}
    request = pb.EvaluateRequest(pod={"text": json.dumps(pod())}, limit_ranges=[bounds], facets=["decision"])
    response = evaluate(request, policy)
    assert response.outcome == (pb.ADMISSION_ADMITTED if is_valid else pb.ADMISSION_NOT_CHECKED)
    causes = {finding.summary.partition(":")[0] for finding in response.verdict.findings if finding.field}
    assert causes == (set() if is_valid else {"LimitRange bounds is not valid"})


def test_a_conclusion_of_that_name_keeps_its_facet(tmp_path):
    policy = load(tmp_path, FACTS % "decision", "rules: [{name: own, conclude: {decision: pod.name}}]")
    verdict = evaluate(pb.EvaluateRequest(pod=POD, facets=["decision"]), policy).verdict
    assert verdict.conclusions.more["decision"].text == "web"


@pytest.mark.parametrize(
    "around",
    [
        pytest.param({"namespace": {"text": json.dumps(namespace())}}, id="Namespace"),
        pytest.param({"user": {"username": "a"}}, id="user"),
    ],
)
def test_an_invalid_limit_range_is_rejected_whatever_surrounds_it(policy, around):
    invalid = {"text": json.dumps(limit_range(min={"cpu": "2"}, max={"cpu": "1"}))}
    verdict = evaluate(pb.EvaluateRequest(limit_ranges=[invalid], **around), policy).verdict
    assert {finding.severity for finding in verdict.findings} == {pb.SEVERITY_REFUSED}


def test_limits_that_are_misspelt_are_no_admission(policy):
    item = workload("w1")
    item["limitRanges"][0]["spec"]["limits"][0]["maxx"] = {"cpu": "1m"}
    assert evaluate(asked(item, "decision"), policy).outcome == pb.ADMISSION_NOT_CHECKED


@pytest.mark.parametrize(
    ("field", "more"),
    [("facets[1]", {"facets": ["qosClass"]}), ("advice", {"advice": True}), ("node", {"node": {"signal": "a"}})],
)
def test_what_it_would_leave_out_is_an_error(policy, field, more):
    request = asked(workload("w1"), "decision")
    request.MergeFrom(pb.EvaluateRequest(**more))
    with pytest.raises(RequestError) as raised:
        evaluate(request, policy)
    assert [violation.field for violation in raised.value.violations] == [field]

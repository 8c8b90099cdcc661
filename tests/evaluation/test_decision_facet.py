"""The facet ``decision`` gives the decision and the patch of a full answer, and nothing else."""

import json

import pytest

from bench.peers.fleets import distinct
from bench.workloads import request_of, workload
from podlaw.engine import Policy, RequestError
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


HOUSE = {
    "policy.yaml": """
policy: house
version: 1.0.0
extends: kubernetes-resources
stages: [{stage: houseRules, after: runtimeClassCheck, code: 403}]
""",
    "trial.yaml": """
ruleset: trial
version: 1.0.0
stage: houseRules
mode: warn
rules:
- {name: softened, when: 'pod.labels["team"] is absent', deny: softened}
""",
    "own.yaml": """
ruleset: own
version: 1.0.0
stage: houseRules
rules:
- name: excepted
  when: pod.labels["team"] is absent
  deny: excepted
  except:
  - {when: 'pod.name = "web"', until: 2999-01-01, owner: shop, reason: it is new}
- {name: plain, when: 'pod.labels["team"] is absent', warn: plain}
- {name: stored, when: 'pod.labels["team"] is absent', warn: stored, with decision: false}
""",
}
HOUSE_FINDINGS = {"trial/softened", "own/excepted", "own/plain", "own/stored"}


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    folder = tmp_path_factory.mktemp("house")
    for name, text in HOUSE.items():
        (folder / name).write_text(text)
    return Policy.load(folder)


@pytest.mark.parametrize("facets", [[], ["decision"], ["decision", "jsonPatch"], ["qosClass"], ["onNode"]], ids=str)
@pytest.mark.parametrize(
    ("metadata", "limit", "expected"),
    [
        pytest.param({}, "512m", HOUSE_FINDINGS, id="softened"),
        pytest.param({"name": "db"}, "-1", HOUSE_FINDINGS, id="after another rejection"),
        pytest.param({"labels": {"team": "shop"}}, "512m", set(), id="no violation"),
    ],
)
def test_the_findings_of_house_rules_come_with_every_facet(house, facets, metadata, limit, expected):
    sent = pod(container(limits={"memory": limit}))
    sent["metadata"] |= {"name": "web"} | metadata
    request = pb.EvaluateRequest(pod={"text": json.dumps(sent)}, facets=facets)
    response = evaluate(request, house, None, ResponseCache(1 << 20))
    assert response.outcome == (pb.ADMISSION_REJECTED if limit == "-1" else pb.ADMISSION_ADMITTED)
    assert {finding.name for finding in response.verdict.findings if finding.rule.house} == expected
    if "decision" in facets:  # the built-in warning about `512m` stays out
        assert all(finding.rule.house or finding.reported for finding in response.verdict.findings)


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

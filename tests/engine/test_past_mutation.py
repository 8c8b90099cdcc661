"""A new object with a UID is past the mutating webhooks, so no house default can satisfy a rule for it."""

import json

import pytest

from podlaw.cases.logs.logged_request import build_case_input, read_request
from podlaw.cases.masking import Masking
from podlaw.conformance.case_files.format import build_case
from podlaw.engine import Policy, Request
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, namespace, pod
from tests.rule_folders import house
from tests.webhook.in_process import View, answered, review_of

EACH = {"for each": {"container": "pod.containers"}}
DEFAULTS = [
    {"name": "limit", **EACH, "fill": 'container.limits["memory"]', "with": "1Gi"},
    {"name": "size", "fill": 'persistentVolumeClaim.limits["storage"]', "with": "1Ti"},
]
CHECKS = [
    {"name": "limit", **EACH, "when": 'container.limits["memory"] is absent', "deny": "no limit"},
    {"name": "written", **EACH, "when": 'container.writtenLimits["memory"] is present', "deny": "leave it out"},
    {"name": "size", "when": 'persistentVolumeClaim.limits["storage"] is absent', "deny": "no limit"},
]


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    return Policy.load(house(tmp_path_factory.mktemp("uid") / "house", *CHECKS, defaults=DEFAULTS))


def with_metadata(value, **metadata):
    return value | {"metadata": value["metadata"] | metadata}


def defaulted_pod():
    """A Pod as the validating webhook gets it: its author wrote no limit, and the mutating webhook added one."""
    value = pod(container(limits={"memory": "1Gi"}, requests={"memory": "1Gi"}))
    annotations = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(pod())}
    return with_metadata(value, uid="1", annotations=annotations)


@pytest.mark.parametrize("facets", [[], ["decision"], ["jsonPatch"], ["onNode"]])
@pytest.mark.parametrize("uids", [("", "1", ""), ("1", "", "2")])
def test_the_cache_tells_a_pod_with_a_uid_from_one_without(rules, facets, uids):
    cache = ResponseCache(100)
    expected = {"": pb.ADMISSION_NOT_CHECKED, "1": pb.ADMISSION_REJECTED, "2": pb.ADMISSION_REJECTED}
    for uid in uids:
        request = request_with({"pod": with_metadata(pod(), uid=uid)}, pb.EvaluateRequest(facets=facets))
        assert evaluate(request, rules, None, cache).outcome == expected[uid]


@pytest.mark.parametrize(("name", "value"), [("pod", pod()), ("persistentVolumeClaim", claim())])
def test_the_engine_gives_defaults_only_before_the_uid(rules, name, value):
    assert rules.evaluate(Request({name: value})).allowed
    verdict = rules.evaluate(Request({name: with_metadata(value, uid="1")}))
    assert [finding.message for finding in verdict.refusals] == ["no limit"]


def test_the_webhook_still_tells_its_own_default_from_a_written_limit(rules):
    assert not answered(rules, review_of(defaulted_pod()), View(namespace())).denied
    assert "no limit" in answered(rules, review_of(with_metadata(pod(), uid="1")), View(namespace())).denied


@pytest.mark.parametrize(("repeats_mutation", "logged"), [(False, True), (True, False)])
def test_the_log_says_whether_a_pod_with_a_uid_got_defaults(rules, repeats_mutation, logged):
    class Policies:
        def find(self, _):
            return rules, Masking(rules)

    options = pb.EvaluateRequest(repeats_mutation=repeats_mutation)
    request = request_with({"pod": with_metadata(pod(), uid="1")}, options)
    line = read_request(request, evaluate(request, rules), Policies())
    assert build_case_input(line, with_node=False)["withoutHouseValues"] is logged


@pytest.mark.parametrize(
    ("request_id", "setting"),
    [("705ab4f5-6393-11e8-b7cc-42010a800002", False), ("705ab4f5639311e8b7cc42010a800002", None)],
    ids=["webhook", "service"],
)
def test_an_old_review_keeps_its_defaults(request_id, setting):
    inputs = {"pod": with_metadata(pod(), uid="1"), "user": {"username": "ann", "groups": []}}
    line = {"id": "a", "time": "2026-12-24T18:00:00.000000Z", "requestId": request_id, "kubernetes": "1.35"}
    case = build_case(line | {"input": inputs, "expect": {"qosClass": "Burstable"}}, "log", 1)
    assert case.input.get("withoutHouseValues") is setting


def test_an_audit_gives_defaults_to_what_is_created_again(podlaw, tmp_path):
    logged = {"input": {"pod": with_metadata(pod(), uid="3"), "withoutHouseValues": False}, "expect": {}}
    objects = with_metadata(pod(), uid="1"), with_metadata(claim(), uid="2"), logged
    (tmp_path / "all.jsonl").write_text("\n".join(map(json.dumps, objects)))
    folder = house(tmp_path / "house", *CHECKS, defaults=DEFAULTS)
    ran = podlaw("audit", "--rules", folder, "-f", tmp_path / "all.jsonl")
    assert "3 objects not checked" in ran.out, ran
    assert "admitted only if a mutating webhook applies" in ran.out


@pytest.mark.parametrize(("defaults", "effect"), [(DEFAULTS, "now not checked"), ((), "now rejected")])
def test_a_diff_gives_defaults_to_what_is_created_again(podlaw, tmp_path, monkeypatch, defaults, effect):
    monkeypatch.setattr("podlaw.cli.commands.rules_diff.counterexamples", lambda *_: ())  # they are tested elsewhere
    objects = with_metadata(pod(), uid="1"), with_metadata(claim(), uid="2")
    (tmp_path / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    folder = house(tmp_path / "house", *CHECKS, defaults=defaults)
    ran = podlaw("rules", "diff", "shipped", folder, "-f", tmp_path / "all.json")
    assert ran.out.count(f"1 {effect}") == 2, ran

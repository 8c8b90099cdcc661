"""A LimitRange or quota of another namespace does not apply, and paths still point into the request as sent."""

import json

import pytest

from podlaw import api
from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.engine import RequestError
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request import request_of
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, limit_range, limit_range_of, namespace, pod, quota, within

ADMITTED, REJECTED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED
SKIPPED = "inputs/other-namespace"
DEFAULTS = limit_range("defaults", default={"memory": "512Mi"})
CAP = limit_range_of({"type": "Pod", "max": {"memory": "2Gi"}}, name="cap")
FULL = quota({"pods": "0", "persistentvolumeclaims": "0"})


def text(value):
    return {"text": json.dumps(value)}


def request(ranges=(), quotas=(), **fields):
    fields = fields if "persistent_volume_claim" in fields else {"pod": text(pod())} | fields
    return pb.EvaluateRequest(limit_ranges=map(text, ranges), resource_quotas=map(text, quotas), **fields)


def skip_warnings(verdict):
    return [finding.summary for finding in verdict.findings if finding.name == SKIPPED]


@pytest.mark.parametrize("facets", [[], ["decision"], ["qosClass"], ["onNode"]], ids=str)
@pytest.mark.parametrize(("where", "outcome"), [("blog", REJECTED), ("shop", ADMITTED), ("", ADMITTED)])
def test_a_default_comes_only_from_the_own_namespace(policy, facets, where, outcome):
    response = evaluate(request([within(where, DEFAULTS), CAP], facets=facets), policy)
    assert response.outcome == outcome
    expected = ["the object is in namespace shop, so podlaw skipped LimitRange blog/defaults"]
    assert skip_warnings(response.verdict) == (expected if where == "blog" else [])


@pytest.mark.parametrize(("where", "outcome"), [("blog", ADMITTED), ("shop", REJECTED), ("", REJECTED)])
@pytest.mark.parametrize(
    "subject",
    [
        pytest.param({"pod": text(pod())}, id="Pod"),
        pytest.param({"persistent_volume_claim": text(claim())}, id="claim"),
        pytest.param({"pod": text(within("", pod())), "namespace": text(namespace())}, id="Namespace"),
    ],
)
def test_a_quota_limits_only_its_own_namespace(policy, subject, where, outcome):
    assert evaluate(request(quotas=[within(where, FULL)], **subject), policy).outcome == outcome


def test_the_cache_keeps_the_warning_with_its_request(policy):
    cache = ResponseCache(1 << 20)
    plain = evaluate(request([DEFAULTS]), policy, None, cache).verdict
    mixed = evaluate(request([within("blog", CAP), DEFAULTS]), policy, None, cache).verdict
    assert cache.counts == (1, 1)
    assert mixed.digest == plain.digest
    assert [len(skip_warnings(verdict)) for verdict in (plain, mixed)] == [0, 1]


def test_the_list_of_a_whole_cluster_is_one_warning(policy):
    items = [*(within(f"team-{number}", DEFAULTS) for number in range(300)), CAP]
    response = evaluate(request([{"kind": "List", "items": items}], [within("blog", FULL)]), policy)
    assert response.outcome == REJECTED
    (warning,) = skip_warnings(response.verdict)
    assert warning.endswith("LimitRange team-4/defaults and 296 more")
    with pytest.raises(RequestError, match="more than 256"):
        evaluate(request(items, pod=text(within("", pod()))), policy)


def test_each_request_of_a_batch_gets_its_own_namespace(policy):
    requests = [{"pod": text(within(name, pod()))} for name in ("shop", "blog")]
    batch = pb.BatchEvaluateRequest(requests=requests, limit_ranges=[text(within("blog", DEFAULTS)), text(CAP)])
    assert [evaluate(request_of(batch, number), policy).outcome for number in (0, 1)] == [REJECTED, ADMITTED]


def test_paths_count_the_skipped_objects(policy):
    foreign, invalid = within("blog", CAP), limit_range("invalid", min={"cpu": "2"}, max={"cpu": "1"})
    verdict = evaluate(request([foreign, DEFAULTS, foreign, invalid]), policy).verdict
    memory_limit = next(value for value in verdict.values if value.path.endswith("limits[memory]"))
    assert memory_limit.origin.source == "limitRanges[1].spec.limits[0].default[memory]"
    assert {finding.root for finding in verdict.findings if finding.object.name == "invalid"} == {"limitRanges[3]"}
    with pytest.raises(RequestError, match=r"limitRanges\[1\]\.spec\.limits"):
        evaluate(request([foreign, CAP | {"spec": {"limits": 7}}]), policy)


def test_the_library_skips_too(policy):
    verdict = api.evaluate(pod(), [within("blog", DEFAULTS), CAP], rules=policy)
    assert verdict.stage == "limitRanger"


@pytest.mark.parametrize("stored", ["shop", "masked 1"])
def test_a_log_keeps_the_namespace_of_a_quota_and_earlier_logs_replay(policy, podlaw, tmp_path, stored):
    sent = request([within("blog", DEFAULTS)], [FULL], pod=text(pod(container(limits={"cpu": "1"}))))
    entry = Entry(0.0, "Evaluate", "id", sent.SerializeToString(), evaluate(sent, policy).SerializeToString())
    (case,) = make_cases(entry, PolicyCache([policy]))
    metadata = case["input"]["resourceQuotas"][0]["metadata"]
    assert (metadata["namespace"], case["expect"]["outcome"]) == ("shop", "rejected")

    metadata["namespace"] = stored
    from_audit_log = {key: case[key] for key in ("kubernetes", "input", "expect")} | {"id": "audit"}
    (tmp_path / "log.jsonl").write_text(f"{json.dumps(case)}\n{json.dumps(from_audit_log)}\n")
    assert podlaw("cases", "replay", tmp_path / "log.jsonl").out.endswith("2 passed, 0 failed\n")


@pytest.mark.parametrize(("limit", "status"), [("4Gi", 1), ("1Gi", 0)])
def test_a_namespace_that_is_a_variable_may_be_the_same(podlaw, tmp_path, limit, status):
    objects = [within("${TEAM}", CAP), pod(container(limits={"memory": limit}))]
    (tmp_path / "app.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
    assert podlaw("evaluate", "-f", tmp_path / "app.yaml").status == status

"""Servers that never contradict themselves, and yet cannot stand in for podlaw; and a few that can."""

import json
import re
import threading
from copy import deepcopy
from functools import cache, partial
from pathlib import Path
from xml.etree import ElementTree

import jsonpatch
import pytest
from google.rpc import code_pb2

from podlaw.cli.cases.remote import ServerTarget
from podlaw.conformance.call_forms import Form
from podlaw.conformance.case_files.format import read_cases
from podlaw.conformance.case_files.profiles import PROFILES
from podlaw.conformance.servers.reference import Reference
from podlaw.engine import Policy
from podlaw.messages.requests.objects import is_typed, read
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion
from tests.conformance.mock_servers import Honest, error, listening
from tests.places import CASES
from tests.rule_folders import write

DEFAULTED = "statement/limit-range/nothing-declared-gets-both-defaults"
STAYS = "statement/ephemeral-storage/usage-at-the-budget-stays"
DISKS = "profile/eviction/realistic/disks/"
REJECTS_ALL = {
    "policy.yaml": "policy: own\nversion: 1.0.0\nextends: kubernetes-resources\n"
    "stages: [{stage: own, after: runtimeClassCheck, code: 403}]",
    "own.yaml": "{ruleset: own, version: 1.0.0, stage: own, rules: [{name: none, when: pod.name != '', deny: no Pod}]}",
}
FIRST_CALL = "for a plain Pod as YAML text"


@cache
def shipped(name, prefix, minor="1.35"):
    cases = read_cases([Path(f"shipped/{name}.jsonl")], lambda case_id: case_id.startswith(prefix))
    return [case for case in cases if case.kubernetes == minor]


def profile(name, minor="1.35"):
    return shipped("realistic-profiles", f"profile/{name}/", minor)


def replay(server, cases, reference=None):
    """Yield the result of each case, so that a test can stop at the first one that shows a fault."""
    target = ServerTarget(server, [], reference=reference or Reference(lambda: server.policy))
    return (target.outcome(case, sorted(case.expect)) for case in cases)


def fails_with(server, cases, complaint):
    return any(complaint in sentence for result in replay(server, cases) for sentence in result.contradictions)


def changing(policy, change_request=lambda _: None, change_response=lambda *_: None):
    class Server(Honest):
        def ask(self, request):
            request = pb.EvaluateRequest.FromString(request.SerializeToString())
            change_request(request)
            response = super().ask(request)
            change_response(request, response)
            return response

    return Server(policy)


def rejecting(is_rejected, code=code_pb2.UNIMPLEMENTED):
    def change_request(request):
        if is_rejected(request):
            raise error(code)

    return change_request


def patching(*operations):
    """Apply the same operations to the patch and to the returned Pod, so that the two agree."""

    def change_response(request, response):
        verdict = response.verdict
        if response.outcome != pb.ADMISSION_ADMITTED or not request.HasField("pod") or is_typed(request.pod):
            return
        if verdict.json_patch:
            verdict.json_patch = json.dumps([*json.loads(verdict.json_patch), *operations])
        if form := verdict.pod.WhichOneof("form"):
            text = json.dumps(jsonpatch.apply_patch(json.loads(getattr(verdict.pod, form)), list(operations)))
            setattr(verdict.pod, form, text if form == "text" else text.encode())

    return change_response


def never_admits(_, response):
    if response.outcome == pb.ADMISSION_ADMITTED:
        response.outcome, response.reason = pb.ADMISSION_NOT_CHECKED, "no Namespace was sent"


def pods_of(response):
    return response.verdict.on_node, *(pod for pod in response.node_report.pods if pod.about == "pod")


def always_evicts(_, response):
    for pod in pods_of(response):
        if pod.eviction.first_cycle == pb.DECISION_NO:
            pod.eviction.evicted, pod.eviction.check = pb.DECISION_YES, "nodePressure"


def never_sure(_, response):
    for pod in pods_of(response):
        if pod.eviction.first_cycle:
            pod.eviction.evicted = pb.DECISION_UNKNOWN
            pod.unknown.add(part="nodePressure", input="node.summary", reason="is incomplete")


def losing_ranges(is_lost):
    def change_request(request):
        if any(map(is_lost, request.limit_ranges)):
            del request.limit_ranges[:]

    return change_request


def dropping_numbers(request):
    if request.pod.manifest:
        request.pod.manifest = re.sub(rb'"cpu":[\d.]+', b'"cpu":"0"', request.pod.manifest)


def only_first_item(request):
    for sent in request.limit_ranges:
        if b'"kind":"List"' in sent.manifest:
            sent.manifest = json.dumps(json.loads(sent.manifest)["items"][0]).encode()


@pytest.mark.parametrize(
    ("operation", "complaint"),
    [
        ({"op": "remove", "path": "/spec/containers/0/image"}, "spec.containers[0].image in verdict.pod is (absent)"),
        ({"op": "add", "path": "/spec/containers/0/image", "value": "other"}, 'after verdict.json_patch is "other"'),
    ],
)
def test_a_damaged_pod_fails(policy, operation, complaint):
    (result,) = replay(changing(policy, change_response=patching(operation)), shipped("statements", DEFAULTED))
    assert any(complaint in text and "what the request has" in text for text in result.contradictions)


@pytest.mark.parametrize(
    ("operation", "fails"),
    [
        ({"op": "add", "path": "/spec/hostPID", "value": True}, True),
        ({"op": "add", "path": "/status", "value": {"phase": "Pending"}}, False),
        ({"op": "add", "path": "/metadata/creationTimestamp", "value": None}, False),
    ],
)
def test_an_added_field_fails_if_kubernetes_would_store_it(policy, operation, fails):
    (result,) = replay(changing(policy, change_response=patching(operation)), shipped("statements", DEFAULTED))
    assert result.agrees != fails


def test_a_server_may_drop_a_field_that_kubernetes_does_not_know(policy):
    (case,) = deepcopy(shipped("statements", DEFAULTED))
    case.input["pod"]["spec"]["misspelled"] = True
    operations = {"op": "add", "path": "/spec/misspelled", "value": True}, {"op": "remove", "path": "/spec/misspelled"}
    (result,) = replay(changing(policy, change_response=patching(*operations)), [case])
    assert result.agrees


@pytest.mark.long
@pytest.mark.parametrize(
    ("change_request", "complaint"),
    [
        (losing_ranges(lambda sent: sent.text.startswith("{")), "as text"),
        (losing_ranges(lambda sent: sent.text.startswith('"')), "as YAML"),
        (losing_ranges(is_typed), "as typed messages"),
        (only_first_item, "in Lists"),
        (dropping_numbers, "using numbers as quantities"),
        (rejecting(lambda request: is_typed(request.pod), code_pb2.INTERNAL), "ends with INTERNAL"),
        (rejecting(lambda request: request.facets == ["decision"], code_pb2.INTERNAL), "ends with INTERNAL"),
    ],
)
def test_a_fault_in_one_form_fails(policy, change_request, complaint):
    assert fails_with(changing(policy, change_request), profile("limit-range"), complaint)


@pytest.mark.parametrize("status", ["", "INTERNAL", "DEADLINE_EXCEEDED"])
def test_a_form_that_changes_the_answer_excuses_a_difference_but_no_error(policy, monkeypatch, status):
    def send(request, call):
        del request.limit_ranges[:]
        request.user.username = "lossy"
        return call(request)

    monkeypatch.setattr("podlaw.conformance.servers.cross_checks.FORMS", [Form("lossy", send, may_change_answer=True)])
    code = code_pb2.Code.Value(status or "OK")
    server = changing(policy, rejecting(lambda request: status and request.HasField("user"), code))
    (result,) = replay(server, shipped("statements", DEFAULTED))
    assert result.agrees != bool(status)
    assert all(f"ends with {status}" in sentence for sentence in result.contradictions)


class Reversed(Honest):
    def ask_batch(self, batch):
        return pb.BatchEvaluateResponse(results=super().ask_batch(batch).results[::-1])


class RepeatsLast(Honest):
    def ask_batch(self, batch):
        results = super().ask_batch(batch).results
        return pb.BatchEvaluateResponse(results=[one if one.error.code else results[-1] for one in results])


class InTextOrder(Honest):
    def ask_batch(self, batch):
        results = super().ask_batch(batch).results
        return pb.BatchEvaluateResponse(results=[results[index] for index in sorted(range(len(results)), key=str)])


class AdmitsInvalidInBatch(Honest):
    def ask_batch(self, batch):
        response = super().ask_batch(batch)
        for result in response.results:
            if result.error.code:
                result.response.outcome = pb.ADMISSION_ADMITTED
        return response


class WithoutSharedRanges(Honest):
    def ask_batch(self, batch):
        return super().ask_batch(pb.BatchEvaluateRequest(requests=batch.requests))


class WithoutErrors(Honest):
    def ask_batch(self, batch):
        return pb.BatchEvaluateResponse(results=[one for one in super().ask_batch(batch).results if not one.error.code])


class AllOrNothing(Honest):
    def ask_batch(self, batch):
        response = super().ask_batch(batch)
        if any(one.error.code for one in response.results):
            raise error(code_pb2.INVALID_ARGUMENT)
        return response


class AddsSharedRanges(Honest):
    def ask_batch(self, batch):
        for request in batch.requests:
            request.limit_ranges.extend(batch.limit_ranges)
        return super().ask_batch(batch)


class SharesOnce(Honest):
    """Only the first request that needs the LimitRanges of the batch gets them."""

    def ask_batch(self, batch):
        for request in [request for request in batch.requests if request.kubernetes and not request.limit_ranges][:1]:
            request.limit_ranges.extend(batch.limit_ranges)
        return super().ask_batch(pb.BatchEvaluateRequest(requests=batch.requests))


class NoPatchInBatches(Honest):
    def ask_batch(self, batch):
        response = super().ask_batch(batch)
        for request, result in zip(batch.requests, response.results, strict=True):
            if "jsonPatch" in request.facets:
                result.response.verdict.ClearField("json_patch")
        return response


class WithoutBatches(Honest):
    def ask_batch(self, _):
        raise error(code_pb2.UNIMPLEMENTED)


@pytest.mark.long
@pytest.mark.parametrize(
    ("server", "complaint"),
    [
        (Reversed, "a valid request gets an error"),
        (RepeatsLast, "in a batch, for profile/limit-range/"),
        (InTextOrder, "in a batch, for profile/limit-range/"),
        (AdmitsInvalidInBatch, "in a batch, a request with an unreadable Pod is admitted"),
        (WithoutSharedRanges, "in a batch, for profile/limit-range/"),
        (SharesOnce, "in a batch, for profile/limit-range/"),
        (NoPatchInBatches, "in a batch with facets [decision, jsonPatch], for profile/limit-range/"),
        (WithoutErrors, "a batch of 16 requests has 15 results"),
        (AllOrNothing, "one invalid request makes the whole batch fail"),
        (AddsSharedRanges, "but the server's first response has"),
    ],
)
def test_a_fault_in_batches_fails(policy, server, complaint):
    assert fails_with(server(policy), profile("limit-range"), complaint)


class FailsOpen(Honest):
    def ask(self, request):
        try:
            return super().ask(request)
        except RefusedQuestion:
            return pb.EvaluateResponse(outcome=pb.ADMISSION_ADMITTED, verdict={"allowed": True})


def only_first_document(request):
    for sent in request.limit_ranges:
        if sent.text:
            sent.text = sent.text.partition("\n---")[0]


@pytest.mark.long
def test_unreadable_input_must_not_be_admitted(policy):
    assert fails_with(FailsOpen(policy), profile("qos"), "a call with a Pod that is cut off is admitted")
    assert fails_with(changing(policy, only_first_document), profile("limit-range"), "two YAML documents")


class FailsOpenForClaims(FailsOpen):
    def ask(self, request):
        return super().ask(request) if request.HasField("persistent_volume_claim") else Honest.ask(self, request)


class KeepsLastRanges(Honest):
    """The LimitRanges of a request replace those of the batch for all later requests."""

    def ask_batch(self, batch):
        current = batch.limit_ranges
        for request in batch.requests:
            current = request.limit_ranges or current
            if not request.limit_ranges:
                request.limit_ranges.extend(current)
        return super().ask_batch(batch)


def ignoring_lists_of_one_kind(request):
    if any(b'"kind":"LimitRangeList"' in sent.manifest for sent in request.limit_ranges):
        del request.limit_ranges[:]


def needing_a_version(request):
    if not request.kubernetes and not request.control_plane:
        raise error(code_pb2.INTERNAL)


@pytest.mark.long
@pytest.mark.parametrize(
    ("server", "complaint"),
    [
        (FailsOpenForClaims, "a call with a PVC that is cut off is admitted"),
        (KeepsLastRanges, "in a batch, for profile/limit-range/"),
        (partial(changing, change_request=ignoring_lists_of_one_kind), "in Lists"),
        (partial(changing, change_request=needing_a_version), FIRST_CALL),
    ],
)
def test_a_fault_outside_the_calls_of_the_cases_fails(policy, server, complaint):
    assert fails_with(server(policy), profile("limit-range"), complaint)


def ignoring_ranges_for(facet, request):
    if request.facets == [facet]:
        del request.limit_ranges[:]


@pytest.mark.long
@pytest.mark.parametrize("facet", ["qosClass", "podRequests"])
def test_the_facets_of_other_profiles_must_not_change_the_decision(policy, facet):
    server = changing(policy, partial(ignoring_ranges_for, facet))
    assert fails_with(server, profile("limit-range"), f'with facets [{facet}], outcome is "ADMISSION_ADMITTED"')


@pytest.mark.long
def test_a_server_may_reject_the_facets_of_other_profiles(policy):
    server = changing(policy, rejecting(lambda request: request.facets[:] in (["qosClass"], ["podRequests"])))
    assert all(result.agrees and not result.lacks for result in replay(server, profile("limit-range")[:60]))


class Overlapping(Honest):
    """A call from a thread of the replay waits for a second one, so the two overlap on any machine."""

    def __init__(self, policy, on_overlap):
        super().__init__(policy)
        self.on_overlap, self.pair, self.current = on_overlap, threading.Barrier(2), None

    def ask(self, request):
        if threading.current_thread() is threading.main_thread():
            return super().ask(request)
        self.current = request
        self.pair.wait(60)
        return super().ask(self.on_overlap(self))


@pytest.mark.long
def test_concurrent_calls_must_not_share_a_request(policy):
    assert fails_with(Overlapping(policy, lambda server: server.current), profile("qos"), "among concurrent calls")


@pytest.mark.long
def test_a_server_may_limit_its_load(policy):
    def reject(_):
        raise error(code_pb2.RESOURCE_EXHAUSTED)

    server = Overlapping(policy, reject)
    assert all(result.agrees for result in replay(server, profile("qos")[:60]))
    assert server.current is not None


def caching_ranges_by(*keys):
    cached = {}

    def change_request(request):
        for sent in request.limit_ranges:
            if b'"resourceVersion"' in sent.manifest and b'"kind":"List"' not in sent.manifest:
                metadata = json.loads(sent.manifest)["metadata"]
                sent.CopyFrom(cached.setdefault(tuple(map(metadata.get, keys)), deepcopy(sent)))

    return change_request


@pytest.mark.long
@pytest.mark.parametrize(("keys", "fails"), [(["uid"], True), (["uid", "resourceVersion"], False)])
def test_a_cache_must_notice_an_edited_limit_range(policy, keys, fails):
    cases = shipped("profiles", "profile/limit-range/")[:60]
    assert fails_with(changing(policy, caching_ranges_by(*keys)), cases, "after an edit of its LimitRanges") == fails


@pytest.mark.long
def test_a_case_takes_fewer_than_eight_calls(policy):
    requests = []
    cases = profile("limit-range")
    assert all(result.agrees for result in replay(changing(policy, requests.append), cases))
    assert len(requests) < 8 * len(cases)  # each request of a batch counts, too


class BehindGateway(Honest):
    def ask_batch(self, _):
        raise error(code_pb2.PERMISSION_DENIED)


class WithEmptyBatches(Honest):
    def ask_batch(self, batch):
        return pb.BatchEvaluateResponse(results=[{"error": {"code": code_pb2.UNIMPLEMENTED}} for _ in batch.requests])


@pytest.mark.long
@pytest.mark.parametrize("server", [WithoutBatches, BehindGateway, WithEmptyBatches])
def test_each_open_rejection_of_batches_is_only_a_lack(policy, server):
    results = list(replay(server(policy), profile("requests")[:60]))
    assert all(result.agrees for result in results)
    assert {feature for result in results for feature in result.lacks} == {"batches"}


@pytest.mark.long
def test_a_server_may_always_return_the_time(policy):
    def set_time(_, response):
        response.time = "2026-12-24T18:00:00Z"

    server = changing(policy, lambda request: request.ClearField("time"), set_time)
    for result in replay(server, profile("eviction")[:30]):
        assert (result.unanswered, result.contradictions) == ({}, {})


def answering_manifests(_, response):
    if response.verdict.pod.text:
        response.verdict.pod.manifest = response.verdict.pod.text.encode()


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "changes", "complaint"),
    [
        ("limit-range", {"change_response": answering_manifests}, "although the object was sent in that form"),
        ("limit-range", {"change_request": rejecting(lambda request: request.pod.text)}, "a call as text"),
        ("limit-range", {"change_request": rejecting(lambda sent: sent.control_plane)}, "a call using control_plane"),
        (
            "limit-range",
            {"change_request": rejecting(lambda request: is_typed(request.pod), code_pb2.DEADLINE_EXCEEDED)},
            "a call as typed messages",
        ),
        ("limit-range", {"change_response": lambda _, response: response.DiscardUnknownFields()}, "has lost a field"),
        ("qos", {"change_response": never_admits}, FIRST_CALL),
        ("eviction", {"change_request": rejecting(lambda request: "decision" in request.facets)}, FIRST_CALL),
        ("requests", {"change_request": rejecting(lambda sent: "onNode" in sent.facets)}, "a call without a question"),
        ("local-storage", {"change_response": never_sure}, "without a question, for verdict.on_node.eviction"),
    ],
)
def test_an_answer_that_callers_cannot_use_fails(policy, name, changes, complaint):
    assert fails_with(changing(policy, **changes), profile(name)[:60], complaint)


@pytest.mark.long
def test_a_server_that_ignores_control_plane_is_right_for_its_default_version_alone(policy):
    server = changing(policy, lambda request: request.ClearField("control_plane"))
    assert all(result.agrees for result in replay(server, profile("qos")[:30]))
    assert fails_with(server, profile("qos", "1.36"), "a call using control_plane")


def reversed_ranks(_, response):
    for rank in (rank for pod in response.node_report.pods for rank in pod.ranks):
        rank.rank = rank.pod_count + 1 - rank.rank


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "change_response"),
    [
        ("local-storage", always_evicts),
        ("eviction", reversed_ranks),
        ("requests", lambda _, response: response.verdict.on_node.requests.pop("cpu", None)),
    ],
)
def test_a_profile_of_questions_also_judges_the_main_call(policy, name, change_response):
    assert fails_with(changing(policy, change_response=change_response), profile(name), "but Kubernetes' recording has")


@pytest.mark.parametrize(
    ("renumber", "complaint"),
    [
        pytest.param(lambda rank: rank - 1, "(rank 0 instead of 1)", id="from 0"),
        pytest.param(lambda rank: 2 * rank - 1, "(rank 3 instead of 2)", id="with gaps"),
    ],
)
def test_ranks_in_the_right_order_must_also_count_from_1(policy, renumber, complaint):
    def change_response(_, response):
        for pod in response.node_report.pods:
            for rank in pod.ranks:
                rank.rank = renumber(rank.rank)

    assert fails_with(changing(policy, change_response=change_response), profile("eviction"), complaint)


def asks_for_pod_requests(request):
    return request.facets == ["podRequests"]


def test_the_facet_pod_requests_must_include_the_overhead(policy):
    def drop_overhead(request):
        if asks_for_pod_requests(request):
            pod = json.loads(request.pod.manifest)
            pod["spec"].pop("overhead", None)
            request.pod.manifest = json.dumps(pod).encode()

    complaint = "for verdict.conclusions.pod_requests with facets [podRequests], podRequests."
    assert fails_with(changing(policy, drop_overhead), shipped("profiles", "profile/requests/"), complaint)


def without_pod_requests(request, response):
    if not request.question:
        response.verdict.conclusions.ClearField("pod_requests")


@pytest.mark.parametrize(
    "changes",
    [
        pytest.param({"change_response": without_pod_requests}, id="empty field"),
        pytest.param({"change_request": rejecting(asks_for_pod_requests)}, id="unimplemented"),
        pytest.param({"change_request": rejecting(asks_for_pod_requests, code_pb2.INVALID_ARGUMENT)}, id="unknown"),
        pytest.param({"change_request": rejecting(asks_for_pod_requests, code_pb2.UNKNOWN)}, id="exception"),
    ],
)
def test_a_server_without_the_facet_pod_requests_fails(policy, report, changes):
    arguments = "shipped/profiles.jsonl", "--prefix", "profile/requests/", "--kubernetes", "1.35"
    ran = report(changing(policy, **changes), *arguments)
    assert ran.status == 1
    assert "verdict.conclusions.pod_requests with facets [podRequests]" in ran.out


def test_a_pod_that_requests_nothing_needs_no_qos_class_on_its_node(policy):
    cases = [case for case in shipped("profiles", "profile/requests/") if not case.expect["podRequests"]]
    server = changing(policy, change_response=lambda _, response: response.verdict.on_node.ClearField("qos"))
    results = replay(server, cases)
    assert results
    assert not any("verdict.on_node.requests" in text for result in results for text in result.contradictions)


def test_the_report_names_the_status_of_a_failed_call(policy, report):
    server = changing(policy, rejecting(lambda _: True, code_pb2.INTERNAL))
    ran = report(server, "shipped/profiles.jsonl", "--prefix", "profile/requests/", "--kubernetes", "1.35")
    assert "the call ends with INTERNAL" in ran.out
    assert "rejected:" not in ran.out


def test_the_facet_pod_requests_may_leave_out_requests_of_0(policy, monkeypatch):
    def drop_zeros(_, response):
        requests = response.verdict.conclusions.pod_requests
        for resource in [resource for resource in requests if requests[resource] == "0"]:
            del requests[resource]

    monkeypatch.setattr(
        "podlaw.conformance.servers.cross_checks.FORMS", []
    )  # every case is repeated without its question
    cases = shipped("profiles", "profile/requests/")
    cases = [case for case in cases if set(case.expect["podRequests"].values()) <= {"0"}]
    results = replay(changing(policy, change_response=drop_zeros), cases)
    assert any(case.expect["podRequests"] for case in cases)
    assert not any(result.contradictions for result in results)


def test_a_pod_that_admission_would_change_is_still_judged_on_its_node(policy, monkeypatch):
    """The recording has the Pod as it is stored, whereas the facet `podRequests` first gives it its defaults."""
    monkeypatch.setattr(
        "podlaw.conformance.servers.cross_checks.FORMS", []
    )  # the case is repeated without its question
    cases = shipped("kubelet-handwritten", "kubelet-handwritten/potato-aggregates")
    (result,) = replay(Honest(policy), cases)
    assert result.agrees

    server = changing(policy, change_response=lambda _, response: response.verdict.on_node.requests.update(cpu="77"))
    assert fails_with(server, cases, "for verdict.on_node.requests")


def answering_text(is_affected):
    def change_response(request, response):
        if is_affected(request) and response.verdict.pod.manifest:
            response.verdict.pod.text = response.verdict.pod.manifest.decode()

    return change_response


@pytest.mark.parametrize(
    ("is_affected", "blamed"),
    [
        pytest.param(lambda _: True, "", id="every call"),
        pytest.param(lambda request: "object" not in request.facets, "", id="the long response"),
        pytest.param(lambda request: "object" in request.facets, "with facets [decision, object], ", id="one facet"),
    ],
)
def test_no_form_of_a_call_is_blamed_for_a_fault_of_plain_calls(policy, is_affected, blamed):
    results = replay(changing(policy, change_response=answering_text(is_affected)), profile("limit-range")[:12])
    sentences = {sentence for result in results for sentence in result.contradictions}
    assert sentences == {f"{blamed}verdict.pod.manifest is absent, although the object was sent in that form"}


def rewriting_patch(rewrite):
    def change_response(_, response):
        if response.verdict.json_patch:
            response.verdict.json_patch = json.dumps(list(map(rewrite, json.loads(response.verdict.json_patch))))

    return change_response


def with_unescaped_slash(operation):
    return operation | {"path": operation["path"].replace("~1", "/")}


def overwriting_annotations(operation):
    if operation["path"] != "/metadata/annotations/kubernetes.io~1limit-ranger":
        return operation
    return {"op": "add", "path": "/metadata/annotations", "value": {"kubernetes.io/limit-ranger": operation["value"]}}


def null_for_no_patch(_, response):
    if response.verdict.json_patch in ("", "[]"):
        response.verdict.json_patch = "null"


@pytest.mark.long
@pytest.mark.parametrize(
    ("change_response", "complaint"),
    [
        (rewriting_patch(with_unescaped_slash), "cannot be applied"),
        (rewriting_patch(lambda operation: operation | {"op": "replace"}), "cannot be applied"),
        (rewriting_patch(overwriting_annotations), "json_patch leads to (absent) at metadata.annotations"),
        (null_for_no_patch, "cannot be applied"),
    ],
)
def test_a_common_mistake_in_the_patch_fails(policy, change_response, complaint):
    assert fails_with(changing(policy, change_response=change_response), profile("limit-range"), complaint)


def name_of(sent):
    return read(sent, "", "", []).get("metadata", {}).get("name", "")


def caching_ranges_by_name():
    cached = {}

    def change_request(request):
        for sent in request.limit_ranges:
            sent.CopyFrom(cached.setdefault(name_of(sent), deepcopy(sent)))

    return change_request


def skipping_claims_in_decisions(request):
    if request.HasField("persistent_volume_claim") and "decision" in request.facets:
        del request.limit_ranges[:]


def losing_typed_sidecars(request):
    for container in request.pod.pod.spec.init_containers:
        container.ClearField("restart_policy")


@pytest.mark.long
@pytest.mark.parametrize(
    "change_request",
    [
        pytest.param(caching_ranges_by_name(), id="a stale cache"),
        pytest.param(lambda request: request.limit_ranges.sort(key=name_of), id="sorted LimitRanges"),
        skipping_claims_in_decisions,
        losing_typed_sidecars,
    ],
)
def test_a_common_mistake_in_reading_the_request_fails(policy, change_request):
    cases = [*shipped("profiles", "profile/limit-range/"), *profile("limit-range")]
    assert not all(result.agrees for result in replay(changing(policy, change_request), cases))


@pytest.mark.long
@pytest.mark.parametrize("name", [name for name in PROFILES if name not in ("all", "quantities")])
def test_no_profile_rests_on_podlaw_alone(policy, name):
    def differs_in_what_no_case_records(_, response):
        response.verdict.code += 1
        response.node_report.conditions.append("PIDPressure")

    server = changing(policy, change_response=differs_in_what_no_case_records)
    assert all(result.agrees for result in replay(server, profile(name)[:20]))


@pytest.mark.parametrize("change_response", [always_evicts, never_sure])
def test_an_eviction_in_a_later_cycle_is_compared_with_podlaw(policy, change_response):
    (result,) = replay(changing(policy, change_response=change_response), shipped("statements", STAYS))
    assert any("eviction.evicted is" in text and "podlaw's own answer" in text for text in result.contradictions)


def ignoring_spec_of_node(request):
    if request.node.node.manifest:
        request.node.node.manifest = json.dumps(json.loads(request.node.node.manifest) | {"spec": {}}).encode()


def ignoring_configz(request):
    if request.node.kubelet_config.startswith('{"kubeletconfig"'):
        request.node.ClearField("kubelet_config")


def victims_without_namespace(_, response):
    for victim in response.verdict.on_node.eviction.victims:
        victim.pod = victim.pod.partition("/")[2]


def no_assumed_thresholds(_, response):
    for pod in pods_of(response):
        if pod.eviction.has_assumed_thresholds:
            pod.eviction.has_assumed_thresholds = False


@pytest.mark.long
@pytest.mark.parametrize(
    ("changes", "complaint"),
    [
        ({"change_request": ignoring_spec_of_node}, 'on a cordoned Node, verdict.on_node.fit.fits is "DECISION_YES"'),
        ({"change_request": ignoring_configz}, "using /configz"),
        ({"change_response": victims_without_namespace}, "as assumed_usage, verdict.on_node.eviction.victims"),
        ({"change_response": no_assumed_thresholds}, "has_assumed_thresholds is false"),
    ],
)
def test_a_situation_that_no_case_records_is_compared_with_podlaw(policy, changes, complaint):
    results = replay(changing(policy, **changes), shipped("whole-call", "whole-call/"))
    assert any(complaint in sentence for result in results for sentence in result.contradictions)


@pytest.mark.long
def test_a_ranking_that_differs_only_for_typed_pods_fails(policy):
    def losing_volumes(request):  # as the typed messages of releases before 0.5.0 do
        for sent in filter(is_typed, request.node.pods):
            sent.pod.spec.ClearField("volumes")

    results = list(replay(changing(policy, losing_volumes), shipped("realistic-profiles", DISKS)))
    assert any("as typed messages, ranking" in sentence for result in results for sentence in result.contradictions)


class ClassBeforeDefaults(Honest):
    def ask(self, request):
        response = super().ask(request)
        if response.verdict.conclusions.qos_class:
            alone = pb.EvaluateRequest(pod=request.pod, kubernetes="1.35")
            response.verdict.conclusions.qos_class = super().ask(alone).verdict.conclusions.qos_class
        return response


@pytest.mark.long
def test_the_class_must_follow_the_defaults(policy):
    results = replay(ClassBeforeDefaults(policy), profile("limit-range"))
    assert any("for the returned Pod without" in sentence for result in results for sentence in result.contradictions)


def test_own_cases_are_not_compared_with_the_built_in_rules(policy):
    (case,) = [case for case in read_cases([CASES / "statements.jsonl"]) if case.id == DEFAULTED]
    house_rule = patching({"op": "add", "path": "/spec/containers/0/image", "value": "mirror/app"})
    (result,) = replay(changing(policy, rejecting(lambda request: request.pod.text), house_rule), [case])
    assert result.agrees


@pytest.mark.long
@pytest.mark.parametrize("is_broken", [False, True])
def test_built_in_rules_that_fail_a_case_are_no_measure(policy, tmp_path, is_broken):
    edited = None if is_broken else Policy.load(write(tmp_path, REJECTS_ALL))
    (result,) = replay(Honest(policy), shipped("statements", DEFAULTED), Reference(lambda: edited))
    assert any("podlaw's own rules do not pass this case" in sentence for sentence in result.contradictions)


@pytest.fixture
def report(podlaw):
    def run(server, *arguments):
        with listening(server) as address:
            return podlaw("cases", "replay", *arguments, "--server", address)

    return run


def test_the_report_says_why_a_case_is_not_checked(policy, report, tmp_path):
    server = changing(policy, change_response=never_admits)
    ran = report(server, "shipped/statements.jsonl", "--id", DEFAULTED, "--junit", tmp_path / "report.xml")
    assert ran.status == 1
    assert ran.out.endswith("0 passed, 1 failed; 1 not checked\n")

    test = ElementTree.parse(tmp_path / "report.xml").find(".//testcase")  # noqa: S314 - podlaw wrote it
    assert test.get("name") == DEFAULTED
    assert test.find("failure").get("message") == "not checked: no Namespace was sent"


@pytest.mark.long
def test_a_server_without_batches_and_typed_messages_conforms(policy, report, monkeypatch):
    monkeypatch.setattr(
        "podlaw.conformance.case_files.format.shipped_files",
        lambda: {"shipped/profiles.jsonl": CASES / "profiles.jsonl"},
    )
    arguments = "shipped", "--profile", "qos", "--kubernetes", "1.35"
    server = changing(policy, rejecting(lambda request: is_typed(request.pod), code_pb2.INVALID_ARGUMENT))
    server.ask_batch = WithoutBatches(policy).ask_batch
    assert "\nlacks: batches, typed messages\nresult: conforms to qos" in report(server, *arguments).out
    assert "lacks" not in report(Honest(policy), *arguments).out

"""A check only yields doubts. One function withdraws their claims, and the outcome follows from the findings."""

import hashlib
import json

import pytest

from podlaw.evaluation import checks
from podlaw.evaluation.call import evaluate
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.messages.requests.request import engine_request
from podlaw.messages.requests.request_builder import request_with
from podlaw.messages.responses.outcome import warning_message
from podlaw.messages.responses.verdict_digest import canonical
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, pod

WITHIN_BOUND, ABOVE_BOUND = "1", "3"


def request(cpu):
    inputs = {"pod": pod(container(limits={"cpu": cpu})), "limitRanges": [limit_range(max={"cpu": "2"})]}
    return request_with(inputs, pb.EvaluateRequest())


@pytest.fixture
def add_check(monkeypatch):
    def add(list_name, claim):
        def check(_call, _response):
            yield Doubt(warning_message("inputs/not-checked", "it is unknown"), claim)

        monkeypatch.setattr(checks, list_name, (*getattr(checks, list_name), check))

    return add


EACH_LIST = pytest.mark.parametrize("list_name", ["ABOUT_ADMISSION", "ABOUT_RESULT", "ABOUT_REQUEST"])


@EACH_LIST
@pytest.mark.parametrize(
    ("claim", "cpu"), [(Claim.ADMISSION, WITHIN_BOUND), (Claim.DECISION, WITHIN_BOUND), (Claim.DECISION, ABOVE_BOUND)]
)
def test_a_check_in_a_list_is_enough_to_withdraw_a_claim(policy, add_check, list_name, claim, cpu):
    add_check(list_name, claim)
    response = evaluate(request(cpu), policy)
    assert (response.outcome, response.reason) == (pb.ADMISSION_NOT_CHECKED, "it is unknown")
    assert not response.verdict.allowed


@EACH_LIST
def test_a_rejection_stands_despite_a_doubt_about_admission(policy, add_check, list_name):
    rejected = evaluate(request(ABOVE_BOUND), policy).verdict
    add_check(list_name, Claim.ADMISSION)
    response = evaluate(request(ABOVE_BOUND), policy)
    assert (response.outcome, response.verdict) == (pb.ADMISSION_REJECTED, rejected)


def test_the_digest_covers_a_doubt_about_admission_as_the_proto_file_says(policy, add_check):
    add_check("ABOUT_ADMISSION", Claim.ADMISSION)
    verdict = evaluate(request(WITHIN_BOUND), policy).verdict
    decision = json.loads(canonical(policy.evaluate(engine_request(request(WITHIN_BOUND), policy))))
    decision["allowed"] = False
    decision["findings"].insert(0, ["inputs/not-checked", "warning", "", "it is unknown"])
    assert verdict.digest == hashlib.sha256(json.dumps(decision, separators=(",", ":")).encode()).hexdigest()


def test_a_later_doubt_empties_the_digest(policy, add_check):
    assert evaluate(request(WITHIN_BOUND), policy).verdict.digest
    add_check("ABOUT_REQUEST", Claim.ADMISSION)
    assert evaluate(request(WITHIN_BOUND), policy).verdict.digest == ""

"""The facets `nodeReport` and `wholeVerdict` return less than a request without facets, and nothing else."""

import json
import random

import pytest

from podlaw.analysis.node_report import survey
from podlaw.api import node_state
from podlaw.engine import Policy, RequestError
from podlaw.evaluation.call import evaluate
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, limit_range, node, pod, summary, usage

WHOLE = ["wholeVerdict", "nodeReport", "answers"]
HOUSE = """
ruleset: watching
version: 1.0.0
stage: STAGE
rules: [{name: seen, for each: {pod: activePods}, when: WHEN, warn: "{pod.name} is watched"}]
"""


def request(seed=0, **settings):
    """A node of three Pods, perhaps under pressure, above a limit on storage, or with errors."""
    dice = random.Random(seed)  # noqa: S311 - the same each time
    pods = [pod(container(limits={"ephemeral-storage": "1Mi"}), name=name) for name in "abc"]
    used = [
        usage(name, dice.randint(1, 900) * MI, {"app": dice.choice([0, 2 * MI])}) for name in dice.sample("abcd", 3)
    ]
    memory = {"availableBytes": dice.choice([MI, GI]), "workingSetBytes": 3 * GI}
    measured = summary(*used, name=dice.choice(["node-1"] * 5 + ["other"]), memory=memory)
    config = dice.choice([None] * 4 + [{"evictionHard": {"memory.available": "much"}}])
    state = node_state(node(), pods, measured, config, signal=dice.choice(["", "", "memory.available", "none"]))
    state.at = dice.choice(["", "30s"])
    return pb.EvaluateRequest(pod={"text": json.dumps(pod())}, node=state, **settings)


@pytest.mark.parametrize("seed", range(16))
def test_the_report_is_the_same_with_the_untyped_answers(policy, seed):
    whole, typed = (evaluate(request(seed, facets=facets), policy) for facets in (WHOLE, ["nodeReport"]))
    assert whole.answers
    assert not typed.answers
    assert typed.node_report.pods
    assert typed.node_report == whole.node_report
    assert typed.verdict.on_node == whole.verdict.on_node


def test_the_report_asks_for_no_ranking_twice(policy):
    inputs = {"node": node(), "nodePods": [pod()], "summary": summary(usage())}
    asked = {answer.question for answer in survey(policy, inputs, skips_covered=True).answers}
    assert asked.isdisjoint({"usage", "ranking", "rankingReasons", "localStorageReport"})
    assert {"totals", "oomScore"} <= asked


@pytest.mark.long
@pytest.mark.parametrize(("stage", "when"), [("usage", "true"), ("ranking", '(signal otherwise "") = "pid.available"')])
@pytest.mark.slowest
def test_house_rules_of_other_questions_still_warn(tmp_path, stage, when):
    (tmp_path / "policy.yaml").write_text("policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n", "utf-8")
    (tmp_path / "watching.yaml").write_text(HOUSE.replace("STAGE", stage).replace("WHEN", f"'{when}'"), "utf-8")
    state = node_state(node(), [pod()], summary(usage()))
    response = evaluate(pb.EvaluateRequest(node=state, facets=["nodeReport"]), Policy.load(tmp_path))
    assert "web is watched" in str(response.node_report)


def test_a_report_alone_names_its_rules(policy):
    response = evaluate(pb.EvaluateRequest(node=request().node, facets=["nodeReport"]), policy)
    assert (response.kubernetes, response.policy_digest) == (policy.default_minor, policy.digest)


def test_the_report_goes_with_the_short_answer(policy):
    response = evaluate(request(facets=["onNode", "nodeReport"]), policy)
    assert response.node_report == evaluate(request(facets=WHOLE), policy).node_report
    assert not response.verdict.values


def test_the_report_needs_a_node(policy):
    with pytest.raises(RequestError, match=r"facets\[0\].*needs a node"):
        evaluate(pb.EvaluateRequest(pod=request().pod, facets=["nodeReport"]), policy)


@pytest.mark.parametrize("seed", range(4))
def test_the_plain_call_answers_about_its_own_pod(policy, seed):
    response = evaluate(request(seed), policy)
    assert response == evaluate(request(seed, facets=["wholeVerdict"]), policy)
    assert response.verdict.json_patch
    assert response.verdict.on_node.qos.qos_class == "BestEffort"


@pytest.mark.parametrize("facets", [[], ["qosClass"], ["answers"]], ids=str)
def test_other_pods_need_a_facet(policy, facets):
    response = evaluate(request(facets=facets), policy)
    assert not response.HasField("node_report")
    assert not [answer for answer in response.answers if answer.about.startswith("nodePods")]


def test_a_node_alone_keeps_its_report(policy):
    response = evaluate(pb.EvaluateRequest(node=request().node), policy)
    assert len(response.node_report.pods) == 3
    assert response.answers


@pytest.mark.parametrize("facets", [[], ["onNode"], ["decision"]], ids=str)
@pytest.mark.parametrize(("cpu", "is_allowed"), [("1", True), ("3", False), ("much", False)])
def test_allowed_follows_the_outcome(policy, facets, cpu, is_allowed):
    subject, bounds = pod(container(limits={"cpu": cpu})), limit_range(max={"cpu": "2"})
    asked = pb.EvaluateRequest(
        pod={"text": json.dumps(subject)}, limit_ranges=[{"text": json.dumps(bounds)}], facets=facets
    )
    verdict = evaluate(asked, policy).verdict
    assert verdict.allowed is is_allowed
    assert is_rejected(verdict) is not is_allowed


def test_a_missing_verdict_never_passes():
    assert is_rejected(pb.EvaluateResponse().verdict)

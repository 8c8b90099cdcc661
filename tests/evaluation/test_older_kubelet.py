"""A kubelet of 1.33 does not show that the API server is as old. The outcomes are those of an API server 1.34.3."""

import json

import pytest

from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.evaluation.call import evaluate
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, limit_range, node, pod, quota
from tests.evaluation.bindings import sent

ADMITTED, REJECTED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED
WARNING = "kubernetes/older-kubelet"
LARGE = pod(container(requests={"cpu": "200m"}), resources={"requests": {"cpu": "5"}})
QUOTA = quota({"requests.cpu": "3"})
OLD_NODE = node(nodeInfo={"kubeletVersion": "v1.33.2"})
ABOVE_QUOTA = {"pod": sent(LARGE), "resource_quotas": [sent(QUOTA)]}
WITHIN_MAX = {
    "pod": sent(pod(resources={"limits": {"cpu": "1"}})),
    "limit_ranges": [sent(limit_range(type="Pod", max={"cpu": "2"}))],
}
LOWER_LIMIT = {
    "pod": sent(pod(container(requests={"memory": "1Gi"}, limits={"memory": "2Gi"}))),
    "old_object": sent(pod(container(requests={"memory": "1Gi"}, limits={"memory": "3Gi"}))),
    "operation": pb.OPERATION_UPDATE,
    "subresource": "resize",
}
pytestmark = pytest.mark.long  # the rules of two more versions are compiled


def request(kubelet="v1.33.2", **fields):
    return pb.EvaluateRequest(node={"node": sent(node(nodeInfo={"kubeletVersion": kubelet}))}, **fields)


def names(verdict):
    return [finding.name for finding in verdict.findings]


@pytest.mark.parametrize("kubelet", ["v1.33.2", "v1.31.9-eks-1"])
@pytest.mark.parametrize(
    ("fields", "outcome"), [(ABOVE_QUOTA, REJECTED), (WITHIN_MAX, ADMITTED), (LOWER_LIMIT, ADMITTED)]
)
def test_only_a_named_version_changes_the_outcome(policy, kubelet, fields, outcome):
    response = evaluate(request(kubelet, facets=["onNode"], **fields), policy)
    assert response.outcome == outcome
    assert names(response.verdict).count(WARNING) == 1
    named = evaluate(request(kubelet, kubernetes="1.33", **fields), policy)
    assert {named.outcome, outcome} == {ADMITTED, REJECTED}
    assert WARNING not in names(named.verdict)
    assert WARNING not in names(evaluate(request(kubelet, kubernetes="1.34", **fields), policy).verdict)


def test_the_kubelet_keeps_its_version(policy):
    subject = sent(pod(container(requests={"cpu": "1"})))
    own, old, new = (evaluate(request(pod=subject, kubernetes=one), policy).verdict for one in ("", "1.33", "1.34"))
    assert own.on_node == old.on_node != new.on_node
    assert own.kubernetes == "1.34"
    assert names(own) == []
    assert evaluate(request(pod=subject, question="cgroup"), policy).verdict.kubernetes == "1.33"


def test_the_scheduler_counts_pod_level_requests_that_the_kubelet_ignores(policy):
    assert evaluate(request(pod=sent(LARGE)), policy).verdict.on_node.fit.fits == pb.DECISION_NO
    bound = request(pod=sent(LARGE), operation=pb.OPERATION_BIND)
    assert evaluate(bound, policy).verdict.on_node.fit.fits == pb.DECISION_YES


def test_files_get_the_same_outcome_and_warning(policy):
    files = [{"name": value["kind"], "text": json.dumps(value)} for value in (OLD_NODE, QUOTA, LARGE)]
    answer = evaluate_manifests(pb.EvaluateManifestsRequest(files=files), policy).objects[-1]
    assert answer.outcome == REJECTED
    assert names(answer.verdict).count(WARNING) == 1


@pytest.mark.parametrize("command", ["evaluate -f node.json new.json", "node --node node.json --pod new.json"])
def test_commands_say_how_to_name_the_version(podlaw, tmp_path, monkeypatch, command):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "node.json").write_text(json.dumps(OLD_NODE))
    (tmp_path / "new.json").write_text(json.dumps({"kind": "List", "items": [QUOTA, LARGE]}))
    ran = podlaw(*command.split())
    assert "--kubernetes" in ran.out
    assert ran.status == 1, ran.out
    assert podlaw(*command.split(), "--kubernetes", "1.33").status == 0


@pytest.mark.parametrize("fields", [ABOVE_QUOTA, WITHIN_MAX, {"pod": sent(LARGE), "kubernetes": "1.34"}])
def test_a_logged_call_replays(policy, podlaw, tmp_path, fields):
    message = request(**fields)
    entry = Entry(0.0, "Evaluate", "id", message.SerializeToString(), evaluate(message, policy).SerializeToString())
    (case,) = make_cases(entry, PolicyCache([policy]))
    assert "onNode" in case["expect"]
    (tmp_path / "log.jsonl").write_text(json.dumps(case))
    ran = podlaw("cases", "replay", tmp_path / "log.jsonl")
    assert ran.status == 0, ran.out + ran.err

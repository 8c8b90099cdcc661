"""Every output tells a house rule from Kubernetes."""

import json

import pytest

from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, deployment, limit_range, namespace, pod
from tests.places import ROOT

HOUSE = ROOT / "examples" / "house"
GENEROUS = container(requests={"memory": "1Gi"}, limits={"memory": "5Gi"})


def saved(tmp_path, *objects):
    (tmp_path / "objects.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    return tmp_path / "objects.json"


@pytest.mark.long
@pytest.mark.parametrize(
    "words",
    ["evaluate", "evaluate -v", "evaluate -o github", "evaluate -o sarif", "evaluate -o junit", "explain", "audit"],
)
def test_only_the_finding_of_a_house_rule_is_labelled(podlaw, tmp_path, words):
    large = deployment(container(limits={"cpu": "2", "memory": "1Gi"}, requests={"memory": "1Gi"}), name="large")
    file = saved(tmp_path, namespace(), limit_range(max={"cpu": "1"}), deployment(), large)
    text = " ".join(podlaw(*words.split(), "--rules", HOUSE, "-f", file).out.split())
    assert "has no memory limit (house rule)" in text
    assert "allows at most 1" in text
    assert "allows at most 1 (house rule)" not in text


def test_kubernetes_is_not_said_to_enforce_a_house_rule(podlaw, tmp_path):
    text = podlaw("evaluate", "--rules", HOUSE, "-f", saved(tmp_path, namespace(), deployment())).out
    assert "Kubernetes does not apply house rules" in text
    assert "will not create" not in text


def test_the_short_answer():
    request = pb.EvaluateRequest(pod={"text": json.dumps(pod(container(limits={"cpu": "-1"})))}, facets=["onNode"])
    findings = evaluate(request, Policy.load(HOUSE)).verdict.findings
    assert {finding.name for finding in findings if finding.rule.house} == {"house-rules/memory-limit"}
    assert not findings[0].HasField("rule")


def test_an_audit_groups_warnings_by_rule_and_namespace(podlaw, tmp_path):
    other = pod(GENEROUS)
    other["metadata"]["namespace"] = "lab"
    words = "audit", "--rules", HOUSE, "-f", saved(tmp_path, deployment(GENEROUS, replicas=3), other)
    text = podlaw(*words).out
    assert "by rule: house-rules/memory-ratio 4\n  by namespace: shop 3, lab 1\n" in text
    assert "4 warnings" not in text
    lines = [json.loads(line) for line in podlaw(*words, "-o", "jsonl").out.splitlines()]
    grouped = {
        (line["rule"], line["namespace"]): line["count"] for line in lines if line.get("fact") == "house warning"
    }
    assert grouped == {("house-rules/memory-ratio", "shop"): 3, ("house-rules/memory-ratio", "lab"): 1}

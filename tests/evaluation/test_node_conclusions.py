"""The report on a node reads the conclusions that the shipped rules declare, and no others."""

import json

import msgspec
import pytest

from podlaw.analysis.handover import HandoverConclusions
from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.evaluation.nodes.node_conclusions import FitConclusions, NodeConclusions, PodConclusions
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod

HOUSE = {
    "policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
    "node/facts.yaml": """
facts: 1
conclusions:
  fits: {type: boolean, about: Whether the Pod fits the budget.}
  reason: {type: text, about: Who pays.}
""",
    "node/billing.yaml": """
ruleset: billing
version: 1.0.0
stage: cgroup
rules:
- {name: billed, conclude: {fits: "true", reason: '"billed to the shop"'}}
""",
}


@pytest.mark.parametrize(
    ("kind", "part"),
    [(HandoverConclusions, ""), (FitConclusions, ""), (PodConclusions, "node"), (NodeConclusions, "node")],
)
def test_the_rules_declare_every_conclusion(policy, kind, part):
    declared = policy.parts.get(part, policy).outline.fact_schema.conclusions
    assert {field.encode_name for field in msgspec.structs.fields(kind)} <= declared.keys()


@pytest.mark.long
def test_the_conclusions_of_a_house_rule_leave_the_report_alone(policy, tmp_path):
    (tmp_path / "node").mkdir()
    for name, text in HOUSE.items():
        (tmp_path / name).write_text(text)
    size = {"cpu": "500m", "memory": "1Gi", "pods": "10"}
    node = {"metadata": {"name": "small"}, "status": {"capacity": size, "allocatable": size}}
    request = pb.EvaluateRequest(
        pod={"text": json.dumps(pod(container(requests={"cpu": "1"})))},
        node={"node": {"text": json.dumps(node)}},
        facets=["onNode"],
    )
    on_node = evaluate(request, Policy.load(tmp_path)).verdict.on_node
    assert on_node.fit.fits == pb.DECISION_NO
    assert on_node == evaluate(request, policy).verdict.on_node

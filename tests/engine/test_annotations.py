"""Rules can read the annotations of a Pod; for all other policies, they do not exist."""

import json

import pytest

from podlaw.cases.masking import Masking
from podlaw.engine import Policy, Request
from tests import builders
from tests.engine.annotated_policy import MANIFEST
from tests.rule_folders import write

RULES = """\
ruleset: owners
version: 1.0.0
stage: houseRules
rules:
- name: missing
  when: WHAT.annotations["owner"] is absent
  deny: no owner
"""


def request(annotations):
    pod = builders.pod()
    pod["metadata"]["annotations"] = annotations
    return Request({"pod": pod, "namespace": {"metadata": {"annotations": {"owner": "a"}}}})


@pytest.fixture
def reading(tmp_path):
    return lambda what: Policy.load(
        write(tmp_path / what, {"policy.yaml": MANIFEST, "a.yaml": RULES.replace("WHAT", what)})
    )


@pytest.mark.long
def test_a_rule_reads_them(reading):
    policy = reading("pod")
    assert policy.evaluate(request({"owner": "a"})).allowed
    assert not policy.evaluate(request({"other": "a"})).allowed
    assert policy.relevant(request({"owner": "a"})).key != policy.relevant(request({"other": "a"})).key


@pytest.mark.long
def test_other_policies_neither_read_nor_log_them(policy, reading):
    for other in (policy, reading("namespace")):
        assert other.evaluate(request({"owner": 1})).allowed
        assert other.relevant(request({"owner": 1})).key == other.relevant(request({"b": "c" * 1000})).key
        assert not Masking(other).can_read("pod", ("metadata", "annotations", "owner"))
        assert not Masking(other).can_read("nodePods", ("metadata", "annotations", "owner"))


@pytest.mark.long
def test_an_expression_can_be_tried(podlaw, tmp_path):
    annotated = builders.pod()
    annotated["metadata"]["annotations"] = {"owner": "me"}
    file = write(tmp_path, {"a.yaml": json.dumps(annotated)})
    assert '"me"' in podlaw("rules", "try", 'pod.annotations["owner"]', "-f", file / "a.yaml").out
    assert "podlaw" not in podlaw("rules", "try", "pod.containers", "-f", file / "a.yaml").out.partition("\n")[2]

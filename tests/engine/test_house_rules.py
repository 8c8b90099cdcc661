"""Which rules are house rules, and what follows from their values; ``tests/webhook`` asks a real API server."""

import shutil

import pytest

from podlaw.authoring.hints.default_hints import default_hints
from podlaw.engine import Policy, Request
from tests.places import ROOT
from tests.rule_folders import edit, write
from tests.webhook.asking import changed
from tests.webhook.in_process import View, answered

POLICY = """policy: house
version: 1.0.0
extends: kubernetes-resources
stages: [{stage: houseDefaults, %s}]
"""
DEFAULT = """ruleset: house-limit
version: 1.0.0
stage: houseDefaults
rules:
- name: default
  for each: {container: pod.allContainers}
  fill: container.limits["memory"]
  with: 1Gi
  examples: [{given: {container: {}}, fills: {container.limits.memory: 1Gi}}]
"""
DENIAL = """rules:
- name: limited
  for each: {container: pod.allContainers}
  when: container.limits["memory"] is absent
  deny: no memory limit
"""
POD = {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "a", "image": "a"}]}}


def house(folder, place="after: injection", default=DEFAULT):
    denial = f"ruleset: house-limited\nversion: 1.0.0\nstage: limitRanger\n{DENIAL}"
    return Policy.load(write(folder / "house", {"policy.yaml": POLICY % place, "a.yaml": default, "b.yaml": denial}))


@pytest.mark.long
def test_a_default_limit_becomes_the_request_and_counts_in_a_quota(tmp_path):
    hard = {"hard": {"requests.memory": "512Mi"}}
    quota = {"metadata": {"name": "q"}, "spec": hard, "status": hard | {"used": {"requests.memory": "0"}}}
    verdict = house(tmp_path).evaluate(Request({"pod": POD, "resourceQuotas": [quota]}))
    assert "requested: requests.memory=1Gi" in verdict.refusals[0].message


@pytest.mark.long
def test_a_default_that_was_not_applied_hides_no_denial_from_the_webhook(tmp_path):
    policy = house(tmp_path)
    for limits, denial in (({}, "Pod bare breaks a house rule: no memory limit"), ({"memory": "1Gi"}, "")):
        review = changed("Pod bare", spec__containers=[{"name": "a", "image": "a", "resources": {"limits": limits}}])
        assert answered(policy, review, View()).denied == denial


@pytest.mark.long
@pytest.mark.parametrize(
    ("place", "default", "names"),
    [
        ("after: injection", DEFAULT, []),
        ("before: preparation", DEFAULT, []),
        ("before: injection", DEFAULT, ["`houseDefaults`"]),
        ("after: validation", DEFAULT, ["`houseDefaults`"]),
        (
            "after: injection",
            DEFAULT.replace("fill:", "overwrite:").replace("with:", 'with: (container.limits["memory"] otherwise 0) +'),
            ["spec.containers[0].resources.limits[memory]", "2Gi"],
        ),
    ],
)
def test_hints_about_values_that_a_cluster_would_not_store(tmp_path, place, default, names):
    hints = list(default_hints(house(tmp_path, place, default)))
    assert len(hints) == (1 if names else 0)
    for name in names:
        assert name in hints[0].message


@pytest.mark.long
def test_a_denial_in_a_copy_of_the_shipped_rules(tmp_path):
    copy = shutil.copytree(ROOT / "rules", tmp_path / "rules")
    edit(copy / "validation/pod-structure.yaml", "\nrules:\n", f"\n{DENIAL}")
    policy = Policy.load(copy)
    verdict = policy.evaluate(Request({"pod": POD | {"spec": {"containers": [{"name": "a"}]}}}))
    assert [finding.rule.house for finding in verdict.refusals] == [True, False]
    review = changed("Pod bare", spec__containers__0__resources={})
    assert "breaks a house rule" in answered(policy, review, View()).denied

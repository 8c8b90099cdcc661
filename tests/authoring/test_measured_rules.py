"""Coverage runs only the rules that it depends on, and reports what all rules would."""

import pytest

from podlaw.authoring.checks import check
from podlaw.authoring.mutating.coverage import coverage
from podlaw.authoring.mutating.observer import Observer
from podlaw.engine import Policy
from tests.rule_folders import write

FOLDER = {
    "policy.yaml": """\
policy: team
version: 1.0.0
extends: kubernetes-resources
stages: [{stage: houseRules, after: runtimeClassCheck, code: 403}]
""",
    "team.yaml": """\
ruleset: team
version: 1.0.0
stage: houseRules
rules:
- name: first
  when: pod.name = "a"
  deny: not a
  examples: [{given: {container: {}, pod.metadata: {name: a}}, denies: [not a]}]
- name: second
  when: pod.name = "b" and pod.namespace is empty
  deny: not b
  examples: [{given: {container: {}, pod.metadata: {name: b, namespace: ""}}, denies: [not b]}]
""",
}


@pytest.mark.long
def test_an_example_covers_other_own_rules_without_running_unrelated_ones(tmp_path):
    assert check(Policy.load(write(tmp_path, FOLDER))) == []  # the cache now knows that the examples pass

    observer = Observer()
    policy = Policy.load(tmp_path, observer)
    assert check(policy) == []
    (uncovered,) = coverage(policy, observer).uncovered
    assert uncovered.description == "`pod.namespace is empty` never failed"
    assert not [rule for rule in observer.evaluated if "validation" in rule.ruleset]

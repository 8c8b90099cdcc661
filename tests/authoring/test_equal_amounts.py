"""Examples and tests compare quantities by value, and everything else as text."""

from dataclasses import replace

import pytest

from podlaw.authoring.checks import check
from podlaw.authoring.testing import policy_tests
from podlaw.authoring.testing.example_runner import example_problems
from podlaw.engine import Policy
from podlaw.engine.syntax.yaml_nodes import read
from tests.rule_folders import write

TEST = """\
tests: amounts
cases:
- name: one
  kubernetes: "1.35"
  given:
    container: {requests: {cpu: 500m, memory: 1Gi}, limits: {example.com/gpu: 1k}}
    pod.metadata: {labels: {cpu: 500m}}
  expect: {%s}
"""
DEFAULTS = {
    "policy.yaml": """\
policy: half-cpu
version: 1.0.0
extends: kubernetes-resources
stages: [{stage: houseDefaults, after: injection}]
""",
    "defaults.yaml": """\
ruleset: team-defaults
version: 1.0.0
stage: houseDefaults
rules:
- name: cpu request
  for each: {container: pod.allContainers}
  fill: container.requests["cpu"]
  with: 0.5
  examples:
  - {kubernetes: "1.35", given: {container: {}}, fills: {container.requests.cpu: 0.5}}
  - {kubernetes: "1.35", given: {container: {}}, fills: {container.requests.cpu: 0.501}}
""",
}


def failure_of(policy, folder, expectation):
    (result,) = policy_tests.run_tests(policy, write(folder, {"tests.yaml": TEST % expectation}))
    return result.failure


@pytest.mark.parametrize(
    ("expectation", "equal", "different"),
    [
        ("values: {container.requests.cpu: %s}", "0.5", "500M"),
        ("values: {container.requests.cpu: %s}", "5e-1", "half"),
        ("values: {container.requests.memory: %s}", "1024Mi", "1G"),
        ("values: {pod.containers.0.requests.memory: %s}", "1073741824", "null"),
        ("values: {container.limits.example.com/gpu: %s}", "1000", "1e99999999999"),
        ("values: {container.limits: {example.com/gpu: %s}}", "1000", "1Ki"),
        ("values: {container.limits.cpu: %s}", "null", "0"),
        ("values: {pod.metadata.labels.cpu: %s}", "500m", "0.5"),
        ("concludes: {podRequests: {cpu: %s, memory: 1024Mi, example.com/gpu: 1000}}", "0.5", "0.6"),
    ],
)
def test_a_test_accepts_only_an_equal_value(policy, tmp_path, expectation, equal, different):
    assert failure_of(policy, tmp_path, expectation % equal) == ""
    assert ", not " in failure_of(policy, tmp_path, expectation % different)


@pytest.mark.long
def test_an_example_accepts_only_an_equal_value(tmp_path):
    (problem,) = check(Policy.load(write(tmp_path, DEFAULTS)))
    assert "should fill container.requests.cpu with 0.501, but it is 500m" in problem.message


def test_a_built_in_test_pins_the_spelling(policy, tmp_path, monkeypatch):
    monkeypatch.setattr(policy_tests, "shipped_folder", lambda: tmp_path)
    assert "is 500m, not 0.5" in failure_of(policy, tmp_path, "values: {container.requests.cpu: 0.5}")


def test_an_example_of_a_built_in_rule_pins_the_spelling(policy):
    tree = policy.rules.tree
    name = ("limit-range-injection", "default limit")
    source = next(source for source in tree.sources() if (source.rule_set.name, source.rule.name) == name)
    given, _ = read(b"{container: {}, limitRanges.0.spec: {limits: [{type: Container, default: {cpu: 0.5}}]}}", "a")
    fills, _ = read(b"{container.limits.cpu: 0.5}", "a")
    example = replace(source.rule.examples[0], given=given, expected=(("fills", fills),))
    (problem,) = example_problems(policy, tree.fact_schema, source, example, "1.35")
    assert "with 0.5, but it is 500m" in problem.message

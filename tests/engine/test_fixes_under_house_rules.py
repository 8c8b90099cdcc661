"""Fixes for objects that house rules change or reject."""

import pytest

from podlaw.analysis.fixes import find_fix
from podlaw.engine import Policy, Request
from tests.rule_folders import write

FILES = {
    "policy.yaml": """policy: house
version: 1.0.0
extends: kubernetes-resources
stages:
- {stage: houseDefaults, after: injection}
- {stage: houseRules, after: runtimeClassCheck, code: 403}
""",
    "cap.yaml": """ruleset: cap
version: 1.0.0
stage: houseDefaults
rules:
- name: memory
  for each: {container: pod.containers}
  when: (container.limits["memory"] otherwise 0) > 5Gi
  overwrite: container.limits["memory"]
  with: 5Gi
""",
    "bounds.yaml": """ruleset: bounds
version: 1.0.0
stage: houseRules
for each: {container: pod.containers}
rules:
- {name: cpu, when: '(container.requests["cpu"] otherwise 0) > 100m', deny: too much cpu}
- name: disk
  when: (container.limits["ephemeral-storage"] otherwise 0) > 1G
  deny: too much disk
  explain: {resource: '"ephemeral-storage"'}
- name: gpu
  when: (container.limits["example.com/gpu"] otherwise 0) > 3
  deny: too many
  explain: {resource: '"example.com/gpu"'}
""",
}
RANGE = {"metadata": {"name": "r"}, "spec": {"limits": [{"type": "Container", "defaultRequest": {"cpu": "20m"}}]}}


@pytest.fixture(scope="module")
def fix_of(tmp_path_factory):
    policy = Policy.load(write(tmp_path_factory.mktemp("fixes") / "house", FILES))

    def found(*resources, ranges=()):
        containers = [{"name": f"c{n}", "image": "a", "resources": one} for n, one in enumerate(resources)]
        pod = {"metadata": {"name": "web"}, "spec": {"containers": containers}}
        request = Request({"pod": pod, "limitRanges": list(ranges)})
        return find_fix(policy, request, policy.evaluate(request))

    return found


def changes(fix):
    return [f"{change.path.rpartition('resources.')[2]}={change.after}" for change in fix.changes]


@pytest.mark.long
def test_an_overwritten_value_is_named_and_not_proposed(fix_of):
    fix = fix_of({"limits": {"memory": "8Gi"}})
    assert fix.causes == ("house rule cap/memory changes limits.memory of c0 from 8Gi to 5Gi (house/cap.yaml:5)",)
    assert changes(fix) == ["requests[memory]=5Gi"]
    assert fix.alternative.texts == ()


def test_a_house_rule_that_plays_no_part_is_not_named(fix_of):
    fix = fix_of({"limits": {"memory": "8Gi", "cpu": "50m"}, "requests": {"memory": "1Gi", "cpu": "60m"}})
    assert changes(fix) == ["limits[cpu]=60m"]
    assert fix.causes == ()


@pytest.mark.long
@pytest.mark.parametrize(
    ("resources", "ranges", "wanted"),
    [
        pytest.param(
            [{"requests": {"cpu": "500m"}, "limits": {"cpu": "800m"}}],
            [RANGE],
            ["requests[cpu]=100m"],
            id="cpu request",
        ),
        pytest.param([{"requests": {"cpu": "2"}}], [], [], id="no fix"),
        pytest.param(
            [{"requests": {"cpu": "2"}}, {"requests": {"cpu": "101m"}}],
            [RANGE],
            ["requests[cpu]=100m"] * 2,
            id="two containers",
        ),
        pytest.param([{"limits": {"ephemeral-storage": "8Gi"}}], [], ["limits[ephemeral-storage]=953Mi"], id="storage"),
        pytest.param([{"limits": {"example.com/gpu": "8"}}], [], ["limits[example.com/gpu]=3"], id="extended resource"),
    ],
)
def test_the_smallest_cut_that_passes(fix_of, resources, ranges, wanted):
    fix = fix_of(*resources, ranges=ranges)
    assert changes(fix) == wanted
    assert not wanted or fix.after_changes.allowed

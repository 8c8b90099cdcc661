"""What ``rules diff``, failed tests and broken folders report."""

import json

import pytest

from podlaw.authoring.diff.rule_changes import rule_changes
from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.engine import Policy
from tests.authoring.compared_policy import write
from tests.rule_folders import edit

REJECTION = "rejected by pod-structure/no-container: `spec.containers is required`"
RULES = """ruleset: house
version: 0.1.0
rules:
- name: limit
  first:
  - {when: 'pod.limit is absent or isBefore(1, 0)', warn: no limit}
  - {since: "1.36", deny: has a limit}
  examples: [{given: {pod: {}}, silent: true}]
define:
  isBefore: {about: Whether it is less., given: {one: int64, other: int64}, is: one < other}
"""


@pytest.mark.parametrize(
    ("file", "before", "after", "names"),
    [
        ("house.yaml", 'since: "1.36"', 'since: "1.37"', ["house/limit"]),
        ("house.yaml", 'since: "1.36"', 'until: "1.36"', ["house/limit"]),
        ("house.yaml", "one: int64, other: int64", "other: int64, one: int64", ["definition isBefore"]),
        ("facts.yaml", "team: {type: text", "team: {type: optional text", ["fact Pod.team"]),
        ("facts.yaml", "path: limit,", 'path: limit, since: "1.36",', ["fact Pod.limit"]),
        ("house.yaml", "pod.limit is absent", "(pod.limit is absent)", []),
        ("house.yaml", "Whether it is less.", "Less.", []),
    ],
)
def test_diff_compares_the_parsed_rules(tmp_path, file, before, after, names):
    old, new = write(tmp_path / "old", RULES), write(tmp_path / "new", RULES)
    edit(new / file, before, after)
    changes = rule_changes(Policy.load(old).rules.tree, Policy.load(new).rules.tree)
    assert [change.name for change in changes] == names
    assert all(change.before != change.now for change in changes)


def test_diff_shows_the_versions_of_a_branch_without_a_condition(podlaw, tmp_path):
    ran = podlaw(
        "rules", "diff", write(tmp_path / "old", RULES), write(tmp_path / "new", RULES.replace("1.36", "1.37"))
    )
    assert "    - otherwise (since 1.36)\n    + otherwise (since 1.37)\n" in ran.out
    assert "house/limit (CREATE, Kubernetes 1.36)\n    old: rejected" in ran.out


def test_a_failed_example_quotes_a_message_once(podlaw, tmp_path):
    folder = write(tmp_path / "house", RULES.replace("rules:", "mode: warn\nrules:"))
    assert "but has one (warn: `no limit`)\n" in podlaw("rules", "check", folder).out


@pytest.mark.parametrize("before", [(), ("--rules", "rules")])
def test_audit_shows_the_error_in_a_broken_folder(podlaw, tmp_path, before):
    (tmp_path / "policy.yaml").write_text("policy: [oops\n")
    ran = podlaw("audit", *before, "--rules", tmp_path, "-f", "examples/nothing-declared.yaml")
    assert ran.status == 2
    assert f"{tmp_path.name}/policy.yaml:" in ran.err


@pytest.mark.parametrize(
    ("expect", "failure"),
    [
        ({"allowed": True}, f"allowed is False, not True; {REJECTION}"),
        ({"denies": []}, f"should deny nothing; {REJECTION}"),
        ({"denies": ["spec.containers is required"]}, ""),
        ({"denies": [""]}, ""),
    ],
)
def test_a_failed_test_names_the_rule_that_rejected(policy, tmp_path, expect, failure):
    case = {"name": "a", "kubernetes": "1.35", "given": {"pod": {"spec": {"nodeName": "a"}}}, "expect": expect}
    (tmp_path / "tests.yaml").write_text(json.dumps({"tests": "given", "cases": [case]}))
    assert [result.failure for result in run_tests(policy, tmp_path / "tests.yaml")] == [failure]


@pytest.mark.parametrize(
    ("namespace", "failure"),
    [
        ("blog", "allowed is True, not False; a LimitRange or quota is skipped: give it the namespace of the object"),
        ("shop", ""),
    ],
)
def test_a_failed_test_names_no_rejection_by_a_skipped_limit_range(policy, tmp_path, namespace, failure):
    bounds = {"metadata": {"namespace": namespace}, "spec": {"limits": [{"type": "Container", "max": {"cpu": 1}}]}}
    given = {"container": {"limits": {"cpu": 2}}, "pod.metadata": {"namespace": "shop"}, "limitRanges": [bounds]}
    case = {"name": "a", "kubernetes": "1.35", "given": given, "expect": {"allowed": False}}
    (tmp_path / "tests.yaml").write_text(json.dumps({"tests": "given", "cases": [case]}))
    assert [result.failure for result in run_tests(policy, tmp_path / "tests.yaml")] == [failure]

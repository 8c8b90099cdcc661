"""Tests and mutants run with fewer rules than the whole policy has, and get the same results."""

import json

import pytest

from podlaw.authoring.testing.policy_tests import list_requests, run_tests
from podlaw.authoring.testing.tested_policy import reduce_for_tests
from podlaw.engine import Policy
from tests.rule_folders import write

pytestmark = pytest.mark.long

MANIFEST = "policy: mine\nversion: 1.0.0\nextends: kubernetes-resources\n"
LARGE = {"container": {"limits": {"memory": "2Gi"}}}
NEW_QUOTA = {"metadata": {"name": "budget"}, "spec": {"hard": {"limits.memory": "1Gi"}}}
RESIZE = {"container": {"requests": {"cpu": 2}}, "oldContainer": {}}


def write_test(folder, case):
    suite = {"tests": "one", "cases": [{"name": "it", "kubernetes": "1.35", **case}]}
    return write(folder, {"policy.yaml": MANIFEST, "tests.yaml": json.dumps(suite)})


def reduce(folder):
    policy = Policy.load(folder)
    return policy, reduce_for_tests(policy, list(list_requests(policy, folder)))


def test_the_rules_about_other_objects_and_mere_advice_are_left_out(tmp_path):
    _, tree = reduce(write_test(tmp_path, {"given": LARGE, "expect": {"allowed": True}}))
    kept = {name for name, rule_set in tree.rule_sets.items() if rule_set.rules}
    assert kept >= {"pod-defaulting", "resource-requirements", "qos-class"}
    assert kept.isdisjoint({"limit-range", "quota-validation", "claims", "node-fit", "amounts"})


@pytest.mark.parametrize(
    ("case", "failure"),
    [
        ({"given": {"container": {"requests": {"cpu": 2}, "limits": {"cpu": 1}}}}, "allowed is False"),
        ({"given": LARGE | {"limitRange": {"max": {"memory": "1Gi"}}}}, "allowed is False"),
        ({"given": {"claim": {}}}, "allowed is False"),
        ({"given": RESIZE, "on": "UPDATE/resize"}, "allowed is False"),
        ({"given": LARGE | {"resourceQuotas": [NEW_QUOTA]}}, "is not checked"),
        ({"given": {"container": {"limits": {"memory": "512m"}}}, "expect": {"warns": []}}, "512m"),
        ({"given": LARGE, "expect": {"concludes": {"qosClass": "Guaranteed"}}}, "qosClass is Burstable"),
    ],
    ids=["validation", "LimitRange", "PVC", "resize", "doubt", "warning", "conclusion"],
)
def test_a_built_in_rule_still_fails_a_test(tmp_path, case, failure):
    policy, tree = reduce(write_test(tmp_path, {"expect": {"allowed": True}} | case))
    (result,) = run_tests(Policy(policy.outline, policy.rules.compiling_only(tree)), tmp_path)
    assert failure in result.failure
    assert [result] == list(run_tests(policy, tmp_path))


def test_a_new_test_does_not_get_the_rules_that_were_compiled_for_an_earlier_one(podlaw, tmp_path):
    write_test(tmp_path, {"given": LARGE, "expect": {"allowed": True}})
    assert podlaw("rules", "test", tmp_path).status == 0
    write_test(tmp_path, {"given": LARGE | {"limitRange": {"max": {"memory": "1Gi"}}}, "expect": {"allowed": True}})
    assert podlaw("rules", "test", tmp_path).status == 1


@pytest.mark.parametrize(
    ("quotas", "expect", "totals"),
    [
        ([NEW_QUOTA], {"outcome": "not checked"}, "1 passed, 0 failed; 1 not checked"),
        ([NEW_QUOTA], {"allowed": True}, "0 passed, 1 failed; 1 not checked"),
        ([], {"allowed": True}, "1 passed, 0 failed"),
    ],
)
def test_the_totals_count_what_is_not_checked(podlaw, tmp_path, quotas, expect, totals):
    write_test(tmp_path, {"given": LARGE | {"resourceQuotas": quotas}, "expect": expect})
    assert podlaw("rules", "test", tmp_path).out.splitlines()[-1] == totals

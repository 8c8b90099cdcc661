"""A cap on the limits of a Pod holds on 1.38, where one unlimited container leaves the Pod without a total limit."""

import json

import pytest

from podlaw.engine import Policy, Request
from tests.builders import container, deployment, pod
from tests.rule_folders import write

pytestmark = pytest.mark.long

POLICY = "policy: caps\nversion: 1.0.0\nextends: kubernetes-resources\n"
SUMS_BY_STAGE = {
    "warnings": ['pod.totalLimits["memory"]', 'podLimits["memory"]', 'pod.limitsBeforeOverhead["memory"]'],
    "totals": ['podLimits["memory"]', 'pod.limitsOfPod["memory"]'],
    "controllers": [
        'max of template.podLimits["memory"] for object in objects for template in object.templates',
        'max of template.usage["/limits.memory"] for object in objects for template in object.templates',
        'max of need.atRest for need in quotaNeeds where need.resource = "limits.memory"',
    ],
}
UNLIMITED = {"initContainers": [container("migrate")]}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    files = {"policy.yaml": POLICY}
    for stage, sums in SUMS_BY_STAGE.items():
        rules = [
            {"name": f"cap {number}", "when": f"(({total}) otherwise 0) > 8Gi", "warn": f"above {stage} {number}"}
            for number, total in enumerate(sums)
        ]
        rule_set = {"ruleset": f"caps-{stage}", "version": "1.0.0", "stage": stage, "rules": rules}
        if stage == "controllers":
            rule_set["for each"] = {"workload": "objects"}
        files[f"{stage}.yaml"] = json.dumps(rule_set)
    return write(tmp_path_factory.mktemp("caps"), files)


@pytest.mark.parametrize(("limit", "is_above"), [("64Gi", True), ("8Gi", False)])
class TestCaps:
    @pytest.mark.parametrize(("stage", "question"), [("warnings", ""), ("totals", "totals")])
    def test_on_a_pod(self, folder, stage, question, limit, is_above):
        inputs = {"pod": pod(container(limits={"memory": limit}), **UNLIMITED)}
        verdict = Policy.load(folder).evaluate(Request(inputs, "1.38", question=question))
        warnings = [warning for warning in verdict.warnings if warning.rule.house]
        assert len(warnings) == (len(SUMS_BY_STAGE[stage]) if is_above else 0)
        assert verdict.conclusions["podLimits"] == {}

    def test_on_a_namespace(self, podlaw, folder, tmp_path, limit, is_above):
        (tmp_path / "web.json").write_text(json.dumps(deployment(container(limits={"memory": limit}), **UNLIMITED)))
        ran = podlaw("evaluate", "--rules", folder, "--kubernetes", "1.38", "-f", tmp_path / "web.json", "-o", "json")
        assert ran.status == 0
        for number in range(len(SUMS_BY_STAGE["controllers"])):
            assert (f"above controllers {number}" in ran.out) == is_above


@pytest.mark.parametrize("minor", ["1.37", "1.38"])
def test_only_a_check_of_each_container_finds_a_partly_limited_pod(tmp_path, minor):
    conditions = {
        "total": 'pod.totalLimits["memory"] is absent',
        "each": 'any container in pod.allContainers where container.limits["memory"] is absent',
    }
    rules = [{"name": name, "when": condition, "warn": name} for name, condition in conditions.items()]
    rule_set = {"ruleset": "required", "version": "1.0.0", "stage": "warnings", "rules": rules}
    policy = Policy.load(write(tmp_path, {"policy.yaml": POLICY, "required.yaml": json.dumps(rule_set)}))

    def find_warnings(tried):
        verdict = policy.evaluate(Request({"pod": tried}, minor))
        return {warning.rule.rule for warning in verdict.warnings if warning.rule.house}

    limited = container(limits={"memory": "1Gi"})
    assert find_warnings(pod(container())) == {"total", "each"}
    assert find_warnings(pod(limited, **UNLIMITED)) == {"each"}
    assert find_warnings(pod(limited)) == set()

"""Each rule of the manual and each starter, with Pods that get around a careless rule."""

import re

import pytest

from podlaw.cli.main import main
from podlaw.engine import Policy, Request
from tests.authoring.guide_rules import RULE_SETS
from tests.authoring.limited_pods import LARGE_PODS, POD_LEVEL, PODS, UNLIMITED
from tests.builders import container, pod
from tests.places import ROOT
from tests.rule_folders import HOUSE_POLICY, edit, write

pytestmark = pytest.mark.long

REFERENCE = (ROOT / "docs/rule-language.md").read_text("utf-8")
STARTERS = sorted({file.stem for file in (ROOT / "tools/podlaw/cli/starter").iterdir()} - {"policy", "parameters"})
MINORS = ["1.35", "1.38"]  # they set the pod-level defaults differently
WITHOUT_REQUEST = {"no-resources", "one-unlimited"}

# The Pods that each rule rejects, warns about, or changes.
OF_THE_GUIDE = {
    "memory": LARGE_PODS,
    "memory-cap": UNLIMITED | LARGE_PODS,
    "sidecar-budget": {"large-sidecar"},
    "team-memory": LARGE_PODS,
    "sidecar-limits": {"large-sidecar"},
    "gpu-owner": set(),
    "job-deadline": set(),
    "limit-required": UNLIMITED,
    "cpu-advice": WITHOUT_REQUEST | {"zero-limit", "zero-request"},
    "memory-default": WITHOUT_REQUEST,
}
OF_THE_REFERENCE = {
    "storage limit": UNLIMITED | POD_LEVEL | {"large-sidecar"},
    "Pod maximum": set(),
    "no SSH": set(),
    "privileged": set(),
    "half of the limit": {"small", "one-unlimited", "large-sidecar", "zero-size"},
    "memory maximum": UNLIMITED | LARGE_PODS,
    "no shrinking": set(),
    "no CPU limit": PODS.keys() - {"no-resources", "zero-limit"},
}
OF_THE_STARTERS = {
    "claim-size": set(),
    "cpu-limit": PODS.keys() - {"no-resources", "zero-limit"},
    "cpu-request": WITHOUT_REQUEST,
    "empty-dir-size": {"zero-size"},
    "ephemeral-storage": UNLIMITED | POD_LEVEL | {"large-sidecar"},
    "guaranteed": UNLIMITED | {"zero-request"},
    "image-tag": set(),
    "large-memory": LARGE_PODS,
    "max-limits": UNLIMITED | LARGE_PODS,
    "max-ratios": {"zero-request"},
    "max-requests": LARGE_PODS,
    "memory-limit": UNLIMITED,
    "memory-ratio": {"zero-request"},
    "memory-request": WITHOUT_REQUEST,
    "memory-volume": set(),
    "no-cpu-limits": PODS.keys() - {"no-resources"},
    "request-equals-limit": {"zero-request"},
    "request-share": {"small", "one-unlimited", "large-sidecar", "zero-size"},
    "required-limits": UNLIMITED | POD_LEVEL,  # of ephemeral storage, which has no pod-level limit
    "required-requests": WITHOUT_REQUEST,
    "zero-limit": {"zero-limit"},
}


def affected_pods(folder):
    """Return the names of the Pods on which a house rule takes effect. No default may make one of them invalid."""
    policy = Policy.load(folder)
    by_minor = []
    for minor in MINORS:
        verdicts = {name: policy.evaluate(Request({"pod": value}, minor, trace=True)) for name, value in PODS.items()}
        assert [name for name, one in verdicts.items() if any(not found.rule.house for found in one.refusals)] == []
        by_minor.append({name for name, one in verdicts.items() if any(step.rule.house for step in one.trace)})
    assert by_minor[0] == by_minor[1]
    return by_minor[0]


@pytest.mark.parametrize("name", RULE_SETS)
def test_a_rule_set_of_the_guide(tmp_path, name):
    folder = write(tmp_path / "house", {"policy.yaml": HOUSE_POLICY, "own.yaml": RULE_SETS[name]})
    assert affected_pods(folder) == OF_THE_GUIDE[name]


# The last rule of the reference needs declarations, and has no effect on a Pod.
@pytest.mark.parametrize("name", re.findall("```yaml\n- name: (?!collect)(.*)", REFERENCE))
def test_a_rule_of_the_reference(tmp_path, name):
    (text,) = re.findall(f"- name: {name}\n[^`]*", REFERENCE)
    stage = "houseDefaults" if "  with: " in text else "houseRules"
    rule_set = f"ruleset: own\nversion: 1.0.0\nstage: {stage}\nrules:\n{text}"
    folder = write(tmp_path / "house", {"policy.yaml": HOUSE_POLICY, "own.yaml": rule_set})
    assert affected_pods(folder) == OF_THE_REFERENCE[name]


def starter(tmp_path, name):
    assert main(["rules", "init", str(tmp_path / "house"), "--only", name]) == 0
    return tmp_path / "house"


@pytest.mark.parametrize("name", STARTERS)
def test_a_starter(tmp_path, name):
    assert affected_pods(starter(tmp_path, name)) == OF_THE_STARTERS[name]


@pytest.mark.parametrize("name", ["max-ratios", "memory-ratio", "request-equals-limit"])
def test_a_limit_of_0_does_not_hide_the_pod_level_one(tmp_path, name):
    resources = {"requests": {"memory": "1Gi"}, "limits": {"memory": "32Gi"}}
    value = pod(container(limits={"memory": "0"}), resources=resources)
    verdict = Policy.load(starter(tmp_path, name)).evaluate(Request({"pod": value}))
    assert [finding.rule.ruleset for finding in verdict.findings if finding.rule.house] == [f"house-{name}"]


def test_a_required_limit_of_a_device_may_be_0(tmp_path):
    folder = starter(tmp_path, "required-limits")
    edit(folder / "parameters.yaml", "requiredLimits: [ephemeral-storage]", "requiredLimits: [example.com/gpu]")
    policy = Policy.load(folder)
    assert policy.evaluate(Request({"pod": pod(container(limits={"example.com/gpu": "0"}))})).allowed
    assert not policy.evaluate(Request({"pod": pod(container())})).allowed

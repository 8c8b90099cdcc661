"""A change of Kubernetes' rules never passes for Kubernetes, nor for a house rule."""

import json
import shutil

import pytest

from podlaw.authoring.diff.rule_changes import rule_changes
from podlaw.engine import Policy, Request
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.messages.requests.policy_selection import select_policy
from podlaw.server.policy_versions import Version, without_simulations
from tests.builders import container, limit_range, pod
from tests.places import ROOT, RULES
from tests.rule_folders import edit, write

pytestmark = pytest.mark.long
QOS = ROOT / "examples" / "qos-by-memory"
MANIFEST = "policy: house\nversion: %s\nextends: kubernetes-resources\n"
NODE = [f"--{name}=examples/node/{name}.json" for name in ("node", "pods", "summary")]
PROTECTED = """ruleset: protected
version: 1.0.0
replace:
  isProtected: {given: {pod: Pod}, is: 'pod.isProtected or pod.name = "%s"'}
"""


@pytest.fixture(scope="module")
def copy(tmp_path_factory):
    """A copy with another message for a maximum, another OOM formula, and a comment in the QoS class."""
    folder = shutil.copytree(RULES, tmp_path_factory.mktemp("copy") / "rules")
    for file, old, new in (
        ("limit-range/limit-range.yaml", "maximum {", "highest {"),
        ("node/oom-score.yaml", "1000 * memory", "500 * memory"),
        ("qos/qos-class.yaml", "\nrules:", "\n# a comment\nrules:"),
    ):
        (folder / file).write_text((folder / file).read_text().replace(old, new))
    return folder


@pytest.mark.parametrize(
    "command",
    [
        pytest.param(["node", *NODE], id="node"),
        pytest.param(["rules", "list"], id="rules list"),
        pytest.param(["rules", "vocabulary", "pod"], id="rules vocabulary"),
    ],
)
@pytest.mark.slowest
def test_commands_name_the_change(podlaw, command):
    assert podlaw(*command, "--rules", QOS).err.count("qosClassOf") == 1
    assert not podlaw(*command).err


@pytest.mark.slowest
def test_a_changed_rule_is_named_and_is_no_house_rule(podlaw, copy, tmp_path):
    rule = "{ruleset: limit-range, version: 0.1.0, rules: [{name: maximum, when: pod.name is not empty, deny: large}]}"
    house = write(tmp_path / "house", {"policy.yaml": MANIFEST % "1.0.0", "a.yaml": rule})
    files = "examples/limit-range.yaml", "examples/memory-limit-above-max.yaml"
    replaced = "limit-range/maximum (not applied on UPDATE/resize)"
    for folder, names in ((copy, "limit-range, oom-score"), (house, replaced)):
        ran = podlaw("evaluate", "--rules", folder, "-f", *files)
        assert "house rule" not in ran.out
        assert ran.status == 1
        assert ran.err.endswith(f"changes Kubernetes' rules: {names}\n")


def test_the_webhook_still_enforces_the_changed_rule_of_a_copy(copy):
    policy = without_simulations(Version(rule_files(copy), Policy.load(copy))).policy
    request = Request({"pod": pod(container(limits={"cpu": "2"})), "limitRanges": [limit_range(max={"cpu": "1"})]})
    assert [finding.rule.house for finding in policy.evaluate(request).refusals] == [True]


@pytest.mark.slowest
def test_an_edited_copy_needs_a_version_and_takes_over_no_caller(podlaw, policy, tmp_path, monkeypatch):
    monkeypatch.setattr("podlaw.cli.commands.check.problems_of", lambda *_: [])  # all examples take half a minute
    folder = shutil.copytree(RULES, tmp_path / "rules")
    ran = podlaw("rules", "check", folder)
    assert "raise its version" not in ran.out
    assert ran.err == ""

    edit(folder / "node/oom-score.yaml", "1000 * memory", "500 * memory")
    ran = podlaw("rules", "check", folder)
    assert f"the policy has changed: raise its version above {policy.version}" in ran.out
    assert ran.status == 0
    edit(folder / "policy.yaml", f"version: {policy.version}", "version: 90.0.0")
    ran = podlaw("rules", "check", folder, "--lock")
    assert "rule set oom-score has changed" in ran.out
    assert ran.status == 1
    edit(folder / "node/oom-score.yaml", "\nversion: ", "\nversion: 9")
    assert podlaw("rules", "check", folder, "--lock").status == 0

    served = policy, Policy.load(folder)
    assert {select_policy(served, wanted) for wanted in ("", "0.3.0", policy.version, ">=0.1.0")} == {policy}
    assert {select_policy(served, wanted) for wanted in ("90.0.0", served[1].digest)} == {served[1]}


def test_house_rules_with_the_version_of_a_release_answer_those_who_pin_it(policy, tmp_path):
    house = Policy.load(write(tmp_path / "house", {"policy.yaml": MANIFEST % "0.1.0"}))
    assert {select_policy((policy, house), wanted) for wanted in ("0.1.0", "^0.1.0")} == {house}
    assert {select_policy((policy, house), wanted) for wanted in ("", "0.2.0", ">=0.1.0")} == {policy}


def test_a_range_selects_the_highest_version_of_house_rules_whatever_their_name(tmp_path):
    manifest = "policy: house-{0}\nversion: {0}.2.0\nextends: kubernetes-resources\n"
    served = [Policy.load(write(tmp_path / major, {"policy.yaml": manifest.format(major)})) for major in "12"]
    assert [select_policy(served, wanted) for wanted in ("^1.2.0", ">=1.2.0 <3.0.0")] == served


@pytest.mark.parametrize(("name", "differing"), [("a", True), ("nobody", False)])
@pytest.mark.slowest
def test_diff_compares_what_happens_on_the_node(podlaw, tmp_path, monkeypatch, name, differing):
    monkeypatch.setattr("podlaw.cli.commands.rules_diff.counterexamples", lambda *_: ())  # they are tested elsewhere
    house = write(tmp_path / "house", {"policy.yaml": MANIFEST % "1.0.0", "node/a.yaml": PROTECTED % name})
    command = "rules", "diff", "shipped", house, "-f", "examples/node-state"
    out = podlaw(*command).out
    assert ("no difference found" not in out) is differing, out
    paths = {one["path"] for one in json.loads(podlaw(*command, "-o", "json").out)["onNode"]}
    assert ("protected" in paths) is differing, paths


def test_diff_does_not_list_the_neighbours_of_a_replaced_rule(policy):
    edited = Policy.load(ROOT / "tests/edits/folders/maximum-excluded")
    assert [change.name for change in rule_changes(policy.rules.tree, edited.rules.tree)] == ["limit-range/maximum"]

"""``podlaw rules copy``."""

import re
import shlex

import pytest

from podlaw.api import evaluate
from podlaw.authoring.copying import copy_into, find_original
from podlaw.engine import Policy
from tests.builders import container, limit_range, pod
from tests.places import RULES
from tests.rule_folders import edit, files, write

MANIFEST = "policy: mine\nversion: 3.0.0\nextends: kubernetes-resources\n"


def contents(folder):
    return {str(file.relative_to(folder)): file.read_text() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.parametrize(
    "name", ["limit-range", "limit-range/maximum", "limit to request ratio", "limit-range/limit to request ratio"]
)
def test_a_rule_set_a_finding_or_a_rule_names_the_file(podlaw, tmp_path, name):
    assert podlaw("rules", "copy", name, tmp_path / "My rules").status == 0
    copied = contents(tmp_path / "My rules")
    assert copied.keys() == {"policy.yaml", "limit-range.yaml", "limit-range.examples.yaml"}
    assert (RULES / "limit-range" / "limit-range.yaml").read_text().endswith(copied["limit-range.yaml"])


def test_an_edit_of_the_copy_takes_effect(podlaw, tmp_path):
    podlaw("rules", "copy", "limit-range/maximum", tmp_path / "2027")
    edit(tmp_path / "2027" / "limit-range.yaml", "comparedLimit > comparedMax", "limit > max * 1.5")
    sent = pod(container(requests={"cpu": "1"}, limits={"cpu": "3"}))
    bounds = limit_range(max={"cpu": "2"})
    assert evaluate(sent, bounds, advice=False).allowed is False
    assert evaluate(sent, bounds, advice=False, rules=tmp_path / "2027").allowed is True


@pytest.mark.parametrize("manifest", ["policy.yaml", "policy.yml"])
def test_the_folder_keeps_its_manifest(podlaw, tmp_path, manifest):
    assert podlaw("rules", "copy", "ranking", write(tmp_path, {manifest: MANIFEST})).status == 0
    assert contents(tmp_path).keys() == {manifest, "node/ranking.yaml", "node/ranking.examples.yaml"}
    assert contents(tmp_path)[manifest] == MANIFEST


@pytest.mark.parametrize(
    ("name", "existing", "error"),
    [
        ("limit-range", {"limit-range.yaml": "mine"}, "limit-range.yaml already exists"),
        ("limit-range", {"limit-range.examples.yaml": "mine"}, "limit-range.examples.yaml already exists"),
        ("limit-range", {"policy.yaml": MANIFEST, "a.yaml": "ruleset: limit-range"}, "already has the rule set"),
        ("limit-range", files("1.0.0", 10), "add `extends: kubernetes-resources`"),
        ("limit-range/maximun", {}, "did you mean `limit-range/maximum`?"),
        ("maximum", {}, "name one of autoscalers/maximum, limit-range/maximum"),
        ("qosClassOf", {}, "is a definition"),
    ],
)
def test_an_error_leaves_the_folder_as_it_is(podlaw, tmp_path, name, existing, error):
    ran = podlaw("rules", "copy", name, write(tmp_path, existing))
    assert error in ran.err
    assert ran.status == 2
    assert contents(tmp_path) == existing


def test_the_built_in_rules_are_no_destination(podlaw):
    assert "stands for the built-in rules" in podlaw("rules", "copy", "limit-range", "shipped").err


@pytest.mark.long
def test_the_printed_commands_copy_all_rules_that_need_the_same_edit(podlaw, tmp_path):
    folder = tmp_path / "my rules"
    out = podlaw("rules", "copy", "pod-defaulting/limit-becomes-request", folder).out
    commands = re.findall("podlaw (rules copy .*)", out)
    assert [podlaw(*shlex.split(command)).status for command in commands] == [0, 0, 0]

    for file in folder.glob("*.yaml"):
        text = re.sub(r"(keys of container\.limits)[^}\n]*", r'\1 where resource != "cpu"', file.read_text(), count=1)
        file.write_text(text)
    rules = Policy.load(folder).rules
    assert len(rules.described_simulations()) >= 4
    assert not rules.partial_edits()


def test_a_rule_that_nothing_repeats_names_no_other(podlaw, tmp_path):
    assert "same edit" not in podlaw("rules", "copy", "limit-range/maximum", tmp_path).out


@pytest.mark.long
def test_every_built_in_rule_set_can_be_copied(policy, tmp_path):
    for rule_set in policy.describe():
        copy_into(tmp_path, find_original(rule_set.name))
    assert not Policy.load(tmp_path).rules.partial_edits()

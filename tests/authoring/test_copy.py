"""``podlaw rules copy``."""

import json
import re
import shlex

import pytest
import yaml

from podlaw.api import evaluate
from podlaw.authoring.copying import copy_into, find_original
from podlaw.authoring.testing.example_files import example_file_problems
from podlaw.engine import Policy
from podlaw.engine.copies.comparison import list_copies
from podlaw.engine.values.finding_names import short_name
from tests.builders import container, limit_range, pod
from tests.places import RULES
from tests.rule_folders import edit, files, write

MANIFEST = "policy: mine\nversion: 3.0.0\nextends: kubernetes-resources\n"


def contents(folder):
    return {str(file.relative_to(folder)): file.read_text() for file in folder.rglob("*") if file.is_file()}


def test_a_rule_set_is_copied_as_a_whole(podlaw, tmp_path):
    assert podlaw("rules", "copy", "limit-range", tmp_path / "My rules").status == 0
    copied = contents(tmp_path / "My rules")
    assert copied.keys() == {"policy.yaml", "limit-range.yaml", "limit-range.examples.yaml"}
    assert (RULES / "limit-range" / "limit-range.yaml").read_text().endswith(copied["limit-range.yaml"])


@pytest.mark.parametrize(
    ("name", "rule"),
    [
        ("limit-range/maximum", "maximum"),
        ("limit to request ratio", "limit to request ratio"),
        ("limit-range/limit to request ratio", "limit to request ratio"),
    ],
)
def test_a_rule_is_copied_alone_with_its_examples(podlaw, tmp_path, name, rule):
    assert podlaw("rules", "copy", name, tmp_path).status == 0
    for file, key in (("limit-range.yaml", "rules"), ("limit-range.examples.yaml", "examples of")):
        original = yaml.safe_load((RULES / "limit-range" / file).read_text())[key]
        wanted = {rule: original[rule]} if key == "examples of" else [one for one in original if one["name"] == rule]
        assert yaml.safe_load((tmp_path / file).read_text())[key] == wanted
    assert "# To change a condition" in (tmp_path / "limit-range.yaml").read_text()


def test_a_second_rule_of_a_set_gets_a_file_of_its_own(podlaw, tmp_path):
    podlaw("rules", "copy", "limit-range/maximum", tmp_path)
    edit(tmp_path / "limit-range.yaml", "comparedLimit > comparedMax", "limit > max * 1.5")
    assert podlaw("rules", "copy", "limit-range/minimum", tmp_path).status == 0
    edit(tmp_path / "limit-range.minimum.yaml", "comparedRequest < comparedMin", "request * 2 < min")

    sent = pod(container(requests={"cpu": "600m"}, limits={"cpu": "3"}))
    assert evaluate(sent, limit_range(min={"cpu": "1"}, max={"cpu": "2"}), advice=False, rules=tmp_path).allowed
    assert "already has the rule limit-range/minimum" in podlaw("rules", "copy", "limit-range/minimum", tmp_path).err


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
    ran = [podlaw(*shlex.split(command)) for command in commands]
    assert {one.status for one in ran} == {0}
    assert "rules copy" not in ran[-1].out  # the folder has them all by then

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


@pytest.mark.long
def test_every_built_in_rule_can_be_copied_alone(policy, tmp_path):
    """Each copy has all that it needs: the last rule of each set is checked without the copies of the others."""
    tree = policy.rules.tree
    rule_sets = [rule_set for part in (tree, *tree.parts.values()) for rule_set in part.rule_sets.values()]
    for rule_set in rule_sets:
        for name in dict.fromkeys(rule.finding(rule_set.name) for rule in rule_set.rules):
            files = find_original(name).files
            text = next(iter(files.values()))
            copied = {f"{rule_set.name}/{short_name(rule['name'])}" for rule in yaml.safe_load(text)["rules"]}
            assert copied == {name}
        if rule_set.rules:
            copy_into(tmp_path, find_original(name))

    copied = Policy.load(tmp_path)
    assert not [copy.name for copy in list_copies(copied.rules.tree) if copy.edited_minors or copy.original_has_changed]
    assert not list(example_file_problems(copied.rules.tree))


def test_an_edited_default_is_not_said_to_come_from_kubernetes(podlaw, tmp_path):
    rules = tmp_path / "mine"
    podlaw("rules", "copy", "limit-range-injection/default-limit", rules)
    edit(rules / "limit-range-injection.yaml", "with: stored(item.default[resource])", "with: 2")
    sent = pod(container()), limit_range(default={"cpu": "1"})
    write(tmp_path, {"pod.json": json.dumps({"apiVersion": "v1", "kind": "List", "items": sent})})
    out = podlaw("explain", "-f", tmp_path / "pod.json", "--rules", rules).out
    assert "Added by rule limit-range-injection/default-limit: cpu limit" in out
    assert "by Kubernetes" not in out


def test_a_default_of_the_built_in_rules_is(podlaw, tmp_path):
    sent = pod(container(requests={"cpu": "1"}), resources={"limits": {"cpu": "2"}})
    write(tmp_path, {"pod.json": json.dumps(sent)})
    assert "Added by Kubernetes (" in podlaw("explain", "-f", tmp_path / "pod.json").out

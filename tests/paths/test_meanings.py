"""What a path means does not depend on later built-in rules, but an author's own declaration wins."""

from dataclasses import replace

import pytest

from podlaw.engine import Policy
from podlaw.engine.paths.schema import BUILT_IN_KINDS
from podlaw.engine.syntax.api_fields import fields_of
from podlaw.engine.syntax.api_types import find_api_types, list_steps
from podlaw.engine.syntax.rule_files import rule_files
from tests.paths.houses import house, inputs_with, rejections, rule, rule_set
from tests.rule_folders import write

LATER_RELEASE = {
    "facts.yaml": {
        "      boundNode:": "      hostNetwork: {type: optional boolean, path: spec.hostNetwork, about: New.}\n",
        "      mounts:": "      command: {type: list of text, path: args, about: New.}\n",
        "  Mount:": "  Probe: {about: New., fields: {}}\n",
    },
    "warnings/fields.yaml": {
        "  containerFields:": "  tty: {about: New., internal: false, given: {one: Container}, is: one.position = 0}\n"
    },
}
"""For some built-in files, what to insert before which line."""


def upgrade(file):
    data = file.data
    for line, addition in LATER_RELEASE.get(file.path, {}).items():
        assert line.encode() in data
        data = data.replace(line.encode(), (addition + line).encode(), 1)
    return replace(file, data=data)


@pytest.mark.long
def test_later_built_in_declarations_change_no_path(tmp_path):
    rules = [
        rule("pod.spec.hostNetwork", "network"),
        rule('"sh" in c.command', "shell"),
        rule("c.tty", "terminal"),
        rule("c.livenessProbe is present and c.livenessProbe.isSlow", "slow"),
    ]
    define = {"isSlow": {"about": "Ours.", "given": {"probe": "Probe"}, "is": "probe.periodSeconds > 10"}}
    files = rule_files(house(tmp_path, *rules, define=define))
    later = tuple(map(upgrade, files.base))
    policy = Policy.from_files(replace(files, base=later, extended=(replace(files.extended[0], files=later),)))
    assert "command" in policy.outline.fact_schema.kinds["Container"].fields

    inputs = inputs_with(
        {"command": ["sh"], "tty": True, "livenessProbe": {"periodSeconds": 11}}, {"hostNetwork": True}
    )
    assert sorted(rejections(policy, inputs)) == ["network", "shell", "slow", "terminal"]
    assert rejections(policy, inputs_with({"args": ["sh"]})) == []


def test_the_built_in_fields_that_paths_mean_are_still_at_their_paths(policy):
    for kind, built_in in BUILT_IN_KINDS.content.items():
        fields = policy.rules.tree.fact_schema.kinds[kind].fields
        assert [".".join(fields[name].path) for name in built_in["fields"].values()] == list(built_in["fields"])


def list_members(tree, kind):
    """Return the path of each field of a kind, and None for each definition that is written like a field."""
    definitions = [definition for rule_set in tree.visible_rule_sets for definition in rule_set.definitions]
    members = {one.name: None for one in definitions if [words for _, words in one.given] == [kind]}
    return members | {name: field.path for name, field in tree.fact_schema.kinds[kind].fields.items()}


def test_no_path_hides_a_built_in_word(policy):
    """If this fails for a new word, rename it. For a new field of Kubernetes, the released word must keep winning."""
    for kind, built_in in BUILT_IN_KINDS.content.items():
        shared = list_members(policy.rules.tree, kind).keys() & fields_of(built_in["type"])
        assert shared <= built_in["fields"].keys()


@pytest.mark.parametrize("subfolder", ["node", "namespace"])
def test_in_a_subpolicy_a_name_of_kubernetes_means_that_field(policy, subfolder):
    tree = policy.rules.tree.parts[subfolder]
    for kind, api_types in find_api_types(tree.fact_schema).items():
        members = list_members(tree, kind)
        assert [name for name in list_steps(api_types) if members.get(name, (name,)) != (name,)] == []


@pytest.mark.long
def test_a_declaration_wins_in_its_folder_but_not_in_the_one_that_it_extends(tmp_path):
    house(tmp_path, rule("c.livenessProbe is absent", "no probe"), rule("c.tty", "terminal"))
    field = "livenessProbe: {type: text, path: livenessProbe.httpGet.path, about: Ours.}"
    define = {"tty": {"about": "Ours.", "given": {"one": "Container"}, "is": "one.stdin"}}
    rules = rule('c.livenessProbe = "/"', "root"), rule("c.tty", "input")
    files = {
        "policy.yaml": "policy: team\nversion: 1.0.0\nextends: ../house\n",
        "facts.yaml": f"facts: 1\nkinds:\n  Container:\n    fields:\n      {field}\n",
        "team.yaml": rule_set(*rules, name="team", define=define),
    }
    policy = Policy.load(write(tmp_path / "team", files))
    probed = {"livenessProbe": {"httpGet": {"path": "/", "port": 80}}, "stdin": True}
    assert rejections(policy, inputs_with({"tty": True})) == ["no probe", "terminal"]
    assert rejections(policy, inputs_with(probed)) == ["root", "input"]

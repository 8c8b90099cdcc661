"""An internal word belongs to the folder that declares it, unless a release offered it."""

import pytest
import yaml

from podlaw.authoring.editing.open_folder import OpenFolder
from podlaw.authoring.editing.suggestions import suggestions
from podlaw.authoring.vocabulary import vocabulary
from podlaw.authoring.word_search import search
from podlaw.engine import Policy, PolicyError
from podlaw.engine.syntax import rule_files

POLICY = """\
policy: kubernetes-resources
version: 0.1.0
kubernetes: ["1.35"]
operations: [CREATE]
stages:
- {stage: open, rulesets: [base]}
- {stage: secretStage, internal: true, rulesets: []}
"""
FACTS = """\
facts: 1
inputs:
  pod: {type: Pod, about: A Pod.}
conclusions:
  secretConclusion: {type: text, internal: true, about: A text.}
kinds:
  Pod:
    about: A Pod.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      secretField: {type: text, path: metadata.uid, internal: true, about: Its UID.}
      presence: {type: text, path: metadata.presence, internal: true, about: A field that a release offered.}
"""
BASE = """\
ruleset: base
version: 0.1.0
rules:
- name: all
  warn: "{pod.secretField} {pod.secretMember} {secretValue} {secretTable[pod.name]} {pod.openMember}"
internal: true
define:
  secretMember: {given: {pod: Pod}, is: pod.name}
  secretValue: {is: '"a"'}
  openMember: {internal: false, given: {pod: Pod}, is: pod.secretMember}
tables:
  secretTable: {about: A table., by: [name], gives: text, rows: {web: a}, otherwise: b}
"""
USES = ["pod.secretField", "pod.secretMember", "secretMember(pod)", "secretValue", "secretTable[pod.name]"]


@pytest.fixture
def house(tmp_path, monkeypatch):
    """Writes a folder with one rule, which extends a small policy."""
    shipped, own = tmp_path / "rules", tmp_path / "house"
    for folder in (shipped, own):
        folder.mkdir()
    for name, text in {"policy": POLICY, "facts": FACTS, "base": BASE}.items():
        (shipped / f"{name}.yaml").write_text(text)
    monkeypatch.setattr(rule_files, "shipped_folder", lambda: shipped)
    (own / "policy.yaml").write_text("policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n")

    def write(expression, **top):
        rules = [{"name": "all", "warn": f"{{{expression}}}"}]
        top = {"ruleset": "own", "version": "1.0.0", "stage": "open", "rules": rules} | top
        (own / "own.yaml").write_text(yaml.dump({key: value for key, value in top.items() if value}, sort_keys=False))
        return own

    return write


def problem_of(folder):
    with pytest.raises(PolicyError) as raised:
        Policy.load(folder)
    (problem,) = raised.value.problems
    return problem


@pytest.mark.parametrize("expression", [*USES, 'secretConclusion otherwise ""'])
def test_another_folder_cannot_use_it(house, expression):
    problem = problem_of(house(expression))
    assert problem.file == "house/own.yaml"
    assert problem.message.endswith("is internal to kubernetes-resources")


def test_nor_can_it_run_in_an_internal_stage(house):
    assert problem_of(house("pod.name", stage="secretStage")).message.startswith("`secretStage` is internal")


@pytest.mark.parametrize("expression", ["pod.name", "pod.openMember", "pod.presence"])
def test_public_and_released_words_can_be_used(house, expression):
    assert Policy.load(house(expression)).digest


def test_a_folder_can_declare_the_same_name(house):
    assert Policy.load(house("secretValue", define={"secretValue": {"is": '"mine"'}})).digest


def test_a_folder_can_declare_the_same_field(house):
    folder = house("pod.secretField")
    fields = {"secretField": {"type": "text", "path": "metadata.uid", "about": "Its UID."}}
    (folder / "facts.yaml").write_text(yaml.dump({"facts": 1, "kinds": {"Pod": {"fields": fields}}}))
    assert Policy.load(folder).digest


def test_the_copy_of_a_shipped_rule_uses_what_that_rule_uses(house):
    copied = {"secretValue": {"is": '"a"'}}
    assert Policy.load(house("pod.secretMember + secretValue", ruleset="base", stage=None, define=copied)).digest


@pytest.mark.parametrize("expression", ["pod.secretFeld", "pod.secretMembr", "secretMembr(pod)", "secretValu"])
def test_hints_leave_it_out(house, expression):
    assert "secret" not in problem_of(house(expression)).hint


def test_the_vocabulary_leaves_it_out(house):
    policy = Policy.load(house("pod.name"))
    assert "secret" not in vocabulary(policy)
    assert "openMember" in vocabulary(policy)
    matches = search(policy.rules.tree, "Member").matches
    assert [word.name for words in matches.values() for word in words] == ["Pod.openMember"]


def test_completion_offers_it_in_its_own_folder_only(house):
    def offered(folder, name):
        lines = ["ruleset: x", "rules:", "- name: a", "  when: pod."]
        opened = OpenFolder(folder)
        opened.update({})
        return {each.word.name for each in suggestions(opened, f"{folder.name}/{name}", lines, 3, len(lines[3]))}

    own = house("pod.name")
    of_kubernetes = "apiVersion", "kind", "metadata", "spec", "status"
    assert offered(own, "own.yaml") == {"name", "openMember", "path", "position", *of_kubernetes}
    assert offered(own.with_name("rules"), "base.yaml") >= {"secretField", "secretMember"}

"""The rules about nodes share definitions with the main policy, and an extension can change them."""

import shutil

import pytest

from podlaw import api
from podlaw.authoring.checks import check
from tests.places import RULES
from tests.rule_folders import load_tree
from tests.server.on_node import NODE, pod, summary

HOUSE = {
    "policy.yaml": """\
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0
stages:
- {stage: teams, after: oomScore}
- {stage: houseRules, after: runtimeClassCheck, code: 403}
switch off:
  statistics/without-pod: we send only some Pods
""",
    "score.yaml": """\
ruleset: oom-score
version: 0.2.0
rules:
- name: score
  source: our kubelet
  for each: {container: pod.allContainers}
  conclude: {"oomScoreAdj[container.name]": 500}
  examples: [{given: {container: {}}, concludes: {oomScoreAdj: {app: 500}}}]
""",
    "node/facts.yaml": """\
facts: 1
kinds: {Pod: {fields: {team: {type: text, path: metadata.labels.team, about: Its team.}}}}
""",
    "node/words.yaml": """\
ruleset: words
version: 1.0.0
define:
  isOurs: {about: Whether it is ours., given: {pod: Pod}, is: pod.team = "db"}
""",
    "node/teams.yaml": """\
ruleset: teams
version: 1.0.0
stage: teams
rules:
- name: killed early
  source: our handbook
  when: pod.isOurs and pod.computedClass = "BestEffort"
  warn: a database is BestEffort
  examples: [{given: {container: {}, pod.metadata: {labels: {team: db}}}, warns: [a database is BestEffort]}]
""",
    "node/admission.yaml": """\
ruleset: banned
version: 1.0.0
stage: houseRules
rules:
- name: name
  source: our handbook
  when: pod.name = "web"
  deny: no web
  examples: [{given: {container: {}}, denies: [no web]}]
""",
}


@pytest.mark.long
@pytest.mark.slowest
def test_an_extension_adds_replaces_and_switches_off(tmp_path):
    (tmp_path / "node").mkdir()
    for name, text in HOUSE.items():
        (tmp_path / name).write_text(text)
    rules = api.load_rules(tmp_path)
    assert check(rules) == []
    state = api.node_state(NODE, summary=summary(db=1, stranger=1))
    verdict = api.evaluate(pod("db", {"labels": {"team": "db"}}), None, state, rules=rules)
    assert verdict.on_node.containers[0].oom_score_adj == 500
    assert [finding.name for finding in verdict.on_node.findings] == ["teams/killed-early"]
    assert not api.evaluate(pod("web"), rules=rules).allowed
    assert {rule.name for rule in rules.rules.tree.switched_off} == {"oom-score/score", "statistics/without-pod"}


def edited(tmp_path, name, *changes):
    folder = shutil.copytree(RULES, tmp_path / "rules")
    text = (folder / name).read_text()
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    (folder / name).write_text(text)
    return folder


@pytest.mark.long
def test_one_edit_of_the_class_reaches_the_node(tmp_path):
    folder = edited(tmp_path, "qos/qos-class.yaml", ('= 0 then "BestEffort"', '= 0 then "Guaranteed"'))
    state = api.node_state(NODE)
    state.stored = True  # so the class cannot come from admission
    verdict = api.evaluate(pod("a"), None, state, rules=folder)
    assert (verdict.conclusions.qos_class, verdict.on_node.containers[0].oom_score_adj) == ("Guaranteed", -997)


def test_unknown_names_in_a_subpolicy(tmp_path):
    changes = ("- isCapped", "- isCaped"), ("by: placement", "by: placing"), ("joins: nodePods", "joins: summary")
    assert [
        problem.message for problem in load_tree(edited(tmp_path, "node/policy.yaml", *changes)).parts["node"].problems
    ] == [
        "the main policy does not define `isCaped`",
        "the main policy has no question `placing`",
        "`summary` is not an input of both policies",
    ]


@pytest.mark.long
def test_only_the_feature_gate_is_defined_twice(policy):
    tree = policy.rules.tree
    own = {definition.name for rule_set in tree.parts["node"].rule_sets.values() for definition in rule_set.definitions}
    assert own & tree.definitions("1.35").keys() == {"podLevelBlock"}

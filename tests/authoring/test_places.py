"""``rules check`` says where each house rule takes effect."""

from dataclasses import replace

import pytest

from podlaw.authoring.hints.enforcement_points import enforcement_lines, ineffective_rules, locate_house_rules
from podlaw.engine import Policy, Request
from podlaw.engine.syntax.rule_files import rule_files
from tests.builders import container, limit_range, pod

POLICY = """
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
stages: [{stage: houseRules, after: runtimeClassCheck, code: 403}]
switch off: {limit-range/minimum: a trial, storage/lone-limit: noise}
"""
FILES = {
    "own": """
ruleset: own
version: 1.0.0
stage: houseRules
rules:
- {name: plain, when: 'pod.name = "a"', deny: a}
- {name: claims, when: 'persistentVolumeClaim.name = "a"', deny: a}
- {name: users, when: '(user.name otherwise "") = pod.name', deny: a}
- {name: updates, on: [UPDATE], when: 'oldPod.name = "a"', deny: a}
- {name: status, on: [UPDATE/status], when: 'pod.name = "a"', deny: a}
- {name: neighbours, when: 'size(nodePods) > 2', deny: a}
- {name: stored, when: 'oldPod.name = "a"', deny: a}
- {name: both, when: 'pod.name = persistentVolumeClaim.name', deny: a}
""",
    "fit": "{ruleset: fitting, version: 1.0.0, stage: fit, rules: [{name: full, when: 'size(nodePods) > 2', warn: a}]}",
    "apply": """
ruleset: replicas
version: 1.0.0
stage: apply
rules: [{name: many, for each: {one: objects}, when: one.replicas > 50, deny: a}]
""",
    "replaced": """
ruleset: limit-range
version: 0.1.0
rules: [{name: maximum, for each: {}, when: 'pod.name = "a"', deny: a}]
""",
}
EVERYWHERE = "files, service, webhook, audit"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    folder = tmp_path_factory.mktemp("places") / "house"
    folder.mkdir()
    for name, text in {"policy": POLICY, **FILES}.items():
        (folder / f"{name}.yaml").write_text(text, "utf-8")
    return folder


@pytest.fixture(scope="module")
def house(folder):
    return Policy.load(folder)


@pytest.mark.long
def test_the_places_follow_from_what_a_rule_reads(house):
    assert {effect.name: ", ".join(effect.points) for _, effect in locate_house_rules(house)} == {
        "own/plain": EVERYWHERE,
        "own/claims": EVERYWHERE,
        "own/users": EVERYWHERE,
        "own/updates": "service, webhook",
        "own/status": "service",
        "own/neighbours": "",
        "own/stored": "",
        "own/both": "",
        "fitting/full": "files, service",
        "replicas/many": "files, service, audit",
        "limit-range/maximum": "files, service, audit",
    }


def test_a_rule_without_a_place_is_an_error(house):
    names = [problem.message.split("`")[1] for problem in ineffective_rules(house)]
    assert names == ["own/neighbours", "own/stored", "own/both"]


def test_a_changed_rule_of_kubernetes_is_a_simulation_but_a_warning_is_none(house):
    lines = [line.split()[0] for line in enforcement_lines(house) if line.endswith("a simulation)")]
    assert lines == ["limit-range/maximum", "limit-range/minimum"]


@pytest.mark.long
@pytest.mark.parametrize(("cpu", "rule"), [("3", "limit-range/maximum"), ("100m", "limit-range/minimum")])
def test_without_simulations_the_shipped_rules_answer(house, folder, cpu, rule):
    limits = container(limits={"cpu": cpu, "ephemeral-storage": "1Gi"})
    bounds = limit_range(min={"cpu": "1"}, max={"cpu": "2"})
    request = Request({"pod": pod(limits, container("other", limits={"cpu": "1"})), "limitRanges": [bounds]})
    verdict = Policy.from_files(replace(rule_files(folder), simulates=False)).evaluate(request)
    assert not house.evaluate(request).is_rejected
    assert {(finding.name, finding.rule.house) for finding in verdict.findings} == {(rule, False)}

"""Every finding of every stage reaches every output: generated rules say their own name."""

import re

import pytest

from podlaw import api
from podlaw.authoring.hints.enforcement_points import locate_house_rules
from podlaw.authoring.hints.lost_findings import finding_hints, unreported_rules
from podlaw.engine import Policy, Request
from tests.language.things import load, thing
from tests.places import ROOT
from tests.rule_folders import write

OBJECTS = """
apiVersion: v1
kind: Namespace
metadata: {name: default}
---
{apiVersion: v1, kind: LimitRange, metadata: {name: r}, spec: {limits: [{type: Container, min: {cpu: 10m}}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: s}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: app, image: a}]}}
"""
LOOPS = {
    "": ["", "pod.containers", "limitRanges"],
    "namespace": [
        "",
        "objects",
        "limitRanges",
        "demands",
        *(f'objects where one.kind = "{kind}"' for kind in ("Service", "Namespace")),
    ],
    "node": ["", "nodePods"],
}
ON_REQUEST = "rankingReasons", "assumedLimits"
FORMATS = "text", "json", "sarif", "junit", "github"
POLICY = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"


def generated(folder, part, stages, effect):
    """Write a rule for each stage and loop; return the rules folder and the messages."""
    files = {"policy.yaml": POLICY}
    for stage in stages:
        rules = (
            f"- name: r{number}\n  for each: {{{loop and f'one: {loop!r}'}}}\n  {effect}: SAID{stage}{number}X\n"
            for number, loop in enumerate(LOOPS[part])
        )
        files[f"{stage}.yaml"] = f"ruleset: x{stage.lower()}\nversion: 1.0.0\nstage: {stage}\nrules:\n{''.join(rules)}"
    return write(folder / "house", files), said("".join(files.values()))


def said(text):
    return set(re.findall(r"SAID\w+?X", text))


def outputs(podlaw, rules, formats):
    file = write(rules.parent, {"all.yaml": OBJECTS.lstrip()}) / "all.yaml"
    for name in formats:
        yield name, podlaw("evaluate", "-f", file, "--rules", rules, "--strict", "-o", name)


@pytest.mark.long
@pytest.mark.slowest
def test_rejections_about_a_namespace(podlaw, tmp_path):
    rules, messages = generated(tmp_path, "namespace", ["apply"], "deny")
    for name, ran in outputs(podlaw, rules, FORMATS):
        assert said(ran.out) == messages, name
        assert ran.status == 1, name
    assert said(str(api.evaluate_manifests(OBJECTS, rules=rules))) == messages
    assert {effect.points for _, effect in locate_house_rules(Policy.load(rules))} == {("files", "service", "audit")}


@pytest.mark.long
@pytest.mark.parametrize(("part", "effect"), [("", "warn"), ("namespace", "warn"), ("namespace", "deny")])
@pytest.mark.slowest
def test_all_stages(podlaw, policy, tmp_path, part, effect):
    stages = (policy.parts[part] if part else policy).outline.policy.stages
    stages = [stage for stage in stages if not stage.for_questions and not stage.internal_to]
    names = [stage.name for stage in stages if stage.code or effect == "warn"]
    rules, messages = generated(tmp_path, part, names, effect)
    for name, ran in outputs(podlaw, rules, FORMATS):
        assert said(ran.out) == messages, name
        assert ran.status == 1, name
    assert said(str(api.evaluate_manifests(OBJECTS, rules=rules))) == messages
    assert said(podlaw("audit", "-f", tmp_path / "all.yaml", "--rules", rules, "-o", "jsonl").out) == messages


@pytest.mark.long
@pytest.mark.parametrize("output", ["text", "json"])
@pytest.mark.slowest
def test_all_stages_of_a_node(podlaw, policy, tmp_path, output):
    stages = policy.parts["node"].outline.policy.stages
    names = [stage.name for stage in stages if stage.name not in ON_REQUEST and not stage.internal_to]
    rules, messages = generated(tmp_path, "node", names, "warn")
    placement = "ruleset: own\nversion: 1.0.0\nstage: placement\nrules: [{name: a, warn: SAIDplacementX}]"
    write(rules, {"placement.yaml": placement})
    folder = ROOT / "examples/node-state"
    files = "--node", folder / "node.yaml", "--summary", folder / "summary.json", "--pods", folder / "pod-a.yaml"
    assert said(podlaw("node", *files, "--rules", rules, "-o", output).out) == {*messages, "SAIDplacementX"}


def test_a_stage_whose_findings_nothing_shows_is_an_error(tmp_path, policy):
    stage = policy.parts["fixes"].outline.policy.stages[0].name
    rules = f"ruleset: own\nversion: 1.0.0\nstage: {stage}\nrules: [{{name: a, warn: lost}}]"
    tree = Policy.load(write(tmp_path / "house", {"policy.yaml": POLICY, "a.yaml": rules})).rules.tree
    assert [problem.message for problem in unreported_rules(tree)] == [f"nothing shows the findings of stage `{stage}`"]
    assert not list(unreported_rules(policy.rules.tree))


def test_rule_names_in_any_script(tmp_path):
    names = {
        "лимит памяти": "лимит-памяти",
        "メモリ制限": "メモリ制限",
        "सीमा": "सीमा",
        "лимит cpu": "лимит-cpu",
        "запрос cpu": "запрос-cpu",
        "CPU": "cpu",
        "Größe": "gr-e",
        "a > b": "a-b",
        "a < b": "a-b",
    }
    policy = load(tmp_path, "rules:\n" + "".join(f"- {{name: {name}, warn: it}}\n" for name in names))
    findings = policy.evaluate(Request({"thing": thing()})).findings
    assert [finding.name for finding in findings] == [f"one/{name}" for name in names.values()]
    assert [hint.message for hint in finding_hints(policy.rules.tree)] == [
        "hint: `a > b` and `a < b` both have the finding `one/a-b`"
    ]

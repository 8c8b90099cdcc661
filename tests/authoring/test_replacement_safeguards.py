"""A replacement that reads more than its original gets the safeguards of a house rule."""

import json
import logging

import pytest

from podlaw.authoring.hints.enforcement_points import enforcement_lines
from podlaw.authoring.hints.status_reads import status_hints
from podlaw.engine import Policy, Request
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.server import reloader
from podlaw.server.policy_versions import Version, contents_of
from tests import builders
from tests.authoring.range_selector import MANIFEST
from tests.rule_folders import write

pytestmark = pytest.mark.long

SELECTOR = "appliesTo", "{range: LimitRange, pod: Pod}"
ON_RESIZE = 'appliesTo(range, pod) and (operation = "CREATE" or oldPod.labels["legacy"] is absent)'
IS_HIGH = "(pod.priority otherwise 0) >= 1000"
HIGH = {"metadata": {"name": "high"}, "value": 1000}


def replacing(parent, name, given, body, file="rules.yaml"):
    text = f"ruleset: other\nversion: 1.0.0\nreplace:\n  {name}:\n    given: {given}\n    is: {json.dumps(body)}\n"
    if "isSmall" in body:
        text += 'define: {isSmall: {is: node.nodeName = "small"}}'
    return write(parent / "house", {"policy.yaml": MANIFEST, file: text})


def limit_range(**labels):
    limits = [{"type": "Container", "max": {"memory": "1Gi"}}]
    return {"metadata": {"name": "-".join(["bounds", *labels]), "labels": labels}, "spec": {"limits": limits}}


def outcome(policy, memory, spec, **inputs):
    pod = builders.within("", builders.pod(builders.container(limits={"memory": memory} if memory else {})))
    pod["spec"] |= spec
    return policy.evaluate(Request({"pod": pod, **inputs})).outcome


def test_needing_another_object_fails_the_check_and_is_a_warning_elsewhere(podlaw, tmp_path, monkeypatch):
    folder = replacing(tmp_path, *SELECTOR, ON_RESIZE)
    message = "house/rules.yaml:4:3: this replacement of `appliesTo` reads `oldPod`"
    checked = podlaw("rules", "check", folder)
    assert checked.status == 1
    assert message in checked.out
    assert "such as limit-range-injection/" in " ".join(checked.out.split())
    assert "read it only in a separate rule" in " ".join(checked.out.split())

    listed = podlaw("rules", "list", "--rules", folder)
    assert listed.status == 0
    assert f"warning: {message}" in listed.err

    events = {}
    monkeypatch.setattr(reloader, "log_event", lambda name, level, **fields: events.update({(name, level): fields}))
    reloader.log_rule_warnings([contents_of(folder, Version(rule_files(folder), Policy.load(folder)))], [])
    assert message in events["rules switched off", logging.WARNING]["message"]


@pytest.mark.slowest
@pytest.mark.parametrize(
    ("replacement", "needed"),
    [
        ((*SELECTOR, "isSmall"), "node"),
        ((*SELECTOR, 'persistentVolumeClaim.labels["tier"] is absent'), "persistentVolumeClaim"),
        # A ranking is about many Pods, and has no `pod`.
        (("activePods", "{}", "list of one for one in activePods where one.name != pod.name", "node/a.yaml"), "pod"),
        # The rules that use these have a Pod anyway.
        (("role", "{container: Container}", "role(container) + pod.name"), ""),
        (("oomScoreOfRequest", "{memory: int64}", "size(pod.containers)", "node/a.yaml"), ""),
    ],
)
def test_only_an_object_that_can_be_missing_counts(tmp_path, replacement, needed):
    problems = Policy.load(replacing(tmp_path, *replacement)).rules.disabling_replacements()
    assert [f"reads `{needed}`" in problem.message for problem in problems] == [True] * bool(needed), problems


@pytest.fixture(scope="module")
def by_priority(tmp_path_factory):
    body = f'appliesTo(range, pod) and (range.labels["high"] is absent or {IS_HIGH})'
    return Policy.load(replacing(tmp_path_factory.mktemp("selector"), *SELECTOR, body))


@pytest.mark.parametrize(
    ("memory", "inputs", "expected"),
    [
        ("2Gi", {"limitRanges": [limit_range(high="yes")]}, "not checked"),
        ("2Gi", {"limitRanges": [limit_range(high="yes")], "priorityClass": HIGH}, "rejected"),
        ("2Gi", {"limitRanges": [limit_range(high="yes")], "priorityClass": HIGH | {"value": 999}}, "admitted"),
        ("2Gi", {"limitRanges": [limit_range()]}, "rejected"),
        ("1Gi", {"limitRanges": [limit_range(high="yes")]}, "admitted"),
        ("", {"limitRanges": [limit_range()]}, "admitted"),
        ("", {"limitRanges": [limit_range(), limit_range(high="yes")]}, "not checked"),
        ("2Gi", {}, "admitted"),
    ],
)
def test_a_missing_class_matters_only_if_it_can_change_the_decision(by_priority, memory, inputs, expected):
    assert outcome(by_priority, memory, {"priorityClassName": "high"}, **inputs) == expected


def test_a_pod_that_names_no_class_needs_none(by_priority):
    assert outcome(by_priority, "2Gi", {}, limitRanges=[limit_range(high="yes")]) == "admitted"


@pytest.mark.slowest
@pytest.mark.parametrize(
    ("replacement", "memory", "expected"),
    [
        ((*SELECTOR, 'pod.overhead["memory"] is present'), "2Gi", "not checked"),
        (("totalRequests", "{pod: Pod}", "pod.totalRequests"), "1Gi", "admitted"),  # the original reads the overhead
        (("storageBudget", "{pod: Pod}", "pod.storageBudget * 2"), "1Gi", "admitted"),
    ],
)
def test_other_replacements_without_the_classes(tmp_path, replacement, memory, expected):
    policy = Policy.load(replacing(tmp_path, *replacement))
    classes = {"runtimeClassName": "kata", "priorityClassName": "high"}
    assert outcome(policy, memory, classes, limitRanges=[limit_range()]) == expected


def test_the_check_names_an_empty_status_and_a_needed_namespace(tmp_path, by_priority):
    policy = Policy.load(replacing(tmp_path, *SELECTOR, 'pod.phase = "Pending" or namespace.labels["a"] is present'))
    assert {hint.message for hint in status_hints(policy.rules.tree)} == {"hint: `pod.phase` is empty on creation"}
    assert "(a simulation; needs namespace)" in "".join(enforcement_lines(policy))
    assert policy.rules.disabling_replacements() == ()
    assert list(status_hints(by_priority.rules.tree)) == []

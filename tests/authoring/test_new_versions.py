"""An example or test that only a new version of Kubernetes fails gets advice. It fails `rules test` alone."""

import re
from xml.etree import ElementTree

import pytest

from podlaw.authoring.mutating.mutation import Mutation
from podlaw.authoring.testing.new_versions import find_last_passing
from podlaw.engine import Policy
from tests.authoring.outdated_folder import GIVEN, write, write_with_hole
from tests.rule_folders import edit
from tests.versions import HOUSE_MINORS

pytestmark = pytest.mark.long

PASSING = HOUSE_MINORS.index("1.38")


@pytest.mark.parametrize(("command", "label", "status"), [("check", "warning: ", 0), ("test", "", 1)])
def test_the_message_says_what_to_write(podlaw, tmp_path, command, label, status):
    ran = podlaw("rules", command, write(tmp_path))
    assert f"own.yaml:9:5: {label}on 1.38" in ran.out
    assert ran.status == status

    (advised,) = set(re.findall("write `(.*?)`", ran.out))
    followed = podlaw("rules", command, write(tmp_path, f"{advised}, "))
    assert "warning:" not in followed.out
    assert followed.status == 0


def test_such_a_test_fails(podlaw, tmp_path):
    ran = podlaw("rules", "test", write(tmp_path / "house"), "--junit", tmp_path / "report.xml")
    assert "tests.yaml:3: pod-level pages on 1.38" in ran.out
    assert f"{PASSING} passed, 1 failed; " in ran.out

    report = ElementTree.parse(tmp_path / "report.xml")  # noqa: S314 - our own file
    assert report.findall(".//skipped") == []
    for suite in report.getroot():
        failure = suite.find(".//failure")
        assert 'write `until: "1.38"`' in failure.get("message") + failure.text
    assert len(report.getroot()) == 2


@pytest.mark.parametrize("key", ["kubernetes", "since"])
def test_one_that_names_the_version_fails(podlaw, tmp_path, key):
    ran = podlaw("rules", "test", write(tmp_path, f'{key}: "1.38", '))
    assert "warning" not in ran.out
    assert ran.out.endswith(" failed; 1 example does not hold\n")
    assert "pod-level pages on 1.38" in ran.out
    assert ran.status == 1


def test_one_that_fails_on_an_earlier_version_too_fails(podlaw, tmp_path):
    rule_set = write_with_hole(tmp_path) / "own.yaml"
    rule_set.write_text(rule_set.read_text().replace("- name: pages\n", '- name: pages\n  until: "1.37"\n'))
    ran = podlaw("rules", "test", tmp_path)
    assert "tests.yaml:3: pod-level pages on 1.37, 1.38" in ran.out
    assert "warning" not in ran.out
    assert ran.status == 1


@pytest.mark.slowest
def test_it_kills_no_mutant_by_failing_anyway(tmp_path):
    mutation = Mutation(write(tmp_path))
    mutant = next(mutant for mutant in mutation.mutants if "1.38" in mutant.minors)
    assert mutation.by_example(mutant, mutation.policy) == ""
    assert mutation.by_test(mutation.policy) == ""


def test_a_hole_is_called_a_hole(podlaw, tmp_path):
    ran = podlaw("rules", "test", write_with_hole(tmp_path))
    hole = "rule `pages` has a hole: it rejects this object up to 1.37, but admits it on 1.38"
    assert f"own.yaml:9:5: {hole}" in ran.out
    assert f"tests.yaml:3: pod-level pages on 1.38: {hole}" in ran.out
    assert "until" not in ran.out
    assert ran.status == 1

    (advised,) = set(re.findall("`podlaw (.*?)`", ran.out))
    assert "limitRangerLimits" in podlaw(*advised.split()).out


def test_a_new_message_is_no_hole_and_neither_is_what_only_kubernetes_rejected(podlaw, tmp_path):
    rule_set = write(tmp_path, 'since: "1.37", ') / "own.yaml"
    edit(rule_set, 'pod.limitRangerLimits["hugepages-2Mi"]', "pod.resources")
    edit(rule_set, "wrong pages", "has {size(keys of pod.limitRangerLimits)}")
    edit(rule_set, "silent: true", "denies: [has 1]")
    at_the_bound = "container: {requests: {cpu: 100m}, limits: {cpu: 403m}}"
    ratio = "limitRange: {type: Container, maxLimitRequestRatio: {cpu: 4030m}}"
    edit(tmp_path / "tests.yaml", GIVEN, f"given: {{{at_the_bound}, {ratio}}}, ")
    edit(tmp_path / "tests.yaml", "allowed: true", "allowed: false")
    ran = podlaw("rules", "test", tmp_path)
    assert ran.out.count('write `until: "1.38"`') == 2
    assert "has a hole" not in ran.out


def test_a_folder_with_a_rule_for_the_version_fails(podlaw, tmp_path):
    rule_set = write(tmp_path, 'since: "1.37", ') / "own.yaml"
    edit(
        rule_set,
        "rules:\n",
        'define: {isOn: {versions: [{until: "1.38", is: 1 = 1}, {since: "1.38", is: 2 = 2}]}}\nrules:\n',
    )
    edit(rule_set, "is present", "is present and isOn")
    ran = podlaw("rules", "test", tmp_path)
    assert ran.out.endswith("1 passed, 1 failed; 1 example does not hold\n")
    assert ran.status == 1


@pytest.mark.parametrize(
    ("keys", "last_passing"),
    [
        ('kubernetes: "1.38", given: {}', ""),
        ('until: "1.38", given: {}', ""),
        ('until: "1.37", given: {}', "1.37"),
        ('until: "1.99", given: {}', "1.37"),
        ('given: {pod.metadata.labels: {kubernetes: "1.38"}}', "1.37"),
    ],
)
def test_any_file_can_name_the_version(tmp_path, keys, last_passing):
    other_tests = write(tmp_path) / "more.yaml"
    other_tests.write_text(f"tests: more\ncases: [{{name: other, {keys}, expect: {{allowed: true}}}}]\n")
    policy = Policy.load(tmp_path)
    for part in policy, policy.parts["node"]:
        assert find_last_passing(part, "1.38", HOUSE_MINORS) == last_passing

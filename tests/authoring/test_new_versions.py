"""An example or test that only a new version of Kubernetes fails gets a warning, and breaks no folder."""

import re
from xml.etree import ElementTree

import pytest

from podlaw.authoring.mutation import Mutation
from tests.authoring.outdated_folder import write
from tests.versions import HOUSE_MINORS

pytestmark = pytest.mark.long

PASSING = HOUSE_MINORS.index("1.38")


@pytest.mark.parametrize("command", ["check", "test"])
def test_the_warning_says_what_to_write(podlaw, tmp_path, command):
    ran = podlaw("rules", command, write(tmp_path))
    assert "own.yaml:10:5: warning: on 1.38" in ran.out
    assert ran.status == 0

    (advised,) = set(re.findall("write `(.*?)`", ran.out))
    followed = podlaw("rules", command, write(tmp_path, f"{advised}, "))
    assert "warning" not in followed.out
    assert followed.status == 0


def test_such_a_test_has_neither_passed_nor_failed(podlaw, tmp_path):
    ran = podlaw("rules", "test", write(tmp_path / "house"), "--junit", tmp_path / "report.xml")
    assert "tests.yaml:3: warning: partly limited on 1.38" in ran.out
    assert f"{PASSING} passed, 0 failed, " in ran.out

    report = ElementTree.parse(tmp_path / "report.xml")  # noqa: S314 - our own file
    assert report.findall(".//failure") == []
    for suite in report.getroot():
        assert 'write `until: "1.38"`' in suite.find(".//skipped").get("message")
    assert len(report.getroot()) == 2


@pytest.mark.parametrize("key", ["kubernetes", "since"])
def test_one_that_names_the_version_fails(podlaw, tmp_path, key):
    ran = podlaw("rules", "test", write(tmp_path, f'{key}: "1.38", '))
    assert "warning" not in ran.out
    assert ran.out.endswith(" failed; 1 example does not hold\n")
    assert "partly limited on 1.38" in ran.out
    assert ran.status == 1


def test_one_that_fails_on_an_earlier_version_too_fails(podlaw, tmp_path):
    rule_set = write(tmp_path) / "own.yaml"
    rule_set.write_text(rule_set.read_text().replace("- name: large\n", '- name: large\n  until: "1.37"\n'))
    ran = podlaw("rules", "test", tmp_path)
    assert "tests.yaml:3: partly limited on 1.37, 1.38" in ran.out
    assert "warning" not in ran.out
    assert ran.status == 1


def test_it_kills_no_mutant_by_failing_anyway(tmp_path):
    mutation = Mutation(write(tmp_path))
    mutant = next(mutant for mutant in mutation.mutants if "1.38" in mutant.minors)
    assert mutation.by_example(mutant, mutation.policy) == ""
    assert mutation.by_test(mutation.policy) == ""

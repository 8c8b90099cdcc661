"""``podlaw rules check --strict``."""

import shutil
import tarfile

import pytest

from tests.places import ROOT
from tests.rule_folders import edit, write

MANIFEST = "policy: mine\nversion: 1.0.0\nextends: kubernetes-resources\n"
RULE = """\
ruleset: memory
version: 1.0.0
stage: warnings
rules:
- name: large
  for each: {container: pod.allContainers}
  when: container.resources.requests["memory"] > 512Mi
  warn: large
  examples: [{given: {container: {requests: {memory: 1Gi}}}, warns: [large]}]
"""
UNTRIED = RULE.replace("memory: 1Gi}}}, warns: [large]", "memory: 1Mi}}}, silent: true")
"""No example shows that this rule takes effect."""


def statuses(podlaw, folder):
    return podlaw("rules", "check", folder).status, podlaw("rules", "check", folder, "--strict").status


def copy_of_release(folder, release, file):
    with tarfile.open(ROOT / "tests/released" / release / "rules.tar.xz") as archive:
        text = archive.extractfile(f"rules/{file}").read().decode()
    return write(folder, {"policy.yaml": MANIFEST, "copy.yaml": text})


@pytest.mark.parametrize(("rule", "expected"), [(RULE, (0, 0)), (UNTRIED, (0, 1))], ids=["no hint", "hint"])
def test_a_hint_fails(podlaw, tmp_path, rule, expected):
    write(tmp_path, {"policy.yaml": MANIFEST, "memory.yaml": rule})
    assert statuses(podlaw, tmp_path) == expected


def test_a_failed_check_records_no_version(podlaw, tmp_path):
    write(tmp_path, {"policy.yaml": MANIFEST, "memory.yaml": UNTRIED})
    assert podlaw("rules", "check", tmp_path, "--strict", "--lock").status == 1
    assert not (tmp_path / "policy.lock").exists()


@pytest.mark.long
def test_a_raised_version_of_a_copy_is_no_change_of_its_original(podlaw, tmp_path):
    podlaw("rules", "copy", "limit-range/maximum", tmp_path)
    edit(tmp_path / "limit-range.yaml", "when: max is present", 'when: max is present and resource != "x.example/y"')
    edit(tmp_path / "limit-range.yaml", "\nversion: 0.", "\nversion: 7.")
    assert statuses(podlaw, tmp_path) == (0, 0)


@pytest.mark.long
def test_a_fresh_copy_passes_before_and_after_an_edit(podlaw, tmp_path):
    podlaw("rules", "copy", "limit-range/maximum", tmp_path)
    assert statuses(podlaw, tmp_path) == (0, 0)
    edit(tmp_path / "limit-range.yaml", "when: max is present", 'when: max is present and resource != "x.example/y"')
    assert statuses(podlaw, tmp_path) == (0, 0)


@pytest.mark.long
@pytest.mark.parametrize("condition", ["max is present", 'max is present and resource != "x.example/y"'])
def test_a_copy_fails_if_its_original_has_changed(podlaw, tmp_path, condition):
    """Since 0.7.0, the rule has learned that Kubernetes 1.38 checks a resize only for what it changes."""
    copy_of_release(tmp_path, "b11175a", "limit-range/limit-range.yaml")
    edit(tmp_path / "copy.yaml", "when: max is present", f"when: {condition}")
    assert statuses(podlaw, tmp_path) == (0, 1)
    assert "limit-range/maximum" in podlaw("rules", "check", tmp_path).out.partition("the original has changed")[2]


@pytest.mark.long
def test_a_full_copy_of_the_rules_fails_if_podlaw_has_newer_ones(podlaw, tmp_path):
    shutil.copytree(ROOT / "rules", tmp_path / "rules")
    edit(tmp_path / "rules/limit-range/limit-range.yaml", "\nversion: 0.", "\nversion: 0.0.0 # 0.")
    ran = podlaw("rules", "check", tmp_path / "rules", "--strict")
    assert "podlaw has newer ones: limit-range" in ran.out
    assert ran.status == 1


@pytest.mark.long
@pytest.mark.parametrize(("resource", "expected"), [("pids", (0, 0)), ("pidz", (0, 1))], ids=["as copied", "misspelt"])
def test_a_text_of_the_original_rule_gets_no_hint(podlaw, tmp_path, resource, expected):
    podlaw("rules", "copy", "resource-requirements", tmp_path)
    edit(tmp_path / "resource-requirements.yaml", '= "pids"\n', f'in ["pids", "{resource}"]\n')
    assert statuses(podlaw, tmp_path) == expected


@pytest.mark.long
def test_a_copy_gets_no_advice_to_differ_from_kubernetes(podlaw, tmp_path):
    """A default limit of a LimitRange can be below the request."""
    podlaw("rules", "copy", "limit-range-injection/default-limit", tmp_path)
    assert statuses(podlaw, tmp_path) == (0, 0)
    edit(tmp_path / "limit-range-injection.yaml", "] is present", '] is present and resource != "x.example/y"')
    assert statuses(podlaw, tmp_path) == (0, 0)

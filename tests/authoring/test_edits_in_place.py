"""An edit of `rules/` in a checkout does not pass for Kubernetes."""

import shutil
from dataclasses import replace

import pytest

from podlaw.engine import Policy
from podlaw.engine.shipped_record import is_untouched
from podlaw.engine.simulations import edits_in
from podlaw.engine.syntax.rule_files import RuleFile, rule_files
from tests.places import ROOT, RULES
from tests.rule_folders import edit

RANKING = "node/eviction/ranking.yaml"
_READERS = "engine.syntax.rule_files", "cli.rules_folder", "cli.options", "cli.folder_warnings", "cli.commands.check"


@pytest.fixture
def edited(tmp_path, monkeypatch):
    """The rules folder of the installation, with another eviction order."""
    folder = shutil.copytree(RULES, tmp_path / "rules").resolve()
    edit(folder / RANKING, "{highest: above,", "{lowest: above,")
    for module in reversed(_READERS):  # each is imported before the function that it imports is patched
        monkeypatch.setattr(f"podlaw.{module}.shipped_folder", lambda: folder)
    return folder


@pytest.mark.parametrize(
    ("path", "old", "new", "edits"),
    [
        ("pod/storage-budget.yaml", b"!= 0", b"> 0", {"storage-budget": True}),
        ("pod/storage-budget.yaml", b"about: The", b"# a comment\n    about: A", {}),
        ("warnings/overhead.yaml", b"- name: ", b"- name: an ", {"overhead": False}),
        ("policy.yaml", b"code: 403", b"code: 400", {"policy.yaml": True}),
    ],
)
def test_only_the_meaning_counts(path, old, new, edits):
    files = {file.path: file for file in rule_files(RULES).files}
    assert old in files[path].data
    files[path] = replace(files[path], data=files[path].data.replace(old, new))
    assert edits_in(files.values()) == edits


def test_added_and_removed_files_are_edits():
    added = RuleFile("a.yaml", "rules/a.yaml", b"{ruleset: a, version: 1.0.0, rules: [{name: a, deny: never}]}")
    kept = [file for file in rule_files(RULES).files if file.path != RANKING]
    assert edits_in([added, *kept]) == {"a": True, "ranking": True}


@pytest.mark.long
@pytest.mark.slowest
def test_commands_name_the_edit(podlaw, edited):
    assert not is_untouched(edited)
    assert podlaw("rules", "list").err.endswith(": ranking\n")
    assert Policy.load(ROOT / "examples/qos-by-memory").rules.simulations == ("qosClassOf", "ranking")


@pytest.mark.long
@pytest.mark.usefixtures("edited")
def test_check_leads_to_the_guide(podlaw, monkeypatch):
    for slow in ("problems_of", "hints_about"):
        monkeypatch.setattr(f"podlaw.cli.commands.check.{slow}", lambda _: [])
    ran = podlaw("rules", "check")
    assert (ran.status, "docs/change-a-rule.md" in ran.out) == (0, True)


@pytest.mark.long
def test_diff_needs_the_original(podlaw, edited):
    ran = podlaw("rules", "diff", "shipped", edited)
    assert (ran.status, ran.out, "git archive" in ran.err) == (2, "", True)


@pytest.mark.long
def test_diff_says_that_both_sides_are_one_folder(podlaw):
    ran = podlaw("rules", "diff", "shipped", RULES)
    assert (ran.status, "same folder" in ran.err) == (0, True)

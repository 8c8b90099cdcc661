"""An edit of `rules/` in a checkout does not pass for Kubernetes."""

import io
import json
import pickle
import shutil
from dataclasses import replace

import pytest

from podlaw.engine import Policy, PolicyError, Problem
from podlaw.engine.shipped_record import files_match_release
from podlaw.engine.simulations import edits_in
from podlaw.engine.syntax.rule_files import RuleFile, rule_files
from tests.builders import container, pod
from tests.cluster.fake_cluster import fake_cluster
from tests.places import ROOT, RULES
from tests.rule_folders import edit
from tests.webhook.conftest import DEFAULT, limit_range, namespace
from tests.webhook.real_cluster import deployment

RANKING = "node/eviction/ranking.yaml"
_READERS = "engine.syntax.rule_files", "cli.rules_folder", "cli.folder_warnings", "cli.commands.check"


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
    assert not files_match_release(rule_files(edited).files)
    assert podlaw("rules", "list").err.endswith(": ranking\n")
    assert Policy.load(ROOT / "examples/qos-by-memory").rules.simulations == ("qosClassOf", "ranking")


@pytest.mark.long
@pytest.mark.usefixtures("edited")
def test_check_leads_to_the_guide(podlaw, monkeypatch):
    for slow in ("problems_of", "hints_about"):
        monkeypatch.setattr(f"podlaw.cli.commands.check.{slow}", lambda *_: [])
    ran = podlaw("rules", "check")
    assert "docs/change-a-rule.md" in ran.out
    assert ran.status == 0


@pytest.mark.long
def test_diff_needs_the_original(podlaw, edited):
    ran = podlaw("rules", "diff", "shipped", edited)
    assert ran.out == ""
    assert "git archive" in ran.err
    assert ran.status == 2


@pytest.mark.long
def test_diff_says_that_both_sides_are_one_folder(podlaw):
    ran = podlaw("rules", "diff", "shipped", RULES)
    assert "same folder" in ran.err
    assert ran.status == 0


IN_ADMISSION = "limit-range/limit-range-injection.yaml", "item.default[", "item.defualt["
ON_A_NODE = RANKING, "{lowest: above,", "{lowest: abvoe,"
POD = "-f examples/limit-range.yaml examples/nothing-declared.yaml"


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize(
    ("typo", "command"),
    [
        (IN_ADMISSION, f"evaluate {POD}"),
        (IN_ADMISSION, f"explain {POD}"),
        (IN_ADMISSION, f"quota {POD}"),
        (IN_ADMISSION, f"upgrade --from 1.35 --to 1.37 {POD}"),
        (IN_ADMISSION, f"audit {POD}"),
        (IN_ADMISSION, "why -n shop"),
        (IN_ADMISSION, f"rules exceptions {POD}"),
        (IN_ADMISSION, f"cases record {POD}"),
        (IN_ADMISSION, "cases replay tests/cases/admission-handwritten.jsonl"),
        (IN_ADMISSION, "cases answer"),
        (ON_A_NODE, "evaluate -f examples/node-state"),
        (ON_A_NODE, "node --pods examples/tutorial/pods.yaml --summary examples/tutorial/low-memory.json"),
    ],
)
def test_a_typo_leads_to_its_line(podlaw, edited, monkeypatch, typo, command):
    path, right, wrong = typo
    edit(edited / path, right, wrong)
    line = (edited / path).read_text().partition(wrong)[0].count("\n") + 1
    case = json.dumps({"facets": ["admission"], "input": {"pod": pod(container())}})
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(case.encode())))

    with fake_cluster(edited.parent, namespace("shop"), limit_range("shop", DEFAULT), deployment("web")) as cluster:
        monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
        ran = podlaw(*command.split())
    assert f"{path}:{line}:" in ran.err
    assert ran.status == 2


def test_problems_reach_the_parent_of_a_worker_process():
    error = PolicyError([Problem("rules/a.yaml", 3, 1, "a typo")])
    assert pickle.loads(pickle.dumps(error)).problems == error.problems  # noqa: S301

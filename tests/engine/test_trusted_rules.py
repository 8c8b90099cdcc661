"""Shipped rules are checked when they are needed, and an error in them never gives a verdict."""

import shutil

import pytest

from podlaw.engine import Policy, PolicyError, Request
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.server.policy_versions import load_versions
from tests.places import ROOT

REQUEST = Request({"pod": {"metadata": {"name": "web"}, "spec": {"containers": []}}})


@pytest.fixture
def shipped(tmp_path, monkeypatch):
    folder = shutil.copytree(ROOT / "tests/language/base", tmp_path / "rules")
    monkeypatch.setattr("podlaw.engine.syntax.rule_files.shipped_folder", folder.resolve)
    return folder


def add_rule(folder, condition):
    with (folder / "policy.yaml").open("a", encoding="utf-8") as file:
        file.write("- {stage: more, about: More., code: 403, rulesets: [more]}\n")
    rule = f"{{name: wrong, when: '{condition}', deny: wrong}}"
    (folder / "more.yaml").write_text(f"ruleset: more\nversion: 1.0.0\nrules: [{rule}]\n", "utf-8")


def test_an_error_shows_when_the_rule_is_needed_and_in_every_full_check(shipped):
    add_rule(shipped, "pod.colour is empty")
    policy = Policy.load(shipped)
    copy = shutil.copytree(shipped, shipped.parent / "copy" / "rules")
    for use in (
        lambda: policy.evaluate(REQUEST),
        policy.rules.check_affected,
        lambda: Policy.from_files(rule_files(shipped)),
        lambda: Policy.load(copy),
    ):
        with pytest.raises(PolicyError, match="no field `colour`"):
            use()


def test_a_server_does_not_wait_until_an_edited_rule_is_needed(shipped):
    assert load_versions([shipped], [])
    add_rule(shipped, "pod.colour is empty")
    with pytest.raises(PolicyError, match="no field `colour`"):
        load_versions([shipped], [])


def test_a_syntax_error_shows_at_once(shipped):
    add_rule(shipped, "pod.name = (")
    with pytest.raises(PolicyError, match=r"more\.yaml"):
        Policy.load(shipped)

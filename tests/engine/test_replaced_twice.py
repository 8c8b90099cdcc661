"""Of two replacements of one rule only one can run, so within a folder they fail its check."""

import pytest

from podlaw.engine import Policy, Request
from tests.rule_folders import files, write


def extension(folder, extends, **highest_by_file):
    texts = {f"{name}.yaml": files("1.0.0", highest)["rules.yaml"] for name, highest in highest_by_file.items()}
    manifest = f"policy: {folder.name}\nversion: 1.0.0\nextends: {extends}\n"
    return write(folder, texts | {"policy.yaml": manifest})


@pytest.fixture(autouse=True)
def _base(tmp_path):
    write(tmp_path / "base", files("1.0.0", 10))


def test_the_check_names_both_files(podlaw, tmp_path):
    ran = podlaw("rules", "check", extension(tmp_path / "team", "../base", a=20, b=30))
    assert "`priority/high` is replaced twice, at team/a.yaml:1 and team/b.yaml:1" in ran.out
    assert ran.status == 1


def test_the_folder_still_answers_with_the_later_file(tmp_path):
    policy = Policy.load(extension(tmp_path / "team", "../base", a=20, b=30))
    assert policy.evaluate(Request({"pod": {"spec": {"priority": 25}}})).allowed


def test_a_folder_may_replace_the_replacement_of_another(podlaw, tmp_path):
    extension(tmp_path / "company", "../base", a=20, b=25)
    ran = podlaw("rules", "check", extension(tmp_path / "team", "../company", a=30))
    assert "replaced twice" not in ran.out
    assert ran.status == 0

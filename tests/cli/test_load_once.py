"""A command reads a rules folder once, and the next command reads it again."""

import pytest

from podlaw.engine import Policy
from podlaw.engine.syntax.rule_files import rule_files
from tests.rule_folders import edit, files, write


@pytest.mark.parametrize("command", ["rules check", "rules test", "rules list --rules"])
def test_a_command_loads_its_folder_once(podlaw, tmp_path, monkeypatch, command):
    folder, loaded = write(tmp_path / "house", files("1.0.0", 10)), []
    monkeypatch.setattr("podlaw.engine.policy.rule_files", lambda path: loaded.append(path) or rule_files(path))
    assert podlaw(*command.split(), folder).status == 0
    assert loaded == [folder]


def test_whatever_runs_after_a_command_sees_an_edit(podlaw, tmp_path):
    folder = write(tmp_path / "house", files("1.0.0", 10))
    assert "policy 1.0.0" in podlaw("rules", "check", folder).out
    edit(folder / "policy.yaml", "1.0.0", "1.1.0")
    assert "policy 1.1.0" in podlaw("rules", "check", folder).out
    assert Policy.load(folder).version == "1.1.0"

"""Helm and Kustomize read untrusted files, so they get few of the user's environment variables."""

import shutil
from threading import Event

import pytest

from podlaw.repositories.inputs.programs import Runner


@pytest.mark.parametrize(
    ("name", "is_inherited"),
    [("HOME", True), ("XDG_DATA_HOME", True), ("HOMEBREW_GITHUB_API_TOKEN", False), ("GITHUB_TOKEN", False)],
)
@pytest.mark.parametrize("allow_remote", [False, True])
def test_which_variables_a_program_gets(tmp_path, monkeypatch, name, is_inherited, allow_remote):
    monkeypatch.setenv(name, "example")
    printed = Runner(tmp_path, allow_remote, Event()).run([shutil.which("env")], "env failed")
    is_passed = f"{name}=example".encode() in printed.splitlines()
    assert is_passed == (is_inherited or allow_remote)

"""The commands that messages give to complete an installation."""

import shlex
import sys
import tomllib

import pytest
from packaging.requirements import Requirement

from podlaw import installation
from tests.places import ROOT

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
EXTRAS = PROJECT["optional-dependencies"]


def command(extra):
    return shlex.split(installation.missing_extra("this", extra).split("`")[1])


def packages(extra):
    for requirement in map(Requirement, EXTRAS[extra]):
        if requirement.name == "podlaw":
            for included in requirement.extras:
                yield from packages(included)
        elif not requirement.marker or requirement.marker.evaluate():
            requirement.marker = None
            yield requirement


@pytest.mark.parametrize("extra", sorted(EXTRAS.keys() - {"dev"}))
def test_the_packages_of_an_extra_are_named_instead_of_podlaw(extra):
    words = command(extra)
    assert words[:4] == [sys.executable, "-m", "pip", "install"]
    assert set(map(Requirement, words[4:])) == set(packages(extra))


def test_environments_without_pip(monkeypatch, tmp_path):
    monkeypatch.setitem(sys.modules, "pip", None)
    assert command("cluster")[:5] == ["uv", "pip", "install", "--python", sys.executable]
    (tmp_path / "pipx_metadata.json").touch()
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    assert command("cluster")[:4] == ["pipx", "runpip", tmp_path.name, "install"]


def test_the_repair_keeps_the_version_of_the_engine():
    assert installation.rebuild_command().split()[-1] in PROJECT["dependencies"]

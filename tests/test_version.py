"""The package, its changelog and its image have one version."""

import re
import tomllib

import pytest

from tests.places import ROOT

VERSION = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]["version"]


def test_the_changelog_begins_with_this_version():
    assert re.search(r"\n## (\S+)", (ROOT / "CHANGELOG.md").read_text("utf-8"))[1] == VERSION


@pytest.mark.parametrize(
    "path", ["Makefile", "docs/deploy.md", "deploy/service/kustomization.yaml", "deploy/webhook/kustomization.yaml"]
)
def test_the_image_has_this_version(path):
    assert set(re.findall(r"(?:podlaw:|newTag: )(\d+\.\d+\.\d+)", (ROOT / path).read_text("utf-8"))) == {VERSION}


def test_the_chart_has_this_version():
    chart = (ROOT / "deploy" / "chart" / "Chart.yaml").read_text("utf-8")
    assert re.findall(r"^(?:version|appVersion): (.+)", chart, re.MULTILINE) == [VERSION, VERSION]

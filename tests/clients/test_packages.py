"""The clients have the names and the version of the release."""

import re
import tomllib

import pytest

from podlaw.core.v1 import core_pb2
from podlaw.v1 import policy_pb2
from tests.places import ROOT

CLIENTS = ROOT / "clients"
VERSION = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]


@pytest.mark.parametrize(
    ("file", "pattern"),
    [
        ("python/pyproject.toml", r'^version = "(.*)"'),
        ("java/pom.xml", r"^  <version>(.*)<"),
        ("node/package.json", r'^  "version": "(.*)"'),
        ("node/package-lock.json", r'^  "version": "(.*)"'),
        ("go-webhook/go.mod", r"podlaw\.dev/client v(.*)"),
        ("README.md", r"podlaw\.dev/client@v(\S*)"),
        ("README.md", r"podlaw-client:([\d.]*)"),
    ],
)
def test_a_client_has_the_version_of_the_release(file, pattern):
    assert re.findall(pattern, (CLIENTS / file).read_text(), re.MULTILINE) == [VERSION]


@pytest.mark.parametrize(("module", "folder"), [(policy_pb2, "v1"), (core_pb2, "core/v1")])
def test_go_package_is_what_go_programs_import(module, folder):
    """Programs have imported these paths since the first release."""
    assert (CLIENTS / "go" / "go.mod").read_text().startswith("module podlaw.dev/client\n")
    assert module.DESCRIPTOR.GetOptions().go_package.partition(";")[0] == f"podlaw.dev/client/{folder}"
    assert list((CLIENTS / "go" / folder).glob("*.pb.go"))

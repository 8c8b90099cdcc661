"""The packages that the source imports are declared, even if another dependency would install them."""

import sys
import tomllib

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.places import ROOT
from tests.sources import FILES, imported

DISTRIBUTIONS = {
    "google.protobuf": "protobuf",
    "google.rpc": "googleapis-common-protos",
    "grpc": "grpcio",
    "grpc_health": "grpcio-health-checking",
    "grpc_reflection": "grpcio-reflection",
    "grpc_status": "grpcio-status",
    "protobuf": "protobuf-py",
    "re2": "google-re2",
    "yaml": "PyYAML",
}
"""By package, the distributions that have another name."""


def package_of(module):
    names = module.split(".")
    return ".".join(names[:2]) if names[0] == "google" else names[0]


@pytest.mark.long
def test_every_imported_package_is_declared():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    extras = [requirements for extra, requirements in project["optional-dependencies"].items() if extra != "dev"]
    declared = {
        canonicalize_name(Requirement(text).name) for group in (project["dependencies"], *extras) for text in group
    }

    packages = {package_of(module) for file in FILES for module in imported(file)}
    third_party = packages - sys.stdlib_module_names - {"podlaw", "recorder"}
    needed = {canonicalize_name(DISTRIBUTIONS.get(package, package)) for package in third_party}

    assert "msgspec" in needed
    assert needed - declared == set()

"""The wheel, and environments outside the checkout into which plain pip has installed podlaw."""

import os
import sys
from functools import cache
from itertools import product

import pytest

from tests.packaging.running import run
from tests.places import ROOT

PYTHONS = os.environ.get("PODLAW_PYTHONS", sys.executable).split(os.pathsep)


@pytest.fixture(scope="session")
def wheel(tmp_path_factory):
    """The wheel, built from the source distribution."""
    folder = tmp_path_factory.mktemp("dist")
    run(folder, sys.executable, "-m", "build", "--outdir", folder, ROOT)
    (file,) = folder.glob("*.whl")
    return file


@pytest.fixture(scope="session")
def install(wheel, tmp_path_factory):
    """Returns the folder with the programs of a new environment, one for each source and Python."""

    @cache
    def programs(source, python):
        folder = tmp_path_factory.mktemp("environment")
        run(folder, python, "-m", "venv", folder)
        package = wheel if source == "wheel" else f"git+{ROOT.as_uri()}"
        downloads = folder.parent / "pip"  # the user's cache could hold a build with the Makefile's flag
        run(folder, folder / "bin/pip", "install", "--cache-dir", downloads, "--no-compile", package)
        return folder / "bin"

    return programs


@pytest.fixture(scope="session", params=list(product(["wheel", "git"], PYTHONS)), ids=" ".join)
def installed(request, install):
    return install(*request.param)


@pytest.fixture(scope="session")
def first_installed(install):
    """For tests that take long, and that no other source or Python would change."""
    return install("wheel", PYTHONS[0])

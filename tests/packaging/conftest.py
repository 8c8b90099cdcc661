"""The wheel, and environments outside the checkout into which plain pip has installed podlaw."""

import shlex
from functools import cache
from itertools import product

import pytest

from tests.packaging.running import COMPILERS, PYTHONS, install_commands, released, run
from tests.places import ROOT


def pytest_runtest_setup(item):
    """In a shallow checkout, fail before any fixture can give it to pip."""
    if item.get_closest_marker("wheel"):
        run(ROOT, "bash", "scripts/require_history.sh")


@pytest.fixture(scope="session")
def wheel():
    """The wheel, which `make dist` has built from the source archive."""
    return released("podlaw-*.whl")


@pytest.fixture(scope="session")
def install(wheel, tmp_path_factory):
    """Returns the folder with the programs of a new environment, one for each source and Python."""

    @cache
    def programs(source, python):
        folder = tmp_path_factory.mktemp("environment")
        run(folder, python, "-m", "venv", folder)
        package = wheel if source == "wheel" else f"git+{ROOT.as_uri()}"
        (printed,) = (command for command in install_commands() if command.endswith(" pip install ."))
        command = f"{printed.removesuffix('.')} --no-cache-dir --no-compile {shlex.quote(str(package))}"
        run(folder, "sh", "-c", f". bin/activate && {command}", CC=COMPILERS[0])
        return folder / "bin"

    return programs


@pytest.fixture(scope="session", params=list(product(["wheel", "git"], PYTHONS)), ids=" ".join)
def installed(request, install):
    return install(*request.param)


@pytest.fixture(scope="session")
def first_installed(install):
    """For tests that take long, and that no other source or Python would change."""
    return install("wheel", PYTHONS[0])

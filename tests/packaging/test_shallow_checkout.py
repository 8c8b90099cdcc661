"""The tests of the wheel do not start in a shallow checkout. The checkouts here have nothing that could start pip."""

import shutil
import subprocess
import sys

import pytest

from tests.packaging.running import run
from tests.places import ROOT

pytestmark = [pytest.mark.long, pytest.mark.skipif(not shutil.which("git"), reason="needs git")]

COPIED = (
    "Makefile",
    "scripts/require_history.sh",
    "tests/__init__.py",
    "tests/places.py",
    "tests/packaging/conftest.py",
    "tests/packaging/running.py",
)
EMPTY_TEST = """
import pathlib, pytest

@pytest.fixture(scope="session")
def installation():
    pathlib.Path("installed").touch()

@pytest.mark.wheel
def test(installation):
    pass
"""
ADVICE = "git fetch --unshallow"


@pytest.fixture
def shallow(tmp_path):
    origin = tmp_path / "origin"
    for name in COPIED:
        (origin / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, origin / name)
    (origin / "tests/packaging/test_empty.py").write_text(EMPTY_TEST)

    git = "git", "-c", "user.name=test", "-c", "user.email=test@example.com"
    run(origin, *git, "init")
    run(origin, *git, "commit", "--allow-empty", "-m", "First")
    run(origin, *git, "add", ".")
    run(origin, *git, "commit", "-m", "Second")
    run(tmp_path, *git, "clone", "--depth=1", origin.as_uri(), "shallow")
    return tmp_path / "shallow"


def test_pytest_stops_until_the_history_is_there(shallow):
    command = sys.executable, "-m", "pytest", "-m", "wheel"
    assert ADVICE in run(shallow, *command, status=1, PYTEST_DISABLE_PLUGIN_AUTOLOAD="1", PYTEST_ADDOPTS="")
    assert not (shallow / "installed").exists()

    run(shallow, *ADVICE.split())
    assert "1 passed" in run(shallow, *command, PYTEST_DISABLE_PLUGIN_AUTOLOAD="1", PYTEST_ADDOPTS="")


@pytest.mark.parametrize("target", ["wheel", "test-install"])
def test_make_stops_before_it_installs_anything(shallow, target):
    command = "make", target
    ran = subprocess.run(command, cwd=shallow, capture_output=True, text=True, check=False)
    assert ran.returncode == 2
    assert ADVICE in ran.stderr

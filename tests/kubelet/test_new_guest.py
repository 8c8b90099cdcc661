"""The fixtures of this folder, with a stand-in for the guest."""

import sys

import pytest

from tests.packaging.running import run
from tests.places import ROOT

CONFTEST = """
from contextlib import nullcontext
from itertools import count
from unittest.mock import Mock

import tests.kubelet.conftest
from tests.kubelet.conftest import *

boots = count(1)
tests.kubelet.conftest.started = lambda folder: nullcontext(Mock(boot=next(boots), is_spoiled=False))
"""
TESTS = """
import pytest

@pytest.fixture(scope="class")
def prepared(guest):
    return guest.boot

@pytest.fixture(autouse=True)
def scenario(prepared, end):
    with open("boots", "a") as file:
        file.write(str(prepared))
    assert end != "setup"
    yield
    assert end != "teardown"

class TestAll:
    @pytest.mark.parametrize("end", ["good", "skip", "call", "good", "setup", "teardown", "good", "good"])
    def test(self, end):
        if end == "skip":
            pytest.skip()
        assert end != "call"
"""


@pytest.mark.long
def test_only_a_failure_gives_the_next_test_a_new_guest(tmp_path):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "test_all.py").write_text(TESTS)
    variables = {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTEST_ADDOPTS": "", "PYTHONPATH": ROOT, "TMPDIR": tmp_path}
    output = run(tmp_path, sys.executable, "-m", "pytest", status=1, **variables)
    assert (tmp_path / "boots").read_text() == "11122344", output
    assert len(list(tmp_path.glob("guest-*"))) == 3

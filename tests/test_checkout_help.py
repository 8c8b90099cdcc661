"""The Makefile and `.ci/run` say what they can do."""

import re
import subprocess

import pytest

from tests.places import ROOT


def output_of(*command):
    return subprocess.check_output(command, cwd=ROOT, text=True)


def test_make_help_lists_every_target():
    targets = re.findall(r"(?m)^([a-z-]+):", (ROOT / "Makefile").read_text("utf-8"))
    assert re.findall(r"(?m)^([a-z-]+)  +\w", output_of("make", "help")) == targets


@pytest.mark.parametrize("option", ["--help", "-h"])
def test_ci_prints_its_help_and_succeeds(option):
    assert output_of(".ci/run", option).startswith("Usage: .ci/run [STAGE ...]\n")

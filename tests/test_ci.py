"""`.ci/run`, with stages that take no time."""

import os
import re
import shutil
import subprocess

import pytest
import yaml

from tests.places import ROOT

STAGES = """
DEFAULT=(good) ALL=(bad good worse lacking)
run_stage() {
    case $1 in
    bad) false; true ;;
    worse) exit 3 ;;
    lacking) needs no-such-program; false ;;
    esac
}
"""


@pytest.fixture
def ci(tmp_path):
    """Returns the exit status, and the result of each stage in the table."""
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    with (tmp_path / ".ci/stages.sh").open("a") as file:
        file.write(STAGES)

    def run(*stages, **variables):
        command, environment = ["/bin/bash", tmp_path / ".ci/run", *stages], {"PATH": os.environ["PATH"]} | variables
        ran = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
        return ran.returncode, dict(re.findall(r"(?m)^(?!total)(\w+) +(\w+) +\d+:\d\d", ran.stdout))

    return run


def test_the_default_stages(ci):
    assert ci(CI="true") == (0, {"good": "passed"})


def test_later_stages_go_on_after_a_failure(ci):
    assert ci("all") == (1, {"bad": "FAILED", "good": "passed", "worse": "FAILED", "lacking": "skipped"})


def test_a_skipped_stage_fails_only_in_ci(ci):
    assert ci("lacking") == (0, {"lacking": "skipped"})
    assert ci("lacking", CI="true") == (1, {"lacking": "skipped"})


def test_nothing_runs_if_a_name_is_wrong(ci):
    assert ci("good", "goood") == (2, {})


def test_the_workflow_has_the_default_stages():
    workflow = yaml.safe_load((ROOT / ".github/workflows/ci.yml").read_bytes())
    stages = workflow["jobs"]["stage"]["strategy"]["matrix"]["stage"]
    assert f"DEFAULT=({' '.join(stages)})" in (ROOT / ".ci/stages.sh").read_text()

"""Every name, member, parameter and flag that a release offered is still there."""

import json
import re
import subprocess
import sys

import pytest
from _podlaw_renames import MODULES

from podlaw.cli.arguments import parser
from tests.places import ROOT
from tests.released.surface import RELEASE, accepts
from tests.serving import environment

FLAGS = json.loads((RELEASE / "surface.json").read_bytes())["flags"]
PROGRAM_OF_44580E0 = """
from pathlib import Path
from engine import *

policy = Policy.load(Path("rules"), watch=None)
assert "pod" in policy.inputs and "pod" in policy.reads("totals", "1.35") and "pod" in policy.inputs_of("totals")
assert "totals" in policy.questions and "history" in policy.memories
request = Request({"pod": {"metadata": {"name": "web"}, "spec": {"containers": []}}})
print(policy.evaluate(request, interrupted=lambda: False).violations[0].field)
try:
    policy.evaluate(request, interrupted=lambda: True)
except Interrupted:
    print("interrupted")
print(isinstance(next(report(policy, request.inputs, interrupted=None)), Answer), TestResult.__name__)
"""


def python(*arguments):
    command = [sys.executable, *arguments]
    ran = subprocess.run(command, cwd=ROOT, env=environment(), capture_output=True, text=True, timeout=120, check=False)
    assert ran.returncode == 0, ran.stderr
    return ran.stdout


def test_names_and_members_keep_their_parameters():
    assert python("-m", "tests.released.surface") == ""


def test_only_optional_parameters_may_be_added_and_only_at_the_end():
    assert accepts(lambda pod, node=None: (pod, node), ["pod"], {})
    assert not accepts(lambda pod, node: (pod, node), ["pod"], {})
    assert not accepts(lambda node=None, pod=None: (pod, node), ["pod"], {})


def test_the_name_of_a_moved_module_is_not_reused():
    paths = [f"*/podlaw/{module.replace('.', '/')}{end}" for module in MODULES for end in (".py", "/__init__.py")]
    assert [file for path in paths for file in ROOT.glob(path)] == []


@pytest.mark.parametrize("before", ["", "import analysis"], ids=["engine first", "another old name first"])
def test_a_program_of_44580e0_runs(before):
    assert python("-c", before + PROGRAM_OF_44580E0).split() == ["spec.containers", "interrupted", "True", "TestResult"]


def test_a_moved_module_can_be_imported_from_its_old_package():
    assert python("-c", "from cli.cases import looks; print(looks.__name__)").strip() == MODULES["cli.cases.looks"]


@pytest.mark.parametrize("command", FLAGS)
def test_commands_keep_their_flags(podlaw, command):
    shown = podlaw(*command.split(), "--help").out
    assert set(FLAGS[command]) <= set(re.findall(r"--?[\w-]+", shown))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("evaluate -f pod.yaml --output table", "evaluate -f pod.yaml --output text"),
        ("rules list -o table", "rules list -o text"),
        ("serve --most-seconds 7", "serve --max-seconds 7"),
        ("serve --evaluations=3", "serve --workers 3"),
    ],
)
def test_the_options_of_44580e0_are_aliases(old, new):
    parse = parser().parse_args
    assert parse(old.split()) == parse(new.split())

"""Every name, member, parameter and flag that a release offered is still there."""

import argparse
import json
import re
import subprocess
import sys
from collections import Counter

import pytest
from _podlaw_renames import MODULES, REGROUPED_PACKAGES

from podlaw.cli.arguments import parser
from tests.places import ROOT
from tests.released.surface import RELEASE, accepts
from tests.serving import environment

each_command = pytest.mark.parametrize(
    ("command", "flags"),
    [
        pytest.param(command, flags, id=f"{surface.parent.name} {command}")
        for surface in sorted(RELEASE.parent.glob("*/surface.json"))
        for command, flags in json.loads(surface.read_bytes())["flags"].items()
    ],
)
PROGRAM_OF_44580E0 = """
from pathlib import Path
from engine import *

policy = Policy.load(Path("rules"), watch=None)
assert "pod" in policy.inputs and "pod" in policy.reads("totals", "1.35") and "pod" in policy.inputs_of("totals")
assert "totals" in policy.questions and "history" in policy.memories
assert (policy.minor("v1.36.2"), policy.minor(asked="")) == ("1.36", "1.35")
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


@pytest.mark.long
@pytest.mark.parametrize("before", ["", "import analysis"], ids=["engine first", "another old name first"])
def test_a_program_of_44580e0_runs(before):
    assert python("-c", before + PROGRAM_OF_44580E0).split() == ["spec.containers", "interrupted", "True", "TestResult"]


def test_a_moved_module_can_be_imported_from_its_old_package():
    assert python("-c", "from cli.cases import looks; print(looks.__name__)").strip() == MODULES["cli.cases.looks"]


@pytest.mark.parametrize("package", sorted({module.rpartition(".")[0] for module in MODULES}))
@pytest.mark.long
def test_a_moved_module_keeps_its_name_under_podlaw(package):
    """Each package has its own process, because the first old name starts the finder for all."""
    moved = {old.rpartition(".")[2]: new for old, new in MODULES.items() if old.rpartition(".")[0] == package}
    program = "".join(f"from podlaw.{package} import {name}; print({name}.__name__)\n" for name in moved)
    assert python("-c", program).split() == list(moved.values())


@pytest.mark.parametrize("package", sorted(REGROUPED_PACKAGES))
def test_a_module_in_a_new_subpackage_keeps_its_name(package):
    modules = json.loads((RELEASE.parent / "1dffe8e/modules.json").read_bytes())[package]
    program = "".join(
        f"from podlaw.{package} import {name}; import podlaw.{package}.{name} as again; print({name}.__name__)\n"
        f"assert again is {name} is sys.modules[{name}.__name__]\n"
        for name in modules
    )
    assert [name.rpartition(".")[2] for name in python("-c", f"import sys\n{program}").split()] == modules


@pytest.mark.parametrize("package", sorted(REGROUPED_PACKAGES))
def test_the_name_of_a_regrouped_module_finds_only_one(package):
    (folder,) = ROOT.glob(f"*/podlaw/{package}")
    names = Counter(file.parent.name if file.stem == "__init__" else file.stem for file in folder.rglob("*.py"))
    assert [name for name, count in names.items() if count > 1] == []


@each_command
def test_commands_keep_their_flags(podlaw, command, flags):
    shown = podlaw(*command.split(), "--help").out
    assert set(flags) <= set(re.findall(r"--?[\w-]+", shown))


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


def command_parser(command):
    chosen = parser(only=command.split())
    for word in command.split():
        chosen = next(action for action in chosen._actions if action.nargs == argparse.PARSER).choices[word]  # noqa: SLF001
    return chosen


@each_command
def test_abbreviations_keep_their_meaning(command, flags, monkeypatch):
    """argparse takes every prefix that only one option has."""

    def reached(_parser, action, _values):
        if action.option_strings:
            raise LookupError(*action.option_strings)
        return argparse.SUPPRESS

    monkeypatch.setattr(argparse.ArgumentParser, "_get_values", reached)
    own = command_parser(command)
    for flag in flags:
        for prefix in (flag[:end] for end in range(3, len(flag))):
            if sum(other.startswith(prefix) for other in flags) == 1:
                assert prefix not in own._option_string_actions, "a new option has this name"  # noqa: SLF001
                with pytest.raises(LookupError) as raised:
                    own.parse_args([prefix, "1"])
                assert flag in raised.value.args


def test_only_options_are_expanded():
    parse = parser().parse_args
    assert parse(["evaluate", "-f", "a", "--allow", "--n=shop"]).namespace == "shop"
    assert str(parse(["check", "--", "--r"]).folder) == "--r"


@pytest.mark.long
def test_a_moved_constant_can_be_patched():
    program = """
from unittest.mock import patch
from analysis import fixes, fix_search
before = fixes.MAX_READ
with patch.object(fixes, "MAX_READ", 1):
    with patch("analysis.fixes.MAX_READ", 2):
        print(fix_search.MAX_READ)
    print(fix_search.MAX_READ)
print(fix_search.MAX_READ == fixes.MAX_READ == before)
"""
    assert python("-c", program).split() == ["2", "1", "True"]


@pytest.mark.long
def test_coverage_of_44580e0():
    program = """
from engine import Policy, Request
from engine.coverage import Watch
policy = Policy.load("tests/language/base", Watch())
before = policy.coverage().percent
policy.evaluate(Request({"pod": {"metadata": {"name": "a"}, "spec": {"containers": [{"name": "app"}]}}}))
print(before < policy.coverage().percent)
"""
    assert python("-c", program) == "True\n"


def test_the_json_keys_of_44580e0(podlaw, tmp_path):
    (tmp_path / "other.yaml").write_text("{apiVersion: v1, kind: Secret, metadata: {name: a}}", "utf-8")
    files = ROOT / "examples/ratio-nine.yaml", ROOT / "examples/limit-range.yaml", tmp_path / "other.yaml"
    data = json.loads(podlaw("evaluate", "-o", "json", "-f", *files).out)
    verdict = data["pods"][0]["verdict"]
    assert data["passedOver"] == {"Secret": 1}
    assert [violation["message"] for violation in verdict["violations"]] == [
        "cpu max limit to request ratio per Container is 4, but provided ratio is 9.000000"
    ]
    assert verdict["unreported"] == verdict["warnings"] == []


def test_a_junit_entry_with_its_place_as_text():
    program = """
from cli import junit
print(junit.text([junit.Tested("a", "s", "a.yaml:7:2", "wrong"), junit.Tested("b", "s", "b.yaml")]))
"""
    report = python("-c", program)
    assert 'file="a.yaml" line="7"><failure message="wrong"' in report
    assert 'file="b.yaml" />' in report

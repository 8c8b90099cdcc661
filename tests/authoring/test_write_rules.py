"""The guide to a first rule works as printed."""

import re
import shlex
import textwrap

import pytest
import yaml

from tests.authoring.guide_rules import LINKED
from tests.paths.houses import house
from tests.places import ROOT
from tests.rule_folders import write

PAGE = (ROOT / "docs" / "write-rules.md").read_text("utf-8")
COMMANDS = re.findall(r"^ {4}\$ podlaw (.+)\n((?: {4}.*\n)+)", PAGE, re.MULTILINE)
PARAMETERS, RULE, TESTS, *OTHER_RULES = re.findall("```yaml\n(.*?)```", PAGE, re.DOTALL)


def run_as_printed(podlaw, command, output):
    ran = podlaw(*shlex.split(command))
    for part in textwrap.dedent(output).split("...\n"):
        assert part in ran.out
    return ran.status


def set_parameters(file):
    content = yaml.safe_load(file.read_bytes())
    content["tables"]["parameters"] |= yaml.safe_load(PARAMETERS)
    file.write_text(yaml.safe_dump(content, sort_keys=False))


@pytest.mark.long
def test_the_steps_work(podlaw, tmp_path, monkeypatch):
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    monkeypatch.chdir(tmp_path)
    init, *steps = COMMANDS
    assert run_as_printed(podlaw, *init) == 0

    folder = write(tmp_path / "my-rules", {"memory.yaml": RULE, "tests.yaml": TESTS})
    set_parameters(folder / "parameters.yaml")
    assert [run_as_printed(podlaw, *step) for step in steps] == [1, 0, 1, 0]

    write(folder, {f"other-{number}.yaml": text for number, text in enumerate([*OTHER_RULES, *LINKED])})
    ran = podlaw("rules", "check", folder)
    assert "hint" not in ran.out
    assert ran.status == 0, ran.out


@pytest.mark.long
def test_each_condition_of_the_table_holds_in_its_example(podlaw, tmp_path):
    rows = re.findall(r"(?m)^\| (.+?) \| (?:`(\{.+\})` \| )?`(.+)` \| `(\{.+\})` \|$", PAGE)
    assert len(rows) > 5
    rules = [
        {
            "name": name,
            **({"for each": yaml.safe_load(loop)} if loop else {}),
            "when": when,
            "deny": "wrong",
            "examples": [{"given": yaml.safe_load(given), "denies": ["wrong"]}],
        }
        for name, loop, when, given in rows
    ]
    ran = podlaw("rules", "check", house(tmp_path, *rules))
    assert "all are sound" in ran.out
    assert "second violation" not in ran.out + ran.err


def test_a_rule_about_any_container_gets_a_hint(podlaw, tmp_path):
    when = 'any c in pod.everyContainer where not startsWith(c.image, "corp.example/")'
    examples = [{"given": {"container": {}}, "denies": ["wrong"]}]
    ran = podlaw("rules", "check", house(tmp_path, {"name": "a", "when": when, "deny": "wrong", "examples": examples}))
    assert "an update can add a second violation" in ran.out + ran.err
    assert "for each: {c: pod.everyContainer}" in ran.out + ran.err


def test_every_starter_rule_is_listed():
    names = {file.stem for file in (ROOT / "tools/podlaw/cli/starter").glob("*.yaml")} - {"policy", "parameters"}
    first_cells = re.findall(r"(?m)^\|(.*?)\|", PAGE.partition("## Starter rules")[2])
    assert set(re.findall("`(.*?)`", "".join(first_cells))) == names

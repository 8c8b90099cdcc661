"""Further examples in ``NAME.examples.yaml`` count like those in a rule, and none is lost in silence."""

import json

import pytest
import yaml
from jsonschema import Draft7Validator
from referencing import Registry

from podlaw.authoring.checks import check
from podlaw.authoring.diff.rule_changes import rule_changes
from podlaw.authoring.diff.search_space import build_search_space
from podlaw.authoring.diff.seeds import list_seeds
from podlaw.authoring.editing.open_folder import OpenFolder
from podlaw.authoring.editing.suggestions import suggestions
from podlaw.authoring.mutating.mutation import Mutation
from podlaw.authoring.testing.example_files import all_examples
from podlaw.engine import Policy, PolicyError
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.engine.version_lock import versions_of
from tests.config_map import mount
from tests.places import RULES
from tests.rule_folders import write

FOLDER = {
    "policy.yaml": """policy: small
version: 1.0.0
kubernetes: ["1.35"]
operations: [CREATE]
stages: [{stage: only, rulesets: [sizes]}]
""",
    "facts.yaml": """facts: 1
inputs: {box: {type: Box, about: A box.}}
kinds: {Box: {about: A box., fields: {width: {type: int64, path: width, about: Its width.}}}}
""",
    "sizes.yaml": """ruleset: sizes
version: 1.0.0
rules:
- name: wide
  when: box.width > 5
  warn: wide
  examples: [{given: {box: {width: 9}}, warns: [wide]}]
""",
}
NAME = "sizes.examples.yaml"
HOLDS = "examples of:\n  wide:\n  - {given: {box: {width: 5}}, silent: true}\n"
FAILS = HOLDS.replace("5", "6")


def problems(folder):
    try:
        return check(Policy.load(folder))
    except PolicyError as error:
        return list(error.problems)


@pytest.mark.long
def test_no_shipped_example_is_lost(policy):
    assert not rule_files(RULES).skipped
    tree = policy.rules.tree
    rules = [rule for part in (tree, *tree.parts.values()) for rule in part.rules()]
    files = (yaml.load(file.read_bytes(), yaml.CBaseLoader) for file in RULES.rglob("*.examples.yaml"))  # noqa: S506
    written = sum(len(examples) for file in files for examples in file["examples of"].values())
    assert sum(len(all_examples(tree, rule)) - len(rule.examples) for rule in rules) == written > 0


@pytest.mark.parametrize(
    ("name", "saved"),
    [
        pytest.param(NAME, str.encode, id="plain"),
        pytest.param("sizes.examples.yml", str.encode, id="yml"),
        pytest.param("sizes.examples.YAML", str.encode, id="upper case"),
        pytest.param(NAME, lambda text: text.replace("\n", "\r\n").encode("utf-8-sig"), id="BOM and CRLF"),
        pytest.param(NAME, lambda text: text.encode("utf-16"), id="UTF-16"),
        pytest.param(NAME, lambda text: f"---\n# a comment\n{text}".encode(), id="document marker"),
        pytest.param(NAME, lambda text: text.replace("examples of", '"examples of" ').encode(), id="quoted key"),
        pytest.param(
            NAME, lambda text: yaml.safe_dump(yaml.safe_load(text), default_flow_style=True).encode(), id="flow style"
        ),
    ],
)
def test_examples_run_however_the_file_is_saved(tmp_path, name, saved):
    folder = write(tmp_path / "small", FOLDER)
    for text, count in ((HOLDS, 0), (FAILS, 1)):
        (folder / name).write_bytes(saved(text))
        found = problems(folder)
        assert len(found) == count
        for problem in found:
            assert "should have no effect" in problem.message


def test_both_suffixes_count_also_in_a_config_map(tmp_path):
    files = FOLDER | {NAME: FAILS, "sizes.examples.yml": FAILS}
    files["sizes.yml"] = files.pop("sizes.yaml")
    assert [problem.line for problem in problems(mount(tmp_path / "small", files))] == [3, 3]


@pytest.mark.parametrize(
    ("name", "text", "line", "words"),
    [
        (NAME, HOLDS.replace("wide", "wid"), 2, "did you mean `wide`"),
        (NAME, HOLDS.replace("silent", "silnt"), 3, "`silent`"),
        (NAME, HOLDS.replace("examples of", "example of"), 1, "`examples of`"),
        ("sizes.examples.yml", HOLDS.replace("examples of", "example of"), 1, "`examples of`"),
        (NAME, HOLDS.replace("true}", "true]"), 3, "is missing"),
        (NAME, HOLDS + "  wide: []\n", 4, "twice"),
        ("size.examples.yaml", HOLDS, 2, "small/size.yaml has no rule `wide`"),
        ("sizes-examples.yaml", HOLDS, 1, "NAME.examples.yaml"),
    ],
    ids=lambda value: str(value)[-20:],
)
def test_a_mistake_is_reported_at_its_line_also_in_the_editor(tmp_path, name, text, line, words):
    folder = write(tmp_path / "small", FOLDER | {name: text})
    for found in (problems(folder), OpenFolder(folder).update({})):
        assert (f"small/{name}", line) in [(one.file, one.line) for one in found if words in str(one)], found


def test_a_rule_set_with_such_a_name_stays_one(tmp_path):
    files = dict(FOLDER)
    files[NAME] = files.pop("sizes.yaml") + "about: |\n  examples of: nothing\n"
    assert not problems(write(tmp_path / "small", files))


def test_they_change_no_digest_but_catch_mutants(tmp_path):
    def state(files):
        mutation = Mutation(write(tmp_path / "small", files))
        mutants = [mutant for mutant in mutation.mutants if not mutation.is_refused(mutant)]
        places = {mutation.by_example(mutant, mutation.changed(mutant)) for mutant in mutants}
        return places, (mutation.policy.digest, versions_of(mutation.policy, mutation.folder))

    (before, digests), (after, same) = state(FOLDER), state(FOLDER | {NAME: HOLDS})
    assert after - before == {f"small/{NAME}:3"}
    assert same == digests


def test_diff_starts_from_them(tmp_path):
    old = Policy.load(write(tmp_path / "old", FOLDER | {NAME: HOLDS.replace("5", "-77")}))
    new = Policy.load(write(tmp_path / "new", FOLDER | {"sizes.yaml": FOLDER["sizes.yaml"].replace(">", ">=")}))
    (change,) = rule_changes(old.rules.tree, new.rules.tree)
    seeds = list_seeds(build_search_space(old, new, change), "1.35")
    assert {"box": {"width": -77}} in [request.inputs for request in seeds]


@pytest.mark.parametrize(
    ("name", "text", "word"),
    [
        (NAME, "examples of:\n  w", "wide"),
        (NAME, "examples of:\n  wide:\n  - s", "silent"),
        (NAME, "examples of:\n  wide:\n  - given:\n      b", "box"),
        ("sizes.yaml", "ruleset: a\nreplace:\n  a:\n    given: {one: Box}\n    is: one.", "width"),
    ],
)
def test_the_editor_completes(tmp_path, name, text, word):
    folder, lines = OpenFolder(write(tmp_path / "small", FOLDER | {NAME: HOLDS})), text.split("\n")
    folder.update({})
    assert word in [
        one.word.name for one in suggestions(folder, f"small/{name}", lines, len(lines) - 1, len(lines[-1]))
    ]


def test_the_schema_for_editors_finds_the_one_that_it_refers_to(podlaw, tmp_path):
    podlaw("rules", "init", tmp_path, "--schemas")
    schemas = {file.name: json.loads(file.read_bytes()) for file in (tmp_path / ".schemas").iterdir()}
    registry = Registry().with_contents(schemas.items())
    validator = Draft7Validator(schemas["examples.schema.json"], registry=registry)
    assert validator.is_valid(yaml.safe_load(HOLDS))
    assert not validator.is_valid(yaml.safe_load(HOLDS.replace("silent", "silnt")))

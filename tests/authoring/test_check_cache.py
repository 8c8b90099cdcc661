"""What was checked before is checked again whenever its answer can have changed."""

import random

import pytest

from podlaw.authoring.checks import check
from podlaw.authoring.mutating.mutants import mutants
from podlaw.authoring.testing import example_runner
from podlaw.engine import PolicyError
from podlaw.engine.cache import Cache
from podlaw.engine.caching.keys import PolicyKeys
from podlaw.engine.inspection import policy_of
from podlaw.engine.policy import Policy as Loaded
from podlaw.engine.rules import Rules
from tests.language import small
from tests.repetition import search_except

FACTS = """
inputs:
  disk: {type: Disk, about: A disk.}
conclusions:
  state: {type: text, about: How full it is.}
notes:
  worn: {type: list of Worn, about: Disks that are worn.}
kinds:
  Disk:
    about: A disk.
    fields:
      size: {type: int64, path: size, about: Its size.}
      used: {type: int64, path: used, about: What is used of it.}
  Worn:
    about: A worn disk.
    fields:
      size: {type: int64, about: Its size.}
"""
FULL = """
define:
  isFull: {about: Whether nothing is left., given: {disk: Disk}, is: disk.used >= disk.size}
rules:
- name: worn
  when: disk.used > 100
  note: {worn: {size: disk.size}}
  examples:
  - {given: {disk: {size: 1, used: 1}}, silent: true}
- name: full
  when: isFull(disk)
  deny: the disk is full
  examples:
  - {given: {disk: {size: 5, used: 5}}, denies: [the disk is full]}
  - {given: {disk: {size: 5, used: 4}}, silent: true}
"""
STATE = """
rules:
- name: state
  first:
  - {when: worn is not empty, conclude: {state: '"worn"'}}
  - {conclude: {state: '"good"'}}
  examples:
  - {given: {disk: {size: 5, used: 4}}, concludes: {state: good}}
"""


@pytest.fixture
def evaluated(monkeypatch):
    """The examples that were evaluated, by rule and minor."""
    found = []
    original = example_runner.example_problems

    def noted(policy, fact_schema, source, example, minor):
        found.append((source.rule.name, minor))
        return original(policy, fact_schema, source, example, minor)

    monkeypatch.setattr(example_runner, "example_problems", noted)
    return found


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    (tmp_path / "rules").mkdir()
    return tmp_path / "rules"


def problems(folder, full=FULL, state=STATE, facts=FACTS):
    return small.messages(check(small.load(folder, facts, full, state)))


def test_equal_minors_and_unchanged_examples_are_evaluated_once(folder, evaluated):
    assert problems(folder) == []
    assert evaluated == [(name, "1.35") for name in ("worn", "full", "full", "state")]
    evaluated.clear()
    assert problems(folder, f"# a comment\n{FULL}") == []
    assert evaluated == []


CHANGES = {
    "rule": ("deny: the disk is full", "deny: it is full", {"full"}),
    "definition": ("disk.used >= disk.size", "disk.used > disk.size", {"full"}),
    "earlier rule": ("disk.used > 100", "disk.used > 3", {"worn", "state"}),
    "example": ("used: 4}}, silent", "used: 6}}, silent", {"full"}),
}


@pytest.mark.long
@pytest.mark.parametrize("change", CHANGES)
def test_a_change_is_noticed(folder, evaluated, change):
    old, new, again = CHANGES[change]
    assert problems(folder) == []
    for _ in range(2):
        evaluated.clear()
        found = problems(folder, FULL.replace(old, new))
        assert found
        for name in again - {"worn"}:
            assert f"rule `{name}`" in "".join(found)
        assert {name for name, _ in evaluated} <= again
    assert problems(folder) == []


def test_a_changed_fact_is_noticed(folder, evaluated):
    assert problems(folder) == []
    evaluated.clear()
    found = problems(folder, facts=FACTS.replace("path: used", "path: taken"))
    assert any("rule `full` should deny" in one for one in found), found
    assert {name for name, _ in evaluated} == {"worn", "full", "state"}


@pytest.mark.long
def test_a_mistake_is_told_until_it_is_mended(folder):
    assert problems(folder) == []
    for _ in range(2):
        with pytest.raises(PolicyError, match="sise"):
            problems(folder, FULL.replace("disk.size", "disk.sise"))
    assert problems(folder) == []


@pytest.mark.long
def test_damaged_entries_change_nothing(folder, tmp_path):
    wrong = FULL.replace("disk.used >= disk.size", "disk.used > disk.size")
    told = problems(folder, wrong)
    assert told
    assert problems(folder) == []
    for path in (tmp_path / "cache" / "podlaw").iterdir():
        path.write_bytes(path.read_bytes()[:-1] + b"?")
    assert problems(folder, wrong) == told
    assert problems(folder) == []


@pytest.fixture(scope="module")
def remembered(policy, tmp_path_factory):
    """Loads rules with a cache that knows the shipped ones."""
    cache = Cache(tmp_path_factory.mktemp("remembered"))

    def loaded(tree):
        return Loaded(tree.outline, Rules(lambda: tree, cache, PolicyKeys("rules", "", "")))

    assert check(loaded(policy.rules.tree)) == []
    return loaded


@pytest.mark.long
@pytest.mark.parametrize("number", search_except(range(3), [0]))
@pytest.mark.slowest
def test_changed_rules_are_told_as_by_a_check_of_everything(policy, remembered, number):
    """Mutants of the shipped rules: what is remembered of the rules hides no example that does not hold."""
    whole = policy.rules.tree
    dice = random.Random(7)  # noqa: S311 - the same mutants each time
    for mutant in dice.sample(mutants(whole), 30)[number::3]:
        tree = mutant.within(whole)
        try:
            expected = check(policy_of(tree))
        except PolicyError:
            continue
        assert check(remembered(tree)) == expected, mutant.key
        assert check(remembered(whole)) == []
        return
    pytest.fail("the checker rejects all of these mutants")

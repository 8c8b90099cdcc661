"""Unsaved text gets the problems of ``podlaw rules check``."""

import shutil

import pytest

from podlaw.authoring.editing.open_folder import OpenFolder, folder_of
from podlaw.engine import Policy, PolicyError
from podlaw.engine.syntax.rule_files import rule_files
from tests.editor.house import FILES, MISTAKES, marked
from tests.places import RULES


@pytest.mark.long
@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_mistake_shows_at_its_place(house, mistake):
    file, old, new, words = MISTAKES[mistake]
    text, line, column = marked(file, old, new)
    problems = house.update({house.path / file: text.encode()}) or house.unused()
    places = [(house.path_of(each.file), each.line - 1, each.column - 1) for each in problems if words in str(each)]
    assert (house.path / file, line, column) in places, problems


def problems_of_check(folder, unsaved):
    try:
        Policy.from_files(rule_files(folder, unsaved))
    except PolicyError as error:
        return list(error.problems)
    return []


@pytest.mark.long
@pytest.mark.slowest
def test_the_problems_are_those_of_check(house):
    for file, old, new, _ in MISTAKES.values():
        unsaved = {house.path / file: marked(file, old, new)[0].encode()}
        assert house.update(unsaved) == problems_of_check(house.path, unsaved)


def test_a_change_shows_in_the_files_that_it_breaks(house):
    assert house.update({}) == []
    renamed = {house.path / "sizes.yaml": FILES["sizes.yaml"].replace("isLarge", "isHuge").encode()}
    assert [(each.file, each.line) for each in house.update(renamed)] == [("house/memory.yaml", 17)]
    assert house.update({}) == []


def test_a_file_counts_before_it_is_saved(house):
    new = FILES["sizes.yaml"].replace("sizes", "more").replace("isLarge", "isSmall").replace("limits", "limit")
    [problem] = house.update({house.path / "more" / "new.yaml": new.encode()})
    assert (problem.file, problem.line) == ("house/more/new.yaml", 7)


def test_a_stage_that_cannot_reject_is_reported_in_the_file_that_rejects(house):
    rejecting = FILES["memory.yaml"].replace("houseRules", "warnings")
    warning = rejecting.replace("ruleset: memory", "ruleset: other").replace("deny:", "warn:")
    [problem] = house.update({house.path / "memory.yaml": rejecting.encode(), house.path / "z.yaml": warning.encode()})
    assert (problem.file, problem.line) == ("house/memory.yaml", 3)


@pytest.mark.long
@pytest.mark.slowest
def test_in_a_copy_of_all_rules_a_shared_definition_is_checked_in_the_subpolicies(tmp_path):
    folder = OpenFolder(shutil.copytree(RULES, tmp_path / "rules"))
    assert folder.update({}) == []
    place = folder.tree.definitions("1.35")["computedClass"].body.place
    path = folder.path_of(place.file)
    lines = path.read_text().split("\n")
    lines[place.line - 1] = (
        lines[place.line - 1][: place.column - 1] + "oops " + lines[place.line - 1][place.column - 1 :]
    )
    unsaved = {path: "\n".join(lines).encode()}
    assert folder.update(unsaved) == problems_of_check(folder.path, unsaved) != []


def test_the_folder_of_a_file(house, tmp_path):
    (tmp_path / "policy.yaml").write_text("apiVersion: kyverno.io/v1\nkind: ClusterPolicy\n")
    assert folder_of(tmp_path / "pod.yaml", {}) is None
    assert folder_of(house.path / "node" / "new.yaml", {}) == house.path
    assert folder_of(RULES / "node" / "eviction" / "ranking.yaml", {}) == RULES

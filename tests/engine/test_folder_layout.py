"""A rules folder means the same wherever it is kept, and however its files are saved."""

import pytest

from podlaw.engine import Policy, PolicyError, Request
from podlaw.engine.loading.parsed_files import parse_file
from podlaw.engine.syntax.rule_files import rule_files
from tests.config_map import mount
from tests.places import ROOT, RULES
from tests.rule_folders import files, write

HOUSE = ROOT / "examples" / "house"
FOREIGN = {
    ".github/workflows/ci.yaml": "name: CI\non: [push]\njobs: {}\n",
    ".gitlab-ci.yml": "tests: &job\n  script: [make]\n",
    "kustomization.yaml": "resources: [pods.yaml]\n",
    "kyverno/policy.yaml": "apiVersion: kyverno.io/v1\nkind: ClusterPolicy\n---\nkind: Pod\n",
    "chart/templates/all.yaml": '{{ include "all" . }}\n',
    "chart/values.yaml": "",
    "compose.yml": "version: '3'\nservices: {}\n",
    "podlaw.yaml": "rules: .\n",
}


def house_texts():
    return {str(path.relative_to(HOUSE)): path.read_text() for path in HOUSE.rglob("*.yaml")}


def test_a_config_map_volume(tmp_path):
    volume = mount(tmp_path / "house", house_texts() | {"more/old.yaml": "ruleset: old"})
    assert "more/old.yaml" in [file.path for file in rule_files(volume).files]
    assert rule_files(mount(volume, house_texts())) == rule_files(HOUSE)


def test_the_root_of_a_repository(tmp_path):
    loaded = rule_files(write(tmp_path / "house", house_texts() | FOREIGN))
    assert loaded.files == rule_files(HOUSE).files
    assert set(loaded.skipped) == set(FOREIGN)
    assert rule_files(RULES).skipped == ()


@pytest.mark.parametrize("text", ["", "rulset: a\n", "version: 1.0.0\nrules:\n- name: a\n", "<<<<<<< HEAD\n"])
def test_a_damaged_rule_file_is_not_skipped(tmp_path, text):
    with pytest.raises(PolicyError, match=r"damaged\.yml"):
        Policy.load(write(tmp_path, files("1.0.0", 5) | {"damaged.yml": text}))


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("catalog.yml", "about: the rules\nowner: x\n"),
        ("results.yml", "results: [1]\n"),
        ("list.yml", "- a\n- b\n"),
        ("story.yml", "story:\n  given: a user\n"),
        ("policy.yml", "policy: retain\n"),
        ("lint.yml", "engine: x\nrules:\n- name: a\n"),
    ],
)
def test_an_unrelated_yml_file_is_skipped(tmp_path, name, text):
    assert rule_files(write(tmp_path, files("1.0.0", 5) | {name: text})).skipped == (name,)


def test_linked_folders_are_read_once(tmp_path):
    house = write(tmp_path / "house", {"policy.yaml": "", "own/a.yaml": "ruleset: a"})
    write(tmp_path / "common", {"b.yaml": "ruleset: b"})
    links = {"alias": "own", "common": "../common", "twice": "../common", "up": "..", "gone": "../gone", "loop": "loop"}
    for name, target in links.items():
        (house / name).symlink_to(target)
    (tmp_path / "common/back").symlink_to(".")
    found = rule_files(house)
    assert [file.path for file in found.files] == ["common/b.yaml", "own/a.yaml", "policy.yaml"]
    assert found.unfollowed == ("gone", "loop", "up")


def test_a_dead_link_to_a_rule_file_is_an_error(tmp_path):
    (write(tmp_path, files("1.0.0", 5)) / "more.yaml").symlink_to("nowhere.yaml")
    with pytest.raises(PolicyError, match=r"more\.yaml.*cannot be read"):
        Policy.load(tmp_path)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_files_saved_on_windows(tmp_path, encoding):
    saved = rule_files(write(tmp_path / "house", house_texts() | FOREIGN, encoding, "\r\n"))
    assert saved.extends == "kubernetes-resources"
    assert [parse_file(file).digest for file in saved.files] == [
        parse_file(file).digest for file in rule_files(HOUSE).files
    ]


def test_the_short_suffix(tmp_path):
    write(tmp_path, {name.replace(".yaml", ".yml"): text for name, text in files("1.0.0", 5).items()})
    assert not Policy.load(tmp_path).evaluate(Request({"pod": {"spec": {"priority": 6}}})).allowed
    with pytest.raises(PolicyError, match="there is also"):
        Policy.load(write(tmp_path, files("1.0.0", 5)))

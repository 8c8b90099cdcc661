"""No command destroys a file, whether by a slip on the command line or on a full disk."""

import errno
import os
import re
from pathlib import Path

import pytest

from podlaw.server.decision_log import append
from tests.conformance.log_samples import decision
from tests.rule_folders import house

EXAMPLES = [
    {"given": {"container": {}, "pod.metadata.name": "x"}, "denies": ["no"]},
    {"given": {"container": {}}, "silent": True},
]
RULE = {"name": "rule", "when": 'pod.name = "x"', "deny": "no", "examples": EXAMPLES}
CASE = decision("1")


@pytest.fixture(autouse=True)
def in_empty_folder(podlaw, tmp_path, monkeypatch):  # noqa: ARG001 - that fixture changes the folder too
    monkeypatch.chdir(tmp_path)
    Path("b.jsonl").write_text(decision("2"))


@pytest.fixture
def fill_disk(monkeypatch):
    def sync(_):
        raise OSError(errno.ENOSPC, "No space left on device")

    return lambda: monkeypatch.setattr(os, "fsync", sync)


def with_other_owner(name, stat=Path.stat):
    """Return a `Path.stat` by which a file belongs to someone else; only root could really give it away."""

    def read_status(file, **options):
        status = stat(file, **options)
        return os.stat_result((*status[:4], status.st_uid + 1, *status[5:])) if file.name == name else status

    return read_status


@pytest.mark.parametrize("command", [("cases", "replay", "b.jsonl"), ("rules", "test", "shipped")])
@pytest.mark.parametrize(
    ("name", "text"),
    [("a.jsonl", CASE), ("a.test.yaml", "tests: []\n"), ("pom.xml", '<?xml version="1.0"?><project/>')],
)
def test_a_report_replaces_no_other_file(podlaw, command, name, text):
    Path(name).write_text(text)
    ran = podlaw(*command, "--junit", name)
    assert (ran.status, Path(name).read_text()) == (2, text)
    assert f"{name} is not a JUnit report" in ran.err


def test_a_report_replaces_an_earlier_one_through_a_link(podlaw):
    Path("report").symlink_to("earlier.xml")
    for _ in range(2):
        assert podlaw("cases", "replay", "b.jsonl", "--junit", "report").status == 0
    assert Path("report").is_symlink()
    assert Path("earlier.xml").read_text().count("<testcase") == 1


def test_a_report_can_go_to_a_device(podlaw):
    assert podlaw("cases", "replay", "b.jsonl", "--junit", os.devnull).status == 0
    assert Path(os.devnull).is_char_device()


def test_a_report_replaces_one_of_another_user(podlaw, monkeypatch):
    def refuse(*_):
        raise PermissionError(errno.EPERM, "Operation not permitted")

    Path("report.xml").write_text("<testsuites/>")
    monkeypatch.setattr(os, "chown", refuse)
    monkeypatch.setattr(Path, "stat", with_other_owner("report.xml"))
    assert podlaw("cases", "replay", "b.jsonl", "--junit", "report.xml").status == 0
    assert "<testcase" in Path("report.xml").read_text()


def test_a_report_survives_a_full_disk(podlaw, fill_disk):
    Path("report.xml").write_text("<testsuites/>")
    fill_disk()
    ran = podlaw("cases", "replay", "b.jsonl", "--junit", "report.xml")
    assert (ran.status, Path("report.xml").read_text()) == (2, "<testsuites/>")
    assert sorted(map(str, Path().iterdir())) == ["b.jsonl", "report.xml"]


def test_a_lock_survives_a_full_disk(podlaw, fill_disk, tmp_path):
    folder = house(tmp_path / "house", RULE)
    assert podlaw("rules", "check", folder, "--lock").status == 0
    lock = (folder / "policy.lock").read_bytes()
    assert (folder / "policy.lock").stat().st_mode == (folder / "policy.yaml").stat().st_mode

    policy = folder / "policy.yaml"
    policy.write_text(re.sub(r"(?m)^version: .*", "version: 9.0.0", policy.read_text()))
    fill_disk()
    ran = podlaw("rules", "check", folder, "--lock")

    assert (ran.status, (folder / "policy.lock").read_bytes()) == (2, lock)
    assert "No space left" in ran.err


def test_rotation_keeps_a_linked_log_on_its_volume():
    Path("volume").mkdir()
    Path("log.jsonl").symlink_to("volume/decisions.jsonl")
    for line in (b"1\n", b"2\n", b"3\n"):
        append(Path("log.jsonl"), line, max_bytes=4)
    assert {file.name: file.read_text() for file in Path("volume").iterdir()} == {
        "decisions.jsonl.1": "1\n2\n",
        "decisions.jsonl": "3\n",
    }

"""Without ``--locked``, a server warns about a folder that differs from its lock file, and serves it."""

import logging

import pytest

from podlaw.engine import Policy
from podlaw.server import contents
from podlaw.server.policy_versions import contents_of, load_versions
from tests.rule_folders import files, lock, write


@pytest.fixture
def folder(tmp_path):
    return lock(write(tmp_path, files("1.0.0", highest=100)))


def logged(folder, monkeypatch):
    events = []
    monkeypatch.setattr(contents, "log_event", lambda event, level, message: events.append((event, level, message)))
    (version,), problems = load_versions([folder], list)
    assert not problems
    assert version.policy.digest == Policy.load(folder).digest
    contents.log_losses([contents_of(folder, version)], [])
    return events


@pytest.mark.parametrize(
    ("edit", "cause"),
    [
        (files("1.0.0", highest=50), "rule set priority differs from the lock file"),
        ({"policy.lock": "{"}, "the lock file is damaged"),
    ],
)
def test_a_mismatch_is_a_warning(folder, monkeypatch, edit, cause):
    ((event, level, message),) = logged(write(folder, edit), monkeypatch)
    assert (event, level) == ("lock mismatch", logging.WARNING)
    assert cause in message


def test_an_unreadable_lock_does_not_stop_the_server(folder, monkeypatch):
    (folder / "policy.lock").unlink()
    (folder / "policy.lock").mkdir()
    ((_, _, message),) = logged(folder, monkeypatch)
    assert "the lock file cannot be read" in message


def test_a_matching_or_missing_lock_is_no_warning(folder, monkeypatch):
    assert logged(folder, monkeypatch) == []
    (folder / "policy.lock").unlink()
    assert logged(folder, monkeypatch) == []

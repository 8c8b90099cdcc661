"""Files that have been through a cluster or a chart. expected.json has the model-labelled answer to each command."""

import json

import pytest

from tests.places import ROOT

FOLDER = ROOT / "tests/situations/exports"
CASES = json.loads((FOLDER / "expected.json").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda case: " ".join(case["args"]))
def test_a_saved_file_gets_its_answer(podlaw, monkeypatch, case):
    monkeypatch.chdir(FOLDER / case["dir"])
    ran = podlaw(*case["args"])
    screen = " ".join((ran.out + ran.err).split())
    assert ran.status == case["exit"], case["why"]
    assert all(text in screen for text in case["contains"]), screen
    assert not any(text in screen for text in case["lacks"]), screen

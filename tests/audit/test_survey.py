"""An audit looks through its files first: it must find all LimitRanges, and the same in each run."""

import json
import os
import subprocess
import sys

import pytest

from podlaw.audit import files
from podlaw.audit.survey import survey
from tests.places import ROOT

PODS = [{"kind": "Pod", "metadata": {"name": f"web-{number}"}} for number in range(9)]
LIMIT_RANGES = [{"metadata": {"namespace": f"team-{number}"}, "kind": "LimitRange"} for number in range(9)]


@pytest.mark.parametrize("size", range(50, 200, 7))
@pytest.mark.parametrize("form", ["lines", "list", "one line"])
def test_limit_ranges_between_two_parts(tmp_path, monkeypatch, form, size):
    monkeypatch.setattr(files, "_PART", size)
    monkeypatch.setattr(files, "_TAIL", 200)
    objects = [one for pair in zip(PODS, LIMIT_RANGES, strict=True) for one in pair]
    value = {"apiVersion": "v1", "items": objects, "kind": "List"}
    text = "\n".join(map(json.dumps, objects if form == "lines" else [value]))
    file = tmp_path / "objects.json"
    file.write_text(json.dumps(value, indent=4) if form == "list" else text)
    found = survey([(str(file), "")])
    assert found.errors == []
    assert set(found.states[""].limit_ranges) == {f"team-{number}" for number in range(9)}


DECISION = (
    '{"id": "2026-01-01T00:00:00.000000Z/1", "input": {"resourceQuotas": [{"spec": {"hard": {}}}]}, "expect": {}}'
)
RESTART = '{"time": "2026-01-01T00:00:01Z", "level": "info", "event": "serving"}'


@pytest.mark.parametrize(
    ("later_lines", "is_error"),
    [
        pytest.param([RESTART, DECISION], False, id="cut off by a restart"),
        pytest.param([], False, id="cut off at the end"),
        pytest.param([DECISION], True, id="damaged before a decision"),
        pytest.param([json.dumps(PODS[0])], True, id="damaged before a Pod"),
    ],
)
def test_only_a_damaged_decision_may_hide_constraints(tmp_path, later_lines, is_error):
    file = tmp_path / "decisions.jsonl"
    file.write_text("\n".join([DECISION, DECISION[:-20], *later_lines]) + "\n")
    assert bool(survey([(str(file), "")]).states[""].missing_objects) == is_error


@pytest.mark.long
def test_each_run_finds_the_same(tmp_path):
    """An interrupted audit is recognised by what it asked."""
    file = tmp_path / "objects.jsonl"
    file.write_text("\n".join(map(json.dumps, LIMIT_RANGES)))
    code = f"from podlaw.audit.survey import survey; print(survey([({str(file)!r}, '')]))"
    first, second = (
        subprocess.check_output([sys.executable, "-c", code], cwd=ROOT, env={**os.environ, "PYTHONHASHSEED": seed})
        for seed in "12"
    )
    assert first == second

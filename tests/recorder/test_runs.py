"""Whole runs, with small programs in place of Kubernetes."""

import json
import sys
from contextlib import closing

import pytest

from recorder.differential import differences
from recorder.differential.__main__ import main
from recorder.differential.recorders import Recorder, RecorderError

PROGRAM = """#!{python}
import json, sys
for line in sys.stdin:
    case = json.loads(line)
    expect = {expect} if "qosClass" in case["facets"] else {{}}
    print(json.dumps({{"id": case["id"], "expect": expect}}), flush=True)
"""


def run(capsys, folder, expect, *options):
    """Run the comparison with a recorder that expects the same of every Pod."""
    recorder = folder / "recorder"
    recorder.write_text(PROGRAM.format(python=sys.executable, expect=expect))
    recorder.chmod(0o755)
    status = main(["--minors", "1.35", "--recorder", f"1.35={recorder}", "--processes", "1", *options])
    return status, capsys.readouterr().out


@pytest.mark.long
def test_a_run_without_differences(tmp_path, capsys):
    status, report = run(capsys, tmp_path, {}, "--count", "60")
    assert status == 0
    assert report.splitlines()[-1].startswith("60 requests, 0 differences, 0 out of scope (0.00 %), ")
    for line in report.splitlines():
        assert len(line) <= 80


@pytest.mark.long
def test_a_difference_is_reduced_and_written_as_a_case(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr(differences, "MAX_QUESTIONS", 300)
    file = tmp_path / "differences.jsonl"
    status, report = run(capsys, tmp_path, {"qosClass": "Best"}, "--count", "20", "--differences", str(file))
    assert status == 1
    assert "Difference 1: qosClass: another value" in report
    (case,) = map(json.loads, file.read_text().splitlines())
    assert case["expect"] == {"qosClass": "Best"}
    assert len(json.dumps(case["input"])) < 200


@pytest.mark.long
def test_a_run_ends_when_its_time_is_over(tmp_path, capsys):
    status, report = run(capsys, tmp_path, {}, "--seconds", "1e-9")
    assert status == 0
    assert report.splitlines()[-1].startswith("0 requests, ")


def test_a_recorder_that_ends_is_an_error():
    with closing(Recorder("false")) as recorder, pytest.raises(RecorderError, match="ended with status"):
        recorder.answers([b"{}"])


def test_a_recorder_that_cannot_be_started(tmp_path):
    with pytest.raises(RecorderError, match="missing: No such file"):
        Recorder(tmp_path / "missing")

"""What `cases record` writes, `cases replay` reads."""

import json

import pytest

from tests.builders import claim, container, pod

UNREADABLE = pod(container(limits={"memory": "512MB"}))


def record(podlaw, folder, option, content):
    (folder / "input.json").write_text(json.dumps(content))
    ran = podlaw("cases", "record", option, folder / "input.json")
    (folder / "cases.jsonl").write_text(ran.out)
    return ran


def test_facets_without_an_answer_are_left_out(podlaw, tmp_path):
    ran = record(podlaw, tmp_path, "-f", UNREADABLE)
    assert list(json.loads(ran.out)["expect"]) == ["admission", "outcome", "defaults"]
    assert podlaw("cases", "replay", tmp_path / "cases.jsonl").status == 0


def test_the_nulls_of_earlier_releases_are_skipped(podlaw, tmp_path):
    case = json.loads(record(podlaw, tmp_path, "-f", UNREADABLE).out)
    case["expect"] |= {"qosClass": None, "podRequests": None}
    (tmp_path / "cases.jsonl").write_text(json.dumps(case))
    assert "1 passed, 0 failed" in podlaw("cases", "replay", tmp_path / "cases.jsonl").out


def test_a_patch_version_is_recorded_as_its_minor(podlaw, tmp_path):
    request = {"kubernetes": "v1.35.4", "facets": ["qosClass"], "input": {"pod": pod()}}
    assert json.loads(record(podlaw, tmp_path, "--requests", request).out)["kubernetes"] == "1.35"


NO_CASES = {
    "no answer": ({"facets": ["qosClass"], "input": {"pod": UNREADABLE}}, "there is no answer to qosClass"),
    "not decoded": ({"facets": ["limitRangerInject"], "input": {"pod": UNREADABLE}}, "quantities must match"),
    "no Pod": ({"facets": ["limitRangerInject"], "input": {"persistentVolumeClaim": claim()}}, "needs a `pod`"),
    "no facet": ({"facets": [], "input": {"pod": pod()}}, "cannot be a case: expect"),
    "unknown input": ({"facets": ["qosClass"], "input": {"pod": pod(), "limitRange": []}}, "'limitRange'"),
    "long id": ({"id": "a" * 201, "facets": ["qosClass"], "input": {"pod": pod()}}, "cannot be a case: id"),
}


@pytest.mark.parametrize(("line", "error"), NO_CASES.values(), ids=NO_CASES)
def test_a_request_that_makes_no_valid_case_is_an_error(podlaw, tmp_path, line, error):
    ran = record(podlaw, tmp_path, "--requests", line)
    assert error in ran.err
    assert ran.out == ""
    assert ran.status == 2

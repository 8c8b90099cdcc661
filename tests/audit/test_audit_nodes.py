"""An audit of nodes says what is wrong with their Pods and statistics."""

import json

from podlaw.analysis.node_report import survey
from tests.server.on_node import DEFAULTS, pod, summary
from tests.slips.gaps import Gap, state


def test_duplicates_and_missing_figures_are_reported(podlaw, tmp_path):
    pods = [pod("a", {"uid": "uid-a"}, {"nodeName": "worker"})] * 2
    (tmp_path / "pods.json").write_text(json.dumps({"kind": "List", "items": pods}))
    (tmp_path / "worker.json").write_text(json.dumps(summary(a=1, gone=1)))
    printed = podlaw("audit", "-f", tmp_path / "pods.json", "--nodes", tmp_path / "worker.json", "-o", "jsonl").out
    texts = "listed", "they match no Pod", "no order for pids", "allocatableMemory.available", "pid.available"
    assert [printed.count(text) for text in texts] == [1, 1, 1, 1, 0], printed


def test_a_survey_keeps_what_the_handover_noticed(policy):
    pods = [pod("a"), pod("a"), pod("b", limits={"cpu": "lots"})]
    inputs = {"pod": pod("c", requests={"cpu": "4"}), "limitRanges": [DEFAULTS], "nodePods": pods}
    placed = survey(policy, inputs).after_admission
    assert {finding.stage for finding in (*placed.rejections, *placed.findings)} == {"validation", "placement"}
    assert [violation.field[:11] for violation in placed.violations] == ["nodePods[2]"]


def test_a_doubt_about_a_node_is_printed_without_failing(podlaw, tmp_path):
    node = Gap("rename", ("node", "status", "allocatable")).apply(state())
    (tmp_path / "pods.json").write_text(json.dumps({"kind": "List", "items": [node["node"], *node["pods"]]}))
    (tmp_path / "node-1.json").write_text(json.dumps(node["summary"]))
    result = podlaw("audit", "-f", tmp_path / "pods.json", "--nodes", tmp_path / "node-1.json", "--strict")
    assert result.out.count("allocatablex") == 1
    assert result.status == 0, result.out

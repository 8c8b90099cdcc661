"""With an assumed usage of local storage, the screen says once whether the Pod stays within its limits."""

import json

import pytest

from tests.builders import pod

POD = "examples/tutorial/potato-fixed.yaml"  # 20Gi for the Pod, of which container bar may use 6Gi
NODE = "examples/node-state/node.yaml"
CALM_SUMMARY = "{node: {memory: {availableBytes: 3Gi, workingSetBytes: 1Gi}, fs: {availableBytes: 90Gi, capacityBytes: 100Gi}}, pods: []}"  # noqa: E501
WITHIN = "the Pod is within its storage limits"
AT_RISK = "evicted with more than 6Gi in container bar"
EVICTED = "the kubelet evicts the Pod"


def words(ran):
    return " ".join(ran.out.split())


@pytest.mark.parametrize("more_files", [0, 1, 2], ids=["alone", "with a Node", "with a summary"])
@pytest.mark.parametrize(("usage", "answer"), [("6Gi", WITHIN), ("6145Mi", AT_RISK), ("21Gi", EVICTED)])
def test_the_answer_stands_once(podlaw, tmp_path, more_files, usage, answer):
    summary = tmp_path / "summary.yaml"
    summary.write_text(CALM_SUMMARY)
    files = [NODE, summary][:more_files]

    text = words(podlaw("evaluate", "-f", POD, *files, f"--assumed-usage=ephemeral-storage={usage}"))

    assert [sentence for sentence in (WITHIN, AT_RISK, EVICTED) if sentence in text] == [answer]
    assert text.count(answer) == 1
    assert "Node is missing" not in text


def test_an_assumed_usage_of_memory_still_needs_the_node(podlaw):
    text = words(podlaw("evaluate", "-f", POD, "--assumed-usage=memory=1Gi"))
    assert "Node is missing" in text
    assert text.count("not checked") == 1
    assert "local storage" not in text


def test_a_strict_run_fails_while_node_pressure_is_not_checked(podlaw):
    ran = podlaw("evaluate", "--strict", "-f", POD, "--assumed-usage=ephemeral-storage=1Gi")
    assert ran.status == 1
    assert f"Node pressure is not checked. With 1Gi of files, {WITHIN}" in words(ran)


def test_a_pod_without_limits_is_not_said_to_be_within_them(podlaw, tmp_path):
    file = tmp_path / "pod.json"
    file.write_text(json.dumps(pod()))
    text = words(podlaw("evaluate", "-f", file, "--assumed-usage=ephemeral-storage=50Gi"))
    assert "With 50Gi of files, no storage limit evicts the Pod" in text


def test_the_usage_plays_no_part_for_a_critical_pod(podlaw, tmp_path):
    file = tmp_path / "pod.json"
    file.write_text(json.dumps(pod(priorityClassName="system-node-critical")))
    text = words(podlaw("evaluate", "-f", file, "--assumed-usage=ephemeral-storage=50Gi"))
    assert "kubelet never evicts static and critical Pods" in text
    assert "50Gi" not in text


def test_the_help_does_not_tie_the_usage_to_the_rank(podlaw):
    assert "eviction rank" not in words(podlaw("evaluate", "--help"))

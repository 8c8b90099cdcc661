"""With an assumed usage of local storage, the screen says once whether the Pod stays within its limits."""

import pytest

POD = "examples/tutorial/potato-fixed.yaml"  # 20Gi for the Pod, of which container bar may use 6Gi
NODE = "examples/node-state/node.yaml"
CALM_SUMMARY = "{node: {memory: {availableBytes: 3Gi, workingSetBytes: 1Gi}, fs: {availableBytes: 90Gi, capacityBytes: 100Gi}}, pods: []}"  # noqa: E501
WITHIN = "exceeds no limit on local storage"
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
    assert "node pressure is not checked" in words(ran)

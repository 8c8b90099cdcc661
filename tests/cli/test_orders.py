"""``podlaw evaluate`` warns if the order of the LimitRanges decides; ``--orders`` shows the answer for each order."""

import json

from tests.places import ROOT

EXAMPLE = ROOT / "examples" / "orders"
LIMIT_RANGE = (
    "{apiVersion: v1, kind: LimitRange, metadata: {name: r%d}, spec: {limits: [{type: Container, max: {cpu: 1}}]}}"
)
POD = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: b}]}}"


def test_a_warning_if_the_order_decides(podlaw):
    text = " ".join(podlaw("evaluate", "-f", EXAMPLE).out.split())
    assert "Kubernetes applies the LimitRanges in random order, and rejects this in the order large, small" in text
    assert "small, large: admitted" not in text


def test_no_warning_if_it_does_not(podlaw, tmp_path):
    (tmp_path / "all.yaml").write_text("\n---\n".join([*(LIMIT_RANGE % number for number in range(3)), POD]))
    assert "order" not in podlaw("evaluate", "-f", tmp_path).out


def test_every_answer_on_request(podlaw):
    ran = podlaw("evaluate", "-f", EXAMPLE, "--orders")
    assert ran.status == 1
    text = " ".join(ran.out.split())
    assert "small, large: admitted, with spec.containers[0].resources.requests[memory] 256Mi" in text
    refused = "the memory limit of the pod is 1Gi, but LimitRange large allows at most 768Mi"
    assert f"large, small: rejected, because {refused}" in text


def test_a_single_order_is_no_news(podlaw):
    assert "orders of the LimitRanges" not in podlaw("evaluate", "-f", "examples/workloads", "--orders").out


def test_as_data(podlaw):
    data = json.loads(podlaw("evaluate", "-f", EXAMPLE, "--orders", "-o", "json").out)
    (pod,) = data["pods"]
    assert pod["order"] == ["small", "large"]
    assert pod["orders"]["tried"] == 2
    assert pod["orders"]["depends"] is True
    assert [one["allowed"] for one in pod["orders"]["outcomes"]] == [True, False]


def test_too_many_are_not_tried(podlaw, tmp_path):
    (tmp_path / "all.yaml").write_text("\n---\n".join([*(LIMIT_RANGE % number for number in range(6)), POD]))
    ran = podlaw("evaluate", "-f", tmp_path, "--orders")
    assert "Only the given order was tried: 6 LimitRanges have too many." in " ".join(ran.out.split())


def test_a_server_says_the_same(podlaw, server):
    there = podlaw("evaluate", "-f", EXAMPLE, "--orders", "--server", server.address)
    assert there == podlaw("evaluate", "-f", EXAMPLE, "--orders")

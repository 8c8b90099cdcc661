"""On a large node, the work grows with the number of Pods, and the answers are those that each Pod would get alone."""

import json

import pytest

from podlaw.manifests.units.subjects import Source
from podlaw.repositories.reading import read_sources
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.pipeline import answers
from podlaw.workloads.placing import known_nodes
from tests.builders import GI, MI, container, deployment, node, pod, summary, usage


def evaluated(policy, *objects):
    """Return the answers, and how many Pods of nodes were sent in all."""
    sent = []

    class CountingClient(LocalClient):
        def ask(self, request):
            sent.append(len(request.node.pods))
            return super().ask(request)

    documents = read_sources([Source("all.yaml", "\n---\n".join(map(json.dumps, objects)).encode())])
    return answers(documents, pb.EvaluateRequest(), CountingClient(policy)), sum(sent)


def crowd(count, cpu="900", sizes=1000):
    requests = [
        {"cpu": f"{100 + n % sizes}m", **({"memory": f"{1 + n % sizes}Mi"} if n % 2 else {})} for n in range(count)
    ]
    pods = [pod(container(requests=own), name=f"p{n}", nodeName="node-1") for n, own in enumerate(requests)]
    memory = {"availableBytes": 50 * MI, "workingSetBytes": 4 * GI}
    measured = summary(*(usage(f"p{n}", (n + 1) * MI) for n in range(count)), memory=memory)
    return *pods, node(allocatable={"cpu": cpu, "memory": "900Gi", "pods": "900"}), measured


@pytest.mark.parametrize("fits", ["YES", "NO", "UNKNOWN"])
def test_each_pod_is_sent_only_a_few_times(policy, monkeypatch, fits):
    monkeypatch.setattr(known_nodes, "MAX_SINGLY", 5)
    objects = crowd(30, cpu="1" if fits == "NO" else "900")
    if fits == "UNKNOWN":
        del objects[-2]["status"]["allocatable"]["pods"]
    found, sent = evaluated(policy, *objects)
    assert {answer.verdict.on_node.fit.fits for answer in found} == {pb.Decision.Value(f"DECISION_{fits}")}
    assert sent <= 5 * 30


@pytest.mark.parametrize("cpu", ["900", "1"], ids=["room", "overfull"])
def test_the_answers_are_those_of_single_requests(policy, monkeypatch, cpu):
    objects = crowd(12, cpu, sizes=4)
    singly, _ = evaluated(policy, *objects)
    monkeypatch.setattr(known_nodes, "MAX_SINGLY", 5)
    together, sent = evaluated(policy, *objects)
    assert sent < 12 * 12
    for one, other in zip(singly, together, strict=True):
        for finding in (*one.findings, *other.findings):
            if finding.stage == "fit":  # on a large node, only `fit.resources` has the amounts
                finding.ClearField("summary")
        assert sorted(map(str, one.findings)) == sorted(map(str, other.findings))
        for answer in (one, other):
            for name in ("usage_thresholds", "unknown", "findings"):
                answer.verdict.on_node.ClearField(name)
        assert one.verdict.on_node == other.verdict.on_node


@pytest.mark.parametrize(
    ("memory", "spec"),
    [
        pytest.param("3Gi", {"nodeName": "node-1"}, id="pinned"),
        pytest.param("5Gi", {"nodeName": "node-1"}, id="pinned and larger"),
        pytest.param("3Gi", {}, id="not pinned"),
    ],
)
def test_pinned_replicas_name_their_field(policy, memory, spec):
    (answer,), _ = evaluated(policy, deployment(container(requests={"memory": memory}), replicas=2, **spec), node())
    (warning,) = answer.warnings
    assert ("spec.nodeName" in warning.summary) == bool(spec), warning.summary


@pytest.mark.parametrize(("wanted", "sizes"), [("3000Mi", "2790Mi of 3814Mi"), ("3Gi", "2.7Gi of 3.7Gi")])
def test_the_sizes_of_a_node_have_the_unit_of_the_request(policy, wanted, sizes):
    neighbour = pod(container(requests={"memory": "1Gi"}), name="other", nodeName="node-1")
    small = node(allocatable={"memory": "3906252Ki", "pods": "9"})
    (_, answer), _ = evaluated(policy, neighbour, pod(container(requests={"memory": wanted})), small)
    assert answer.warnings[0].summary.endswith(f"it requests {wanted} memory, but the node has {sizes} free")


def test_a_pinned_pod_has_no_controller_to_repeat_it(policy):
    (answer,), _ = evaluated(policy, pod(container(requests={"memory": "5Gi"}), nodeName="node-1"), node())
    (warning,) = answer.warnings
    assert "spec.nodeName" not in warning.summary

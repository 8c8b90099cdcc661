"""What is commonly explained about QoS classes, as a gRPC client sees it."""

import pytest

from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, pod, usage
from tests.server.statements import evaluate, node, on_node, order, rejections, sent

BOTH = {"cpu": "1", "memory": "1Gi"}
A = pod(name="a")
B = pod(container(requests={"cpu": "500m", "memory": "256Mi"}), name="b")
C = pod(container(limits=BOTH), name="c")
TIERS = {"BestEffort": "kubepods/besteffort", "Burstable": "kubepods/burstable", "Guaranteed": "kubepods"}
SIGNAL = "memory.available"


@pytest.mark.parametrize(
    ("subject", "qos_class", "reason"),
    [
        (A, "BestEffort", "no container"),
        (B, "Burstable", "container app"),
        (C, "Guaranteed", "every container"),
        (pod(container(limits=BOTH), container("log")), "Burstable", "container log"),
        (pod(container(limits={"cpu": "0", "memory": "1Gi"})), "Burstable", "cpu"),
        (pod(container(limits={"ephemeral-storage": "1Gi"})), "BestEffort", "no container"),
        (pod(resources={"requests": BOTH, "limits": BOTH}), "Guaranteed", "pod-level"),
    ],
)
def test_the_class_has_a_reason_and_a_cgroup_tier(stub, subject, qos_class, reason):
    qos = on_node(stub, subject).qos
    assert (qos.qos_class, qos.cgroup_tier) == (qos_class, TIERS[qos_class])
    assert reason in qos.reason


def test_the_class_never_changes(stub):
    stored = sent(B | {"status": {"qosClass": "Burstable"}})
    resized = pod(container(requests=BOTH, limits=BOTH), name="b")
    verdict = evaluate(stub, resized, old_object=stored, operation=pb.OPERATION_UPDATE, subresource="resize").verdict
    assert "Pod QOS Class may not change as a result of resizing" in rejections(verdict)


@pytest.mark.parametrize(
    ("subject", "cpu", "memory", "fits"),
    [
        (A, "1m", "1Mi", True),
        (B, "500m", "256Mi", True),
        (B, "499m", "256Mi", False),
        (C, "1", "1Gi", True),
        (C, "1", "1023Mi", False),
        (pod(container(requests=BOTH, limits={"cpu": "64", "memory": "1Ti"})), "1", "1Gi", True),
    ],
)
def test_only_requests_decide_the_fit(stub, subject, cpu, memory, fits):
    fit = on_node(stub, subject, node(allocatable={"cpu": cpu, "memory": memory})).fit
    assert fit.fits == (pb.DECISION_YES if fits else pb.DECISION_NO)


@pytest.mark.parametrize(
    ("subject", "caps"),
    [
        pytest.param(A, ("no limit", "no limit"), id="BestEffort"),
        pytest.param(B, ("no limit", "no limit"), id="Burstable"),
        pytest.param(C, ("100000 100000", "1Gi"), id="Guaranteed"),
    ],
)
def test_caps_come_from_limits(stub, subject, caps):
    cgroup = on_node(stub, subject).containers[0].cgroup
    assert (cgroup.cpu_max, cgroup.memory_max) == caps
    assert cgroup.memory_limit_bytes == (GI if subject is C else 0)


@pytest.mark.parametrize(
    ("subject", "score"),
    [
        pytest.param(A, 1000, id="BestEffort"),
        pytest.param(B, 938, id="Burstable"),
        pytest.param(C, -997, id="Guaranteed"),
        pytest.param(pod(priorityClassName="system-node-critical"), -997, id="critical"),
        pytest.param(pod(container(requests={"memory": "4Gi"})), 3, id="requests all memory"),
        pytest.param(pod(container(requests={"cpu": "1"})), 999, id="requests only cpu"),
    ],
)
def test_oom_scores_on_a_node_of_4gi(stub, subject, score):
    assert on_node(stub, subject).containers[0].oom_score_adj == score


@pytest.mark.parametrize(
    ("mebibytes", "priorities", "expected"),
    [
        pytest.param((600, 400, 1024), (0, 0, 0), "abc", id="by the excess"),
        pytest.param((600, 900, 1024), (0, 0, 0), "bac", id="not by the class"),
        pytest.param((600, 400, 1024), (1, 0, 0), "bac", id="priority before the excess"),
        pytest.param((1, 257, 1024), (5, 9, 0), "abc", id="above the request before priority"),
        pytest.param((1, 100, 100), (9, 5, 0), "acb", id="within the request by priority"),
    ],
)
def test_the_eviction_order(stub, mebibytes, priorities, expected):
    pods = [each | {"spec": each["spec"] | {"priority": n}} for each, n in zip((A, B, C), priorities, strict=True)]
    statistics = [usage(name, amount * MI) for name, amount in zip("abc", mebibytes, strict=True)]
    assert order(stub, node(*statistics, pods=pods[::-1], signal=SIGNAL)) == list(expected)


def test_a_rank_has_its_reason(stub):
    (rank,) = on_node(stub, B, node(usage("a", 600 * MI), usage("b", 400 * MI), pods=[A], signal=SIGNAL)).ranks
    assert (rank.rank, rank.criterion, rank.request, rank.usage) == (2, "excess", 256 * MI, 400 * MI)
    assert "144Mi above its request" in rank.reason


def test_a_guaranteed_pod_goes_if_the_system_takes_the_memory(stub):
    measured = {"memory": {"availableBytes": MI, "workingSetBytes": 4 * GI - MI}}
    eviction = on_node(stub, C, node(usage("c", 900 * MI), measured=measured, fill_in=True)).eviction
    assert (eviction.evicted, eviction.check, eviction.signal) == (pb.DECISION_YES, "nodePressure", SIGNAL)


def test_the_kubelet_does_not_evict_to_make_room_for_a_higher_priority(stub):
    urgent = pod(container(requests={"cpu": "4"}), priority=1000)
    measured = {"memory": {"availableBytes": 3 * GI, "workingSetBytes": GI}}
    state = node(usage("b", 400 * MI), pods=[B], measured=measured, fill_in=True)
    response = evaluate(stub, urgent, node=state, facets=["nodeReport"])
    assert response.verdict.on_node.fit.fits == pb.DECISION_NO
    assert response.node_report.pods[0].eviction.first_cycle == pb.DECISION_NO

"""The usual examples about LimitRanges, QoS and storage get a definite answer from only the numbers that they need."""

import json
import re

import pytest

from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, claim, container, limit_range, pod, summary, usage
from tests.places import ROOT
from tests.server.statements import evaluate, sent
from tests.serving import DEADLINE

YES, NO = pb.DECISION_YES, pb.DECISION_NO
ADMITTED, REJECTED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED
DEFAULTS = limit_range(
    defaultRequest={"cpu": "120m", "memory": "384Mi"},
    default={"cpu": "300m", "memory": "512Mi"},
    min={"cpu": "50m", "memory": "64Mi"},
    max={"cpu": "1500m", "memory": "768Mi"},
    maxLimitRequestRatio={"cpu": "4"},
)
PODS = {
    "a": pod(name="a"),
    "b": pod(container(requests={"cpu": "500m", "memory": "256Mi"}), name="b"),
    "c": pod(container(limits={"cpu": "1", "memory": "1Gi"}), name="c"),
}
POTATO = pod(
    container("foo", requests={"ephemeral-storage": "14Gi"}),
    container("bar", limits={"ephemeral-storage": "6Gi"}),
    volumes=[
        {"name": "foo-data", "emptyDir": {"sizeLimit": "14Gi"}},
        {"name": "bar-data", "emptyDir": {"sizeLimit": "6Gi"}},
    ],
)
DISK = {"availableBytes": 50 * GI, "capacityBytes": 100 * GI}


def sized(capacity):
    return sent({"kind": "Node", "status": {"capacity": capacity}})


def on_node(stub, subject, **state):
    return evaluate(stub, subject, node=state, facets=["onNode"]).verdict.on_node


@pytest.mark.parametrize(
    ("resources", "limit_ranges", "outcome"),
    [
        pytest.param({}, [DEFAULTS], ADMITTED, id="defaults"),
        pytest.param({"limits": {"cpu": "600m", "memory": "700Mi"}}, [DEFAULTS], ADMITTED, id="own limits"),
        pytest.param({"requests": {"cpu": "350m"}}, [DEFAULTS], REJECTED, id="request above the default limit"),
        pytest.param(
            {"requests": {"cpu": "100m"}, "limits": {"cpu": "900m"}},
            [DEFAULTS],
            REJECTED,
            id="limit far above the request",
        ),
        pytest.param({"limits": {"memory": "1Gi"}}, [DEFAULTS], REJECTED, id="memory above the max"),
        pytest.param({}, [limit_range(max={"memory": "768Mi"})], ADMITTED, id="lone max"),
        pytest.param(
            {"limits": {"cpu": "2"}}, [limit_range(type="Pod", max={"cpu": "1"})], REJECTED, id="max of the Pod"
        ),
        pytest.param(
            {"limits": {"cpu": "1200m"}},
            [DEFAULTS, limit_range("other", max={"cpu": "1"})],
            REJECTED,
            id="second LimitRange",
        ),
    ],
)
def test_admission_needs_only_the_limit_ranges(stub, resources, limit_ranges, outcome):
    assert evaluate(stub, pod(container(**resources)), *limit_ranges).outcome == outcome


@pytest.mark.parametrize(("size", "outcome"), [("1Gi", ADMITTED), ("2Gi", REJECTED)])
def test_a_claim_needs_only_its_size(stub, size, outcome):
    bounds = limit_range(type="PersistentVolumeClaim", max={"storage": "1Gi"})
    request = pb.EvaluateRequest(persistent_volume_claim=sent(claim(size)), limit_ranges=[sent(bounds)])
    assert stub.Evaluate(request, timeout=DEADLINE).outcome == outcome


@pytest.mark.parametrize(
    ("name", "expected"),
    [("a", ("BestEffort", YES, 1000, 0)), ("b", ("Burstable", YES, 875, 0)), ("c", ("Guaranteed", NO, -997, GI))],
)
def test_fit_and_oom_score_need_only_the_size_of_the_node(stub, name, expected):
    answer = on_node(stub, PODS[name], node=sized({"cpu": "900m", "memory": "2Gi", "pods": "110"}))
    (app,) = answer.containers
    assert (answer.qos.qos_class, answer.fit.fits, app.oom_score_adj, app.cgroup.memory_limit_bytes) == expected


@pytest.mark.parametrize(("free", "victim"), [(50 * MI, "a"), (GI, "")])
@pytest.mark.parametrize(("name", "rank"), [("a", 1), ("b", 2), ("c", 3)])
def test_eviction_for_memory_needs_only_figures_of_memory(stub, free, victim, name, rank):
    statistics = [
        {"podRef": {"name": each, "namespace": "shop"}, "memory": {"workingSetBytes": used * MI}}
        for each, used in zip("abc", (300, 356, 730), strict=True)
    ]
    measured = json.dumps(summary(*statistics, memory={"availableBytes": free, "workingSetBytes": 2 * GI}))
    answer = on_node(stub, PODS[name], pods=[*map(sent, PODS.values())], summary=measured, signal="memory.available")
    assert (answer.ranks[0].rank, answer.eviction.evicted) == (rank, YES if name == victim else NO)


def test_exceeding_the_storage_budget_needs_no_node(stub):
    answer = on_node(stub, POTATO, assumed_usage={"ephemeral-storage": "7Gi"})
    assert (answer.storage.budget, answer.eviction.evicted, answer.eviction.check) == ("6Gi", YES, "pod")


@pytest.mark.parametrize(("subject", "written"), [(POTATO, "5Gi"), (pod(), "20Gi")], ids=["within budget", "no budget"])
def test_staying_needs_only_the_figures_of_the_disk(stub, subject, written):
    state = {"summary": json.dumps(summary(fs=DISK)), "assumed_usage": {"ephemeral-storage": written}}
    assert on_node(stub, subject, signal="nodefs.available", **state).eviction.evicted == NO


def test_an_unbounded_volume_can_exhaust_the_node(stub):
    state = {"node": sized({"ephemeral-storage": "100Gi"}), "assumed_usage": {"ephemeral-storage": "101Gi"}}
    assert on_node(stub, pod(volumes=[{"name": "data", "emptyDir": {}}]), **state).eviction.evicted == YES


@pytest.mark.parametrize(
    ("subject", "used", "check"),
    [
        (POTATO, {"volumes": {"foo-data": 7 * GI}}, "pod"),
        (POTATO, {"volumes": {"bar-data": 7 * GI}}, "emptyDir"),
        (
            pod(*(container(name, limits={"ephemeral-storage": "6Gi"}) for name in ("foo", "bar"))),
            {"layers": {"bar": 7 * GI}},
            "container",
        ),
    ],
)
def test_each_storage_check_needs_only_its_own_usage(stub, subject, used, check):
    eviction = on_node(stub, subject, summary=json.dumps(summary(usage(**used)))).eviction
    assert (eviction.evicted, eviction.check) == (YES, check)


def test_a_volume_in_memory_needs_only_the_memory_of_the_node(stub):
    subject = pod(volumes=[{"name": "cache", "emptyDir": {"medium": "Memory", "sizeLimit": "6Gi"}}])
    assert on_node(stub, subject, node=sized({"memory": "2Gi"})).memory_volumes == {"cache": "2Gi"}


def test_the_manual_and_the_contract_have_the_same_table_of_meanings():
    row = re.compile(r"\| `(?:ADMITTED|REJECTED|NOT_CHECKED|YES|NO|UNKNOWN)` \| .*")
    rows = row.findall((ROOT / "proto/podlaw/v1/policy.proto").read_text())
    assert len(rows) == 9
    assert row.findall((ROOT / "docs/outcomes.md").read_text()) == rows

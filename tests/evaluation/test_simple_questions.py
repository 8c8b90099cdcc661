"""A caller that sends what its question needs gets a yes or a no about a node, and only then."""

import json

import pytest

from podlaw import api
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, node, pod, summary, usage

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
SMALL = pod(container(requests={"memory": "256Mi"}))
LIMITED = pod(container(limits={"ephemeral-storage": "1Gi"}))
WITH_VOLUME = pod(volumes=[{"name": "cache", "emptyDir": {"sizeLimit": "1Gi"}}])
SILENT = node(conditions=[])
DISK_PRESSURE = node(conditions=[{"type": "DiskPressure", "status": "True"}])
SOME_MEMORY = {"memory": "100Mi"}


def memory(free):
    return {"memory": {"availableBytes": free, "workingSetBytes": 4 * GI - free}}


def disk(percent_free):
    figures = {"availableBytes": percent_free * GI, "capacityBytes": 100 * GI, "inodesFree": 900, "inodes": 1000}
    return {"fs": figures, "runtime": {"imageFs": figures, "containerFs": figures}}


@pytest.fixture
def ask(policy):
    def answer(subject, on, pods=(), used="", **parts):
        state = api.node_state(on, pods, **parts)
        if used:
            metrics = {"kind": "NodeMetrics", "metadata": {"name": "node-1"}, "usage": {"memory": used}}
            state.metrics.append(json.dumps(metrics))
        return api.evaluate(subject, node=state, rules=policy).on_node

    return answer


@pytest.mark.parametrize(
    "subject", [SMALL, pod(container(requests={"cpu": "2"}, limits={"cpu": "1"}))], ids=["admitted", "rejected"]
)
@pytest.mark.parametrize(
    ("on", "measured", "fits"),
    [
        pytest.param(SILENT, None, YES, id="no conditions"),
        pytest.param(DISK_PRESSURE, None, NO, id="DiskPressure"),
        pytest.param(SILENT, summary(**disk(1)), NO, id="full disk"),
        pytest.param(SILENT | {"spec": {"unschedulable": True}}, None, UNKNOWN, id="cordoned"),
    ],
)
def test_a_pod_fits_unless_the_input_reports_an_obstacle(ask, subject, on, measured, fits):
    assert ask(subject, on, summary=measured).fit.fits == fits


@pytest.mark.parametrize(
    ("subject", "assumed", "signal", "evicted"),
    [
        (SMALL, SOME_MEMORY, "memory.available", NO),
        (SMALL, SOME_MEMORY, "", UNKNOWN),
        (SMALL, {"ephemeral-storage": "1Gi"}, "nodefs.available", UNKNOWN),
        (SMALL, {"ephemeral-storage": "1Gi"}, "containerfs.available", UNKNOWN),
        (SMALL, {"cpu": "1"}, "memory.available", UNKNOWN),
        (LIMITED, SOME_MEMORY, "memory.available", UNKNOWN),
        (LIMITED, SOME_MEMORY | {"ephemeral-storage": "1Gi"}, "memory.available", NO),
        (LIMITED, {"ephemeral-storage": "2Gi"}, "memory.available", YES),
        (SMALL, {"memory": "2Gi"}, "nodefs.available", YES),
    ],
)
def test_a_signal_narrows_what_a_no_needs(ask, subject, assumed, signal, evicted):
    on_node = ask(subject, SILENT, summary=summary(**memory(2 * GI)), assumed_usage=assumed, signal=signal)
    assert on_node.eviction.evicted == evicted
    if evicted == NO:
        assert "nodefs.available" in next(gap.reason for gap in on_node.unknown if gap.part == "otherSignals")
        assert not on_node.findings


@pytest.mark.parametrize(
    ("on", "assumed", "evicted"),
    [
        pytest.param(node(), SOME_MEMORY, NO, id="healthy node"),
        pytest.param(node(), {"cpu": "1"}, UNKNOWN, id="no assumed memory"),
        pytest.param(SILENT, SOME_MEMORY, UNKNOWN, id="no conditions"),
    ],
)
def test_conditions_stand_in_for_what_metrics_lack(ask, on, assumed, evicted):
    assert ask(SMALL, on, used="1Gi", assumed_usage=assumed).eviction.evicted == evicted


@pytest.mark.parametrize(
    ("bound_to", "used", "evicted"), [("node-1", "1Gi", NO), ("node-1", "4090Mi", YES), ("", "1Gi", UNKNOWN)]
)
def test_a_bound_pod_has_its_metrics_without_being_listed_twice(policy, bound_to, used, evicted):
    subject, state = pod(nodeName=bound_to), api.node_state(SILENT, signal="memory.available")
    of_pod = {"kind": "PodMetrics", "metadata": subject["metadata"], "containers": [{"usage": {"memory": "900Mi"}}]}
    of_node = {"kind": "NodeMetrics", "metadata": {"name": "node-1"}, "usage": {"memory": used}}
    state.metrics.extend(map(json.dumps, (of_pod, of_node)))
    assert api.evaluate(subject, node=state, rules=policy).on_node.eviction.evicted == evicted


@pytest.mark.long
@pytest.mark.parametrize(("version", "evicted"), [("v1.35.0", NO), ("v1.37.0", YES)])
def test_huge_pages_are_not_available_memory(ask, version, evicted):
    on = node(nodeInfo={"kubeletVersion": version})
    on["status"]["capacity"] = on["status"]["capacity"] | {"hugepages-1Gi": "2Gi"}
    assert ask(SMALL, on, used="1500Mi", assumed_usage={"memory": "500Mi"}).eviction.evicted == evicted


@pytest.mark.parametrize(
    ("on", "settings", "assumed", "expected"),
    [
        pytest.param(node(), None, SOME_MEMORY, (YES, NO), id="assumed threshold"),
        pytest.param(
            node(),
            {"evictionHard": {"imagefs.available": "15%"}},
            SOME_MEMORY,
            (NO, UNKNOWN),
            id="configured threshold",
        ),
        pytest.param(DISK_PRESSURE, None, SOME_MEMORY, (NO, UNKNOWN), id="DiskPressure"),
    ],
)
def test_the_node_overrules_only_an_assumed_threshold(ask, on, settings, assumed, expected):
    measured = summary(**memory(2 * GI), **disk(13))
    on_node = ask(SMALL, on, summary=measured, kubelet_config=settings, assumed_usage=assumed)
    assert (on_node.fit.fits, on_node.eviction.evicted) == expected


@pytest.mark.parametrize(("soft", "evicted"), [("750Mi", UNKNOWN), ("500Mi", NO)])
def test_a_soft_threshold_counts_behind_a_hard_one(ask, soft, evicted):
    settings = {
        "evictionHard": {"memory.available": "200Mi"},
        "evictionSoft": {"memory.available": soft},
        "evictionSoftGracePeriod": {"memory.available": "1m"},
    }
    measured = summary(usage("import", 400 * MI), usage("web", 300 * MI), **memory(150 * MI))
    on_node = ask(SMALL, SILENT, [pod(name="import")], summary=measured, kubelet_config=settings)
    assert on_node.eviction.evicted == evicted


def test_a_missing_figure_does_not_undo_an_eviction(ask):
    assert ask(WITH_VOLUME, SILENT, summary=summary(usage(memory=GI), **memory(MI))).eviction.evicted == YES


@pytest.mark.parametrize(
    ("written", "evicted", "finding"),
    [("2Gi", YES, "evicted/local-storage"), ("1Gi", UNKNOWN, "node-state/not-checked")],
)
def test_the_limits_of_a_pod_need_no_usage_of_its_neighbours(ask, written, evicted, finding):
    on_node = ask(LIMITED, node(), [pod(name="other")], assumed_usage={"ephemeral-storage": written})
    assert on_node.eviction.evicted == evicted
    assert [each.name for each in on_node.findings] == [finding]


def test_the_reason_names_the_limit_that_the_files_may_exceed(ask):
    on_node = ask(WITH_VOLUME, node(), summary=summary(**disk(90)), assumed_usage={"ephemeral-storage": "2Gi"})
    assert "more than 1Gi in volume cache" in on_node.findings[0].summary

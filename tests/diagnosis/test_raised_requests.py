"""A patch that raises a request says so if the update may have no room, and what to do then."""

import pytest

from tests.cluster.why.objects import container, limit_range, node, pod, workload
from tests.diagnosis.stored_pods import OOM, READY, stored

KILLED = READY | {"containerStatuses": [{"name": "app", "restartCount": 3, "lastState": OOM}]}
NO_EXTRA_POD = (
    "The update may have no room, because old Pods keep theirs until new ones are ready. If a new Pod stays Pending,"
    " add a node, or set maxUnavailable: 1, which stops the only Pod first."
)
NO_ROOM = "The update may get stuck: with the higher request, the nodes have no room for 1 Pod of"


def running(kind, node_names, request="1Gi", status=KILLED, sidecars=(), **spec):
    """Return a workload with a Pod on each of these nodes. The first Pod has the status."""
    app = container(requests={"memory": request}, limits={"memory": "1Gi"})
    count = len(node_names)
    web = stored(workload(kind, pod(app), replicas=count, **spec), {"replicas": count, "desiredNumberScheduled": count})
    parent = stored(workload("ReplicaSet", pod(app), replicas=count), owner=web) if kind == "Deployment" else web
    pods = [
        stored(pod(app, *sidecars, name=f"web-{number}", nodeName=name), READY if number else status, parent)
        for number, name in enumerate(node_names)
    ]
    return [web, parent, *pods]


@pytest.mark.parametrize(("allocatable", "warns"), [("4095Mi", True), ("4Gi", False)])
def test_the_extra_pod_of_a_deployment(replay, allocatable, warns):
    out = replay([*running("Deployment", "a"), node("a", "4", allocatable)], "deploy/web").out
    assert "requests.memory: 2Gi" in out
    assert (NO_EXTRA_POD in out) == warns, out


def test_a_deployment_that_stops_its_pods_first(replay):
    found = running("Deployment", "a", strategy={"type": "Recreate"})
    assert "The update" not in replay([*found, node("a", "4", "2Gi")], "deploy/web").out


def test_an_injected_sidecar_needs_room_too(replay):
    found = running("Deployment", "a", sidecars=[container("proxy", requests={"memory": "1Mi"})])
    assert NO_EXTRA_POD in replay([*found, node("a", "4", "4Gi")], "deploy/web").out


@pytest.mark.parametrize("name", ["sts/web", "pod/web-0"])
@pytest.mark.parametrize(("allocatable", "warns"), [("4095Mi", True), ("4Gi", False)])
def test_all_replicas_grow(replay, name, allocatable, warns):
    out = replay([*running("StatefulSet", "aa"), node("a", "4", allocatable)], name).out
    assert (f"{NO_ROOM} 2. Before you apply it, add a node." in out) == warns, out


@pytest.mark.parametrize(("pool", "warns"), [("other", True), ("", False)])
def test_only_nodes_that_the_pod_may_use_count(replay, pool, warns):
    nodes = node("a", "4", "3Gi"), node("b", "4", "2Gi", pool=pool)
    out = replay([*running("StatefulSet", "aa"), *nodes], "sts/web").out
    assert (NO_ROOM in out) == warns, out


@pytest.mark.parametrize(("allocatable", "warns"), [("2047Mi", True), ("2Gi", False)])
def test_a_daemon_set_needs_room_on_each_node(replay, allocatable, warns):
    out = replay([*running("DaemonSet", "ab"), node("a", "4", "8Gi"), node("b", "4", allocatable)], "ds/web").out
    assert (f"{NO_ROOM} 2. Before you apply it, move other Pods off the full nodes." in out) == warns, out


def test_nodes_that_cannot_be_read(replay):
    out = replay(running("Deployment", "a"), "deploy/web", forbidden=("nodes",)).out
    assert "The update may have no room: the nodes were not checked. If a new Pod stays Pending, add a node" in out


def test_a_higher_limit_alone_needs_no_room(replay):
    out = replay([*running("Deployment", "a", request="1023Mi"), node("a", "4", "2Gi")], "deploy/web").out
    assert "limits.memory: 2Gi" in out
    assert "The update" not in out


@pytest.mark.parametrize(("allocatable", "warns"), [("1023Mi", True), ("1Gi", False)])
def test_the_fix_of_a_rejection(replay, allocatable, warns):
    bounds = stored(limit_range(min={"memory": "512Mi"}))
    found = running("Deployment", "a", request="256Mi", status=READY)
    out = replay([*found, bounds, node("a", "4", allocatable)], "deploy/web").out
    assert "Fix: requests.memory: 512Mi" in out
    assert (NO_EXTRA_POD in out) == warns, out


def test_a_ratio_that_does_not_bind_raises_no_request(replay):
    bounds = stored(limit_range(maxLimitRequestRatio={"memory": "8"}))
    out = replay([*running("Deployment", "a", request="256Mi"), bounds], "deploy/web").out
    assert "limits.memory: 2Gi" in out
    assert "requests.memory" not in out


def test_a_ratio_that_binds_is_the_reason(replay):
    bounds = stored(limit_range(maxLimitRequestRatio={"memory": "4"}))
    out = replay([*running("Deployment", "a", request="256Mi"), bounds], "deploy/web").out
    assert "A LimitRange bounds the ratio of limit to request, so the request has to grow too." in out
    assert "requests.memory: 512Mi" in out

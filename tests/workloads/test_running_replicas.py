"""A workload is tried in the place of its running Pods. Nodes have 2 CPUs."""

import pytest

from podlaw.api import node_state
from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from tests.workloads.workers import NO_ROOM, TAINT, agent, place, replica, warnings_of, worker, workload

A, B, CORDONED = worker("a"), worker("b"), worker("a", unschedulable=True)
LARGE = replica("web-1", "a", "1500m")
PAIR = [replica(f"web-{number}", "a", "800m") for number in (1, 2)]
SMALL_PAIR = [replica(f"web-{number}", "a", "600m") for number in (1, 2)]
FOUR = [replica(f"web-{number}", "a", "400m") for number in range(4)]
ON_BOTH = [replica("web-1", "a", "1500m"), replica("web-2", "b", "1500m")]
TOLERANT = replica("web-1", "a", "1500m", tolerations=[TAINT])
FIRST_OF_SET = replica("web-0", "a", "1500m", ("StatefulSet", "web"))
SET_OF_TWO = [replica(f"web-{number}", "a", "800m", ("StatefulSet", "web")) for number in (0, 1)]
AGENT = replica("agent-a", "a", "400m", ("DaemonSet", "agent"))


def stored(manifest, existing):
    return changed(manifest, ("metadata", "uid"), "u") | {"status": {"replicas": existing}}


def recreated(manifest):
    return changed(manifest, ("spec", "strategy"), {"type": "Recreate"})


def rolled(manifest, **settings):
    return changed(manifest, ("spec", "strategy"), {"rollingUpdate": settings})


# The question is about the last object.
FITTING = {
    "unchanged": [A, LARGE, workload("1.5")],
    "stored": [A, LARGE, stored(workload("1500m"), 1)],
    "autoscaled": [A, *PAIR, workload("800m", None)],
    "autoscaled, and may stop one of four": [A, *FOUR, workload("500m", None)],
    "scaled to zero": [A, LARGE, workload("1500m", 0)],
    "its ReplicaSet": [A, LARGE, workload("1500m", name="web-abc", kind="ReplicaSet")],
    "one more, with a second Node": [A, B, LARGE, workload("1500m", 2)],
    "both grow to fill the Node": [A, *PAIR, recreated(workload("1", 2))],
    "an update with room for its extra Pod": [A, B, LARGE, workload("1800m")],
    "an update may stop one of four": [A, *FOUR, workload("500m", 4)],
    "an update may stop one": [A, LARGE, rolled(workload("1800m"), maxUnavailable=1)],
    "an update without extra Pods": [A, LARGE, rolled(workload("1800m"), maxSurge="0%")],
    "an update with fewer replicas": [A, *PAIR, workload("1200m")],
    "fewer but larger replicas": [A, *FOUR, workload("1200m")],
    "fewer but larger replicas, recreated": [A, *FOUR, recreated(workload("2"))],
    "fewer but larger replicas of a StatefulSet": [A, *SET_OF_TWO, workload("2", kind="StatefulSet")],
    "a second old Pod has no room": [A, LARGE, workload("250m", 2)],
    "an update has its extra Pod": [A, LARGE, replica("web-2", "a", "500m"), workload("500m")],
    "a StatefulSet grows": [A, FIRST_OF_SET, workload("1800m", kind="StatefulSet")],
    "beside one that grows": [A, LARGE, workload("1800m"), workload("200m", name="other")],
    "unchanged behind a cordon": [CORDONED, LARGE, workload("1500m")],
    "keeps its toleration": [worker("a", taints=[TAINT]), TOLERANT, workload("1500m", tolerations=[TAINT])],
    "a StatefulSet": [A, FIRST_OF_SET, workload("1500m", kind="StatefulSet")],
    "a DaemonSet on a full Node": [A, LARGE, AGENT, agent("400m")],
    "a DaemonSet grows": [A, B, LARGE, AGENT, agent("500m")],
}
WAITING = {
    "one more": [A, LARGE, workload("1500m", 2)],
    "stored, and one is missing": [A, LARGE, stored(workload("1500m", 2), 1)],
    "its Pod is listed twice": [A, LARGE, LARGE, workload("1500m", 2)],
    "only one can grow": [A, *PAIR, recreated(workload("1001m", 2))],
    "an update has no room for its extra Pod": [A, LARGE, workload("1800m")],
    "nor if it is autoscaled": [A, *PAIR, workload("700m", None)],
    "autoscaled, and only one can grow": [A, *PAIR, recreated(workload("1001m", None))],
    "nor for a smaller one": [A, LARGE, workload("501m")],
    "nor with fewer replicas": [A, *PAIR, workload("1201m")],
    "fewer but too large replicas": [A, *FOUR, recreated(workload("2001m"))],
    "beside fewer but larger replicas": [A, *FOUR, recreated(workload("1800m")), workload("201m", name="other")],
    "an update may stop none of four": [A, *FOUR, rolled(workload("500m", 4), maxUnavailable=0)],
    "beside one that grows": [A, LARGE, workload("1800m"), workload("201m", name="other")],
    "changed behind a cordon": [CORDONED, LARGE, workload("1400m")],
    "drained": [CORDONED, changed(LARGE, ("metadata", "deletionTimestamp"), "2026-01-01T00:00:00Z"), workload("1500m")],
    "loses its toleration": [worker("a", taints=[TAINT]), TOLERANT, workload("1500m")],
    "moves to a small Node": [A, worker("b", "1"), LARGE, workload("1500m", nodeSelector={"name": "b"})],
    "its Pod has failed": [A, LARGE | {"status": {"phase": "Failed"}}, workload("1500m", 2)],
    "a Pod of another namespace": [A, changed(LARGE, ("metadata", "namespace"), "other"), workload("1500m")],
    "one more of a StatefulSet": [A, FIRST_OF_SET, workload("1500m", 2, kind="StatefulSet")],
    "a DaemonSet grows": [A, B, LARGE, AGENT, agent("501m")],
}


@pytest.mark.parametrize("name", FITTING)
def test_all_replicas_have_room(policy, name):
    result = place(policy, *FITTING[name])[-1]
    assert result.fit.fits == pb.DECISION_YES
    assert warnings_of(result) == set()


@pytest.mark.parametrize("name", WAITING)
def test_a_replica_would_wait(policy, name):
    assert warnings_of(place(policy, *WAITING[name])[-1]) & NO_ROOM


# The objects before and after a Deployment, its replicas, and the most millicores with which its update finishes.
UPDATES = {
    "a second old Pod starts first": (PAIR[:1], [], 2, 400),
    "the last old Pod runs beside two new ones": (SMALL_PAIR, [], 2, 700),
    "another workload comes first": ([PAIR[0], workload("500m", name="other")], [], 1, 700),
    "another workload comes in between": (SMALL_PAIR, [workload("100m", name="other")], 2, 650),
}


@pytest.mark.parametrize("name", UPDATES)
def test_an_update_needs_room_at_each_step(policy, name):
    before, after, replicas, most = UPDATES[name]

    def warnings_about(deployment):
        result = place(policy, A, *before, deployment, *after)[len(before)]
        return " ".join(finding.summary for finding in result.findings)

    too_large = workload(f"{most + 1}m", replicas)
    assert "set strategy.rollingUpdate.maxUnavailable: 1" in warnings_about(too_large)
    assert not warnings_about(rolled(too_large, maxUnavailable=1))
    assert not warnings_about(workload(f"{most}m", replicas))


@pytest.mark.parametrize(("replicas", "fits"), [(1, pb.DECISION_YES), (2, pb.DECISION_NO)])
def test_the_pods_of_the_callers_node(policy, replicas, fits):
    (result,) = place(policy, workload("1500m", replicas), node=node_state(A, pods=[LARGE]))
    assert (result.object.name, result.fit.fits) == ("web", fits)


def test_a_node_with_only_the_replica_is_not_taken_as_empty(policy):
    assert not place(policy, A, LARGE, workload("1500m"))[-1].fit.is_node_empty
    assert place(policy, A, workload("1500m"))[-1].fit.is_node_empty


def summary_of(policy, *objects):
    (warning,) = place(policy, *objects)[-1].findings
    return warning.summary


STUCK_UPDATES = {
    "one replica": (
        [A, LARGE, workload("900m")],
        "maxUnavailable: 1, which stops the only Pod first, so that none serves until a new one is ready",
    ),
    "two replicas": ([A, *PAIR, workload("900m", 2)], "maxUnavailable: 1, which stops one Pod first"),
    "stopping one Pod may free no room": (
        [CORDONED, B, *ON_BOTH, workload("1", 2)],
        "maxUnavailable: 2, which stops all 2 Pods first, so that none serves",
    ),
}


@pytest.mark.parametrize("name", STUCK_UPDATES)
def test_the_advice_for_a_stuck_update_names_its_cost(policy, name):
    objects, advice = STUCK_UPDATES[name]
    assert advice in summary_of(policy, *objects)


def test_the_old_pod_beside_the_new_one_stops_first(policy):
    pods = [replica("web-1", "a", "500m"), replica("web-2", "b", "500m")]
    assert "update gets stuck" in summary_of(
        policy, worker("a", "1100m"), worker("b", "1500m"), *pods, workload("1", 2)
    )


def test_an_update_may_get_stuck_if_the_old_pods_tie(policy):
    pods = [replica("web-1", "a", "500m"), replica("web-2", "a", "500m"), replica("web-3", "b", "500m")]
    assert "may get stuck" in summary_of(policy, worker("a", "1500m"), B, *pods, workload("1", 3))


def test_a_stateful_set_stops_its_last_pod_first(policy):
    def place_set(*node_names):
        pods = [replica(f"web-{n}", name, "1500m", ("StatefulSet", "web")) for n, name in enumerate(node_names)]
        return place(policy, CORDONED, B, *pods, workload("1", 2, kind="StatefulSet"))[-1]

    assert warnings_of(place_set("b", "a")) & NO_ROOM
    assert not warnings_of(place_set("a", "b"))


@pytest.mark.parametrize("manifest", [workload("1500m", 5), stored(workload("1500m", 5), 1)], ids=["new", "stored"])
def test_a_shortage_names_all_replicas(policy, manifest):
    assert "3 of its 5 replicas would not fit" in summary_of(policy, A, B, LARGE, manifest)


def test_a_shortage_does_not_count_the_old_pods(policy):
    assert "1 of its 2 replicas would not fit" in summary_of(policy, A, *FOUR, workload("1200m", 2))


def test_the_warning_about_a_paused_deployment_holds_on_resuming(policy):
    edited = workload("1800m")
    assert "once it is resumed" in summary_of(policy, A, LARGE, changed(edited, ("spec", "paused"), new=True))
    assert "resumed" not in summary_of(policy, A, LARGE, edited)


def test_an_update_of_many_replicas_on_many_nodes(policy):
    nodes = [worker(f"n{number}", "1200m") for number in range(20)]
    pods = [replica(f"web-{number}", f"n{number // 2}", "500m") for number in range(40)]
    edited = rolled(workload("600m", 40), maxUnavailable=0)
    assert "update gets stuck" in summary_of(policy, *nodes, *pods, edited)
    assert not warnings_of(place(policy, *nodes, worker("spare", "600m"), *pods, edited)[-1])

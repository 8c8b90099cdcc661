"""A workload is tried in the place of its running Pods. Nodes have 2 CPUs."""

import pytest

from podlaw.api import node_state
from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from tests.answers.workers import NO_ROOM, TAINT, agent, place, replica, warnings_of, worker, workload

A, B, CORDONED = worker("a"), worker("b"), worker("a", unschedulable=True)
LARGE = replica("web-1", "a", "1500m")
PAIR = [replica(f"web-{number}", "a", "800m") for number in (1, 2)]
SMALL_PAIR = [replica(f"web-{number}", "a", "600m") for number in (1, 2)]
FOUR = [replica(f"web-{number}", "a", "400m") for number in range(4)]
TOLERANT = replica("web-1", "a", "1500m", tolerations=[TAINT])
FIRST_OF_SET = replica("web-0", "a", "1500m", ("StatefulSet", "web"))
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
    assert (result.fit.fits, warnings_of(result)) == (pb.DECISION_YES, set())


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


@pytest.mark.parametrize(("pods", "cost"), [([LARGE], "stops the only Pod first"), (PAIR, "stops one Pod first")])
def test_the_advice_for_a_stuck_update_names_its_cost(policy, pods, cost):
    (warning,) = place(policy, A, *pods, workload("900m", len(pods)))[-1].findings
    assert warning.summary.endswith(cost)

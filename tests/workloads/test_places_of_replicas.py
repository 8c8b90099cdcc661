"""Which replicas are known to have a place, and which may be tied to it. Nodes have 2 CPUs."""

import pytest

from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from tests.workloads.workers import NO_ROOM, TAINT, agent, as_text, place, replica, warnings_of, worker, workload

A, B = worker("a"), worker("b")
FIRST = replica("web-1", "a", "1500m")
PENDING = changed(replica("web-2", "", "1500m"), ("status", "phase"), "Pending")
FILLER = replica("other", "a", "1", ("Job", "other"))
AGENT = changed(replica("agent-b", "b", "900m", ("DaemonSet", "agent")), ("metadata", "labels"), {"app": "agent"})


def stored(manifest, **status):
    return changed(manifest, ("metadata", "uid"), "stored") | {"status": status}


def pair(ready, cpu="1500m", **names):
    return stored(workload(cpu, 2, **names), replicas=2, readyReplicas=ready)


def agents(ready):
    return stored(agent(), desiredNumberScheduled=2, currentNumberScheduled=2, numberReady=ready)


def unready(pod):
    return changed(pod, ("status", "conditions"), [{"type": "Ready", "status": "False"}])


def member(ordinal, node_name):
    return replica(f"web-{ordinal}", node_name, "400m", ("StatefulSet", "web"))


def database(cpu, replicas=1, **settings):
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    manifest = workload(cpu, replicas, kind="StatefulSet")
    manifest["spec"] |= {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": claim}], **settings}
    return manifest


def with_revision(pod):
    """Return a Pod of the DaemonSet, and a ControllerRevision from before an edit of its annotations."""
    template = changed(agent()["spec"]["template"], ("metadata", "annotations"), {"checksum": "1"})
    metadata = {**agent()["metadata"], "name": "agent-abc"}
    revision = {"apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": metadata}
    pod = changed(pod, ("metadata", "labels", "controller-revision-hash"), "abc")
    return pod, revision | {"data": {"spec": {"template": template}}}


WAITING = {
    "one is not ready": [A, FIRST, pair(1)],
    "its pending Pod is in the files": [A, FIRST, PENDING, pair(1)],
    "none is ready or in the files": [A, FILLER, pair(None)],
    "neither is the one that is bound": [A, unready(FIRST), pair(None)],
    "an edit leaves too little room": [A, FIRST, pair(1, "1001m")],
    "a StatefulSet": [worker("a", "700m"), member(0, "a"), pair(1, "400m", kind="StatefulSet")],
    "a DaemonSet": [A, B, FIRST, AGENT, agents(1)],
}
CLAIMED = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
ONE_ON_EACH = [A, worker("b", "4"), FILLER, member(0, "a"), member(1, "b")]
BOTH_ON_A = [A, B, FILLER, member(0, "a"), member(1, "a")]
DISPLACED = {
    "it outgrows its Node": [*ONE_ON_EACH, database("1001m", 2)],
    "only one of two can grow": [*BOTH_ON_A, database("501m", 2)],
    "its Node is cordoned": [worker("a", unschedulable=True), B, member(0, "a"), database("300m")],
    "its template names a claim": [*ONE_ON_EACH, workload("1001m", 2, kind="StatefulSet", volumes=CLAIMED)],
}
QUIET = {
    "the other is ready elsewhere": [A, FIRST, pair(2)],
    "the unready one is bound": [A, unready(FIRST), pair(1)],
    "the unready one is bound elsewhere": [A, FIRST, unready(replica("web-2", "c", "1500m")), pair(1)],
    "a pending Pod counts once": [A, B, FIRST, PENDING, pair(1, name="web-abc", kind="ReplicaSet"), pair(1)],
    "an unready Pod of a DaemonSet has room": [A, B, FILLER, AGENT, agents(1)],
    "a DaemonSet is edited behind a cordon": [worker("b", unschedulable=True), *with_revision(AGENT), agent()],
    "a DaemonSet is edited behind a taint": [worker("b", taints=[TAINT]), *with_revision(AGENT), agent()],
    "a DaemonSet is edited on a full Node": [worker("b", "900m"), *with_revision(AGENT), agent()],
    "a database just fits on its Node": [*ONE_ON_EACH, database("1", 2)],
    "both can grow": [*BOTH_ON_A, database("500m", 2)],
    "it has no claims": [*ONE_ON_EACH, workload("1001m", 2, kind="StatefulSet")],
    "its neighbour is scaled away": [*BOTH_ON_A, database("1")],
    "a partition keeps it": [*ONE_ON_EACH, database("1001m", 2, updateStrategy={"rollingUpdate": {"partition": 1}})],
    "unchanged behind a cordon": [worker("a", unschedulable=True), B, member(0, "a"), database("400m")],
}


def place_workload(policy, objects):
    """Return the result for the last workload. Its claims come after it, and have none."""
    return [result for result in place(policy, *objects) if result.HasField("fit")][-1]


@pytest.mark.parametrize("name", WAITING)
def test_only_a_ready_replica_has_a_place(policy, name):
    assert warnings_of(place_workload(policy, WAITING[name])) & NO_ROOM


@pytest.mark.parametrize("name", DISPLACED)
def test_a_pod_with_claims_needs_room_on_its_own_node(policy, name):
    (warning,) = place_workload(policy, DISPLACED[name]).findings
    assert "may get stuck: Pod web-0 stops, but no longer fits on node a" in warning.summary


@pytest.mark.parametrize("name", QUIET)
def test_near_misses(policy, name):
    result = place_workload(policy, QUIET[name])
    assert (result.fit.fits, warnings_of(result)) == (pb.DECISION_YES, set())


def with_port(port, **spec):
    return changed(workload("1", **spec), ("spec", "template", "spec", "containers", 0, "ports"), [port])


def spread(action):
    return [{"maxSkew": 1, "topologyKey": "name", "whenUnsatisfiable": action}]


PREFERRED = {
    "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "podAffinityTerm": {"topologyKey": "a"}}]
}
LEFT_OUT = [
    (with_port({"containerPort": 80, "hostPort": 80}), "host ports of other new Pods"),
    (with_port({"containerPort": 80}, hostNetwork=True), "host ports of other new Pods"),
    (workload("1", topologySpreadConstraints=spread("DoNotSchedule")), "spread constraints"),
    (with_port({"containerPort": 80, "hostPort": 0}), ""),
    (workload("1", topologySpreadConstraints=spread("ScheduleAnyway"), affinity={"podAntiAffinity": PREFERRED}), ""),
]


@pytest.mark.parametrize(("manifest", "setting"), LEFT_OUT)
def test_a_fit_names_the_settings_that_it_leaves_out(podlaw, tmp_path, manifest, setting):
    node, app = tmp_path / "node.json", tmp_path / "app.json"
    node.write_text(as_text(A))
    app.write_text(as_text(manifest))
    for ran in (podlaw("evaluate", "--strict", "-f", node, app), podlaw("node", "--node", node, "--pod", app)):
        assert ran.status == 0
        assert (f"{setting} left out" in " ".join(ran.out.split())) == bool(setting)

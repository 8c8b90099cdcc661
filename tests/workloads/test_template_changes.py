"""An edit of a template starts an update, which needs room. The Node has 2 CPUs, and the running Pod takes 1.5."""

import pytest

from podlaw.manifests.json_path import changed
from tests.builders import container
from tests.workloads.template_edits import APP, NO_UPDATES, REMOVALS, UPDATES, WEB, edit_container
from tests.workloads.workers import NO_ROOM, place, replica, warnings_of, worker

RUNNING = replica("web-1", "a", "1500m") | {"spec": WEB["spec"]["template"]["spec"] | {"nodeName": "a"}}
RUNNING = changed(RUNNING, ("spec", "containers", 0, "imagePullPolicy"), "IfNotPresent")
REPLICA_SET = changed(WEB, ("spec", "template", "spec", "dnsPolicy"), "ClusterFirst") | {
    "kind": "ReplicaSet",
    "metadata": WEB["metadata"] | {"name": "web-abc", "uid": "u"},
    "status": {"replicas": 1},
}

MESHED = changed(RUNNING, ("spec", "containers"), [APP, container(name="proxy", requests={"cpu": "100m"})])
REWRITTEN = {
    "image": changed(RUNNING, ("spec", "containers", 0, "image"), "mirror.example/app:1"),
    "request": changed(RUNNING, ("spec", "containers", 0, "resources", "requests", "cpu"), "1"),
}
HINT = "adding the ReplicaSets"


def summaries(policy, *objects):
    """Return the warnings about all objects."""
    return " ".join(finding.summary for result in place(policy, *objects) for finding in result.findings)


@pytest.mark.parametrize("name", UPDATES)
def test_an_update_needs_room_for_its_extra_pod(policy, name):
    assert warnings_of(place(policy, worker("a"), RUNNING, UPDATES[name])[-1]) & NO_ROOM
    assert not warnings_of(place(policy, worker("a", cpu="3"), RUNNING, UPDATES[name])[-1])


@pytest.mark.parametrize("name", NO_UPDATES)
def test_the_same_template_needs_no_room(policy, name):
    assert not warnings_of(place(policy, worker("a"), RUNNING, NO_UPDATES[name])[-1])


@pytest.mark.parametrize("name", UPDATES | REMOVALS)
def test_the_replica_set_shows_each_edit(policy, name):
    assert "gets stuck" in summaries(policy, worker("a"), RUNNING, REPLICA_SET, (UPDATES | REMOVALS)[name])


@pytest.mark.parametrize("name", NO_UPDATES)
def test_the_replica_set_shows_the_same_template(policy, name):
    assert not summaries(policy, worker("a"), RUNNING, REPLICA_SET, NO_UPDATES[name])


def test_an_earlier_revision_needs_no_room(policy):
    earlier = changed(REPLICA_SET, ("spec", "replicas"), 0) | {"status": {}}
    owners = [{"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "d", "controller": True}]
    earlier["metadata"] = WEB["metadata"] | {"name": "web-old", "uid": "old", "ownerReferences": owners}
    assert not summaries(policy, worker("a"), RUNNING, REPLICA_SET, earlier, WEB)


def test_an_injected_sidecar_is_no_edit(policy):
    assert not summaries(policy, worker("a"), MESHED, WEB)


@pytest.mark.parametrize("replica_sets", [[], [REPLICA_SET]], ids=["alone", "with its ReplicaSet"])
@pytest.mark.parametrize("edited", [UPDATES["image"], changed(WEB, ("spec", "replicas"), 2)], ids=["update", "scale"])
def test_a_new_pod_gets_the_sidecar_too(policy, replica_sets, edited):
    assert summaries(policy, worker("a", cpu="3199m"), MESHED, *replica_sets, edited)
    assert not summaries(policy, worker("a", cpu="3200m"), MESHED, *replica_sets, edited)


@pytest.mark.parametrize("name", REWRITTEN)
def test_the_replica_set_settles_what_admission_has_rewritten(policy, name):
    assert HINT in summaries(policy, worker("a"), REWRITTEN[name], WEB)
    assert not summaries(policy, worker("a"), REWRITTEN[name], REPLICA_SET, WEB)


def test_a_certain_edit_does_not_ask_for_replica_sets(policy):
    assert HINT not in summaries(policy, worker("a"), RUNNING, UPDATES["variable"])
    assert HINT not in summaries(policy, worker("a"), RUNNING, REPLICA_SET, UPDATES["image"])


def test_admission_may_not_lower_an_edited_request(policy):
    edited = edit_container("resources", "requests", "cpu", to="1600m")
    assert "may get stuck" in summaries(policy, worker("a"), REWRITTEN["request"], REPLICA_SET, edited)
    assert not summaries(policy, worker("a", cpu="2600m"), REWRITTEN["request"], REPLICA_SET, edited)
    assert not summaries(policy, worker("a"), REWRITTEN["request"], REPLICA_SET, UPDATES["image"])


def test_the_revision_of_a_stateful_set_settles_a_lowered_request(policy):
    stateful_set = changed(WEB, ("spec", "replicas"), 2) | {"kind": "StatefulSet"}
    pods = [replica(f"web-{number}", "a", "1", ("StatefulSet", "web")) for number in range(2)]
    pods = [changed(pod, ("metadata", "labels", "controller-revision-hash"), "web-1a") for pod in pods]
    pods = [pod | {"spec": REWRITTEN["request"]["spec"]} for pod in pods]
    revision = {"apiVersion": "apps/v1", "kind": "ControllerRevision", "data": {"spec": stateful_set["spec"]}}
    revision["metadata"] = WEB["metadata"] | {"name": "web-1a"}

    assert "adding the ControllerRevisions" in summaries(policy, worker("a"), *pods, stateful_set)
    assert not summaries(policy, worker("a"), *pods, revision, stateful_set)

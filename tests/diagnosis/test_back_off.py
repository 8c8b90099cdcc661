"""Advice that makes room under a quota says how to end the controller's back-off."""

import json

import pytest

from tests import builders
from tests.cluster.why.objects import container, pod, workload
from tests.diagnosis.stored_pods import READY, event, stored

TEMPLATE = pod(container(requests={"cpu": "4"}))
EXCEEDED = (
    'pods "web-1" is forbidden: exceeded quota: budget, requested: requests.cpu=4, used: requests.cpu=4,'
    " limited: requests.cpu=6"
)
TOO_LARGE = 'pods "web-1" is forbidden: maximum cpu usage per Container is 1, but limit is 4'
BACK_OFF = "The controller waits longer after each rejection, and does not notice when a quota has room again."


def quota(hard):
    return builders.within("default", builders.quota({"requests.cpu": hard}, {"requests.cpu": "4"}))


def failing_deployment(message=EXCEEDED, *, replicas=1, updated=0):
    """Return a Deployment that has one Pod and cannot create another, with its ReplicaSet and that Pod."""
    failure = {"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate", "message": message}
    status = {"observedGeneration": 1, "replicas": 1, "updatedReplicas": updated, "conditions": [failure]}
    web = stored(workload("Deployment", TEMPLATE, replicas=replicas), status)
    template = TEMPLATE if updated else pod(container(image="app:0", requests={"cpu": "4"}))
    replica_set = stored(workload("ReplicaSet", template, replicas=1), {"replicas": 1}, web)
    return [web, replica_set, stored(template, READY, replica_set)]


def test_an_update_without_a_new_pod_is_restarted(replay):
    out = replay([*failing_deployment(), quota("6")], "deploy/web").out
    assert f"{BACK_OFF} Once there is room, end the back-off kubectl rollout restart deployment/web -n default" in out


def test_a_missing_replica_does_not_restart_the_others(replay):
    ran = replay([*failing_deployment(replicas=2, updated=1), quota("6")], "deploy/web", "-o", "json")
    (answer,) = json.loads(ran.out)["pods"]
    assert answer["retry"] == [
        'kubectl annotate deployment/web -n default --context fake --overwrite retried-at="$(date +%s)"'
    ]


@pytest.mark.parametrize("kind", ["StatefulSet", "DaemonSet", "Job"])
def test_a_controller_that_reports_by_events(replay, kind):
    web = stored(workload(kind, TEMPLATE), {"observedGeneration": 1, "desiredNumberScheduled": 1})
    out = replay([web, event(web, "FailedCreate", EXCEEDED), quota("6")]).out
    assert f"kubectl annotate {kind.lower()}/web" in out


def test_the_back_off_is_named_after_the_quota_has_been_raised(replay):
    out = replay([*failing_deployment(), quota("8")], "deploy/web").out
    assert "podlaw finds room now, so the controller is probably still in that back-off." in out
    assert "disagree" not in out


def test_another_rejection_may_be_out_of_date_too(replay):
    out = replay(failing_deployment(TOO_LARGE), "deploy/web").out
    assert "If you have just changed a LimitRange or quota, the controller may still be in its back-off." in out
    assert "kubectl" not in out


def test_the_message_of_the_cluster_is_not_repeated_with_another_usage(replay):
    web, *old_objects = failing_deployment()
    larger = stored(workload("Deployment", pod(container(requests={"cpu": "7"})), replicas=1), web["status"])
    out = replay([larger, *old_objects, quota("6")], "deploy/web").out
    assert "In the manifest" in out
    assert out.count("exceeded quota") == 1


@pytest.mark.parametrize(("message", "is_named"), [(EXCEEDED, True), (TOO_LARGE, False)], ids=["quota", "LimitRange"])
def test_a_saved_workload(podlaw, tmp_path, message, is_named):
    file = tmp_path / "export.json"
    file.write_text(json.dumps({"kind": "List", "items": [failing_deployment(message)[0], quota("6")]}))
    out = " ".join(podlaw("evaluate", "-f", file).out.split())
    note = "In back-off after a quota rejected a Pod: Deployment web. Once there is room, change any annotation"
    assert (note in out) == is_named, out


def test_a_manifest_does_not_show_whether_the_update_is_stuck_already(podlaw, tmp_path):
    file = tmp_path / "manifests.json"
    budget = builders.within("default", builders.quota({"requests.cpu": "6"})) | {"status": {}}
    file.write_text(json.dumps({"kind": "List", "items": [workload("Deployment", TEMPLATE), budget]}))
    out = " ".join(podlaw("evaluate", "-f", file).out.split())
    assert "stops the only Pod first. If it is stuck already, also run `kubectl rollout restart`" in out

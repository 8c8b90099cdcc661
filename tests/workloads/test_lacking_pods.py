"""`evaluate`, `audit` and `why` agree on whether the event about a rejected Pod still matters."""

import json

import pytest

from tests.builders import pod, within
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.cluster.why.objects import workload
from tests.diagnosis.stored_pods import READY, event, stored

REJECTION = 'Error creating: pods "web-gpzht" is forbidden: violates PodSecurity "restricted:latest"'
COMPLETE = {"succeeded": 1, "conditions": [{"type": "Complete", "status": "True"}]}
TIMED_OUT = {"conditions": [{"type": "Failed", "status": "True", "reason": "DeadlineExceeded"}]}
NO_REPLICA_SET = {"type": "Progressing", "status": "False", "reason": "ReplicaSetCreateError", "message": REJECTION}
ON_ONE_NODE = {"desiredNumberScheduled": 1, "currentNumberScheduled": 1, "observedGeneration": 1}


def rejected(kind, status, *, pods=0, owner=None, reason="FailedCreate", **spec):
    """A workload with Pods of 2020, and a rejection of 2021."""
    value = stored(workload(kind, **spec), status, owner)
    running = [stored(pod(name=f"web-{number}"), READY, value) for number in range(pods)]
    return [value, event(value, reason, REJECTION) | {"apiVersion": "v1", "type": "Warning"}, *running]


def run_of_cron_job(status):
    cron_job = stored(workload("CronJob"), {"active": [{"name": "web"}]})
    job, warning = rejected("Job", status, owner=cron_job)
    job["metadata"]["ownerReferences"][0]["apiVersion"] = "batch/v1"
    return [cron_job, job, warning]


def with_later_run(objects):
    job = objects[1]
    later = {"name": "later", "uid": "later", "creationTimestamp": "2022-01-01T00:00:00Z"}
    return [*objects, job | {"metadata": job["metadata"] | later, "status": COMPLETE}]


LACKING = {
    "Job": rejected("Job", {"ready": 0}),
    "Job with one of two Pods": rejected("Job", {"active": 1}, pods=1, parallelism=2, completions=2),
    "Job after its first completion": rejected("Job", {"succeeded": 1}, completions=2),
    "Job of a CronJob": run_of_cron_job({}),
    "Job past its deadline": rejected("Job", TIMED_OUT),
    "run past its deadline": run_of_cron_job(TIMED_OUT),
    "CronJob": rejected("CronJob", {"lastScheduleTime": "2020-01-01T00:00:00Z"}),
    "Deployment": rejected("Deployment", {"conditions": [NO_REPLICA_SET]}, reason="ReplicaSetCreateError", replicas=1),
    "ReplicaSet": rejected("ReplicaSet", {"replicas": 0}, replicas=1),
    "ReplicationController": rejected("ReplicationController", {"replicas": 0}, replicas=1),
    "StatefulSet": rejected("StatefulSet", {"replicas": 1}, pods=1, replicas=2),
    "DaemonSet": rejected("DaemonSet", {"desiredNumberScheduled": 1, "currentNumberScheduled": 0}),
    "DaemonSet whose update needs an extra Pod": rejected("DaemonSet", ON_ONE_NODE, pods=1),
}
SERVED = {
    "Job": rejected("Job", {"active": 1}, pods=1),
    "complete Job": rejected("Job", COMPLETE),
    "earlier run past its deadline": with_later_run(run_of_cron_job(TIMED_OUT)),
    "suspended Job": rejected("Job", {}, suspend=True),
    "Job with its last Pod": rejected("Job", {"active": 1, "succeeded": 1}, pods=1, parallelism=2, completions=2),
    "Job whose queue is empty": rejected("Job", {"active": 1, "succeeded": 1}, pods=1, parallelism=3),
    "CronJob that has run since": rejected("CronJob", {"lastScheduleTime": "2022-01-01T00:00:00Z"}),
    "Deployment": rejected("Deployment", {"replicas": 1}, reason="ReplicaSetCreateError", replicas=1),
    "ReplicaSet": rejected("ReplicaSet", {"replicas": 0}, replicas=0),
    "ReplicationController": rejected("ReplicationController", {"replicas": 1}, pods=1, replicas=1),
    "StatefulSet": rejected("StatefulSet", {"replicas": 1}, pods=1, replicas=1),
    "DaemonSet": rejected("DaemonSet", ON_ONE_NODE | {"updatedNumberScheduled": 1}, pods=1),
    "DaemonSet without nodes": rejected("DaemonSet", {"desiredNumberScheduled": 0}),
}


@pytest.fixture
def run(podlaw, tmp_path, monkeypatch):
    def run(command, objects):
        objects = [*objects, stored(within("default", pod(name="other")), READY)]
        if command != "why":
            (tmp_path / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
            return podlaw(command, "--strict", "-f", tmp_path / "all.json")
        for value in objects:
            monkeypatch.setitem(PLURALS, value["kind"], f"{value['kind'].lower()}s")
        with fake_cluster(tmp_path, *objects) as cluster:
            return podlaw("why", "--strict", "--kubeconfig", cluster.kubeconfig)

    return run


EVERY_COMMAND = pytest.mark.parametrize("command", ["evaluate", "audit", "why"])


@EVERY_COMMAND
@pytest.mark.parametrize("name", LACKING)
def test_a_workload_that_lacks_pods(run, command, name):
    ran = run(command, LACKING[name])
    assert ran.out.count("PodSecurity") == 1, ran.out
    assert ran.status == 1


@EVERY_COMMAND
@pytest.mark.parametrize("name", SERVED)
def test_a_workload_that_needs_no_further_pod(run, command, name):
    ran = run(command, SERVED[name])
    assert "PodSecurity" not in ran.out
    assert ran.status == 0, ran.out


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("year", "status"), [(2020, 1), (2022, 0)])
def test_a_job_between_two_attempts_in_an_export_without_pods(run, command, year, status):
    job, warning = rejected("Job", {"failed": 1})
    success = event(job, "SuccessfulCreate", "Created pod: web-abcde", year) | {"apiVersion": "v1"}
    assert run(command, [job, warning, success]).status == status


@EVERY_COMMAND
def test_a_job_whose_pod_ran_until_the_deadline(run, command):
    assert "PodSecurity" not in run(command, rejected("Job", TIMED_OUT | {"failed": 1})).out


@pytest.mark.parametrize(("status", "retries"), [({"ready": 0}, True), (TIMED_OUT, False)])
def test_a_job_retries_only_before_its_deadline(run, status, retries):
    job, warning = rejected("Job", status)
    message = 'pods "web" is forbidden: exceeded quota: cap, requested: pods=1, used: pods=1, limited: pods=1'
    assert ("end the back-off" in run("why", [job, warning | {"message": message}]).out) == retries

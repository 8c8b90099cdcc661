"""A strict audit passes if a failure is over, and fails while it lasts."""

import json
from datetime import UTC, datetime

import pytest

from podlaw.diagnosis import clock
from podlaw.manifests.json_path import changed
from tests.builders import container, deployment, manifest, pod
from tests.diagnosis.stored_pods import READY
from tests.repositories.manifests import words
from tests.workloads.stored import failed_create, job, stateful_set, stored

NOW = datetime(2027, 1, 1, 12, tzinfo=UTC)
LAST_YEAR, LAST_MONTH = "2026-01-01T00:00:00Z", "2026-12-01T00:00:00Z"
AT_NINE, AT_TEN = "2027-01-01T09:00:00Z", "2027-01-01T10:00:00Z"
SUCCEEDED = {"phase": "Succeeded"}
LOW_DISK = "The node was low on resource: ephemeral-storage. Threshold quantity: 2Gi, available: 1Gi. "
NO_CPU = "Node didn't have enough resource: cpu, requested: 100, used: 1900, capacity: 1930"
PRESSURE = "The node had condition: [DiskPressure]. "


def pod_of(kind, owner, status, created, memory="256Mi", **spec):
    reference = {"kind": kind, "name": owner, "uid": f"uid-{kind}-{owner}", "controller": True}
    name = f"{owner}-{status['phase'].lower()}"
    value = pod(container(limits={"memory": memory}), name=name, nodeName="n1", **spec)
    return stored(value, status, generateName=f"{owner}-", ownerReferences=[reference], creationTimestamp=created)


def replica(status, created=LAST_YEAR, revision="5d9c", memory="256Mi", workload="web"):
    value = pod_of("ReplicaSet", f"{workload}-{revision}", status, created, memory)
    return changed(value, ("metadata", "labels"), {"pod-template-hash": revision})


def attempt(status, created=LAST_YEAR, job="report", index=None):
    value = pod_of("Job", job, status, created, restartPolicy="Never")
    return changed(value, ("metadata", "labels"), {"batch.kubernetes.io/job-completion-index": index} if index else {})


def killed(time, reason="OOMKilled"):
    state = {"terminated": {"reason": reason, "exitCode": 137, "finishedAt": time}}
    return {"phase": "Failed", "containerStatuses": [{"name": "app", "state": state}]}


def evicted(time, message=LOW_DISK):
    return killed(time, "Error") | {"reason": "Evicted", "message": message}


def rejected(time, reason="OutOfcpu", message=NO_CPU):
    return {"phase": "Failed", "reason": reason, "message": f"Pod was rejected: {message}", "startTime": time}


def ended_job(condition):
    return stored(job("1", {}), {"conditions": [{"type": condition, "status": "True"}]})


def cron_job(last_success):
    spec = {"schedule": "0 * * * *", "jobTemplate": {"spec": job("1", {})["spec"]}}
    return stored(manifest("CronJob", "report", "batch/v1", spec=spec), {"lastSuccessfulTime": last_success})


def web(memory):
    return stored(deployment(container(limits={"memory": memory})), {"replicas": 1})


def step(status, created, name=None):
    value = pod_of("Workflow", "nightly", status, created, restartPolicy="Never")
    return changed(value, ("metadata", "annotations"), {"workflows.argoproj.io/node-name": name} if name else {})


def worker(status, created, group):
    value = pod_of("RayCluster", "ray", status, created, restartPolicy="Never")
    return changed(value, ("metadata", "generateName"), f"ray-{group}-")


def failure_then_success(first_job, second_job):
    return [attempt(killed(AT_NINE), AT_NINE, first_job), attempt(SUCCEEDED, AT_TEN, second_job)]


def named_job(name, *owners):
    value = ended_job("Failed")
    return value | {"metadata": value["metadata"] | {"name": name, "uid": f"uid-Job-{name}", "ownerReferences": owners}}


REPLACEMENT = replica(READY, AT_TEN)
IDLE = changed(web("256Mi"), ("spec", "replicas"), 0) | {"status": {"observedGeneration": 2}}
FAILED_RUN = attempt(killed(AT_NINE), AT_NINE, "report-29979900")
BY_CRON_JOB = {"apiVersion": "batch/v1", "kind": "CronJob", "name": "report", "uid": "uid-CronJob-report"}
MANUAL_JOB = changed(ended_job("Failed"), ("metadata", "ownerReferences"), [BY_CRON_JOB | {"controller": True}])
OVER = {
    "evicted and replaced": [replica(evicted(LAST_MONTH)), REPLACEMENT],
    "evicted for an unknown cause": [replica(evicted(LAST_MONTH, "")), REPLACEMENT],
    "the replacement was scaled away": [replica(evicted(LAST_MONTH), LAST_MONTH), replica(READY, LAST_YEAR)],
    "evicted, and scaled to zero": [IDLE, replica(evicted(LAST_MONTH))],
    "rejected, and scaled to zero": [IDLE, replica(rejected(LAST_MONTH))],
    "rejected by a full node": [replica(rejected(LAST_MONTH)), REPLACEMENT],
    "rejected under pressure": [replica(rejected(LAST_MONTH, "Evicted", PRESSURE)), REPLACEMENT],
    "the fix is rolled out": [web("1Gi"), replica(killed(AT_NINE)), replica(READY, AT_TEN, "7f8b", "1Gi")],
    "a retry succeeded": [attempt(killed(AT_NINE)), attempt(SUCCEEDED, AT_TEN)],
    "the Job is complete": [attempt(killed(AT_NINE)), ended_job("Complete")],
    "a later run succeeded": [FAILED_RUN, attempt(SUCCEEDED, AT_TEN, "report-29979960")],
    "a success after a manual run": [attempt(killed(AT_NINE)), MANUAL_JOB, cron_job(AT_TEN)],
    "only the CronJob shows the success": [FAILED_RUN, cron_job(AT_TEN)],
    "the Job names its CronJob": [
        *failure_then_success("report-29979900", "report-29979960"),
        named_job("report-29979900", BY_CRON_JOB | {"controller": True}),
    ],
    "a retry has been running since": [attempt(evicted(LAST_MONTH)), attempt(READY, LAST_MONTH)],
    "a step succeeded on retry": [step(killed(LAST_MONTH), LAST_YEAR, "train(0)"), step(SUCCEEDED, AT_TEN, "train(1)")],
    "a worker was replaced": [worker(evicted(LAST_MONTH), LAST_YEAR, "small"), worker(READY, AT_TEN, "small")],
}
CURRENT = {
    "Jobs with dates": failure_then_success("backfill-20261230", "backfill-20261231"),
    "Jobs with dates that end in the year": failure_then_success("backfill-30112026", "backfill-30122026"),
    "Jobs with timestamps": failure_then_success("backfill-1798794000", "backfill-1798797600"),
    "a Job without an owner": [
        *failure_then_success("report-29979900", "report-29979960"),
        named_job("report-29979900"),
    ],
    "a dated Job beside a CronJob": [attempt(killed(AT_NINE), AT_NINE, "report-20261230"), cron_job(AT_TEN)],
    "a dated Job after a run": failure_then_success("report-29979900", "report-20270101"),
    "a later run has only started": [
        attempt(killed(LAST_MONTH), LAST_MONTH, "report-29934720"),
        attempt(READY, AT_TEN, "report-29979960"),
    ],
    "another index runs": [attempt(killed(LAST_MONTH), index="1"), attempt(READY, AT_TEN, index="2")],
    "an unnamed step succeeded": [step(killed(LAST_MONTH), LAST_YEAR), step(SUCCEEDED, AT_TEN)],
    "another step succeeded": [step(killed(LAST_MONTH), LAST_YEAR, "train(0)"), step(SUCCEEDED, AT_TEN, "notify(0)")],
    "another step runs": [step(killed(LAST_MONTH), LAST_YEAR, "train"), step(READY, AT_TEN, "notify")],
    "a worker of another group runs": [worker(evicted(LAST_MONTH), LAST_YEAR, "small"), worker(READY, AT_TEN, "large")],
    "evicted today": [replica(evicted(AT_NINE)), REPLACEMENT],
    "evicted at an unknown time": [replica(rejected(LAST_MONTH, "Evicted") | {"message": LOW_DISK}), REPLACEMENT],
    "the replacement is not ready": [replica(evicted(LAST_MONTH)), replica({"phase": "Pending"}, AT_TEN)],
    "the replacement was stopped": [replica(evicted(LAST_MONTH)), replica(SUCCEEDED, AT_TEN)],
    "another workload is ready": [replica(evicted(LAST_MONTH)), replica(READY, AT_TEN, workload="web-api")],
    "evicted today, and scaled to zero": [IDLE, replica(evicted(AT_NINE))],
    "another workload is scaled to zero": [IDLE, replica(evicted(LAST_MONTH), workload="web-api")],
    "not scaled to zero": [web("256Mi"), replica(evicted(LAST_MONTH))],
    "rejected today": [replica(rejected(AT_NINE)), REPLACEMENT],
    "rejected and not replaced": [replica(rejected(LAST_MONTH))],
    "the fix has reached no Pod": [web("1Gi"), replica(killed(AT_NINE)), REPLACEMENT],
    "a rollout without a fix": [web("256Mi"), replica(killed(AT_NINE)), replica(READY, AT_TEN, "7f8b")],
    "another index succeeded": [attempt(killed(AT_NINE), index="1"), attempt(SUCCEEDED, AT_TEN, index="2")],
    "the Job still runs": [attempt(killed(AT_NINE)), attempt(SUCCEEDED, AT_TEN), stored(job("1", {}))],
    "the Job has failed": [attempt(killed(LAST_MONTH)), attempt(SUCCEEDED, AT_TEN), ended_job("Failed")],
    "the Job took an eviction for a success": [attempt(evicted(AT_NINE) | SUCCEEDED), ended_job("Complete")],
    "a success before a manual run": [attempt(killed(AT_NINE)), MANUAL_JOB, cron_job(LAST_MONTH)],
    "a Job of no CronJob": [attempt(killed(AT_NINE)), ended_job("Failed"), cron_job(AT_TEN)],
    "an earlier run succeeded": [FAILED_RUN, attempt(SUCCEEDED, LAST_MONTH, "report-29936340"), cron_job(LAST_MONTH)],
}


@pytest.fixture
def strictly(podlaw, tmp_path, monkeypatch):
    """Runs a command on an export, which also has a healthy Pod."""
    monkeypatch.setattr(clock, "now", lambda: NOW)

    def run(command, objects):
        file = tmp_path / "export.json"
        items = [replica(READY, workload="other"), *objects]
        file.write_text(json.dumps({"apiVersion": "v1", "items": items, "kind": "List"}, indent=4))
        return podlaw(command, "--strict", "-f", file)

    return run


@pytest.mark.parametrize("name", OVER)
def test_a_failure_that_is_over_passes(strictly, name):
    ran = strictly("audit", OVER[name])
    assert ran.status == 0, ran.out + ran.err


@pytest.mark.parametrize("name", CURRENT)
def test_a_current_failure_fails(strictly, name):
    ran = strictly("audit", CURRENT[name])
    assert "its status says" in words(ran)
    assert ran.status == 1


def test_each_independent_job_is_reported_under_its_name(strictly):
    text = words(strictly("audit", [attempt(killed(AT_NINE), AT_NINE, f"backfill-2026123{day}") for day in "01"]))
    assert "2 warnings" in text
    assert " Job shop/backfill-20261230: its status says OOMKilled" in text


def test_evaluate_still_explains_an_old_eviction(strictly):
    assert "status says Evicted" in words(strictly("evaluate", OVER["evicted and replaced"]))


@pytest.mark.parametrize("command", ["audit", "evaluate"])
@pytest.mark.parametrize(
    ("owner", "created", "status"),
    [("web", AT_TEN, 0), ("web", AT_NINE, 1), ("web", LAST_MONTH, 1), ("db", AT_TEN, 1)],
)
def test_a_later_pod_outdates_the_event_of_a_rejection(strictly, command, owner, created, status):
    workload = changed(stateful_set(1), ("spec", "replicas"), 3)
    event = failed_create(workload) | {"lastTimestamp": AT_NINE}
    ran = strictly(command, [workload, event, pod_of("StatefulSet", owner, READY, created)])
    assert ran.status == status, ran.out

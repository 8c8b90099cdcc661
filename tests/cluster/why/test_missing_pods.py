"""Controllers that cannot create something. Each problem has a healthy twin, or a healthy state before or after."""

import os
import subprocess

import pytest

from tests.cli.situations import manifest
from tests.cluster.why.objects import claim, container, limit_range, pod, workload
from tests.command_line import amounts_in
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

LIMITED = pod(container(limits={"cpu": "1"}))


def run_proposed_command(namespace):
    (command,) = (line for line in namespace.output.splitlines() if "kubectl" in line)
    assert command.count(" --context test ") == command.count("kubectl ")
    environment = os.environ | {"PATH": str(namespace.cluster.programs)}
    subprocess.run(["/bin/sh", "-c", command], env=environment, timeout=60, check=True)


@pytest.mark.parametrize("kind", ["Job", "ReplicaSet", "ReplicationController", "DaemonSet", "StatefulSet"])
def test_every_kind_is_listed(namespace, twin, kind):
    for place, template in ((namespace, pod()), (twin, LIMITED)):
        place.quota({"limits.cpu": "4"})
        place.create(workload(kind, template))
    namespace.event("FailedCreate")
    twin.pods(1)
    text = namespace.failure()
    assert f"✗ {kind} {namespace.name}/web" in text
    assert "FailedCreate: " in text
    twin.assert_quiet()


def test_a_custom_kind(cluster, namespace, twin):
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    spec = {"group": "argoproj.io", "scope": "Namespaced", "names": {"kind": "Rollout", "plural": "rollouts"}}
    spec["versions"] = [{"name": "v1alpha1", "served": True, "storage": True, "schema": schema}]
    cluster.apply(manifest("apiextensions.k8s.io/v1", "CustomResourceDefinition", "rollouts.argoproj.io", spec=spec))
    wait_until(lambda: cluster.kubectl("get", "rollouts").returncode == 0)
    for place, template in ((namespace, pod()), (twin, LIMITED)):
        place.quota({"limits.cpu": "4"})
        kind, child = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"}, workload("ReplicaSet", template)
        place.create(child | kind)
        uid = place.get(child | kind)["metadata"]["uid"]
        child["metadata"]["ownerReferences"] = [kind | {"name": "web", "uid": uid, "controller": True}]
        place.create(child)
    namespace.wait_for(child, "ReplicaFailure")
    twin.pods(1)
    for words in ((), ("rollout/web",)):
        assert "ReplicaSet web: FailedCreate" in namespace.failure(*words)
        twin.assert_quiet(*words)
    twin.create(limit_range(max={"cpu": "900m"}))
    twin.failure("rollouts")
    run_proposed_command(twin)
    assert twin.get(child | kind)["spec"]["template"]["spec"]["containers"] == [container(limits={"cpu": "900m"})]


@pytest.mark.parametrize(("memory", "needed"), [("2Gi", "6Gi"), ("3Gi", "9Gi")])
def test_a_stuck_update(namespace, memory, needed):
    quota = namespace.quota({"limits.memory": "4100Mi"})
    old = workload("Deployment", pod(container(limits={"memory": "2Gi"})), replicas=2)
    new = workload("Deployment", pod(container(image="app:2", limits={"memory": memory})), replicas=2)
    namespace.create(old)
    namespace.wait_for(old, '"availableReplicas": 2')
    assert namespace.run("why", "--dry-run", "-f", namespace.file(old))[0] == 0
    assert needed in namespace.failure("-f", namespace.file(new))
    namespace.patch(old, new)
    namespace.wait_for(old, "ReplicaFailure")
    text = namespace.failure("deploy/web")
    assert "exceeded quota" in text
    assert needed in text
    assert "Fix" not in text
    assert "kubectl patch" not in text
    progress, _back_off = namespace.answer("deploy/web")["notes"]
    assert amounts_in(progress) == ["0", "2"]  # new and old Pods
    assert namespace.run("why", "-f", namespace.file(old))[0] == 0  # a rollback needs no new Pod
    namespace.patch(quota, {"spec": {"hard": {"limits.memory": needed}}})
    namespace.wait_for(quota, needed)
    namespace.patch(old, {"metadata": {"annotations": {"retry": "now"}}})
    namespace.wait_for(old, '"replicas": 2, "updatedReplicas": 2, "readyReplicas": 2')
    wait_until(lambda: namespace.run("why", "--strict")[0] == 0)


def test_an_injected_sidecar(namespace, twin):
    for place, annotations in ((namespace, {"inject": "yes"}), (twin, None)):
        place.quota({"limits.cpu": "16"})
        place.create(workload("StatefulSet", LIMITED, annotations))
    namespace.event("FailedCreate")
    twin.pods(1)
    for words in (("sts/web",), ("sts/web", "--dry-run")):
        text = namespace.failure(*words)
        assert "must specify limits.cpu for: proxy" in text
        answer = namespace.answer(*words)
        assert (answer["outcome"], answer["verdict"]["allowed"]) == ("rejected", False)
        assert len(answer["notes"]) == 1
        assert "such Pod" not in text
        twin.assert_quiet(*words)
    assert "already exists" in twin.output


def test_a_count_of_jobs(namespace, twin):
    cron_job = workload("CronJob")
    for place, jobs in ((namespace, "1"), (twin, "9")):
        # The Job comes first: a quota controller that has not seen it yet could reset the count.
        place.create(workload("Job", pod(name="earlier"), suspend=True), cron_job)
        place.wait_for(place.quota({"count/jobs.batch": jobs}), '"used": {"count/jobs.batch": "1"}')
        place.patch(cron_job, {"status": {"lastScheduleTime": "2020-01-01T00:00:00Z"}}, "/status")
    namespace.event("FailedCreate")
    twin.pods(1)
    for words in (("cj/web",), ("cj/web", "--dry-run")):
        assert "requested: count/jobs.batch=1" in namespace.failure(*words)
        twin.assert_quiet(*words)


def test_a_count_of_replica_sets(namespace, twin):
    web = workload("Deployment")
    for place, revisions in ((namespace, "1"), (twin, "20")):
        place.quota({"count/replicasets.apps": revisions})
        place.create(web)
        place.pods(1)
        place.patch(web, workload("Deployment", pod(container(image="app:2"))))
    namespace.wait_for(web, "ReplicaSetCreateError")
    twin.wait_for(web, '"observedGeneration": 2, "replicas": 1, "updatedReplicas": 1, "readyReplicas": 1')
    for words in ((), ("--dry-run",)):
        assert "ReplicaSetCreateError" in namespace.failure(*words)
        twin.assert_quiet(*words)


def test_parallel_pods_and_an_event_that_is_over(namespace):
    job = workload("Job", parallelism=5, completions=5)
    namespace.quota({"pods": "2"})
    namespace.create(job)
    namespace.pods(2)
    namespace.event("FailedCreate")
    namespace.wait_for(job, '"active": 2')
    assert "allows 2 of 5" in namespace.failure("job/web")
    namespace.patch(job, {"spec": {"parallelism": 2}})
    namespace.assert_quiet("job/web")


def test_a_suspended_job_needs_no_room(namespace):
    namespace.quota({"pods": "1"})
    namespace.create(pod(name="other"), job := workload("Job", suspend=True))
    namespace.pods(1)
    namespace.assert_quiet()
    namespace.patch(job, {"spec": {"suspend": False}})
    assert "has no pods left, and the pod needs 1" in namespace.failure()


def test_the_second_claim_of_a_stateful_set(namespace):
    namespace.quota({"requests.storage": "5Gi"})
    namespace.create(
        workload("StatefulSet", replicas=2, podManagementPolicy="Parallel", volumeClaimTemplates=[claim("3Gi")])
    )
    namespace.event("FailedCreate")
    for words in (("sts/web",), ("sts/web", "--dry-run")):
        text = namespace.failure(*words)
        assert "6Gi" in amounts_in(text)
        assert "disagree" not in text


def test_overhead(namespace, twin):
    for place, cpu in ((namespace, "900m"), (twin, "750m")):
        place.quota({"requests.cpu": "1"})
        place.create(workload("StatefulSet", pod(container(requests={"cpu": cpu}), runtimeClassName="kata")))
    namespace.event("FailedCreate")
    twin.pods(1)
    assert "1150m" in amounts_in(namespace.answer()["verdict"]["findings"][0]["summary"])
    twin.assert_quiet()


@pytest.mark.parametrize("kind", ["Deployment", "CronJob", "Job"])
def test_one_patch_fixes_all_containers(namespace, kind):
    first, second, init = (container(name, limits={"cpu": "2"}) for name in ("app", "proxy", "setup"))
    web = workload(kind, pod(first, second, initContainers=[init]))
    namespace.create(limit_range(max={"cpu": "1500m"}), web)
    namespace.failure()
    run_proposed_command(namespace)
    wait_until(lambda: namespace.run("why", "--dry-run", "--strict")[0] == 0)


def test_an_audit_of_a_quota_below_its_usage(namespace):
    quota, web = namespace.quota({"limits.cpu": "6"}), workload("Deployment", LIMITED, replicas=4)
    namespace.create(web)
    namespace.wait_for(web, '"availableReplicas": 4')
    assert "✓" in namespace.run("audit", "--context", "test")[1]
    namespace.patch(quota, {"spec": {"hard": {"limits.cpu": "2"}}})
    namespace.wait_for(quota, '"2"')
    text = namespace.run("audit", "--context", "test")[1]
    assert "✓" not in text
    assert "budget" in text
    assert "✓" not in namespace.run("why")[1]


def test_new_defaults_outgrow_the_quota(namespace, twin):
    for place, hard in ((namespace, "1500Mi"), (twin, "2Gi")):
        place.quota({"limits.memory": hard})
        place.create(limit_range(default={"memory": "500Mi"}), pod(name="a"), pod(name="b"))
        place.pods(2)
        _, text = place.run("why", "-f", place.file(limit_range(default={"memory": "1Gi"})))
        assert ("Raise limits.memory of quota budget to 2Gi" in text) == (place is namespace), place.output


def test_the_stored_pod_has_the_injected_container(namespace, twin):
    for place, annotations in ((namespace, {"inject": "yes"}), (twin, None)):
        place.create(workload("StatefulSet", LIMITED, annotations))
        place.pods(1)
        assert ("proxy" in place.run("why", "sts/web")[1]) == (place is namespace), place.output

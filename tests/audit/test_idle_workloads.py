"""An audit checks the workloads that `evaluate` checks, also those that want no Pods at the moment."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.audit.objects import BOUNDS, LARGE, save
from tests.builders import claim, container, deployment, limit_range, limit_range_of, manifest, pod
from tests.cli.recorded_cluster import recorded_cluster

SMALL = container(limits={"memory": "512Mi"})
WIDE = limit_range(max={"memory": "16Gi"})
STRICT = limit_range_of(*BOUNDS["spec"]["limits"], {"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}})


def list_idle(app, storage):
    """Return workloads that want no Pods, by the reason."""
    job = {"template": {"spec": pod(app, restartPolicy="Never")["spec"]}}
    claims = [{"metadata": {"name": "data"}, "spec": claim(storage)["spec"]}]
    cron_job = {"schedule": "@daily", "suspend": True, "jobTemplate": {"spec": job}}
    daemon_set = changed(deployment(app), ("spec", "replicas"), None) | {"kind": "DaemonSet"}
    stateful_set = deployment(SMALL, replicas=0) | {"kind": "StatefulSet"}
    return {
        "no replicas": deployment(app, replicas=0),
        "suspended Job": manifest("Job", "web", "batch/v1", spec=job | {"suspend": True}),
        "Job without parallelism": manifest("Job", "web", "batch/v1", spec=job | {"parallelism": 0}),
        "suspended CronJob": manifest("CronJob", "web", "batch/v1", spec=cron_job),
        "DaemonSet on no node": daemon_set | {"status": {"desiredNumberScheduled": 0}},
        "claims without replicas": changed(stateful_set, ("spec", "volumeClaimTemplates"), claims),
    }


TOO_LARGE, FITTING = list_idle(LARGE, "5Gi"), list_idle(SMALL, "1Gi")


@pytest.mark.parametrize("reason", TOO_LARGE)
@pytest.mark.parametrize(("workloads", "status"), [(TOO_LARGE, 1), (FITTING, 0)], ids=["too large", "fitting"])
def test_a_workload_that_wants_no_pods(podlaw, tmp_path, reason, workloads, status):
    now = save(tmp_path / "now.yaml", STRICT, workloads[reason])
    before, proposed = save(tmp_path / "before.yaml", WIDE, workloads[reason]), save(tmp_path / "new.yaml", STRICT)
    assert podlaw("evaluate", "-f", now).status == status
    assert podlaw("audit", "-f", now).status == status
    assert podlaw("audit", "-f", before, "--limit-ranges", proposed).status == status


@pytest.mark.parametrize(("app", "status"), [(LARGE, 1), (SMALL, 0)])
def test_a_live_workload_without_replicas(podlaw, tmp_path, app, status):
    lists = {
        "admin GET /api/v1/limitranges?limit=500": ("LimitRangeList", [BOUNDS]),
        "admin GET /apis/apps/v1/deployments?limit=500": ("DeploymentList", [deployment(app, replicas=0)]),
    }
    answers = {
        key: {"status": 200, "body": {"kind": kind, "metadata": {}, "items": items}}
        for key, (kind, items) in lists.items()
    }
    with recorded_cluster(tmp_path, **answers) as (kubeconfig, _):
        ran = podlaw("audit", "--context", "admin", "--kubeconfig", kubeconfig)
    assert ran.status == status, ran
    assert ("Deployment shop/web" in ran.out) == bool(status), ran


def revision(number, app, replicas):
    owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "2", "controller": True}
    value = deployment(app, name=f"web-{number}", replicas=replicas) | {"kind": "ReplicaSet"}
    value["metadata"] |= {"ownerReferences": [owner], "annotations": {"deployment.kubernetes.io/revision": str(number)}}
    return value


@pytest.mark.parametrize(
    ("objects", "rejected"),
    [
        pytest.param([deployment(SMALL), revision(1, LARGE, 0), revision(2, SMALL, 1)], [], id="old revision"),
        pytest.param([revision(1, LARGE, 0), revision(2, SMALL, 1)], [], id="old revision without its Deployment"),
        pytest.param([revision(1, SMALL, 0), revision(2, LARGE, 0)], ["ReplicaSet shop/web-2"], id="latest revision"),
        pytest.param(
            [deployment(SMALL), revision(1, LARGE, 1), revision(2, SMALL, 1)],
            ["ReplicaSet shop/web-1"],
            id="old revision that still has Pods",
        ),
        pytest.param([deployment(LARGE), revision(1, LARGE, 1)], ["Deployment shop/web"], id="reported once"),
    ],
)
def test_the_replica_sets_of_a_deployment(podlaw, tmp_path, objects, rejected):
    file = save(
        tmp_path / "all.json", {"apiVersion": "v1", "kind": "List", "items": [BOUNDS, pod(name="other"), *objects]}
    )
    ran = podlaw("audit", "-f", file, "-o", "jsonl")
    facts = map(json.loads, ran.out.splitlines())
    assert [fact["workload"] for fact in facts if fact.get("fact") == "refused"] == rejected
    assert ran.status == podlaw("evaluate", "-f", file).status == len(rejected)


@pytest.mark.parametrize(("storage", "status"), [("5Gi", 1), ("1Gi", 0)])
def test_the_claim_of_an_ephemeral_volume_without_its_pod(podlaw, tmp_path, storage, status):
    owned = changed(claim(storage, "web-cache"), ("metadata", "ownerReferences"), [{"kind": "Pod", "name": "web"}])
    file = save(tmp_path / "all.yaml", STRICT, pod(name="other"), owned)
    assert podlaw("audit", "-f", file).status == podlaw("evaluate", "-f", file).status == status

"""An export has the old ReplicaSets of each Deployment. They create no Pods, so they cannot fail a check."""

import json

import pytest

from tests.workloads.namespaces import deployment, named
from tests.workloads.workers import worker

BOUNDS = named("LimitRange", "bounds", {"limits": [{"type": "Container", "max": {"memory": "1Gi"}}]})


def replica_set(revision, memory, replicas=0, pods=0, owner="web"):
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": owner, "uid": owner, "controller": True}
    metadata = {
        "name": f"{owner}-{revision}",
        "uid": f"{owner}-{revision}",
        "annotations": {"deployment.kubernetes.io/revision": str(revision)},
        "ownerReferences": [reference],
    }
    written = deployment({"limits": {"memory": memory}}, replicas=replicas)
    return written | {"kind": "ReplicaSet", "metadata": metadata, "status": {"replicas": pods}}


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def evaluating(*items):
        file = tmp_path / "cluster.json"
        file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [worker("a"), BOUNDS, *items]}))
        return podlaw("evaluate", "-f", file)

    return evaluating


def test_an_old_revision_is_skipped(evaluate):
    ran = evaluate(replica_set(9, "2Gi"), replica_set(10, "512Mi", replicas=1, pods=1))
    assert ran.status == 0, ran.out
    assert "Skipped: 1 ReplicaSet" in ran.out


@pytest.mark.parametrize(
    "items",
    [
        pytest.param([replica_set(9, "512Mi"), replica_set(10, "2Gi")], id="the newest revision"),
        pytest.param([replica_set(9, "2Gi", replicas=1), replica_set(10, "512Mi")], id="it wants a Pod"),
        pytest.param([replica_set(9, "2Gi", pods=1), replica_set(10, "512Mi")], id="it still has a Pod"),
        pytest.param([replica_set(9, "2Gi"), replica_set(10, "512Mi", owner="api")], id="another Deployment"),
    ],
)
def test_other_replica_sets_are_checked(evaluate, items):
    assert "1 rejected" in evaluate(*items).out

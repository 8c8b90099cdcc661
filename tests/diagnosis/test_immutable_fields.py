"""A fix of an immutable field says how it can be applied."""

import json

import pytest

from tests.cluster.why.objects import claim, container, limit_range, pod, workload
from tests.diagnosis.stored_pods import stored

CLAIM_BOUNDS = stored(limit_range(type="PersistentVolumeClaim", min={"storage": "1Gi"}))
CPU_BOUNDS = stored(limit_range(min={"cpu": "200m"}))
SMALL = pod(container(requests={"cpu": "100m"}))
ORPHAN = "`kubectl delete --cascade=orphan`, which keeps its Pods and claims"
RECREATE = "Note: the template of a Job cannot be changed, so it has to be deleted and created again"


def stateful_set(size):
    return workload("StatefulSet", volumeClaimTemplates=[claim(size)])


@pytest.fixture
def saved(tmp_path):
    def save(*objects):
        file = tmp_path / "objects.json"
        file.write_text(json.dumps({"kind": "List", "items": objects}))
        return file

    return save


def test_the_claims_of_a_stored_stateful_set(replay):
    out = replay([stored(stateful_set("500Mi")), CLAIM_BOUNDS]).out
    assert f"Note: the claim templates of a StatefulSet cannot be changed. If it exists, delete it with {ORPHAN}" in out


def test_the_claims_of_a_stateful_set_in_a_file(podlaw, saved):
    assert ORPHAN in " ".join(podlaw("evaluate", "-f", saved(stateful_set("500Mi"), CLAIM_BOUNDS)).out.split())


def test_a_file_with_that_fix(replay, saved):
    out = replay([stored(stateful_set("500Mi")), CLAIM_BOUNDS], "-f", saved(stateful_set("1Gi"))).out
    assert f"If that fails, first delete the StatefulSet with {ORPHAN}" in out


def test_the_pods_of_a_stateful_set_can_be_patched(replay):
    out = replay([stored(workload("StatefulSet", SMALL)), CPU_BOUNDS]).out
    assert "kubectl patch" in out
    assert "cannot be changed" not in out


def test_a_job_that_has_started(replay):
    assert RECREATE in replay([stored(workload("Job", SMALL), {"active": 1}), CPU_BOUNDS]).out


def test_only_the_stored_one_of_two_equal_jobs(podlaw, saved):
    new = workload("Job", SMALL) | {"metadata": {"name": "new"}}
    ran = podlaw("evaluate", "-o", "json", "-f", saved(new, stored(workload("Job", SMALL)), CPU_BOUNDS))
    first, second = map(json.dumps, json.loads(ran.out)["pods"])
    assert "howToApply" not in first
    assert "howToApply" in second

"""Rejected PersistentVolumeClaims, and the Pods that use them."""

import pytest

from tests.workloads.namespaces import deployment, named, quota, template


def claim(name, size):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return named("PersistentVolumeClaim", name, spec)


@pytest.mark.parametrize("kind", ["Deployment", "Pod"])
@pytest.mark.parametrize(
    "limit",
    [
        pytest.param(quota({"requests.storage": "1Gi"}), id="quota of storage"),
        pytest.param(quota({"persistentvolumeclaims": 1}), id="quota of claims"),
        pytest.param(
            named("LimitRange", "a", {"limits": [{"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}}]}),
            id="LimitRange",
        ),
    ],
)
def test_pods_wait_for_a_rejected_claim(run, limit, kind):
    for name in ("small", "large"):
        spec = template(volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": name}}])
        user = named("Pod", "web", spec["template"]["spec"]) if kind == "Pod" else deployment({}, **spec)
        for command in ("evaluate -v", "audit -o jsonl"):
            ran = run(command, limit, user, claim("small", "1Gi"), claim("large", "2Gi"))
            assert ("references/rejected-claim" in ran.out) == (name == "large"), ran.out


def test_a_claim_outlives_a_rejected_update(run):
    user = deployment({}, **template(volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "a"}}]))
    ran = run("evaluate -v", quota({"requests.storage": "1Gi"}), user, claim("a", "1Gi"), claim("a", "2Gi"))
    assert "The claim needs 2Gi" in ran.out
    assert "references/rejected-claim" not in ran.out
    assert ran.status == 1, ran.out


def test_no_volume_of_one_byte_is_advised(run):
    ran = run("evaluate", claim("a", 0))
    assert "Fix" not in ran.out
    assert ran.status == 1, ran.out
    minimum = named("LimitRange", "a", {"limits": [{"type": "PersistentVolumeClaim", "min": {"storage": "1Gi"}}]})
    assert "Fix: requests.storage: 1Gi" in run("evaluate", minimum, claim("a", "0Gi")).out

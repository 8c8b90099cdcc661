"""A quota on an extended resource is not checked if ResourceClaims can use it up.

tests/cluster/test_device_quotas.py shows which keys Kubernetes charges for a claim.
"""

import pytest

from tests.workloads.namespaces import deployment, named, quota, template

pytestmark = pytest.mark.long

GPUS = quota({"requests.example.com/gpu": 1})
CLAIMS = [{"name": "gpu", "resourceClaimTemplateName": "one-gpu"}]
CLAIMING = template({}, resourceClaims=CLAIMS)
NOT_CHECKED = "the quota for requests.example.com/gpu was not checked"


def unwrapped(text):
    return " ".join(text.split()).lower()


@pytest.mark.parametrize(
    "claiming",
    [
        deployment({}, replicas=4, **CLAIMING),
        named("CronJob", "train", {"schedule": "@daily", "jobTemplate": {"spec": CLAIMING}}, "batch/v1"),
        named("Pod", "train", CLAIMING["template"]["spec"]),
        named("ResourceClaim", "gpu", {}, "resource.k8s.io/v1"),
    ],
    ids=lambda claiming: claiming["kind"],
)
def test_claims_fail_only_a_strict_run(run, claiming):
    ran = run("evaluate --kubernetes 1.36", GPUS, claiming)
    assert NOT_CHECKED in unwrapped(ran.out)
    assert ran.status == 0

    assert run("evaluate --kubernetes 1.36 --strict", GPUS, claiming).status == 1


@pytest.mark.parametrize(
    ("claiming", "cause"),
    [
        (deployment({}, replicas=0, **CLAIMING), "the resourceclaims of deployment web (gpu) may count against it"),
        (named("ResourceClaim", "gpu", {}, "resource.k8s.io/v1"), "resourceclaim gpu may count against it"),
    ],
)
def test_the_warning_names_the_claims_and_a_next_step(run, claiming, cause):
    report = unwrapped(run("evaluate --kubernetes 1.36", GPUS, claiming).out)
    assert cause in report
    assert "the finding uncounted/not-checked and a reason under ignore in podlaw.yaml, but that also hides" in report


def test_claims_pass_before_1_36(run):
    assert run("evaluate --kubernetes 1.35 --strict", GPUS, deployment({}, replicas=4, **CLAIMING)).status == 0


def test_requests_beside_a_claim_are_still_counted(run):
    both = deployment({}, replicas=4, **template({"limits": {"example.com/gpu": 1}}, resourceClaims=CLAIMS))
    assert "allows 1 of 4 replicas" in unwrapped(run("evaluate --kubernetes 1.36", GPUS, both).out)


def test_the_warning_can_be_ignored(run, tmp_path, monkeypatch):
    (tmp_path / "podlaw.yaml").write_text("ignore:\n- {finding: uncounted/not-checked, reason: no GPUs are claimed}\n")
    monkeypatch.chdir(tmp_path)
    assert run("evaluate --kubernetes 1.36 --strict", GPUS, deployment({}, **CLAIMING)).status == 0

"""If a real quota keeps Pods from getting their ResourceClaims, podlaw says that it has not checked that quota."""

import pytest

from tests.builders import deployment, manifest, namespace, within
from tests.serving import wait_until
from tests.workloads.namespaces import saved

pytestmark = pytest.mark.cluster

DRA = "resource.k8s.io/v1"
REPLICAS = 4
ONE_GPU = {"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": "gpu.example.com"}}]}}
WORKLOAD = (
    manifest("ResourceClaimTemplate", "one-gpu", DRA, spec={"spec": ONE_GPU}),
    deployment(replicas=REPLICAS, resourceClaims=[{"name": "gpu", "resourceClaimTemplateName": "one-gpu"}]),
)


@pytest.fixture(scope="module")
def cluster(control_plane):
    """A cluster whose DeviceClass names an extended resource. Before 1.36, the API server drops that name."""
    spec = {"extendedResourceName": "example.com/gpu"}
    control_plane.apply(within("", manifest("DeviceClass", "gpu.example.com", DRA, spec=spec)))
    return control_plane


@pytest.fixture
def deploy(cluster, podlaw, tmp_path):
    """Return a function that deploys the workload under a quota, and gives the number of claims and podlaw's report."""

    def deploying(name, quota_spec):
        quota = within(name, manifest("ResourceQuota", "gpus", spec=quota_spec))
        workload = [within(name, value) for value in WORKLOAD]
        cluster.apply(namespace(name), quota)
        wait_until(lambda: cluster.items(f"/api/v1/namespaces/{name}/resourcequotas")[0]["status"].get("hard"))
        cluster.apply(*workload)
        wait_until(lambda: count_claims(cluster, name) + len(pods_over_quota(cluster, name)) >= REPLICAS)

        ran = podlaw("evaluate", "-v", "--kubernetes", cluster.minor(), "-f", saved(tmp_path, quota, *workload))
        assert ran.status == 0, ran.err
        return count_claims(cluster, name), ran.out

    return deploying


def count_claims(cluster, name):
    return len(cluster.items(f"/apis/{DRA}/namespaces/{name}/resourceclaims"))


def pods_over_quota(cluster, name):
    events = cluster.items(f"/api/v1/namespaces/{name}/events?fieldSelector=reason=FailedResourceClaimCreation")
    return {event["involvedObject"]["name"] for event in events if "exceeded quota" in event["message"]}


def test_the_extended_resource_of_the_class(cluster, deploy):
    claims, report = deploy("claims-extended", {"hard": {"requests.example.com/gpu": "1"}})
    if cluster.minor() < "1.36":
        assert claims == REPLICAS
        assert "uncounted/not-checked" not in report
    else:
        assert claims == 1
        assert "uncounted/not-checked" in report


def test_the_implicit_extended_resource(cluster, deploy):
    hard = {"requests.deviceclass.resource.kubernetes.io/gpu.example.com": "1"}
    claims, report = deploy("claims-implicit", {"hard": hard})
    assert claims == (REPLICAS if cluster.minor() < "1.36" else 1)
    assert "uncounted/not-checked" in report


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("claims-devices", "gpu.example.com.deviceclass.resource.k8s.io/devices"),
        ("claims-count", "count/resourceclaims.resource.k8s.io"),
    ],
)
def test_keys_that_limit_claims_in_every_version(deploy, name, key):
    claims, report = deploy(name, {"hard": {key: "1"}})
    assert claims == 1
    assert "uncounted/not-checked" in report


@pytest.mark.parametrize(
    ("name", "spec"),
    [
        ("claims-limits", {"hard": {"limits.example.com/gpu": "1"}}),
        ("claims-unprefixed", {"hard": {"example.com/gpu": "1"}}),
        ("claims-scoped", {"hard": {"requests.example.com/gpu": "1"}, "scopes": ["NotTerminating"]}),
    ],
)
def test_quotas_that_do_not_limit_claims(deploy, name, spec):
    claims, report = deploy(name, spec)
    assert claims == REPLICAS
    assert "uncounted/not-checked" not in report

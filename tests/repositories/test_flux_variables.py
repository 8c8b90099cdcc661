"""A LimitRange or quota whose namespace is a variable may reach the workloads of other folders."""

import pytest

from tests.repositories.flux_judge.layouts import bounds, dump, manifest
from tests.repositories.flux_repositories import cluster, outcomes, web
from tests.repositories.manifests import words

pytestmark = pytest.mark.renderers


def folders(workload, constraint):
    files = {"web/all.yaml": dump(workload), "limits/all.yaml": dump(constraint)}
    return files | {f"{name}/kustomization.yaml": "resources: [all.yaml]" for name in ("web", "limits")}


def limit_range(namespace="${NS}"):
    return manifest("v1", "LimitRange", "bounds", namespace, {"limits": bounds("1Gi")})


@pytest.mark.parametrize(
    ("namespace", "memory", "expected"),
    [("${NS}", "2Gi", "not checked"), ("${NS}", "1Gi", "admitted"), ("team-${N}", "2Gi", "admitted")],
)
def test_a_limit_range(repository, namespace, memory, expected):
    files = cluster("flux", "web", "limits") | folders(web(memory), limit_range(namespace))
    assert outcomes(repository, files) == [expected]
    ran = repository({})
    assert ran.status == (0 if expected == "admitted" else 1)
    assert ("Replace the variable" in words(ran)) == (expected == "not checked")


@pytest.mark.parametrize(
    ("replicas", "most", "expected"), [(1, "512Mi", "not checked"), (3, "2Gi", "not checked"), (3, "8Gi", "admitted")]
)
def test_a_quota(repository, replicas, most, expected):
    workload = web("1Gi")
    workload["spec"]["replicas"] = replicas
    quota = manifest("v1", "ResourceQuota", "budget", "${NS}", {"hard": {"limits.memory": most}})
    assert outcomes(repository, cluster("flux", "web", "limits") | folders(workload, quota)) == [expected]


def test_it_stays_in_its_cluster(repository):
    files = cluster("clusters/eu", "web") | cluster("clusters/us", "limits") | folders(web(), limit_range())
    assert outcomes(repository, files) == ["admitted"]


def test_a_rejection_stays(repository):
    files = cluster("flux", "web", "limits", "shop") | folders(web(), limit_range())
    assert outcomes(repository, files | {"shop/all.yaml": dump(limit_range("shop"))}) == ["rejected"]

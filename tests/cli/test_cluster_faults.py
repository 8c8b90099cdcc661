"""Commands go on if a cluster has an unknown version, a silent kubelet or a forbidden resource, and say so."""

import json

import pytest

from tests.cluster.fake_cluster import fake_cluster
from tests.webhook.conftest import DEFAULT, limit_range, namespace
from tests.webhook.real_cluster import deployment


@pytest.fixture
def cluster(tmp_path, monkeypatch):
    with fake_cluster(tmp_path, namespace("shop"), limit_range("shop", DEFAULT), deployment("web")) as cluster:
        monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
        yield cluster


@pytest.mark.parametrize("command", ["why", "audit", "why --server {}"])
@pytest.mark.parametrize(("version", "nearest"), [("v1.9.3-eks-1", min), ("v1.100.0", max), ("v1.35.1+k3s1", None)])
def test_the_nearest_version(podlaw, policy, server, cluster, command, version, nearest):  # noqa: PLR0913, PLR0917 - fixtures
    cluster.version = version
    ran = podlaw(*command.format(server.address).split(), "--context", "fake", "-n", "shop")
    if nearest:
        assert f"{version}: answers are for {nearest(policy.minors)}," in ran.err
    else:
        assert ran.err == ""
    assert "500m" in ran.out  # the default limit that rejects the Pods
    assert ran.status == 1


@pytest.mark.parametrize("is_isolated", [True, False])
def test_a_silent_kubelet_beside_one_that_answers(podlaw, cluster, is_isolated):
    metadata = {"name": "full", "namespace": "other", "uid": "1"}
    containers = [{"name": "app", "image": "a", "resources": {"limits": {"ephemeral-storage": "1Mi"}}}]
    cluster.apply({"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "b", "containers": containers}})
    cluster.apply(*({"kind": "Node", "metadata": {"name": name}} for name in "ab"))
    usage = {"podRef": metadata, "ephemeral-storage": {"usedBytes": 2**21}}
    cluster.kubelets = {
        "/api/v1/nodes/b/proxy/stats/summary": {"node": {"nodeName": "b"}, "pods": [usage]},
        "/api/v1/nodes/b/proxy/configz": {"kubeletconfig": {"localStorageCapacityIsolation": is_isolated}},
    }
    ran = podlaw("audit", "--context", "fake", "--nodes", "-o", "jsonl")
    assert "1 node without statistics: the kubelet of node a does not answer" in ran.err
    assert "Node a" in ran.out
    assert "Node b" not in ran.out
    assert ran.status == 1
    values = [value for line in ran.out.splitlines() for value in json.loads(line).values()]
    assert ("over" in values) is is_isolated, ran.out


@pytest.mark.parametrize("missing", ["horizontalpodautoscalers", "configz", ""])
def test_an_audit_lists_what_it_cannot_read(podlaw, cluster, missing):
    cluster.delete(limit_range("shop", DEFAULT))
    cluster.apply({"kind": "Node", "metadata": {"name": "a"}})
    answers = {"stats/summary": {"node": {"nodeName": "a"}}, "configz": {"kubeletconfig": {}}}
    cluster.kubelets = {f"/api/v1/nodes/a/proxy/{path}": body for path, body in answers.items() if path != missing}
    cluster.forbidden = (missing,) if missing else ()
    ran = podlaw("audit", "--context", "fake", "--nodes", "--strict")
    assert ("✓" in ran.out) == (not missing), ran.out
    assert missing in ran.out
    assert ran.status == int(bool(missing))

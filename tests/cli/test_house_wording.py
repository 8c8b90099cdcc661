"""`why` and `explain` keep what house rules say apart from what Kubernetes says."""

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


def test_house_rules_are_not_the_words_of_kubernetes(podlaw, cluster):
    out = podlaw("why", "-n", "shop", "--rules", "examples/house").out
    of_kubernetes, _, of_house = out.partition("Kubernetes says")[2].partition("House rules say")
    assert "500m" in of_kubernetes
    assert "latest" not in of_kubernetes
    assert "latest" in of_house
    cluster.delete(limit_range("shop", DEFAULT))
    assert "Kubernetes says" not in podlaw("why", "-n", "shop", "--rules", "examples/house").out


def test_explain_lists_a_house_denial(podlaw, tmp_path):
    (tmp_path / "web.json").write_text(json.dumps(deployment("web")))
    out = podlaw("explain", "-v", "-f", tmp_path / "web.json", "--rules", "examples/house").out
    assert "[house-rules/image-tag]" in out
    assert "Kubernetes:" not in out

"""One webhook for all tests that only ask, with a cluster of a few namespaces."""

from collections.abc import Iterator

import pytest

from tests import builders
from tests.cluster.fake_cluster import FakeCluster, fake_cluster
from tests.serving import wait_until
from tests.webhook.asking import Asked, asked

MODES = {"shop": None, "strict": "deny", "quiet": "off", "misspelt": "dney"}


def namespace(name: str, mode: str | None = None) -> object:
    """A Namespace with a mode."""
    return {"kind": "Namespace", "metadata": {"name": name, "labels": {"podlaw.dev/mode": mode} if mode else {}}}


def limit_range(within: str, *items: object, name: str = "defaults") -> object:
    """A LimitRange."""
    return builders.within(within, builders.limit_range_of(*items, name=name))


def quota(within: str, hard: object, used: object) -> object:
    """A ResourceQuota, as its controller keeps it."""
    metadata, status = {"name": "compute", "namespace": within}, {"hard": hard, "used": used}
    return {"kind": "ResourceQuota", "metadata": metadata, "spec": {"hard": hard}, "status": status}


DEFAULT = {"type": "Container", "default": {"cpu": "500m"}}
LARGEST = {"type": "PersistentVolumeClaim", "max": {"storage": "10Gi"}}


@pytest.fixture(scope="package")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FakeCluster]:
    limits = [limit_range(name, DEFAULT, LARGEST) for name in MODES]
    namespaces = [namespace(name, mode) for name, mode in MODES.items()]
    with fake_cluster(tmp_path_factory.mktemp("cluster"), *namespaces, *limits) as cluster:
        yield cluster


@pytest.fixture(scope="package")
def webhook(cluster: FakeCluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Asked]:
    with asked(tmp_path_factory.mktemp("webhook"), cluster.kubeconfig, is_patient=True) as webhook:
        wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
        yield webhook

"""What a real API server adds to a PVC, a Pod and a Job, and when it gives an object its UID."""

import json

import pytest

from podlaw.engine import Request
from tests.builders import claim, manifest, namespace, pod
from tests.cluster.api_server import api_server
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

GOLD = manifest("StorageClass", "gold", "storage.k8s.io/v1", provisioner="example.com/disk")
GOLD["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
KATA = manifest("RuntimeClass", "kata", "node.k8s.io/v1", handler="kata", scheduling={"nodeSelector": {"pool": "safe"}})


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with api_server(tmp_path_factory.mktemp("cluster")) as server:
        server.apply(namespace(), GOLD, KATA)
        wait_until(lambda: created(server, claim())["spec"].get("storageClassName"))
        yield server


def create(server, value):
    return server.kubectl("create", "--dry-run=server", "-o", "json", "-f", "-", stdin=json.dumps(value))


def created(server, value):
    return json.loads(create(server, value).stdout)


def test_only_a_claim_without_any_class_gets_the_default(cluster):
    annotated = claim()
    annotated["metadata"]["annotations"] = {"volume.beta.kubernetes.io/storage-class": ""}
    values = claim(), claim(storageClassName=""), annotated
    assert [created(cluster, value)["spec"].get("storageClassName") for value in values] == ["gold", "", None]


def test_a_pod_gets_the_selector_of_its_class(cluster):
    stored = created(cluster, pod(runtimeClassName="kata", nodeSelector={"zone": "a"}))
    assert stored["spec"]["nodeSelector"] == {"pool": "safe", "zone": "a"}


def test_a_conflict_has_the_same_message(cluster, policy):
    value = pod(runtimeClassName="kata", nodeSelector={"pool": "web"})
    (rejection,) = policy.evaluate(Request({"pod": value, "runtimeClass": KATA})).refusals
    assert create(cluster, value).stderr.strip().endswith(f'pods "web" is forbidden: {rejection.message}')


@pytest.mark.parametrize(("kind", "restart"), [("Job", "Never"), ("ReplicationController", "Always")])
@pytest.mark.parametrize(("labels", "team"), [({}, "a"), ({"other": "label"}, None)])
def test_only_a_workload_without_labels_inherits_them(cluster, kind, restart, labels, team):
    template = {"metadata": {"labels": {"team": "a"}}, "spec": pod(restartPolicy=restart)["spec"]}
    workload = manifest(kind, "work", {"Job": "batch/v1"}.get(kind, "v1"), spec={"template": template})
    workload["metadata"]["labels"] = labels
    assert created(cluster, workload)["metadata"]["labels"].get("team") == team

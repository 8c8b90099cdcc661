"""A real control plane gives the answers that tests/evaluation/neighbours.py lists."""

import json

import pytest

from tests.builders import manifest, namespace, node, pod, within
from tests.cluster.control_plane import control_plane
from tests.evaluation.neighbours import CLAIM_GROWTH, NEIGHBOURS, SANDBOXES, bound_claim, labelled, sandbox
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

HOST = "kubernetes.io/hostname"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with control_plane(tmp_path_factory.mktemp("neighbours"), scheduler=True) as plane:
        plane.apply(namespace("shop"), namespace("billing"))
        for name in ("shop", "billing"):
            wait_until(lambda name=name: plane.items(f"/api/v1/namespaces/{name}/serviceaccounts"))
        yield plane


def create(cluster, value, name, **spec):
    metadata = value["metadata"] | {"name": name}
    path = f"/api/v1/namespaces/{metadata['namespace']}/pods"
    status, body = cluster.call("POST", path, value | {"metadata": metadata, "spec": value["spec"] | spec})
    assert status == 201, body


def is_placed(cluster, name):
    def conditions():
        stored = cluster.call("GET", f"/api/v1/namespaces/shop/pods/{name}")[1]
        return (stored["spec"].get("nodeName") or stored["status"].get("conditions")) and stored

    return "nodeName" in wait_until(conditions)["spec"]


def test_the_scheduler_beside_a_neighbour(cluster):
    hosts = {name: f"host-{number}" for number, name in enumerate(NEIGHBOURS)}
    cluster.apply(*(labelled(node(host), **{HOST: host}) for host in hosts.values()))
    for name, (_, other, _) in NEIGHBOURS.items():
        create(cluster, other, f"other-{hosts[name]}", nodeName=hosts[name])
    for name, (new, _, _) in NEIGHBOURS.items():
        create(cluster, new, hosts[name], nodeSelector={HOST: hosts[name]})
    placed = {name: is_placed(cluster, host) for name, host in hosts.items()}
    assert placed == {name: not obstacle for name, (_, _, obstacle) in NEIGHBOURS.items()}


@pytest.mark.parametrize(("toleration", "expected"), SANDBOXES)
def test_the_scheduler_with_a_runtime_class(cluster, toleration, expected):
    name = toleration["value"]
    taints = [{"key": "sandbox", "value": "gvisor", "effect": "NoSchedule"}]
    cluster.apply(labelled(node(name), pool=name) | {"spec": {"taints": taints}}, sandbox(name, toleration))
    create(cluster, pod(), name, runtimeClassName=name, nodeSelector={"pool": name})
    assert is_placed(cluster, name) == expected


@pytest.mark.parametrize("number", range(len(CLAIM_GROWTH)))
def test_why_foresees_whether_a_claim_can_grow(cluster, podlaw, tmp_path, number):
    settings, can_grow = CLAIM_GROWTH[number]
    name = f"disk-{number}"
    storage_class = manifest("StorageClass", name, "storage.k8s.io/v1", provisioner="example.com/disk", **settings)
    small, large = (
        bound_claim(size, name) | {"metadata": {"name": name, "namespace": "shop"}} for size in ("1Gi", "2Gi")
    )
    cluster.apply(within("", storage_class), small)
    path = f"/api/v1/namespaces/shop/persistentvolumeclaims/{name}"
    cluster.call("PATCH", f"{path}/status", {"status": small["status"]})

    (tmp_path / "claim.json").write_text(json.dumps(large))
    ran = podlaw("why", "--kubeconfig", cluster.kubeconfig, "-n", "shop", "-f", tmp_path / "claim.json")
    assert ran.status == (0 if can_grow else 1), ran
    assert ("allowVolumeExpansion" in ran.out) != can_grow
    assert cluster.call("PATCH", path, {"spec": large["spec"]})[0] == (200 if can_grow else 403)

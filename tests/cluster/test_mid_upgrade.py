"""A real API server whose Nodes are one and two versions older decides as podlaw foresees."""

import json

import pytest

from tests.builders import container, namespace, pod, quota, within
from tests.cluster.api_server import api_server
from tests.cluster.control_plane import connect
from tests.mid_upgrade import MESHED, node_of

pytestmark = pytest.mark.cluster

PODS = {
    "plain": pod(container(limits={"cpu": "1"})),
    "above-quota": pod(container(limits={"cpu": "3"})),
    "meshed": MESHED,
    "memory-only": pod(resources={"limits": {"memory": "1Gi"}}),
}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """A server of its own, because Nodes would affect other tests."""
    with api_server(tmp_path_factory.mktemp("mid-upgrade")) as server, connect(server) as connected:
        minor = int(server.minor().partition(".")[2])
        compute = within("shop", quota({"limits.cpu": "2"}, {"limits.cpu": "0"}))
        server.apply(namespace(), compute)
        assert connected.call("PATCH", "/api/v1/namespaces/shop/resourcequotas/compute/status", compute)[0] == 200
        for name, age in (("older", 2), ("old", 1)):
            assert connected.call("POST", "/api/v1/nodes", node_of(f"1.{minor - age}", name))[0] == 201
            connected.call("PATCH", f"/api/v1/nodes/{name}", {"spec": {"taints": None}})
        yield server


@pytest.mark.parametrize("name", PODS)
def test_all_commands_agree_with_a_dry_run(cluster, podlaw, tmp_path, name):
    file, export = tmp_path / "pod.json", tmp_path / "export.yaml"
    file.write_text(json.dumps(PODS[name]))
    export.write_text(cluster.kubectl("get", "nodes,resourcequotas", "-n", "shop", "-o", "yaml").stdout)
    dry_run = cluster.kubectl("apply", "--dry-run=server", "-f", str(file))

    live = ("--kubeconfig", cluster.kubeconfig)
    for command in (
        ("node", "old", "--pod", file, *live),
        ("node", "older", "--pod", file, *live),
        ("why", "-f", file, *live),
        ("evaluate", "-f", export, file, "--kubernetes", cluster.minor()),
    ):
        ran = podlaw(*command)
        assert ran.status == dry_run.returncode, (command, ran.out, ran.err, dry_run.stderr)

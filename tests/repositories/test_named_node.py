"""A named Node applies to the Pods of charts and kustomizations, in ``evaluate`` and in ``node --pod``."""

import json

import pytest

from tests.builders import container, node, pod
from tests.repositories.manifests import words
from tests.workloads.workers import agent, as_text, replica, worker

pytestmark = pytest.mark.renderers


@pytest.mark.parametrize(("memory", "status"), [("3Gi", 1), ("2Gi", 0)])
def test_the_patched_pod_needs_room_beside_those_on_the_node(podlaw, tmp_path, memory, status):
    patch = [{"op": "replace", "path": "/spec/containers/0/resources/requests/memory", "value": memory}]
    running = pod(container(requests={"memory": "2Gi"}), name="other", nodeName="node-1")
    files = {
        "app/pod.json": pod(container(requests={"memory": "1Mi"})),
        "app/kustomization.yaml": {
            "resources": ["pod.json"],
            "patches": [{"target": {"kind": "Pod"}, "patch": json.dumps(patch)}],
        },
        "node.json": node(),
        "pods.json": running,
    }
    (tmp_path / "app").mkdir()
    for name, value in files.items():
        (tmp_path / name).write_text(json.dumps(value))
    on, others, app = (tmp_path / name for name in ("node.json", "pods.json", "app"))
    evaluated = podlaw("evaluate", "--strict", "-f", on, others, app)
    placed = podlaw("node", "--node", on, "--pods", others, "--pod", app)
    for ran in (evaluated, placed):
        assert ("does not fit" in ran.out) == bool(status), ran.out
        assert ran.status == status


@pytest.mark.parametrize(("name", "status"), [("agent", 0), ("other", 1)])
def test_a_workload_takes_the_place_of_its_running_pods(repository, name, status):
    files = {
        "cluster.yaml": as_text(worker("a"), worker("b"), replica("agent-a", "a", "1500m", ("DaemonSet", "agent"))),
        "app/agent.json": as_text(agent("1500m", name)),
        "app/kustomization.yaml": "resources: [agent.json]",
    }
    ran = repository(files, "--strict", "-f", "cluster.yaml", "app")
    assert ("does not fit on node a" in words(ran)) == bool(status), ran.out
    assert ran.status == status

"""On nodes, new Pods share their assumed usage, and an autoscaler's minimum counts."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.builders import container, deployment, manifest, node, pod, summary, usage, within
from tests.workloads.stored import replica, stored

MI = 1024 * 1024
SMALL = container(requests={"memory": "100Mi"})
CAPPED = container(requests={"memory": "100Mi"}, limits={"memory": "800Mi"})
BUSY = container(requests={"cpu": "800m"})


def small_node(name="node-1"):
    """Return a Node of 2 CPUs and 2Gi."""
    value = node(name, {"cpu": "2", "memory": "2Gi"})
    return changed(value, ("status", "capacity"), value["status"]["allocatable"])


def measured(name="node-1"):
    """Return such a Node with 1800Mi available, of which the kubelet keeps 100Mi free by default."""
    memory = {"availableBytes": 1800 * MI, "workingSetBytes": 248 * MI}
    resident = stored(pod(SMALL, name=f"dns-{name}", nodeName=name), {"phase": "Running"})
    return [small_node(name), resident, summary(usage(f"dns-{name}", 48 * MI), name=name, memory=memory)]


@pytest.fixture
def room_warnings(podlaw, tmp_path):
    def run(objects, *options):
        file = tmp_path / "all.yaml"
        file.write_text("\n---\n".join(map(json.dumps, objects)))
        ran = podlaw("evaluate", "-f", file, "-o", "json", *options)
        assert ran.status == 0, ran
        findings = [
            finding for entry in json.loads(ran.out)["pods"] for finding in entry["verdict"].get("findings", ())
        ]
        return [finding["summary"] for finding in findings if finding["name"] == "node-room/together"]

    return run


def limited(memory, replicas, *others):
    return deployment(container(requests={"memory": "100Mi"}, limits={"memory": memory}), *others, replicas=replicas)


def daemon_set(name, app=SMALL):
    return changed(deployment(app, name=name), ("spec", "replicas"), None) | {"kind": "DaemonSet"}


@pytest.mark.parametrize(
    ("objects", "memory", "left_over"),
    [
        pytest.param([*measured(), deployment(SMALL, replicas=4)], "900Mi", "3 of its 4 replicas", id="one has room"),
        pytest.param([*measured(), deployment(SMALL, replicas=4)], "426Mi", "1 of its 4 replicas", id="just too much"),
        pytest.param([*measured(), deployment(SMALL, replicas=4)], "425Mi", "", id="exactly what is free"),
        pytest.param(
            [*measured(), deployment(SMALL), deployment(SMALL, name="api")], "900Mi", "it", id="two workloads"
        ),
        pytest.param([*measured(), daemon_set("a"), daemon_set("b")], "900Mi", "it", id="two DaemonSets"),
        pytest.param([*measured(), *measured("node-2"), deployment(SMALL, replicas=2)], "900Mi", "", id="two Nodes"),
        pytest.param([small_node(), deployment(SMALL, replicas=4)], "900Mi", "2 of its 4 replicas", id="no summary"),
        pytest.param([small_node(), deployment(SMALL, replicas=4)], "400Mi", "", id="no summary, and room"),
        pytest.param(
            [*measured(), deployment(container(limits={"memory": "500Mi"}), replicas=3)], "450Mi", "", id="own limits"
        ),
        pytest.param([*measured(), limited("400Mi", 4)], "900Mi", "", id="the limits stop each Pod first"),
        pytest.param([*measured(), limited("450Mi", 4)], "900Mi", "1 of its 4 replicas", id="the limits are too high"),
        pytest.param([*measured(), limited("200Mi", 4), deployment(SMALL, name="x")], "900Mi", "", id="one of two has"),
        pytest.param([*measured(), limited("201Mi", 4), deployment(SMALL, name="x")], "900Mi", "it", id="a bit more"),
        pytest.param([*measured(), daemon_set("a", CAPPED), daemon_set("b")], "900Mi", "", id="a DaemonSet has"),
        pytest.param(
            [*measured(), limited("100Mi", 2, container(name="log"))], "900Mi", "1 of its 2 replicas", id="a part has"
        ),
    ],
)
def test_the_assumed_usage_adds_up(room_warnings, objects, memory, left_over):
    warnings = room_warnings(objects, "--assumed-usage", f"memory={memory}")
    assert len(warnings) == bool(left_over), warnings
    assert all(f"runs short of memory.available, so {left_over} would cause" in text for text in warnings), warnings


def autoscaler(least, name="web"):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    spec = {"scaleTargetRef": target, "minReplicas": least, "maxReplicas": 9}
    return manifest("HorizontalPodAutoscaler", "scaler", "autoscaling/v2", spec=spec)


def scaled_object(least):
    spec = {"scaleTargetRef": {"name": "web"}, "minReplicaCount": least}
    return manifest("ScaledObject", "scaler", "keda.sh/v1alpha1", spec=spec)


RUNNING = [
    stored(deployment(BUSY), {"replicas": 1, "readyReplicas": 1}),
    replica("a", {"phase": "Running"}, BUSY, nodeName="node-1"),
]


@pytest.mark.parametrize(
    ("objects", "left_over"),
    [
        pytest.param([deployment(BUSY), autoscaler(6)], "4 of its 6", id="the minimum is too high"),
        pytest.param([changed(deployment(BUSY), ("spec", "replicas"), None), autoscaler(6)], "4 of its 6", id="unset"),
        pytest.param([deployment(BUSY), autoscaler(2)], "", id="only the maximum is"),
        pytest.param([deployment(BUSY, replicas=3), autoscaler(1)], "1 of its 3", id="more replicas than that"),
        pytest.param([deployment(BUSY), autoscaler(6, "api")], "", id="another target"),
        pytest.param([deployment(BUSY), within("other", autoscaler(6))], "", id="another namespace"),
        pytest.param([deployment(BUSY, replicas=0), autoscaler(6)], "", id="scaling is turned off"),
        pytest.param([deployment(BUSY, replicas=0), scaled_object(3)], "1 of its 3", id="KEDA"),
        pytest.param([*RUNNING, autoscaler(3)], "1 of its 3", id="one runs"),
        pytest.param([*RUNNING, autoscaler(2)], "", id="one runs, and the other fits"),
    ],
)
def test_the_minimum_of_an_autoscaler_needs_room(room_warnings, objects, left_over):
    warnings = room_warnings([small_node(), *objects])
    assert len(warnings) == bool(left_over), warnings
    assert all(f"{left_over} replicas would not fit" in text for text in warnings), warnings

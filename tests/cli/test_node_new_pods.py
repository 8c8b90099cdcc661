"""``podlaw node --pod``, which says whether new Pods fit on the example's Node."""

import json

import pytest

from tests import builders
from tests.cli.node_example import ALL_FILES, CONFIG, NEW_POD, NODE, PODS, SUMMARY, screen, write_json


def workload(name, cpu, **spec):
    """Return a Deployment of three replicas, each with this many CPUs."""
    app = builders.container(limits={"cpu": cpu, "memory": "1Gi"})
    return builders.within("", builders.deployment(app, name=name, replicas=3, **spec))


SANDBOXED = workload("web", 7, runtimeClassName="kata")
KATA = {"kind": "RuntimeClass", "metadata": {"name": "kata"}, "overhead": {"podFixed": {"cpu": "250m"}}}
AT_MOST_ONE_CPU = builders.within("", builders.limit_range("m", type="Pod", max={"cpu": 1}))


@pytest.mark.parametrize(
    ("objects", "status", "texts"),
    [
        pytest.param(
            [workload("web", 2), {"kind": "Service"}],
            0,
            ["default/web: the new pod fits", "one of its 3", "app -997"],
            id="fits beside a Service",
        ),
        pytest.param(
            [workload("web", 3)],
            1,
            ["1 of its 3 replicas would not fit; node node-1 runs out of cpu"],
            id="one replica too many",
        ),
        pytest.param(
            [workload("web", 2), workload("api", 1)],
            1,
            ["2 of its 3 replicas would not fit"],
            id="two workloads share the node",
        ),
        pytest.param([workload("web", 2), workload("api", "333m")], 0, ["api: the new pod fits"], id="both just fit"),
        pytest.param(
            [workload("web", 2), workload("big", 8)],
            1,
            ["web: the new pod fits", "big: the new pod does not fit"],
            id="one of two is too large",
        ),
        pytest.param(
            [workload("web", 2), AT_MOST_ONE_CPU],
            1,
            ["the new pod is rejected", "LimitRange m"],
            id="rejected by a LimitRange",
        ),
        pytest.param(
            [SANDBOXED],
            2,
            ["is not checked: runtimeClass is missing: RuntimeClass kata was not found"],
            id="RuntimeClass missing",
        ),
        pytest.param([SANDBOXED, KATA], 1, ["Insufficient cpu"], id="overhead does not fit"),
        pytest.param([{"kind": "Service"}], 2, ["contains no Pod and no workload"], id="no workload"),
    ],
)
def test_new_workloads_on_an_empty_node(podlaw, tmp_path, objects, status, texts):
    (tmp_path / "new.yaml").write_text("\n---\n".join(map(json.dumps, objects)))
    ran = podlaw("node", *NODE, *CONFIG, "--pod", tmp_path / "new.yaml")
    for text in texts:
        assert text in screen(ran)
    assert ran.status == status, ran


def test_a_new_pod_needs_a_node(podlaw):
    ran = podlaw("node", *PODS, *SUMMARY, *CONFIG, *NEW_POD)
    assert ran.err == "podlaw: --pod asks whether a new Pod fits on a node: it needs --node\n"
    assert ran.status == 2


def test_a_new_pod_replaces_the_pod_of_its_name_and_keeps_its_usage(podlaw, tmp_path):
    changed = builders.pod(builders.container(limits={"cpu": 1, "memory": "1Gi"}), name="a")
    ran = podlaw("node", *ALL_FILES, "--pod", write_json(tmp_path / "a.json", changed), "--signal", "memory.available")
    assert "  4. shop/a uses 600Mi, within its request of 1Gi" in ran.out

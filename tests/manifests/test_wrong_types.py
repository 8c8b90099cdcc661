"""Where and how a value of the wrong type is reported. ``tests/slips`` tries all fields."""

import pytest
import yaml

from tests.builders import container, deployment, manifest, namespace, node, pod, quota, within
from tests.repositories.manifests import words

RUNTIME_CLASS = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "sandbox"}}
PRIORITY_CLASS = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}}


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(*options, **objects_by_file):
        for name, objects in objects_by_file.items():
            (tmp_path / f"{name}.yaml").write_text(yaml.safe_dump_all(objects))
        ran = podlaw("evaluate", *options, "-f", *sorted(tmp_path.glob("*.yaml")))
        return ran._replace(out=" ".join(ran.out.split()))

    return run


def rollout(**pod_spec):
    return deployment(**pod_spec) | {"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout"}


def test_an_unquoted_selector_rejects_the_workload(evaluate):
    ran = evaluate(app=[deployment(nodeSelector={"gpu": True})], nodes=[node()])
    assert "spec.template.spec.nodeSelector.gpu must be a string, not true" in ran.out
    assert "would fit" not in ran.out
    assert ran.status == 1


@pytest.mark.parametrize("selector", [{"gpu": "true"}, {"gpu": None}, "${SELECTOR}", None], ids=str)
def test_a_selector_that_can_be_decoded_is_admitted(evaluate, selector):
    assert evaluate("--strict", app=[deployment(nodeSelector=selector)]).status == 0


@pytest.mark.parametrize(
    "value",
    [deployment(), rollout(), quota({"pods": "1"}), manifest("VerticalPodAutoscaler", "web", "autoscaling.k8s.io/v1")],
    ids=lambda value: value["kind"],
)
def test_a_numeric_namespace_is_not_the_default_one(evaluate, value):
    ran = evaluate(app=[pod(), within(4711, value)])
    assert "metadata.namespace must be a string, not 4711" in ran.out
    assert ran.status == 1


def test_a_custom_workload_with_a_wrong_type_in_its_template_is_not_checked(evaluate):
    ran = evaluate("--strict", app=[rollout(nodeSelector={"gpu": True})])
    assert "? Rollout shop/web" in ran.out
    assert "nodeSelector.gpu must be a string" in ran.out
    assert ran.status == 1


@pytest.mark.parametrize(
    "other",
    [
        pytest.param(manifest("ConfigMap", "settings", value="text"), id="a field of another kind"),
        pytest.param(
            {"apiVersion": "backstage.io/v1alpha1", "kind": "Component", "metadata": {"annotations": {"id": 7}}},
            id="the file of another tool",
        ),
        pytest.param(node(allocatable={"cpu": 1.5}), id="a number as a quantity"),
    ],
)
def test_other_objects_are_left_alone(evaluate, other):
    assert evaluate(app=[pod()], other=[other]).status == 0


@pytest.mark.parametrize(
    ("value", "error"),
    [
        pytest.param(namespace(monitored=True), "Namespace shop: metadata.labels.monitored must", id="Namespace"),
        pytest.param(PRIORITY_CLASS | {"value": "7"}, "PriorityClass high: value must", id="PriorityClass"),
        pytest.param(
            RUNTIME_CLASS | {"overhead": {"podFixed": {"memory": "1GB"}}},
            "RuntimeClass sandbox: overhead.podFixed.memory must be a quantity",
            id="RuntimeClass",
        ),
        pytest.param(node() | {"spec": {"unschedulable": "true"}}, "Node node-1: spec.unschedulable must", id="Node"),
    ],
)
def test_the_error_names_the_file_with_the_mistake(evaluate, value, error):
    ran = evaluate(app=[pod(priorityClassName="high", runtimeClassName="sandbox")], cluster=[value])
    assert f"cluster.yaml:1: {error}" in ran.err
    assert "✓" not in ran.out
    assert ran.status == 2


@pytest.mark.parametrize(
    ("value", "status"),
    [
        pytest.param(namespace(monitored=True), 2, id="error"),
        pytest.param(within(4711, deployment()), 1, id="rejection"),
        pytest.param(pod(name="gpu", nodeSelector={"gpu": True}), 1, id="a namespace with only Pods"),
    ],
)
def test_an_audit_reports_a_wrong_type(podlaw, tmp_path, value, status):
    (tmp_path / "all.yaml").write_text(yaml.safe_dump_all([pod(), value]))
    ran = podlaw("audit", "--processes", "1", "-f", tmp_path / "all.yaml")
    assert "must be a string" in ran.out + ran.err
    assert ran.status == status


def test_a_diff_says_why_it_fails(evaluate):
    ran = evaluate("--diff", app=[pod(container(limits=[{"memory": "1Gi"}]))])
    assert "app.yaml:1: Pod shop/web: spec.containers[0].resources.limits must be" in ran.err
    assert not ran.out
    assert ran.status == 2


def test_an_evicted_pod_may_have_a_container_without_a_name(evaluate):
    evicted = pod({"image": "app:1"})
    evicted["metadata"]["uid"] = "uid-1"
    evicted["status"] = {"phase": "Failed", "reason": "Evicted", "message": "The node was low on resource: memory. "}
    ran = evaluate(app=[evicted])
    assert "status says Evicted" in words(ran)
    assert ran.status == 0  # nothing creates a finished Pod again

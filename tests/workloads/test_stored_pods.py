"""A stored Pod is not a new one. ``tests/cluster/test_stored_pods.py`` tries what else it can gain."""

import json

import pytest

from tests.builders import container, deployment, limit_range, manifest, node, pod
from tests.workloads.stored import job, replica, stored, unschedulable

DEBUGGED = pod(ephemeralContainers=[{"name": "debugger", "image": "busybox"}])
COMPLETE = {"conditions": [{"type": "Complete", "status": "True"}]}
FAILED = {"conditions": [{"type": "Failed", "status": "True"}]}
HUGE = container(requests={"cpu": "64"})
DEFAULT_LIMIT = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu limit for container app"}


@pytest.fixture
def run(podlaw, tmp_path):
    def on_objects(words, *objects):
        file = tmp_path / "export.yaml"
        file.write_text("\n---\n".join(map(json.dumps, objects)))
        return podlaw(*words.split(), "-f", file)

    return on_objects


@pytest.mark.parametrize("command", ["evaluate", "explain", "audit"])
def test_only_a_new_pod_is_rejected_for_an_ephemeral_container(run, command):
    assert run(command, stored(DEBUGGED), node()).status == 0
    assert run(command, DEBUGGED).status == 1


@pytest.mark.parametrize(
    ("value", "needs_room"),
    [
        pytest.param(stored(job("64", {}), COMPLETE), False, id="complete Job"),
        pytest.param(stored(job("64", {}), FAILED), False, id="failed Job"),
        pytest.param(stored(pod(HUGE, nodeName="node-1"), {"phase": "Succeeded"}), False, id="finished Pod"),
        pytest.param(stored(pod(HUGE), {"phase": "Failed"}), False, id="Pod that never had a node"),
        pytest.param(stored(job("64", {})), True, id="Job that has to run"),
        pytest.param(job("64", COMPLETE), True, id="new Job with a status"),
        pytest.param(pod(HUGE) | {"status": {"phase": "Succeeded"}}, True, id="new Pod with a status"),
    ],
)
def test_what_has_finished_needs_no_room(run, value, needs_room):
    ran = run("evaluate --strict", node(), value)
    assert ran.status == needs_room, ran.out
    assert ("not fit" in ran.out) == needs_room, ran.out


def test_a_finished_pod_leaves_its_room_to_a_new_one(run):
    three = container(requests={"cpu": "3"})
    assert run("evaluate --strict", node(), stored(pod(three, name="old"), {"phase": "Failed"}), pod(three)).status == 0


def test_the_rejection_of_a_finished_job_says_when_it_matters(run):
    ran = run("evaluate", limit_range(max={"cpu": "1"}), stored(job("2", {}), COMPLETE))
    assert "It has finished, so this matters only if it is created again" in ran.out


@pytest.mark.parametrize(("template_cpu", "fitting"), [("3", 0), ("1", 1)])
def test_only_an_edited_template_fits_beside_its_pending_pod(run, template_cpu, fitting):
    workload = stored(deployment(container(requests={"cpu": template_cpu})), {"replicas": 1})
    ran = run("evaluate -v", node(), workload, replica("a", unschedulable(), container(requests={"cpu": "3"})))
    assert ran.out.count("would fit") == fitting, ran.out


@pytest.mark.parametrize(
    ("metadata", "spec", "status"),
    [
        pytest.param({"generation": 2}, {}, 0, id="changed"),
        pytest.param({"generation": 2, "managedFields": [{"subresource": "resize"}]}, {}, 0, id="resized"),
        pytest.param({"generation": 1}, {}, 1, id="as created"),
        pytest.param({"generation": 2, "managedFields": [{"manager": "kubectl-set"}]}, {}, 1, id="new image"),
        pytest.param({"generation": 2}, DEBUGGED["spec"], 1, id="debugged"),
    ],
)
def test_a_resized_request_is_not_held_against_the_default_limit(run, metadata, spec, status):
    """Without a resize, the default has shrunk since the Pod was created, and its replacement is invalid."""
    value = pod(container(requests={"cpu": "800m"}, limits={"cpu": "1"}))
    value["spec"] = spec | value["spec"]
    running = stored(value, annotations=DEFAULT_LIMIT, **metadata)
    assert run("audit", limit_range(default={"cpu": "500m"}), running).status == status


def test_a_replacement_gets_the_priority_that_its_class_has_now(run):
    usual = manifest("PriorityClass", "usual", "scheduling.k8s.io/v1", value=10, globalDefault=True)
    assert run("audit --strict", usual, stored(pod(priority=0))).status == 0
    assert run("audit", usual, pod(priority=0)).status == 1

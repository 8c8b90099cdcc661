"""``evaluate`` tries its advice about a saved Pod, and warns about a resize that is stuck."""

import json

import pytest

from tests.builders import limit_range, limit_range_of, pod, quota
from tests.diagnosis.dead_shapes import ACCEPTED, APP, KILLED, OBJECTED, app, printed_changes
from tests.diagnosis.stored_pods import evicted, stored


@pytest.fixture
def run(podlaw, tmp_path):
    def run(*objects, command="evaluate"):
        (tmp_path / "saved.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        ran = podlaw(command, "--strict", "-f", tmp_path / "saved.json")
        return ran._replace(out=" ".join(ran.out.split()))

    return run


def saved(spec, status):
    return stored(pod() | {"spec": spec | {"nodeName": "n1"}}, {"phase": "Running"} | status, namespace="shop")


@pytest.mark.parametrize(
    ("name", "for_pod"),
    [
        ("a request and a limit", {"requests.memory": "1280Mi", "limits.memory": "1280Mi"}),
        ("only a request", {"requests.memory": "1280Mi"}),
        ("a low request", {"limits.memory": "1280Mi"}),
        ("a sidecar", {"requests.memory": "1Gi", "limits.memory": "1Gi"}),
        ("an init container", {"requests.memory": "2304Mi", "limits.memory": "2304Mi"}),
        ("two containers that each fit", {"requests.memory": "1536Mi"}),
        ("enough room", {}),
    ],
)
def test_the_amounts_of_the_pod_grow_with_those_of_its_containers(run, name, for_pod):
    shape = ACCEPTED[name]
    text = run(saved(shape.spec, shape.status)).out
    assert {field: amount for holder, field, amount in printed_changes(text) if holder == "the Pod"} == for_pod
    assert "create it again" in text


def test_a_container_can_use_what_the_pod_gets_for_another(run):
    shape = ACCEPTED["an init container and a container"]
    text = run(saved(shape.spec, shape.status)).out
    limits = {holder: amount for holder, field, amount in printed_changes(text) if field == "limits.memory"}
    assert limits == {"container setup": "2Gi", "container app": "1Gi", "the Pod": "2Gi"}
    assert "invalid" not in text


@pytest.mark.parametrize("name", OBJECTED)
def test_the_objection_of_a_limit_range_is_said(run, name):
    shape = OBJECTED[name]
    text = run(limit_range_of(*shape.bounds), saved(shape.spec, shape.status)).out
    assert "LimitRange bounds" in text.partition("The namespace does not allow that yet")[2], text


def test_the_objection_names_the_limit_range_behind_a_default(run):
    status = evicted("The node was low on resource: memory. Container app was using 700Mi, request is 256Mi. ")
    text = run(limit_range(default={"memory": "512Mi"}), saved({"containers": [app("256Mi")]}, status)).out
    assert "LimitRange bounds adds 512Mi" in text.partition("The namespace does not allow that yet")[2], text


@pytest.mark.parametrize(("hard", "objects"), [("1536Mi", False), ("1Gi", True)])
def test_the_new_pod_gets_the_quota_of_the_old_one(run, hard, objects):
    budget = quota({"requests.memory": hard, "pods": "2"}, used={"requests.memory": "1Gi", "pods": "2"})
    text = run(budget, saved({"containers": [APP]}, KILLED)).out
    assert "set limits.memory: 1Gi" in text
    assert ("does not allow that yet" in text) == objects, text


def resizing(*conditions, **status):
    running = {"name": "app", "state": {"running": {}}, "resources": {"requests": {"cpu": "1"}}}
    status |= {"conditions": list(conditions), "containerStatuses": [running]}
    return saved({"containers": [app("30", resource="cpu")]}, status)


def pending(reason, status="True"):
    return {"type": "PodResizePending", "status": status, "reason": reason, "message": "Node didn't have enough"}


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(
    ("value", "reason"),
    [
        (resizing(pending("Infeasible")), "Infeasible"),
        (resizing(pending("Deferred")), "Deferred"),
        (resizing(resize="Infeasible"), "Infeasible"),
        (resizing({"type": "PodResizeInProgress", "status": "True", "reason": "Error"}), "Error"),
    ],
)
def test_a_stuck_resize_is_a_warning(run, command, value, reason):
    ran = run(value, command=command)
    assert f"its resize is stuck: {reason}" in ran.out
    assert "Container app still runs with requests cpu 1." in ran.out
    assert ran.status == 1


@pytest.mark.parametrize(
    "value",
    [
        pytest.param(resizing(pending("Deferred", "False")), id="no longer pending"),
        pytest.param(resizing({"type": "PodResizeInProgress", "status": "True"}), id="in progress"),
        pytest.param(resizing(resize="InProgress"), id="in progress, in the old field"),
        pytest.param(resizing(pending("Deferred"), phase="Succeeded"), id="ended"),
    ],
)
def test_another_resize_is_not(run, value):
    ran = run(value)
    assert ran.status == 0, ran.out

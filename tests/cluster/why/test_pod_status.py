"""Pods that exist and do not run. The scheduler is real; the tests write what a kubelet would."""

import pytest

from tests.cluster.why.objects import container, in_pool, limit_range, node, pod, workload
from tests.command_line import amounts_in

pytestmark = pytest.mark.cluster

STATUS = {"name": "app", "image": "app:1", "imageID": "", "ready": True, "restartCount": 0}


def test_the_largest_request_is_the_one_that_the_scheduler_takes(cluster, namespace, twin):
    def requesting(cpu, name):
        return pod(container(requests={"cpu": cpu, "memory": "1Gi"}), name=name, **in_pool("small"))

    cluster.apply(node("two", "2", pool="small"), node("thin", "2500m", "500Mi", pool="small"))
    twin.create(requesting("500m", "neighbour"))
    twin.pods(1)
    namespace.create(workload("Deployment", requesting("3", "web")), above := requesting("1501m", "above"))
    namespace.wait_for(above, "Unschedulable")
    namespace.wait_for(workload("Deployment"), '"replicas": 1')
    assert f"✗ Pod {namespace.name}/above" in namespace.failure()
    (cause,) = namespace.answer("deploy/web")["symptoms"][0]["causes"]
    assert amounts_in(cause) == ["3", "1500m", "2"]  # requested, free, allocatable
    assert "cpu" in cause
    assert "two" in cause
    twin.create(requesting("1500m", "web"))
    twin.pods(2)
    twin.assert_quiet("pod/web")


def test_pending_for_another_reason(namespace):
    namespace.create(web := pod(**in_pool("absent")))
    namespace.wait_for(web, "Unschedulable")
    assert "didn't match Pod's node affinity/selector" in namespace.failure()
    (symptom,) = namespace.answer()["symptoms"]
    assert symptom["topic"] == "other"
    assert list(map(amounts_in, symptom["causes"])) == [[]]


@pytest.mark.parametrize("limits", [{}, {"memory": "32Mi"}])
def test_out_of_memory(namespace, limits):
    namespace.create(limit_range(default={"memory": "32Mi"}), workload("StatefulSet", pod(container(limits=limits))))
    (running,) = namespace.pods(1)
    assert namespace.run("why")[0] == 0
    status = STATUS | {"restartCount": 3, "lastState": {"terminated": {"reason": "OOMKilled", "exitCode": 137}}}
    namespace.patch(running, {"status": {"containerStatuses": [status]}}, "/status")
    text = " ".join(namespace.answer()["symptoms"][0]["causes"])
    assert "32Mi" in text
    assert ("bounds" in text) == (not limits), text
    shown = namespace.failure("pod/web-0", "-v")
    assert ("app limits.memory, app requests.memory" in shown) == (not limits), shown


def test_evicted(namespace):
    template = pod(container(), container("logs", limits={"ephemeral-storage": "6Gi"}))
    namespace.create(workload("Deployment", template))
    (running,) = namespace.pods(1)
    assert namespace.run("why")[0] == 0
    message = "Pod ephemeral local storage usage exceeds the total limit of containers 6Gi. "
    namespace.patch(running, {"status": {"phase": "Failed", "reason": "Evicted", "message": message}}, "/status")
    namespace.pods(1)
    text = namespace.failure("deploy/web")
    assert "budget of 6Gi" in text
    assert "logs 6Gi (set in its spec)" in text
    assert "add nothing to it: app." in text
    assert message in namespace.failure("deploy/web", "-v")


@pytest.mark.parametrize(("reason", "cpu"), [("Deferred", "1500m"), ("Infeasible", "3")])
def test_a_pending_resize(cluster, namespace, reason, cpu):
    cluster.apply(node(reason.lower(), "4", pool=reason))
    web = pod(container(requests={"cpu": "500m"}), **in_pool(reason))
    namespace.create(web, pod(container(requests={"cpu": "1"}), name="other", **in_pool(reason)))
    namespace.pods(2)
    namespace.assert_quiet("pod/web")
    status = STATUS | {"resources": {"requests": {"cpu": "500m"}}, "state": {"running": {}}}
    namespace.patch(web, {"status": {"containerStatuses": [status]}}, "/status")
    namespace.patch(web, pod(container(requests={"cpu": cpu})), "/resize")
    # The node shrinks only now: from 1.36, the API server rejects a resize above what it has.
    shrunk = {"status": node(reason.lower(), "2")["status"]}
    assert cluster.call("PATCH", f"/api/v1/nodes/{reason.lower()}/status", shrunk)[0] == 200
    pending = {"type": "PodResizePending", "status": "True", "reason": reason}
    namespace.patch(web, {"status": {"conditions": [pending]}}, "/status")
    (symptom,) = namespace.answer("pod/web")["symptoms"]
    assert symptom["reason"] == reason
    assert amounts_in(" ".join(symptom["causes"])) == ["500m", cpu, "1", "2"]  # held, requested, free, allocatable

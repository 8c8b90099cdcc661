"""Pods that exist and do not run. The scheduler is real; the tests write what a kubelet would."""

import pytest

from tests.cluster.why.objects import container, in_pool, limit_range, node, pod, workload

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
    text = namespace.failure()
    assert "Short of cpu: the Pod requests 3. The largest request that fits on a node is 1500m (node two" in text
    assert f"✗ Pod {namespace.name}/above" in text
    twin.create(requesting("1500m", "web"))
    twin.pods(2)
    twin.assert_quiet("pod/web")


def test_pending_for_another_reason(namespace):
    namespace.create(web := pod(**in_pool("absent")))
    namespace.wait_for(web, "Unschedulable")
    text = namespace.failure()
    assert "didn't match Pod's node affinity/selector" in text
    assert "Nothing in this report points to requests" in text


@pytest.mark.parametrize(
    ("limits", "cause"),
    [({}, "32Mi (the default of LimitRange bounds)"), ({"memory": "32Mi"}, "32Mi (set in its spec)")],
)
def test_out_of_memory(namespace, limits, cause):
    namespace.create(limit_range(default={"memory": "32Mi"}), workload("StatefulSet", pod(container(limits=limits))))
    (running,) = namespace.pods(1)
    assert namespace.run("why")[0] == 0
    status = STATUS | {"restartCount": 3, "lastState": {"terminated": {"reason": "OOMKilled", "exitCode": 137}}}
    namespace.patch(running, {"status": {"containerStatuses": [status]}}, "/status")
    assert cause in namespace.failure()
    text = namespace.failure("pod/web-0", "-v")
    assert "In the stored Pod" in text
    assert ("Set by a LimitRange" in text) == (not limits)


def test_evicted(namespace):
    template = pod(container(), container("logs", limits={"ephemeral-storage": "6Gi"}))
    namespace.create(workload("Deployment", template))
    (running,) = namespace.pods(1)
    assert namespace.run("why")[0] == 0
    message = "Pod ephemeral local storage usage exceeds the total limit of containers 6Gi. "
    namespace.patch(running, {"status": {"phase": "Failed", "reason": "Evicted", "message": message}}, "/status")
    namespace.pods(1)
    text = namespace.failure("deploy/web")
    assert all(part in text for part in ("budget of 6Gi", "logs 6Gi (set in its spec)", "add nothing to it: app."))
    assert message in namespace.failure("deploy/web", "-v")


@pytest.mark.parametrize(("reason", "cpu"), [("Deferred", "1500m"), ("Infeasible", "3")])
def test_a_pending_resize(cluster, namespace, reason, cpu):
    cluster.apply(node(reason.lower(), "2", pool=reason))
    web = pod(container(requests={"cpu": "500m"}), **in_pool(reason))
    namespace.create(web, pod(container(requests={"cpu": "1"}), name="other", **in_pool(reason)))
    namespace.pods(2)
    namespace.assert_quiet("pod/web")
    status = STATUS | {"resources": {"requests": {"cpu": "500m"}}, "state": {"running": {}}}
    namespace.patch(web, {"status": {"containerStatuses": [status]}}, "/status")
    namespace.patch(web, pod(container(requests={"cpu": cpu})), "/resize")
    pending = {"type": "PodResizePending", "status": "True", "reason": reason}
    namespace.patch(web, {"status": {"conditions": [pending]}}, "/status")
    text = namespace.failure("pod/web")
    assert all(part in text for part in (reason, "requests cpu 500m", f"requests {cpu}."))
    assert "fits on its node is 1 (node" in text

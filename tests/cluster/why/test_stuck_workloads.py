"""Workloads that wait for something else than their own template."""

import pytest

from tests.cluster.why.objects import claim, container, in_pool, node, pod, workload
from tests.command_line import amounts_in
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

UPDATED = pod(container(image="app:2"))


def until_quiet(namespace):
    wait_until(lambda: namespace.run("why", "--strict")[0] == 0)


def test_a_stateful_set_keeps_its_broken_pod(cluster, namespace):
    """kubernetes/kubernetes#120123."""
    namespace.create(web := workload("StatefulSet", pod(container(requests={"memory": "100000Gi"}))))
    namespace.wait_for(pod(name="web-0"), "Unschedulable")
    assert "delete" not in namespace.failure()
    namespace.patch(web, workload("StatefulSet"))
    namespace.wait_for(web, '"observedGeneration": 2')
    assert "web-0" in "\n".join(namespace.answer()["notes"])
    cluster.call("DELETE", f"/api/v1/namespaces/{namespace.name}/pods/web-0")
    until_quiet(namespace)


def test_the_old_pod_holds_the_room_of_the_new_one(cluster, namespace):
    cluster.apply(node("surge", "2", pool="surge"))
    old, new = (pod(container(image=image, requests={"cpu": "1500m"}), **in_pool("surge")) for image in "ab")
    namespace.create(web := workload("Deployment", old))
    namespace.wait_for(web, '"availableReplicas": 1')
    namespace.patch(web, workload("Deployment", new))
    wait_until(lambda: "Insufficient cpu" in namespace.run("why", "-o", "json")[1])
    assert amounts_in(namespace.answer()["symptoms"][0]["causes"][0]) == ["1500m", "500m", "2"]
    assert "maxUnavailable" in namespace.failure()
    namespace.patch(web, {"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}})
    until_quiet(namespace)


def test_a_pod_that_does_not_end(namespace):
    namespace.create(web := workload("StatefulSet"))
    (old,) = namespace.pods(1)
    namespace.patch(old, {"metadata": {"finalizers": ["example.com/hold"]}})
    namespace.patch(web, workload("StatefulSet", UPDATED))
    wait_until(lambda: namespace.get(old)["metadata"].get("deletionGracePeriodSeconds") == 0)
    for name in ("sts/web", "pod/web-0"):
        assert "finalizers: example.com/hold" in namespace.run("why", name)[1]
    namespace.patch(old, {"metadata": {"finalizers": None}})
    until_quiet(namespace)


def test_an_update_on_delete(namespace):
    namespace.create(web := workload("StatefulSet", updateStrategy={"type": "OnDelete"}))
    namespace.pods(1)
    until_quiet(namespace)
    namespace.patch(web, workload("StatefulSet", UPDATED))
    namespace.wait_for(web, '"observedGeneration": 2')
    (symptom,) = namespace.answer(status=0)["symptoms"]
    assert symptom["topic"] == "progress"
    assert amounts_in(symptom["message"]) == ["0", "1"]  # new and old Pods


@pytest.mark.parametrize(
    ("web", "reason"),
    [
        (workload("Job", suspend=True), "spec.suspend"),
        (workload("DaemonSet", pod(**in_pool("none"))), "tolerations"),
    ],
)
def test_a_workload_that_wants_no_pod(namespace, web, reason):
    namespace.create(web)
    namespace.wait_for(web, "Suspended" if web["kind"] == "Job" else "observedGeneration")
    assert reason in namespace.run("why")[1]


@pytest.mark.parametrize(
    "version",
    [
        pytest.param(lambda size: workload("Job", pod(container(limits={"memory": size}))), id="Job"),
        pytest.param(
            lambda size: workload("StatefulSet", replicas=0, volumeClaimTemplates=[claim(size)]), id="claim template"
        ),
    ],
)
def test_amounts_that_cannot_change(namespace, version):
    namespace.apply(version("1Gi"))
    wait_until(lambda: namespace.run("why", "--strict", "-f", namespace.file(version("1024Mi")))[0] == 0)
    assert "immutable" in namespace.failure("--strict", "-f", namespace.file(version("2Gi")))
    assert [namespace.apply(version(size)).returncode for size in ("1024Mi", "2Gi")] == [0, 1]

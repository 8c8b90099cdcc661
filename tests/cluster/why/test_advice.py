"""The advice of ``podlaw why`` works if it is followed as it is printed."""

import re
import shlex
import time

import pytest

from tests.cluster.why.commands import follow, printed_command
from tests.cluster.why.objects import claim, container, in_pool, limit_range, node, pod, workload
from tests.diagnosis.stored_pods import OOM
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

KILLED = {"name": "app", "image": "app:1", "imageID": "", "ready": False, "restartCount": 3, "lastState": OOM}
WEB = workload("Deployment")


def running_pods(namespace, number, **expected):
    """Wait until there are just so many Pods, and all run with these fields of their container."""

    def find():
        pods = namespace.cluster.items(f"/api/v1/namespaces/{namespace.name}/pods")
        running = [item for item in pods if item["status"]["phase"] == "Running"]
        matching = [item for item in running if expected.items() <= item["spec"]["containers"][0].items()]
        return pods if len(pods) == len(matching) == number else None

    return wait_until(find)


def uids(pods):
    return {item["metadata"]["uid"] for item in pods}


def lengthen_back_off(namespace, value):
    """Make a controller fail often. It then waits as long as if it had been failing for many minutes."""
    for attempt in range(40):
        namespace.patch(value, {"metadata": {"annotations": {"attempt": str(attempt)}}})
        time.sleep(0.2)


def raise_quota(namespace, quota, text):
    key, amount = re.search(r"aise (\S+) of quota budget to (\w+)", text).groups()
    namespace.patch(quota, {"spec": {"hard": {key: amount}}})
    wait_until(lambda: namespace.get(quota)["status"]["hard"][key] == amount)


def stuck_update(namespace):
    """Return a quota that holds up the update of a Deployment with one replica."""
    old, new = (workload("Deployment", pod(container(image=image, requests={"cpu": "4"}))) for image in "ab")
    quota = namespace.quota({"requests.cpu": "6"})
    namespace.create(old)
    namespace.wait_for(old, '"availableReplicas": 1')
    namespace.patch(old, new)
    namespace.wait_for(old, "ReplicaFailure")
    lengthen_back_off(namespace, old)
    return quota


def test_a_stuck_update_goes_on_after_a_larger_quota(namespace):
    quota = stuck_update(namespace)
    text = namespace.failure()
    retry = printed_command(namespace)

    raise_quota(namespace, quota, text)
    assert "disagree" not in namespace.run("why")[1]
    follow(namespace, retry)

    running_pods(namespace, 1, image="b")


def test_a_stuck_update_goes_on_with_another_strategy(namespace):
    stuck_update(namespace)
    surge, unavailable = re.search(r"maxSurge: (\d) and maxUnavailable: (\d)", namespace.failure()).groups()
    retry = printed_command(namespace)

    strategy = {"rollingUpdate": {"maxSurge": int(surge), "maxUnavailable": int(unavailable)}}
    namespace.patch(WEB, {"spec": {"strategy": strategy}})
    follow(namespace, retry)

    running_pods(namespace, 1, image="b")


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet"])
def test_a_missing_replica_is_created_without_a_restart_of_the_others(namespace, kind):
    quota = namespace.quota({"pods": "1"})
    namespace.create(web := workload(kind, replicas=2))
    first = namespace.pods(1)
    namespace.event("FailedCreate")
    lengthen_back_off(namespace, web)
    text = namespace.failure()
    retry = printed_command(namespace)

    raise_quota(namespace, quota, text)
    assert "disagree" not in namespace.run("why")[1]
    follow(namespace, retry)

    assert uids(first) < uids(running_pods(namespace, 2))


def advice_after_kill(namespace, template, replicas=1):
    """Let a container of a new Deployment be OOMKilled, and return what ``why`` says."""
    namespace.create(workload("Deployment", template, replicas=replicas))
    namespace.wait_for(WEB, f'"availableReplicas": {replicas}')
    namespace.patch(namespace.pods(replicas)[0], {"status": {"containerStatuses": [KILLED]}}, "/status")
    return namespace.failure()


def memory(request, limit):
    return {"limits": {"memory": limit}, "requests": {"memory": request}}


def test_a_patch_without_room_beside_the_old_pod(cluster, namespace):
    cluster.apply(node("beside", "4", "4Gi", pool="beside"))
    text = advice_after_kill(namespace, pod(container(**memory("1536Mi", "1536Mi")), **in_pool("beside")))

    follow(namespace, printed_command(namespace))
    wait_until(lambda: "Insufficient memory" in str(cluster.items(f"/api/v1/namespaces/{namespace.name}/pods")))
    (unavailable,) = re.findall(r"maxUnavailable: (\d)", text)
    namespace.patch(WEB, {"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": int(unavailable)}}}})

    running_pods(namespace, 1, resources=memory("3Gi", "3Gi"))


def test_a_patch_without_room_for_all_replicas(cluster, namespace):
    cluster.apply(node("all-1", "4", "4Gi", pool="all"))
    text = advice_after_kill(namespace, pod(container(**memory("1200Mi", "1200Mi")), **in_pool("all")), replicas=3)
    assert "add a node" in text
    assert "maxUnavailable" not in text  # the update would stop a Pod, and get stuck all the same

    cluster.apply(node("all-2", "4", "4Gi", pool="all"))
    follow(namespace, printed_command(namespace))

    running_pods(namespace, 3, resources=memory("1500Mi", "1500Mi"))


def test_a_patch_with_just_enough_room(cluster, namespace):
    cluster.apply(node("enough", "4", "3Gi", pool="enough"))
    text = advice_after_kill(namespace, pod(container(**memory("512Mi", "512Mi")), **in_pool("enough")), replicas=2)
    assert "add a node" not in text

    follow(namespace, printed_command(namespace))

    running_pods(namespace, 2, resources=memory("1Gi", "1Gi"))


def test_a_ratio_that_does_not_bind(cluster, namespace):
    cluster.apply(node("loose", "4", "4Gi", pool="loose"))
    namespace.create(limit_range(maxLimitRequestRatio={"memory": "20"}))
    advice_after_kill(namespace, pod(container(**memory("256Mi", "1Gi")), **in_pool("loose")), replicas=4)

    follow(namespace, printed_command(namespace))

    running_pods(namespace, 4, resources=memory("256Mi", "2Gi"))


def test_a_ratio_that_binds(cluster, namespace):
    namespace.create(limit_range(maxLimitRequestRatio={"memory": "5"}))
    advice_after_kill(namespace, pod(container(**memory("256Mi", "1Gi"))))

    follow(namespace, printed_command(namespace))

    running_pods(namespace, 1, resources=memory("410Mi", "2Gi"))
    smaller = pod(container(**memory("409Mi", "2Gi")))
    status, _ = cluster.call("POST", f"/api/v1/namespaces/{namespace.name}/pods?dryRun=All", smaller)
    assert status == 403


def test_the_claim_template_of_a_stateful_set(cluster, namespace):
    def version(size, replicas=2):
        claims = [claim(size)]
        return workload("StatefulSet", replicas=replicas, podManagementPolicy="Parallel", volumeClaimTemplates=claims)

    namespace.apply(web := version("500Mi", replicas=1))
    first = wait_until(lambda: cluster.items(f"/api/v1/namespaces/{namespace.name}/pods"))
    namespace.create(limit_range(type="PersistentVolumeClaim", min={"storage": "1Gi"}))
    namespace.patch(web, {"spec": {"replicas": 2}})
    text = namespace.failure()
    (size,) = re.findall(r"requests.storage: (\w+)", text)
    (deletion,) = re.findall(r"`kubectl (delete .*?)`", text)
    assert namespace.apply(version(size)).returncode == 1

    assert cluster.kubectl(*shlex.split(deletion), "statefulset/web", "-n", namespace.name).returncode == 0
    assert namespace.apply(version(size)).returncode == 0

    wait_until(lambda: uids(cluster.items(f"/api/v1/namespaces/{namespace.name}/pods")) > uids(first))


def test_the_template_of_a_job_that_has_started(cluster, namespace):
    def version(cpu):
        return workload("Job", pod(container(requests={"cpu": cpu}, limits={"cpu": "1"})))

    namespace.apply(job := version("100m"))
    namespace.wait_for(job, '"active": 1')
    namespace.create(limit_range(min={"cpu": "200m"}))
    text = namespace.failure()
    (cpu,) = re.findall(r"requests.cpu: (\w+)", text)
    assert "created again" in text
    assert namespace.apply(version(cpu)).returncode == 1

    cluster.kubectl("delete", "job/web", "-n", namespace.name)
    namespace.apply(version(cpu))

    running_pods(namespace, 1, resources={"limits": {"cpu": "1"}, "requests": {"cpu": "200m"}})


def test_the_patch_after_a_kill_at_a_fraction_of_a_byte(namespace):
    advice_after_kill(namespace, pod(container(limits={"memory": "1.1Gi"})))
    assert "fractional byte" not in follow(namespace, printed_command(namespace))


def test_the_patch_for_bounds_with_a_fraction_of_a_byte(namespace):
    bounds = limit_range(min={"memory": "0.1Gi"}, max={"memory": "1.1Gi"})
    namespace.create(bounds, workload("Deployment", pod(container(**memory("64Mi", "2Gi")))))
    namespace.wait_for(WEB, "ReplicaFailure")
    namespace.failure()

    assert "fractional byte" not in follow(namespace, printed_command(namespace))

    running_pods(namespace, 1)


def test_the_request_that_the_tutorial_advises(namespace, podlaw):
    files = "--pods", "examples/tutorial/pods-fixed.yaml", "--summary", "examples/tutorial/low-memory.json"
    (amount,) = re.findall(r"request the (\S+) of memory", " ".join(podlaw("node", *files).out.split()))

    assert "fractional byte" not in namespace.apply(pod(container(requests={"memory": amount}))).stderr
    assert "fractional byte" in namespace.apply(pod(container(requests={"memory": "1.1Gi"}), name="other")).stderr

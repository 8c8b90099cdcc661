"""A node that reserves memory for its system, so the cgroup of all Pods is full before the machine is.

Pods may request 1330Mi, the kubelet evicts above that, and the kernel kills at 1530Mi.
"""

import pytest

from podlaw.manifests.json_path import changed
from tests.kubelet.following import advice_for, advised, replace, why
from tests.kubelet.guest import TASKS, THRESHOLDS
from tests.kubelet.pods import (
    container,
    deployment,
    has_died,
    hold,
    pod,
    touch,
    workload,
)
from tests.kubelet.pressure import MEMORY, settled
from tests.kubelet.waiting import CANARY, after_a_check, named
from tests.kubelet.workloads import (
    NEIGHBOUR,
    assert_alive,
    assert_stays_capped,
    follow,
    growing,
    name_of,
    program,
    start,
    successor,
    wait_for_death,
)

pytestmark = [pytest.mark.kubelet, pytest.mark.long]

PAUSE = "sleep 30 & wait $!"
"""Lets the kubelet measure a new Pod before it grows: one without statistics would be evicted first."""


@pytest.fixture(scope="module", autouse=True)
def reservation(running_guest):
    def restart(*housekeeping, **settings):
        before = allocatable()
        running_guest.run_kubelet(*housekeeping, **settings)
        running_guest.wait("the node has its new size", lambda: allocatable() != before)

    def allocatable():
        return running_guest.node()["status"]["allocatable"]["memory"]

    restart("10s", kubeReserved={"memory": "450Mi"}, evictionHard=THRESHOLDS | {MEMORY: "200Mi"})
    yield
    if not running_guest.is_spoiled:
        running_guest.clear()
        restart()


def screen(guest, name):
    return " ".join(why(guest, name, "-n", "default").split())


def is_waiting(stored):
    return any("Insufficient memory" in one.get("message", "") for one in stored["status"].get("conditions", ()))


def assert_no_more_evictions(guest, disk_usage):
    """The Pods, each with its Mi on disk, outlive a cycle of the eviction manager, and the node has no pressure."""
    # The Node reports a pressure only some seconds after the kubelet has begun to reject BestEffort Pods.
    guest.cluster.apply(changed(CANARY, ("spec", "containers", 0, "resources"), {"requests": {"cpu": "10m"}}))
    guest.wait_for_work("canary")
    guest.wait("the node has no pressure", lambda: guest.conditions() == {"Ready"})
    after_a_check(guest, disk_usage)
    assert guest.conditions() == {"Ready"}


class TestThreeClasses:
    def test_a_gets_a_request_and_c_no_blame(self, guest):
        a = pod("a", container(run=hold(300)))
        guest.cluster.apply(a, pod("b", container(requests="cpu=250m mem=256Mi", run=hold(356))))
        settled(guest, MEMORY, {"a": 300, "b": 356})
        guest.cluster.apply(pod("c", container(limits="cpu=500m mem=1Gi", run=f"{PAUSE}; {hold(730)}")))
        wait_for_death(guest, a)
        advice = advice_for(guest, a)
        assert "default/c" not in " ".join(advice["steps"])
        replace(guest, advised(a, advice))
        guest.wait("a waits for a node", lambda: is_waiting(guest.pods()["a"]))
        assert_no_more_evictions(guest, {"b": 0, "c": 0})


class TestSidecarBudget:
    def test_the_first_patch_saves_the_pod(self, guest):
        proxy = program("proxy", requests="disk=10Mi", limits="disk=110Mi")
        meshed = deployment(pod("meshed", program(run="fallocate -l 120M /f"), proxy))
        guest.cluster.apply(meshed)
        name = successor(guest, meshed, follow(guest, meshed, "storage-budget"))
        guest.wait_for_work(name)
        assert_no_more_evictions(guest, {name: 120})


class TestKillBelowLimit:
    def test_both_causes_are_named(self, guest):
        # After a restart, the kubelet can drop the reason for which the container ended.
        api = pod("api", program(requests="cpu=100m mem=64Mi", limits="mem=1Gi", run=hold(450)), restartPolicy="Never")
        db = pod("db", program(limits="cpu=300m mem=400Mi", run=hold(350)))
        peak = f"(until [ -e /tmp/go ]; do sleep 1; done; {touch(800)}; : >/tmp/over) & :"
        name, *others = start(guest, api, db, pod("report", program(requests="cpu=400m mem=700Mi", run=peak)))
        # The kubelet pauses, because on an emulated processor it could evict before the peak is reached.
        guest.shell(f"kill -STOP $(cat /kubelet.pid); for task in {TASKS}/*; do touch $task/rootfs/tmp/go; done")
        try:
            guest.wait("the peak is over", lambda: guest.shell(f"ls {TASKS}/*/rootfs/tmp/over 2>/dev/null"))
        finally:
            guest.shell("kill -CONT $(cat /kubelet.pid)")
        wait_for_death(guest, api)
        assert "oom_memcg=/kubepods," in guest.shell("dmesg")
        assert "limits.memory" not in {change["field"] for change in advice_for(guest, api)["changes"]}
        assert "1Gi (set in its spec), or because the node was full. It requests 64Mi" in screen(guest, "pod/api")
        assert f"{name} was OOMKilled" in screen(guest, "node/guest")
        assert_alive(guest, *others)


class TestReplicas:
    def test_with_requests_four_run_and_one_waits(self, guest):
        template = pod("worker", program(requests="cpu=100m mem=64Mi", run=f"{PAUSE}; {hold(275)}"))

        def active():
            return [one for one in named(guest, "worker") if one["status"]["phase"] in ("Pending", "Running")]

        def placed():
            pods = active()
            names = [name_of(one) for one in pods if not is_waiting(one)]
            revisions = {one["metadata"]["labels"]["pod-template-hash"] for one in pods}
            return len(revisions) == 1 and len(names) == 4 and names

        guest.cluster.apply(workers := workload("Deployment", template, replicas=4))
        settled(guest, MEMORY, dict.fromkeys(guest.wait("four replicas exist", placed), 275))
        guest.cluster.kubectl("scale", "deployment/worker", "-n", "default", "--replicas=5")
        successor(guest, workers, follow(guest, workers, "memory-pressure"))
        names = guest.wait("the update is over", lambda: any(map(is_waiting, active())) and placed())
        settled(guest, MEMORY, dict.fromkeys(names, 275))
        assert_no_more_evictions(guest, dict.fromkeys(names, 0))
        assert "The fix is in place" in screen(guest, "deploy/worker")


class TestLeak:
    def test_the_cap_stops_the_leaking_pod_alone(self, guest):
        important = deployment(pod("api", program(requests="mem=16Mi", run=hold(150)), priorityClassName="high"))
        leaking = pod("leak", program(requests="cpu=150m mem=64Mi", run=growing(960, 40)))
        # With a surge, the uncapped replacement of the evicted Pod would go on leaking until the capped one is ready.
        leak = workload("Deployment", leaking, strategy={"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}})
        neighbours = start(guest, NEIGHBOUR, important)
        guest.cluster.apply(leak)
        advice = follow(guest, leak, "memory-pressure")
        assert advice["role"] == "culprit"
        name = successor(guest, leak, advice)
        guest.wait("its cap has stopped it", lambda: has_died(guest.pods()[name]))
        assert_stays_capped(guest, name, "memory-limit")
        assert_alive(guest, *neighbours)

"""Pods that die because something outside Pods fills their node."""

import pytest

from tests.kubelet.comparing import assert_evictions
from tests.kubelet.following import advice_for, advised, replace
from tests.kubelet.guest import NODE
from tests.kubelet.pods import container, has_died, hold, pod, write
from tests.kubelet.pressure import DISK, MEMORY, evict, evicted, settled
from tests.kubelet.resizing import resize, resize_state

pytestmark = [pytest.mark.kubelet, pytest.mark.long]


def evict_all(guest, policy, signal, least):
    """Keep up the pressure until only the critical Pod is left, and compare order and messages."""
    before = settled(guest, signal, least)
    evict(guest, signal, count=len(least) - 1)
    assert not has_died(guest.pods()["critical"])
    assert_evictions(policy, before, signal, evicted(guest))


class TestMemoryPressure:
    def test_the_order_and_the_advice(self, guest, policy):
        first = pod("first", container(requests="cpu=100m mem=16Mi", run=hold(140)))
        second = pod("resized", container(requests="cpu=100m mem=16Mi", run=hold(100)))
        guest.cluster.apply(
            first,
            second,
            pod("best-effort", container(run=hold(30))),
            pod("important", container(requests="cpu=100m", run=hold(60)), priorityClassName="high"),
            pod("within", container(limits="cpu=500m mem=64Mi", run=hold(20))),
            pod("critical", container(run=hold(10)), priorityClassName="system-node-critical"),
        )
        least = {"first": 140, "resized": 100, "best-effort": 30, "important": 60, "within": 20, "critical": 10}
        guest.wait_for_work("resized")
        resize(guest, "resized", requests="mem=4Gi")
        guest.wait("the resize is infeasible", lambda: resize_state(guest.pods()["resized"]) == "Infeasible")
        evict_all(guest, policy, MEMORY, least)
        advice = advice_for(guest, first)
        assert advice["cause"] == "memory-pressure"
        assert [change["field"] for change in advice["changes"]] == ["requests.memory"]


class TestDiskPressure:
    def test_the_order_and_the_advice(self, guest, policy):
        writer = container(run=write("/data/f", 90), mounts=["data"])
        volume = pod("volume", writer, volumes={"data": {"sizeLimit": "100Mi"}})
        layer = pod("layer", container(requests="disk=10Mi", run=write("/f", 80)))
        third = pod("third", container(run=write("/f", 50)))
        guest.cluster.apply(
            volume,
            layer,
            third,
            pod("important", container(run=write("/f", 20)), priorityClassName="high"),
            pod("within", container(requests="disk=100Mi", run=write("/f", 10))),
            pod("critical", container(run=write("/f", 10)), priorityClassName="system-node-critical"),
        )
        least = {"volume": 90, "layer": 80, "third": 50}
        evict_all(guest, policy, DISK, least | {"important": 20, "within": 10, "critical": 10})
        advice = [advice_for(guest, manifest) for manifest in (volume, layer)]
        assert [one["cause"] for one in advice] == ["disk-pressure", "disk-pressure"]
        # A request would not help: the node was so short that the kubelet also evicted the Pod within its request.
        assert [one["changes"] for one in advice] == [[], []]


def kill_one(guest):
    """Let the kernel choose a victim as it does when the node is out of memory, and return the dead Pods."""
    events = "/api/v1/events?fieldSelector=reason=SystemOOM"
    before = len(guest.cluster.items(events))
    guest.shell("echo f >/proc/sysrq-trigger")  # exhausting the memory would stall the kubelet for minutes
    guest.wait("the kubelet reports it", lambda: len(guest.cluster.items(events)) > before)
    return guest.wait("a Pod has died", lambda: [name for name, stored in guest.pods().items() if has_died(stored)])


class TestNodeOutOfMemory:
    def test_a_request_protects(self, guest):
        victim, other = (
            pod(name, container(requests="cpu=100m mem=16Mi", limits="mem=1Gi", run=hold(size)), restartPolicy="Never")
            for name, size in (("victim", 200), ("other", 100))
        )
        guest.cluster.apply(victim, other)
        guest.wait_for_work("victim", "other")
        assert kill_one(guest) == ["victim"]
        advice = advice_for(guest, victim)
        assert advice["cause"] == "node-out-of-memory"
        assert "limits.memory" not in {change["field"] for change in advice["changes"]}
        victim["spec"]["containers"][0]["resources"]["requests"]["memory"] = "224Mi"  # what it uses at its peak
        replace(guest, victim)
        guest.wait_for_work("victim")
        assert kill_one(guest) == ["other"]


class TestPreemption:
    def test_a_guaranteed_pod_is_taken_last(self, guest):
        victim = pod("victim", container(requests="cpu=200m mem=32Mi", limits="cpu=200m mem=64Mi"))
        critical = pod("critical", container(requests="cpu=600m"), priorityClassName="system-node-critical")
        critical["spec"]["nodeName"] = NODE

        def preempted():
            guest.wait_for_work("victim", "other")
            guest.cluster.apply(critical)
            guest.wait_for_work("critical")
            return guest.wait(
                "a Pod is preempted",
                lambda: [name for name, one in guest.pods().items() if one["status"].get("reason") == "Preempting"],
            )

        other = pod("other", container(requests="cpu=300m mem=128Mi"))
        guest.cluster.apply(victim, other)
        assert preempted() == ["victim"]
        advice = advice_for(guest, victim)
        assert advice["cause"] == "preemption"
        guest.clear()
        guest.cluster.apply(advised(victim, advice), other)
        assert preempted() == ["other"]

"""Pods that die because their node is short. Something outside Pods fills it, so ``podlaw why`` proposes no amount."""

import pytest

from tests.kubelet.comparing import assert_evictions, in_bytes
from tests.kubelet.following import advice_for, advised, replace
from tests.kubelet.guest import NODE, THRESHOLDS
from tests.kubelet.pods import container, has_died, hold, pod, write
from tests.kubelet.test_cgroups import resize, resize_state

pytestmark = [pytest.mark.kubelet, pytest.mark.long]

MEMORY, DISK = "memory.available", "nodefs.available"
_BALLAST = {MEMORY: "/dev/shm/ballast", DISK: "/var/ballast"}  # noqa: S108 - in the guest
_AVAILABLE = {  # in Mi, as the kubelet calculates it; its summary can be old
    MEMORY: """awk '$1 == "MemTotal:" {left += $2 * 1024} $1 == "anon" || $1 == "file" {left -= $2}
        $1 == "inactive_file" {left += $2} END {print int(left / 1048576)}' /proc/meminfo /sys/fs/cgroup/memory.stat""",
    DISK: "echo $(($(stat -f -c '%a * %S' /var) / 1048576))",
}


def usage(summary, signal):
    """Return what each Pod uses, in Mi."""
    part, key = ("memory", "workingSetBytes") if signal == MEMORY else ("ephemeral-storage", "usedBytes")
    return {entry["podRef"]["name"]: entry.get(part, {}).get(key, 0) >> 20 for entry in summary["pods"]}


def settled(guest, signal, least):
    """Return the state once the kubelet has measured at least these Mi for each Pod and its container."""

    def is_measured(entry):
        sizes = [part.get("memory", {}).get("workingSetBytes", 0) >> 20 for part in entry["containers"] or ()]
        return signal == DISK or sum(sizes) >= least.get(entry["podRef"]["name"], 0)

    def measured():
        state = guest.capture()
        found = usage(state["summary"], signal)
        is_complete = all(found.get(name, 0) >= least[name] for name in least)
        return is_complete and all(map(is_measured, state["summary"]["pods"])) and state

    guest.wait_for_work(*least)
    return guest.wait("the kubelet has measured the usage", measured)


def press(signal, shortage):
    """Return a command that adds ballast outside of Pods until the node is this many Mi below its threshold."""
    left = (in_bytes(THRESHOLDS[signal]) >> 20) - shortage
    more = f"more=$(($({_AVAILABLE[signal]}) - {left}))"
    return f"{more}; [ $more -le 0 ] || fallocate -l ${{more}}M $(mktemp {_BALLAST[signal]}.XXXXXX)"


def evicted(guest):
    """Return the names and messages of the evicted Pods, in the order of their events."""
    pods = {one["metadata"]["uid"]: one for one in guest.pods().values() if one["status"].get("reason") == "Evicted"}
    events = sorted(guest.cluster.items("/api/v1/events?fieldSelector=reason=Evicted"), key=_created)
    order = dict.fromkeys(event["involvedObject"]["uid"] for event in events)
    return [(pods[uid]["metadata"]["name"], pods[uid]["status"]["message"]) for uid in order if uid in pods]


def _created(event):
    return int(event["metadata"]["name"].rpartition(".")[2], 16)  # nanoseconds


def evict_all(guest, policy, signal, least):
    """Keep up the pressure until only the critical Pod is left, and compare order and messages."""
    before = settled(guest, signal, least)

    def is_over():
        guest.shell(press(signal, 200))
        return len(evicted(guest)) == len(least) - 1

    try:
        guest.wait("all Pods but the critical one are evicted", is_over)
    finally:
        guest.shell(f"rm {_BALLAST[signal]}.*")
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
        assert advice["changes"] == []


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
        assert not advice["isFix"]
        victim["spec"]["containers"][0]["resources"]["requests"]["memory"] = "224Mi"  # "a request for its peak"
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

"""Puts the guest under pressure."""

from tests.kubelet.comparing import in_bytes
from tests.kubelet.guest import THRESHOLDS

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


def evict(guest, signal, count):
    """Keep up the pressure until so many Pods are evicted."""

    def is_over():
        guest.shell(press(signal, 200))
        return len(evicted(guest)) == count

    try:
        guest.wait(f"{count} Pods are evicted", is_over)
    finally:
        guest.shell(f"rm {_BALLAST[signal]}.*")


def evicted(guest):
    """Return the names and messages of the evicted Pods, in the order of their events."""
    pods = {one["metadata"]["uid"]: one for one in guest.pods().values() if one["status"].get("reason") == "Evicted"}
    events = sorted(guest.cluster.items("/api/v1/events?fieldSelector=reason=Evicted"), key=_created)
    order = dict.fromkeys(event["involvedObject"]["uid"] for event in events)
    return [(pods[uid]["metadata"]["name"], pods[uid]["status"]["message"]) for uid in order if uid in pods]


def _created(event):
    return int(event["metadata"]["name"].rpartition(".")[2], 16)  # nanoseconds

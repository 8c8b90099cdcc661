"""What the Go webhook reads from podlaw when a Pod is bound is what the kubelet then does.

Three neighbours use 120Mi each, and ballast leaves the node 200Mi above its threshold. Each usage is about 60Mi away
from one with another outcome. A new Pod starts to cause pressure only after the kubelet has measured it once.
"""

import time
from dataclasses import dataclass, field

import pytest

from tests.integrations.webhooks import ASSUMED_USAGE, bind, go_webhook, wait_for_answers
from tests.kubelet.comparing import in_bytes
from tests.kubelet.guest import NODE, TASKS, THRESHOLDS
from tests.kubelet.pods import container, has_died, hold, pod, write
from tests.kubelet.pressure import MEMORY, evicted, press, settled, usage
from tests.repetition import long_except
from tests.serving import started

pytestmark = pytest.mark.kubelet

USED, HEADROOM, FIRST_STEP = 120, 200, 150
NEIGHBOURS = {"batch": "", "web": "cpu=100m mem=64Mi", "db": "cpu=100m mem=256Mi"}
CYCLE = 11
"""In these seconds, the kubelet's eviction manager runs at least once."""

LOW = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "low"}, "value": -10}


@dataclass(frozen=True)
class Outcome:
    fits: bool = True
    evicted: bool = False
    victims: list[str] = field(default_factory=list)


@dataclass(frozen=True)
class NewPod:
    """``memory`` and ``disk`` are its usage in Mi. ``meant`` follows from Kubernetes' documentation."""

    meant: Outcome
    memory: int
    requests: str = ""
    limits: str = ""
    priority: str = ""
    disk: int = 0


NEW_PODS = {
    "wide": NewPod(Outcome(fits=False), 20, "cpu=900m"),
    "important": NewPod(Outcome(victims=["batch"]), 255, "mem=32Mi", priority="high"),
    "large": NewPod(Outcome(fits=False), 400, "mem=1100Mi", priority="low"),
    "burst": NewPod(Outcome(), 130, "mem=16Mi"),
    "writer": NewPod(Outcome(evicted=True), 10, "mem=32Mi", "disk=10Mi", disk=30),
    "greedy": NewPod(Outcome(evicted=True), 270),
    "humble": NewPod(Outcome(evicted=True), 260, "mem=100Mi", priority="low"),
    "flood": NewPod(Outcome(evicted=True, victims=["batch", "web"]), 520, "mem=48Mi", priority="high"),
    "guaranteed": NewPod(Outcome(victims=["batch", "web"]), 380, limits="cpu=700m mem=512Mi"),
    "reserved": NewPod(Outcome(victims=["batch", "web", "db"]), 510, "cpu=200m mem=800Mi"),
}


def manifest(name, new):
    """Return a Pod that grows in two steps. The kubelet ranks by its last sample, so it must see the first one."""
    steps = [hold(min(new.memory, FIRST_STEP)), "until [ -e /tmp/go ]; do sleep 1; done"]
    if new.memory > FIRST_STEP:
        steps.append(f"rm /tmp/pipe; exec 4<&3; {hold(new.memory - FIRST_STEP)}")
    if new.disk:
        steps.append(write("/f", new.disk))
    app = container(requests=new.requests, limits=new.limits, run="; ".join(steps))
    made = pod(name, app, priorityClassName=new.priority)
    made["metadata"]["annotations"] = {ASSUMED_USAGE: f"memory={new.memory}Mi,ephemeral-storage={new.disk}Mi"}
    return made


def headroom(guest):
    """Return how many Mi the node is above its threshold, by the kubelet's summary."""
    return (guest.summary()["node"]["memory"]["availableBytes"] - in_bytes(THRESHOLDS[MEMORY])) >> 20


def prepare(guest):
    """Leave only the neighbours on the node, start those that are missing, and fill the node up to its headroom."""
    for name, stored in guest.pods().items():
        if name not in NEIGHBOURS or has_died(stored):
            guest.cluster.call("DELETE", f"/api/v1/namespaces/default/pods/{name}")
    guest.wait("others are gone", lambda: all(n in NEIGHBOURS and not has_died(p) for n, p in guest.pods().items()))
    guest.wait("the node has no pressure", lambda: guest.conditions() == {"Ready"})
    for name in NEIGHBOURS.keys() - guest.pods().keys():
        guest.cluster.apply(pod(name, container(requests=NEIGHBOURS[name], run=hold(USED)), nodeName=NODE))
    settled(guest, MEMORY, dict.fromkeys(NEIGHBOURS, USED))

    def is_filled():
        left = headroom(guest)
        if left < HEADROOM - 15:  # the kubelet's own usage drifts
            guest.shell("f=$(ls -S /dev/shm/ballast.* | head -n 1); truncate -s $(($(stat -c %s $f) - 20971520)) $f")
        guest.shell(press(MEMORY, -HEADROOM))
        return abs(left - HEADROOM) <= 15

    guest.wait("the node is filled", is_filled)


def placed(guest, name):
    """Return whether a Pod fits. One that the scheduler leaves is bound all the same, and the kubelet must agree."""

    def decision():
        conditions = guest.pods()[name]["status"].get("conditions", ())
        return next((one for one in conditions if one["type"] == "PodScheduled"), None)

    scheduled = guest.wait("the scheduler has decided", decision)
    if scheduled["status"] == "True":
        return True
    assert "Insufficient" in scheduled["message"], scheduled
    assert bind(guest.cluster, name, NODE)[0] == 201
    guest.wait(
        "the kubelet has rejected it", lambda: guest.pods()[name]["status"].get("reason", "").startswith("OutOf")
    )
    return False


def grow(guest, name, new):
    """Let a Pod reach its usage, and wait until the kubelet has had a cycle with nothing to do."""

    def has_reached(memory, disk=0):
        summary = guest.summary()
        return usage(summary, MEMORY).get(name, 0) >= memory and usage(summary, "disk").get(name, 0) >= disk

    guest.wait("it has made its first step", lambda: has_reached(min(new.memory, FIRST_STEP)))
    guest.shell(f"for task in {TASKS}/*; do touch $task/rootfs/tmp/go; done")
    guest.wait("it has grown or died", lambda: has_died(guest.pods()[name]) or has_reached(new.memory, new.disk))
    since = time.monotonic()

    def is_calm():
        nonlocal since
        if headroom(guest) < 0:
            since = time.monotonic()
        events = guest.cluster.items("/api/v1/events?fieldSelector=reason=Evicted")
        chosen = {event["involvedObject"]["uid"] for event in events}
        are_ended = all("reason" in one["status"] for one in guest.pods().values() if one["metadata"]["uid"] in chosen)
        return are_ended and time.monotonic() > since + CYCLE

    guest.wait("the node is calm", is_calm)


@pytest.fixture(scope="class")
def logged(guest, tmp_path_factory):
    """The log of the Go webhook, which only warns: the Pods must run to show what happens."""
    guest.run_kubelet(housekeeping="2s")
    guest.cluster.apply(LOW)
    folder = tmp_path_factory.mktemp("webhook")
    with (
        started() as server,
        go_webhook(folder, guest.cluster, server.address, "pods/binding", proxy=guest.proxy) as lines,
    ):
        server.wait_for("serving")
        wait_for_answers(guest.cluster, lines, NODE)
        yield lines
    if not guest.is_spoiled:
        guest.shell("rm -f /dev/shm/ballast.*")


class TestBindings:
    @pytest.mark.parametrize("name", long_except(NEW_PODS, {"wide", "important"}))
    def test_the_prediction_is_what_happens(self, guest, logged, name):
        new = NEW_PODS[name]
        prepare(guest)
        guest.cluster.apply(manifest(name, new))
        if fits := placed(guest, name):
            grow(guest, name, new)
        gone = [one for one, _ in evicted(guest)]
        happened = Outcome(fits, name in gone, [one for one in gone if one != name])
        (line,) = (line for line in logged() if line.get("pod") == f"default/{name}")
        print(happened, line, headroom(guest))  # noqa: T201 - for `pytest -s`
        assert happened == new.meant
        assert line["fits"] == ("DECISION_YES" if happened.fits else "DECISION_NO")
        assert line["evicted"] == ("DECISION_YES" if happened.evicted else "DECISION_NO")
        assert line["victims"] == [f"default/{one}" for one in happened.victims]
        assert bool(line["findings"]) == (happened != Outcome())

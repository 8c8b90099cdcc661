"""The Go webhook's `-reserve-disks` keeps two replicas from filling a disk, which `-protect-disks` does not.

The disk has 150Mi above its threshold. Each replica states 100Mi, but writes only 10Mi until the test lets it go on.
"""

from contextlib import contextmanager

import pytest

from tests.integrations.webhooks import ASSUMED_USAGE, go_webhook, wait_for_answers
from tests.kubelet.comparing import in_bytes
from tests.kubelet.guest import NODE, TASKS, THRESHOLDS
from tests.kubelet.pods import container, pod, write
from tests.kubelet.pressure import DISK, evicted, press, settled, usage
from tests.kubelet.waiting import CANARY, after_a_check
from tests.serving import started

pytestmark = [pytest.mark.kubelet, pytest.mark.long]

HEADROOM, FIRST_STEP = 150, 10
CACHE = pod("cache", container(run=write("/data/f", 100), mounts=["data"]), volumes={"data": {}})


def schedule_writer(guest, name, mebibytes):
    """Create a Pod that stays within its request, and return its condition PodScheduled."""
    pause = "until [ -e /tmp/go ]; do sleep 3; done"
    steps = f"{write('/data/first', FIRST_STEP)}; {pause}; {write('/data/rest', mebibytes - FIRST_STEP)}"
    writer = pod(name, container(requests="disk=110Mi", run=steps, mounts=["data"]), volumes={"data": {}})
    writer["metadata"]["annotations"] = {ASSUMED_USAGE: f"memory=5Mi,ephemeral-storage={mebibytes}Mi"}
    guest.cluster.apply(writer)

    def decision():
        conditions = guest.pods()[name]["status"].get("conditions", ())
        return next((one for one in conditions if one["type"] == "PodScheduled"), None)

    return guest.wait(f"the scheduler has decided about {name}", decision)


def start_writer(guest, name, mebibytes):
    scheduled = schedule_writer(guest, name, mebibytes)
    assert scheduled["status"] == "True", scheduled
    guest.wait(f"{name} has begun to write", lambda: usage(guest.summary(), DISK).get(name, 0) >= FIRST_STEP)


def let_writers_finish(guest):
    guest.shell(f"for task in {TASKS}/*; do touch $task/rootfs/tmp/go; done")


@contextmanager
def webhook(guest, folder, option):
    with (
        started() as server,
        go_webhook(folder, guest.cluster, server.address, "pods/binding", option, proxy=guest.proxy) as lines,
    ):
        server.wait_for("serving")
        wait_for_answers(guest.cluster, lines, NODE)
        yield


@pytest.fixture
def filled(guest):
    """The guest with the Pod `cache`, and with ballast up to the headroom."""
    guest.cluster.apply(CACHE)
    settled(guest, DISK, {"cache": 100})
    guest.shell(press(DISK, -HEADROOM))
    available = in_bytes(THRESHOLDS[DISK]) + ((HEADROOM + 5) << 20)
    guest.wait("the summary shows the ballast", lambda: guest.summary()["node"]["fs"]["availableBytes"] < available)
    yield guest
    guest.shell("rm -f /var/ballast.*")


class TestReserving:
    def test_the_second_replica_waits_and_no_pod_is_evicted(self, filled, tmp_path):
        filled.cluster.apply(CANARY)
        filled.wait_for_work("canary")
        with webhook(filled, tmp_path, "-reserve-disks"):
            start_writer(filled, "replica-0", 100)
            denied = schedule_writer(filled, "replica-1", 100)
            assert denied["status"] == "False"
            assert "90Mi" in denied["message"]
            start_writer(filled, "small", 30)
            assert "nodeName" not in filled.pods()["replica-1"]["spec"]

            # Right after a quick write, the summary can show it for the Pod, but not yet for the disk.
            filled.cluster.call("DELETE", "/api/v1/namespaces/default/pods/replica-1")
            let_writers_finish(filled)
            after_a_check(filled, {"cache": 100, "replica-0": 100, "small": 30})
            assert filled.conditions() == {"Ready"}
            assert filled.summary()["node"]["fs"]["availableBytes"] > in_bytes(THRESHOLDS[DISK])


class TestOnlyProtecting:
    def test_both_replicas_are_bound_and_another_pod_is_evicted(self, filled, tmp_path):
        with webhook(filled, tmp_path, "-protect-disks"):
            start_writer(filled, "replica-0", 100)
            start_writer(filled, "replica-1", 100)
        let_writers_finish(filled)
        (name, message), *_ = filled.wait("a Pod is evicted", lambda: evicted(filled))
        assert name == "cache"
        assert message.startswith("The node was low on resource: ephemeral-storage.")

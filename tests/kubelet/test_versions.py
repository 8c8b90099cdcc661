"""What the kubelet does differently from 1.38 on. These tests run with the kubelet of any version."""

import pytest

from podlaw.v1 import policy_pb2 as pb
from tests.kubelet.comparing import assert_evictions, on_node
from tests.kubelet.pods import IN_MEMORY, container, pod, resources, write
from tests.kubelet.pressure import DISK, evict, evicted, settled
from tests.kubelet.waiting import CANARY, after_a_check, first_deaths

pytestmark = [pytest.mark.kubelet, pytest.mark.long]


class TestFullVolumeInMemory:
    def test_the_pod_stays_from_1_38_on(self, guest, policy):
        # The kernel rounds the size of the volume up to whole pages, so a full one is above 5M.
        writer = container(run=write("/data/f", 8), mounts=["data"])
        guest.cluster.apply(pod("full", writer, volumes={"data": IN_MEMORY | {"sizeLimit": "5M"}}), CANARY)
        if guest.cluster.minor() < "1.38":
            status = first_deaths(guest, ["full"])["full"]["status"]
            assert status["message"] == 'Usage of EmptyDir volume "data" exceeds the limit "5M". '
            return
        guest.wait_for_work("full")
        state = after_a_check(guest, {"full": 4})
        (entry,) = (entry for entry in state["summary"]["pods"] if entry["podRef"]["name"] == "full")
        assert entry["volume"][0]["usedBytes"] > 5_000_000
        assert guest.pods()["full"]["status"]["phase"] == "Running"
        assert on_node(policy, state)["full"].eviction.evicted == pb.DECISION_NO


class TestStorageRequestBesidePodLevelResources:
    def test_it_protects_from_1_38_on(self, guest, policy):
        within = container(requests="disk=100Mi", run=write("/f", 60))
        guest.cluster.apply(
            pod("requesting", within, resources=resources(requests="cpu=100m")),
            pod("small", container(run=write("/f", 20))),
        )
        before = settled(guest, DISK, {"requesting": 60, "small": 20})
        evict(guest, DISK, count=2)
        expected = ["requesting", "small"] if guest.cluster.minor() < "1.38" else ["small", "requesting"]
        assert [name for name, _ in evicted(guest)] == expected
        assert_evictions(policy, before, DISK, evicted(guest))

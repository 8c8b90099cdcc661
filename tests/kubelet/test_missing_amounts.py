"""What a missing amount does on a real node: the limit of an init container, and the request of a template."""

import pytest

from podlaw import api
from podlaw.v1 import policy_pb2 as pb
from tests import builders
from tests.cli.situations import manifest
from tests.kubelet.pods import container, deployment, is_running, pod, touch, write
from tests.kubelet.waiting import CANARY, after_a_check, first_deaths, named
from tests.kubelet.workloads import assert_alive, follow, name_of

pytestmark = [pytest.mark.kubelet, pytest.mark.long]

DISK = "ephemeral-storage"


class TestInitContainerWithoutLimit:
    def test_the_app_is_killed_and_no_pod_is_evicted(self, guest, policy):
        guest.cluster.apply(pod("neighbour", container()))
        guest.wait_for_work("neighbour")
        guest.wait("the neighbour is measured", lambda: guest.summary()["pods"])
        app = container(limits="mem=128Mi", run=touch(1500))
        new = pod("import", app, initContainers=[container("wait", command=["true"])], restartPolicy="Never")

        state = guest.capture()
        node = api.node_state(
            state["node"],
            state["pods"]["items"],
            summary=state["summary"],
            kubelet_config=state["configz"],
            assumed_usage={"memory": "1500Mi"},
        )
        result = api.evaluate(new, node=node, rules=policy)
        eviction = result.on_node.eviction
        assert "assumed-limits/memory" in [finding.name for finding in result.findings]
        assert pb.DECISION_YES not in [eviction.evicted, *(victim.evicted for victim in eviction.victims)]

        guest.cluster.apply(new)
        (status,) = first_deaths(guest, ["import"])["import"]["status"]["containerStatuses"]
        assert status["state"]["terminated"]["reason"] == "OOMKilled"
        assert guest.cluster.items("/api/v1/events?fieldSelector=reason=Evicted") == []
        assert_alive(guest, "neighbour")


class TestTemplateWithoutRequest:
    def test_both_replicas_run_after_the_patch(self, guest):
        """The node has no room for two requests of 420Mi."""
        defaults = builders.limit_range(default={DISK: "20Mi"}, defaultRequest={DISK: "4Mi"})
        guest.cluster.apply(manifest("v1", "Namespace", "build"), builders.within("build", defaults))
        app = container(requests="cpu=100m", run=write("/data/f", 24), mounts=["data"])
        thumbs = deployment(pod("thumbs", app, namespace="build", volumes={"data": {"sizeLimit": "400Mi"}}))
        thumbs["spec"]["replicas"] = 2
        guest.cluster.apply(thumbs, CANARY)
        first_deaths(guest, ["thumbs"])
        follow(guest, thumbs, "storage-budget")

        def storage(stored, side):
            return stored["spec"]["containers"][0]["resources"][side][DISK]

        def patched():
            return [one for one in named(guest, "thumbs") if storage(one, "limits") == "420Mi" and is_running(one)]

        guest.wait("two patched Pods run", lambda: len(patched()) == 2)
        assert [storage(one, "requests") for one in patched()] == ["4Mi", "4Mi"]
        after_a_check(guest, {name_of(one): 24 for one in patched()})

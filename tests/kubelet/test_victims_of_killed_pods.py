"""What happens to the neighbours of a Pod whose assumed memory usage is above its limit.

The kubelet looks at the node every ten seconds (evictionMonitoringPeriod), so it can miss a shortage that an OOM kill
ends. A kill frees memory and process IDs, but the Pod's volumes stay for as long as the Pod does.
"""

import json

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, container, node, pod, within
from tests.server.statements import sent

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
MI = 2**20
DISK = "ephemeral-storage"
THRESHOLDS = 'evictionHard: {memory.available: 100Mi, nodefs.available: 10Gi, pid.available: "10"}'


def statistics(name, memory, disk, processes):
    return {
        "podRef": {"name": name, "namespace": "shop"},
        "memory": {"workingSetBytes": memory * MI},
        "containers": [{"name": "app", "rootfs": {"usedBytes": disk * GI}, "logs": {"usedBytes": 0}}],
        "process_stats": {"process_count": processes},
    }


def request(init, limit="650Mi", free_memory=4000, free_disk=20, restart="Always", **usage):
    """A new Pod of high priority wants 900Mi. Only Pods use the disk, so no cleanup can save one."""
    disk = {"availableBytes": free_disk * GI, "capacityBytes": (free_disk + 10) * GI}
    measured = {
        "memory": {"availableBytes": free_memory * MI, "workingSetBytes": (8192 - free_memory) * MI},
        "fs": disk,
        "runtime": {"imageFs": disk},
        "rlimit": {"maxpid": 100, "curproc": 80},
    }
    summary = {"node": measured, "pods": [statistics("a", 3000, 6, 50), statistics("b", 20, 4, 5)]}
    state = pb.NodeState(
        node=sent(node()),
        pods=[sent(within("shop", pod(name=name, nodeName="node-1"))) for name in "ab"],
        summary=json.dumps(summary),
        kubelet_config=THRESHOLDS,
        assumed_usage={"memory": "900Mi", DISK: "0", "pids": "1"} | usage,
    )
    app = container() | {"resources": {"limits": {"memory": limit}}}
    new = pod(app, name="new", priority=1, restartPolicy=restart, initContainers=[container("wait")] if init else [])
    return pb.EvaluateRequest(pod=sent(within("shop", new)), node=state)


@pytest.mark.parametrize("init", [False, True])
@pytest.mark.parametrize(
    ("situation", "evicted", "victims"),
    [
        pytest.param({"free_memory": 800}, {"a": UNKNOWN}, "a", id="short only above the limit"),
        pytest.param({"free_memory": 700}, {"a": UNKNOWN}, "a", id="short until the kill"),
        pytest.param({"free_memory": 700, "limit": "900Mi"}, {"a": YES}, "a", id="no kill"),
        pytest.param({"free_memory": 650}, {"a": UNKNOWN}, "a", id="the limit just fits"),
        pytest.param({"free_memory": 649}, {"a": YES}, "a", id="the node is full before the limit"),
        pytest.param({"free_memory": 50, "limit": "10Mi"}, {"a": YES}, "", id="short of memory anyway"),
        pytest.param({"pids": "15"}, {"a": UNKNOWN}, "a", id="processes end with the kill"),
        pytest.param({DISK: "17Gi"}, {"a": YES, "b": YES}, "ab", id="files outlast the kill"),
        pytest.param({DISK: "21Gi"}, {"a": YES, "b": YES, "new": YES}, "ab", id="too many files for the disk"),
        pytest.param({DISK: "15Gi", "restart": "Never"}, {"a": UNKNOWN}, "a", id="the kill ends the Pod"),
        pytest.param(
            {"free_disk": 3, DISK: "1Gi", "restart": "Never"}, {"a": YES, "b": YES}, "", id="short of disk anyway"
        ),
    ],
)
def test_the_victims_agree_with_the_report(policy, init, situation, evicted, victims):
    asked = request(init, **situation)
    asked.facets.append("nodeReport")
    response = evaluate(asked, policy)
    reported = {one.object.name: one.eviction.evicted for one in response.node_report.pods}
    assert reported == dict.fromkeys(("a", "b", "new"), NO) | evicted
    named = {victim.pod: victim.evicted for victim in response.verdict.on_node.eviction.victims}
    assert named == {f"shop/{name}": evicted[name] for name in victims}

"""A DaemonSet takes room on each Node that it may use. Here, three Nodes have 2 CPUs each."""

import pytest

from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.node_eligibility import runs_on
from tests.builders import container, deployment, pod
from tests.workloads.workers import NO_ROOM, TAINT, agent, place, warnings_of, worker

NOT_LAST = {"nodeSelectorTerms": [{"matchExpressions": [{"key": "name", "operator": "NotIn", "values": ["c"]}]}]}


def running(name):
    owner = {"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "agent", "uid": "u", "controller": True}
    value = pod(container(requests={"cpu": "400m"}), name=f"agent-{name}", nodeName=name)
    return changed(value, ("metadata", "ownerReferences"), [owner])


def stored(existing):
    status = {"desiredNumberScheduled": 3, "currentNumberScheduled": existing}
    return changed(agent(), ("metadata", "uid"), "u") | {"status": status}


WEB = deployment(container(requests={"cpu": "1500m"}), tolerations=[TAINT])
LAST = worker("c")


@pytest.mark.parametrize(
    ("objects", "without_room"),
    [
        pytest.param([agent(), WEB, LAST], ["web"], id="agent first"),
        pytest.param([WEB, agent(), LAST], ["web"], id="agent second"),
        pytest.param([agent("500m"), WEB, LAST], [], id="small agent"),
        pytest.param([agent(), WEB, worker("c", taints=[TAINT])], [], id="agent avoids a taint"),
        pytest.param(
            [agent(tolerations=[TAINT]), WEB, worker("c", taints=[TAINT])], ["web"], id="agent tolerates a taint"
        ),
        pytest.param([agent(nodeSelector={"os": "linux"}), WEB, LAST], ["web"], id="selector matches all Nodes"),
        pytest.param([agent(nodeSelector={"name": "b"}), WEB, LAST], [], id="selector matches one Node"),
        pytest.param(
            [agent(affinity={"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": NOT_LAST}}), WEB, LAST],
            [],
            id="affinity excludes the last Node",
        ),
        pytest.param([agent(nodeSelector="linux"), LAST], [], id="selector is no mapping"),
        pytest.param([agent(), worker("c", "800m")], ["agent"], id="Node too small"),
        pytest.param([agent(), worker("c", "800m", unschedulable=True)], ["agent"], id="small Node is cordoned"),
        pytest.param([agent(), worker("c", "800m", taints=[TAINT])], [], id="small Node is tainted"),
        pytest.param([agent(), agent(name="second"), worker("c", "1")], ["second"], id="two DaemonSets"),
        pytest.param([agent("400m"), *map(running, "abc"), WEB, LAST], [], id="Pods of the agent already run"),
        pytest.param([stored(0), WEB, LAST], ["web"], id="stored with a count of 0"),
        pytest.param([stored(2), WEB, LAST], [], id="stored with a count of 2"),
    ],
)
def test_who_is_left_without_room(policy, objects, without_room):
    pods = place(policy, worker("a"), worker("b"), *objects)
    assert pods
    assert [one.object.name for one in pods if NO_ROOM & warnings_of(one)] == without_room


def only_pod(policy, *objects):
    return place(policy, *objects)[0]


@pytest.mark.parametrize(
    ("name", "effect", "is_tolerated"),
    [
        *((f"{resource}-pressure", "NoSchedule", True) for resource in ("memory", "disk", "pid")),
        *((name, "NoExecute", True) for name in ("not-ready", "unreachable")),
        *((name, "NoSchedule", False) for name in ("not-ready", "unreachable", "out-of-service")),
        ("unschedulable", "NoSchedule", True),
        ("network-unavailable", "NoSchedule", True),
        ("out-of-service", "NoExecute", False),
    ],
)
def test_the_tolerations_that_the_controller_adds(policy, name, effect, is_tolerated):
    """They are those of AddOrUpdateDaemonPodTolerations. The choice of Nodes and the fit each have a rule for them."""
    daemon = agent(hostNetwork=True)
    tainted = worker("a", taints=[{"key": f"node.kubernetes.io/{name}", "effect": effect}])
    assert runs_on(daemon["spec"]["template"], tainted) == is_tolerated
    assert (only_pod(policy, daemon, tainted).fit.fits == pb.DECISION_YES) == is_tolerated


def test_a_daemon_set_without_the_hosts_network_does_not_tolerate_a_node_without_network(policy):
    tainted = worker("a", taints=[{"key": "node.kubernetes.io/network-unavailable", "effect": "NoSchedule"}])
    assert only_pod(policy, agent(), tainted).fit.fits == pb.DECISION_UNKNOWN


@pytest.mark.parametrize(("workload", "step"), [(agent(), "end the pressure"), (WEB, "or use another node")])
def test_a_daemon_set_is_not_sent_away_from_pressure(policy, workload, step):
    full = changed(worker("a"), ("status", "conditions"), [{"type": "DiskPressure", "status": "True"}])
    summaries = [finding.summary for finding in only_pod(policy, workload, full).findings]
    assert any(summary.endswith(step) for summary in summaries), summaries

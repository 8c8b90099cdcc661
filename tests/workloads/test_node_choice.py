"""Which of several Nodes a Pod can get. Nodes have 2 CPUs."""

import pytest

from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.input_names import InputNames
from tests.workloads.workers import TAINT, agent, place, replica, warnings_of, worker, workload

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
TOGETHER, TOO_LARGE, NOT_CHECKED = "node-room/together", "node-fit/does-not-fit", "node-state/not-checked"
NOT_SELECTED = "node-state/not-selected"

A, B, RESERVED = worker("a"), worker("b"), worker("reserved", "8", taints=[TAINT])
UNLABELLED = [changed(node, ("metadata", "labels"), None) for node in (A, B)]
ON_A, ON_B, NOWHERE = ({"nodeSelector": {"name": name}} for name in "abc")
ON_RESERVED = {"nodeSelector": {"name": "reserved"}}
ON_LINUX = {"nodeSelector": {"kubernetes.io/os": "linux"}}
WINDOWS = changed(B, ("metadata", "labels", "kubernetes.io/os"), "windows")
OLD_AGENT = replica("agent-1", "reserved", "1", ("DaemonSet", "agent"))
NOMINATED = replica("urgent", "", "1500m", ("Job", "urgent"), priority=0) | {"status": {"nominatedNodeName": "a"}}

# The objects, and the fit and warnings of the last one.
CASES = {
    "its pool has room": ([A, B, workload("1", 2, **ON_B)], YES, set()),
    "its pool is full": ([A, B, workload("1", 3, **ON_B)], YES, {TOGETHER}),
    "each in its own pool": ([A, B, workload("2", name="other", **ON_B), workload("2", **ON_A)], YES, set()),
    "others can leave its pool free": ([A, B, workload("1", 2, name="other"), workload("1", **ON_A)], YES, set()),
    "no Node is selected": ([A, B, workload("1", **NOWHERE)], UNKNOWN, {NOT_CHECKED}),
    "nor is any large enough": ([A, B, workload("3", **NOWHERE)], NO, {TOO_LARGE, NOT_SELECTED}),
    "one Node leaves no choice": ([A, workload("1", **NOWHERE)], NO, {NOT_SELECTED}),
    "Nodes written by hand": ([*UNLABELLED, workload("1", 4, **NOWHERE)], YES, set()),
    "the kubelet's label is left out": ([A, B, workload("1", 4, **ON_LINUX)], YES, set()),
    "a DaemonSet takes room without it": ([A, agent(**ON_LINUX), workload("2")], YES, {TOGETHER}),
    "the kubelet's label differs": ([A, WINDOWS, workload("1", 4, **ON_LINUX)], YES, {TOGETHER}),
    "a DaemonSet without Pods": ([A, agent("3", **NOWHERE)], UNKNOWN, set()),
    "which takes no room": ([A, agent(**NOWHERE), workload("2")], YES, set()),
    "a taint keeps a DaemonSet off its pool": ([A, RESERVED, agent("9", **ON_RESERVED)], UNKNOWN, {NOT_CHECKED}),
    "or off the only Node": ([RESERVED, agent("9")], UNKNOWN, {NOT_CHECKED}),
    "or off a full Node": ([RESERVED, replica("web-1", "reserved", "8"), agent()], UNKNOWN, {NOT_CHECKED}),
    "even in an update": ([RESERVED, OLD_AGENT, agent("9")], UNKNOWN, {NOT_CHECKED}),
    "but its old Pod stays": ([RESERVED, OLD_AGENT, agent("1")], YES, set()),
    "a DaemonSet tolerates the taint": ([A, RESERVED, agent("9", tolerations=[TAINT], **ON_RESERVED)], NO, {TOO_LARGE}),
    "or has another Node": ([RESERVED, A, agent("9")], NO, {TOO_LARGE}),
    "a cordon does not keep it off": ([worker("a", unschedulable=True), agent("9")], NO, {TOO_LARGE}),
    "nor do missing labels": ([*UNLABELLED, agent("9", **NOWHERE)], NO, {TOO_LARGE}),
    "a Deployment creates its Pod despite a taint": ([A, RESERVED, workload("9", **ON_RESERVED)], NO, {TOO_LARGE}),
    "only a tainted Node has room": ([RESERVED, A, workload("3")], UNKNOWN, {TOO_LARGE, NOT_CHECKED}),
    "a nominated Pod holds room": ([A, NOMINATED, workload("1")], NO, {TOO_LARGE}),
    "but only once": ([A, NOMINATED, workload("500m")], YES, set()),
    "and not against priority": ([A, NOMINATED, workload("1", priorityClassName="system-node-critical")], YES, set()),
}


@pytest.mark.parametrize("name", CASES)
def test_the_fit_and_its_warnings(policy, name):
    objects, fits, warnings = CASES[name]
    result = place(policy, *objects)[-1]
    assert result.fit.fits == fits
    assert warnings_of(result) == warnings


def test_the_cause_of_a_pod_without_a_node_is_in_the_pod(policy):
    (result,) = place(policy, A, B, workload("1", **NOWHERE))
    assert InputNames().cause(result.unknown[0]).startswith("pod.spec selects none of the Nodes; ")


def test_a_shortage_is_shown_on_a_usable_node(policy):
    (result,) = place(policy, RESERVED, A, workload("9"))
    assert (result.fit.fits, result.node_name) == (NO, "a")


def test_no_shortage_is_shown_while_a_usable_node_may_have_room(policy):
    (result,) = place(policy, worker("small", "1"), A, workload("2", runtimeClassName="not-sent"))
    assert result.fit.fits == UNKNOWN
    assert TOO_LARGE not in warnings_of(result)


def test_a_shortage_in_a_pool_of_one_node_mentions_the_order(policy):
    (warning,) = place(policy, A, B, workload("1", 3, **ON_A))[-1].findings
    assert "the scheduler may pack them differently" in warning.summary


def test_a_pool_does_not_overtake_a_pod_that_names_its_node(policy):
    pinned, in_pool = workload("2", name="other", nodeName="a"), workload("2", **ON_LINUX)
    assert not any(map(warnings_of, place(policy, A, WINDOWS, worker("c"), pinned, in_pool)))

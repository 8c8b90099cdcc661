"""What a caller learns about a disk: the cleanup, the amount that it has to free, and the disk that a Pod writes to.

The kubelet evicts unless its cleanup relieves the thresholds (eviction.reclaimNodeLevelResources). tests/recorder
compares such nodes with its eviction manager.
"""

import json

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, container, node, pod, summary, usage, within
from tests.server.statements import sent

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
NEIGHBOURS = {"a": 6 * GI, "b": 4 * GI}
ASSUMPTION = "This assumes that the Pod writes"


def disks(free, free_for_images=None):
    main = {"availableBytes": free * GI, "capacityBytes": 100 * GI}
    images = main if free_for_images is None else {"availableBytes": free_for_images * GI, "capacityBytes": 200 * GI}
    return {"fs": main, "runtime": {"imageFs": images}}


def request(writes, measured, *, priority=0, later=None, signal=""):
    """A new Pod writes some Gi on a node whose disks have to keep 10Gi free."""
    statistics = [usage(name, layers={"app": size}, logs={"app": size // 1024}) for name, size in NEIGHBOURS.items()]
    state = pb.NodeState(
        node=sent(node()),
        pods=[sent(within("shop", pod(name=name, nodeName="node-1"))) for name in NEIGHBOURS],
        summary=json.dumps(summary(*statistics, **measured)),
        summary_after_reclaim="" if later is None else json.dumps(summary(**later)),
        kubelet_config="evictionHard: {nodefs.available: 10Gi, imagefs.available: 10Gi}",
        signal=signal,
        assumed_usage={"ephemeral-storage": f"{writes}Gi"},
    )
    new = within("shop", pod(container(), name="new", priority=priority, volumes=[{"name": "data", "emptyDir": {}}]))
    return pb.EvaluateRequest(pod=sent(new), node=state, facets=["onNode"])


@pytest.fixture
def ask(policy):
    return lambda *amounts, **more: evaluate(request(*amounts, **more), policy).verdict


def decisions(verdict):
    eviction = verdict.on_node.eviction
    return eviction.evicted, {victim.pod: victim.evicted for victim in eviction.victims}


def reasons(verdict, part):
    return [(unknown.input, unknown.reason) for unknown in verdict.on_node.unknown if unknown.part == part]


def warning(verdict):
    (finding,) = (one for one in verdict.findings if one.name == "later-cycles/causes-pressure")
    return finding.summary


@pytest.mark.parametrize("signal", ["", "nodefs.available"])
@pytest.mark.parametrize(
    ("priority", "free_later", "expected"),
    [(0, 25, (NO, {})), (0, 24, (YES, {})), (1, 25, (NO, {})), (1, 24, (NO, {"shop/a": YES}))],
)
def test_the_later_summary_decides(ask, signal, priority, free_later, expected):
    assert decisions(ask(15, disks(20), priority=priority, later=disks(free_later), signal=signal)) == expected


@pytest.mark.parametrize("later", [{}, {"fs": {"capacityBytes": 100 * GI}}, {"fs": disks(50)["fs"]}])
def test_a_later_summary_without_the_figure_spares_nobody(ask, later):
    assert decisions(ask(15, disks(20), later=later))[0] == UNKNOWN
    verdict = ask(15, disks(20), priority=1, later=later)
    assert decisions(verdict) == (NO, {"shop/a": UNKNOWN})
    assert "has no measurements of" in reasons(verdict, "victims")[0][1]


def test_an_unknown_eviction_has_its_amount(ask):
    verdict = ask(15, disks(20))
    assert decisions(verdict)[0] == UNKNOWN
    assert verdict.on_node.eviction.to_reclaim == {"ephemeral-storage": 5 * GI}
    reason = "is missing: the kubelet evicts the Pod unless deleting unused containers and images frees 5Gi"
    assert reasons(verdict, "eviction") == [("node.summaryAfterReclaim", reason)]


def test_an_unknown_victim_has_its_amount_and_the_pod_its_no(ask):
    verdict = ask(15, disks(20), priority=1)
    assert decisions(verdict) == (NO, {"shop/a": UNKNOWN})
    assert verdict.on_node.eviction.to_reclaim == {"ephemeral-storage": 5 * GI}
    proviso = "unless deleting unused containers and images frees 5Gi"
    assert reasons(verdict, "victims") == [("node.summaryAfterReclaim", f"is missing: shop/a goes {proviso}")]
    assert f"may evict shop/a {proviso}" in warning(verdict)


@pytest.mark.parametrize(("writes", "later"), [(10, None), (15, disks(20)), (15, disks(50))])
def test_a_definite_answer_has_no_amount(ask, writes, later):
    verdict = ask(writes, disks(20), priority=1, later=later)
    assert not verdict.on_node.eviction.to_reclaim
    assert reasons(verdict, "victims") == []


@pytest.mark.parametrize("priority", [0, 1])
@pytest.mark.parametrize(
    ("measured", "later", "disk"),
    [(disks(20, 90), None, "volumes or logs, on the main disk"), (disks(90, 20), disks(90, 20), "disk of images")],
)
def test_a_yes_on_two_disks_names_the_disk(ask, priority, measured, later, disk):
    verdict = ask(15, measured, priority=priority, later=later)
    evicted, victims = decisions(verdict)
    assert (victims["shop/a"] if priority else evicted) == YES
    for text in (verdict.on_node.eviction.message, warning(verdict)):
        assert disk in text.partition(ASSUMPTION)[2]
        assert "in the summary instead" in text


@pytest.mark.parametrize(("measured", "later"), [(disks(20), disks(20)), (disks(90, 90), None), (disks(90, 20), None)])
def test_other_answers_name_no_disk(ask, measured, later):
    assert ASSUMPTION not in ask(15, measured, later=later).on_node.eviction.message


@pytest.mark.parametrize(
    ("used", "measured", "evicted"),
    [({"volumes": {"data": 15 * GI}}, disks(5, 90), YES), ({"layers": {"app": 15 * GI}}, disks(20, 75), NO)],
)
def test_the_usage_of_each_disk_decides_if_it_is_sent_as_advised(policy, used, measured, evicted):
    call = request(15, measured, signal="nodefs.available")
    call.node.ClearField("assumed_usage")
    sent_summary = json.loads(call.node.summary)
    sent_summary["pods"].append(usage("new", **used))
    call.node.summary = json.dumps(sent_summary)
    assert evaluate(call, policy).verdict.on_node.eviction.evicted == evicted


def test_the_advice_for_two_disks_says_where_the_victims_are_then(ask, policy):
    advice = ask(15, disks(20, 90), priority=1).on_node.eviction.message
    assert "leave out the assumed usage" in advice  # any assumption replaces the statistics of the Pod
    assert "The node's report then names the Pods that go" in advice

    call = request(15, disks(5, 90), priority=1, signal="nodefs.available")
    call.node.ClearField("assumed_usage")
    call.facets.append("nodeReport")
    sent_summary = json.loads(call.node.summary)
    sent_summary["pods"].append(usage("new", volumes={"data": 15 * GI}))
    call.node.summary = json.dumps(sent_summary)
    report = evaluate(call, policy).node_report
    assert {one.object.name: one.eviction.evicted for one in report.pods}["a"] == YES

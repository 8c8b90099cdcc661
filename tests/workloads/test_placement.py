"""The Pods of manifests reach a Node among them, or the node of the request."""

import json

import pytest

from podlaw.api import node_state
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import GI
from tests.server.on_node import DEFAULTS, LIMITS, NODE, pod, rank, summary, unknown

BOUND = pod("bound", spec={"nodeName": "worker"})
WEB = {
    "apiVersion": "apps/v1",
    "kind": "Deployment",
    "metadata": {"name": "web"},
    "spec": {
        "selector": {"matchLabels": {"a": "b"}},
        "template": {"metadata": {"labels": {"a": "b"}}, "spec": pod("")["spec"]},
    },
}


def text_of(*objects):
    return "".join(f"---\n{json.dumps({'apiVersion': 'v1'} | value)}\n" for value in objects)


@pytest.fixture
def ask(policy):
    def ask(*objects, **fields):
        return evaluate_manifests(pb.EvaluateManifestsRequest(files=[{"text": text_of(*objects)}], **fields), policy)

    return ask


def test_bound_pods_take_room_with_their_defaults(ask):
    response = ask(BOUND, WEB, NODE, DEFAULTS)
    bound, web, _ = (answer.verdict for answer in response.objects)
    assert bound.on_node.fit.fits == pb.DECISION_YES
    assert web.on_node.fit.fits == pb.DECISION_NO
    assert web.findings[-1].name == "node-fit/does-not-fit"
    assert web.on_node.containers[0].oom_score_adj == -997
    assert not response.skipped


def test_a_workload_is_not_the_pod_of_its_name(ask):
    web = ask(WEB, pod("web", spec={"nodeName": "worker"}), NODE, DEFAULTS).objects[0].verdict
    assert web.on_node.fit.fits == pb.DECISION_NO


def test_the_first_node_with_room_counts(ask):
    web = ask(WEB, BOUND, NODE, NODE | {"metadata": {"name": "spare"}}, DEFAULTS).objects[0].verdict
    assert (web.on_node.node_name, web.on_node.fit.fits) == ("spare", pb.DECISION_YES)


def test_a_pod_of_another_node(ask):
    assert unknown(ask(pod("a", spec={"nodeName": "far"}), NODE).objects[0].verdict.on_node)["fit"] == "node.node"


def test_a_custom_resource_is_no_node(ask):
    assert not ask(WEB, NODE | {"apiVersion": "longhorn.io/v1beta2"}).objects[0].verdict.HasField("on_node")


def test_measured_pods_are_ranked_together(ask):
    response = ask(pod("c", limits=LIMITS), WEB, pod("idle"), node=node_state(NODE, summary=summary(c=GI, web=1)))
    assert [rank(answer.verdict.on_node) for answer in response.objects[:2]] == [(2, 2), (1, 2)]
    assert [(each.object.name, bool(each.ranks)) for each in response.node_report.pods] == [
        ("c", True),
        ("web", True),
        ("idle", False),
    ]


def test_a_rejected_pod_after_its_fix(ask):
    on_node = ask(pod("c", requests={"memory": "2Gi"}), NODE, DEFAULTS, advice=True).objects[0].verdict.on_node
    assert (on_node.qos.qos_class, on_node.after_fix.qos.qos_class) == ("Burstable", "Guaranteed")


def scaled(replicas, **fields):
    return WEB | {"spec": WEB["spec"] | {"replicas": replicas}} | fields


SPARE = NODE | {"metadata": {"name": "spare"}}
ONE_CPU = pod("small", limits={"cpu": "1"})


@pytest.mark.parametrize(
    ("objects", "without_room"),
    [
        pytest.param([scaled(2)], ["web"], id="two replicas"),
        pytest.param([scaled(10**9)], ["web"], id="a billion replicas"),
        pytest.param([WEB, pod("second")], ["second"], id="second Pod"),
        pytest.param([WEB, ONE_CPU], [], id="small second Pod"),
        pytest.param([BOUND, ONE_CPU], [], id="bound Pod and a small one"),
        pytest.param([scaled(0), pod("second")], [], id="no replicas"),
        pytest.param([pod("rejected", requests={"cpu": "4"}), WEB], [], id="rejected Pod takes no room"),
        pytest.param([scaled(2), SPARE], [], id="two replicas on two Nodes"),
        pytest.param([scaled(3), SPARE], ["web"], id="three replicas on two Nodes"),
        pytest.param(
            [scaled(2, metadata={"name": "web", "uid": "u"}, status={"replicas": 2})], [], id="replicas already run"
        ),
    ],
)
def test_new_pods_share_the_room(ask, objects, without_room):
    """Each Pod requests 3 of 4 CPUs by default."""
    verdicts = [answer.verdict for answer in ask(*objects, NODE, DEFAULTS).objects]
    warned = [verdict for verdict in verdicts if "node-room/together" in [each.name for each in verdict.findings]]
    assert [verdict.on_node.object.name for verdict in warned] == without_room


def test_a_list_of_pods_counts_as_its_items(ask):
    def answer(*pods):
        state = node_state(NODE, summary=summary(bound=2, other=1))
        state.pods.extend(pb.KubernetesObject(text=json.dumps(one)) for one in pods)
        return ask(BOUND, WEB, node=state)

    assert answer({"kind": "PodList", "items": [BOUND, pod("other")]}) == answer(BOUND, pod("other"))

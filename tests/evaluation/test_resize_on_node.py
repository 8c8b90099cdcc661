"""From 1.36, the API server compares a resize with the Pod's Node. The recorded cases have the exact bounds."""

import json

import pytest

from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, node, pod

ADMITTED, REJECTED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED
OLD, NEW = (pod(container(requests={"cpu": cpu}), nodeName="node-1") for cpu in ("1", "6"))


def resize_on(target, **fields):
    return pb.EvaluateRequest(
        operation=pb.OPERATION_UPDATE,
        subresource="resize",
        old_object={"text": json.dumps(OLD)},
        pod={"text": json.dumps(NEW)},
        node={"node": {"text": json.dumps(target)}},
        **fields,
    )


@pytest.mark.parametrize("facets", [[], ["onNode"], ["wholeVerdict"], ["nodeReport"], ["qosClass"]])
@pytest.mark.parametrize(("kubernetes", "outcome"), [("1.35", ADMITTED), ("1.36", REJECTED)])
def test_every_facet_has_the_outcome(policy, facets, kubernetes, outcome):
    assert evaluate(resize_on(node(), kubernetes=kubernetes, facets=facets), policy).outcome == outcome


@pytest.mark.parametrize(
    ("target", "outcome"),
    [
        pytest.param(node("node-2"), ADMITTED, id="another Node"),
        pytest.param({"status": node()["status"]}, REJECTED, id="a Node without a name"),
        pytest.param({"status": {"capacity": {"cpu": "4"}}}, REJECTED, id="only a capacity"),
        pytest.param({"status": {"allocatable": {"memory": "4Gi"}}}, ADMITTED, id="nothing about cpu"),
    ],
)
def test_which_node_counts(policy, target, outcome):
    assert evaluate(resize_on(target, kubernetes="1.36"), policy).outcome == outcome


def test_the_version_can_come_from_the_node(policy):
    response = evaluate(resize_on(node(nodeInfo={"kubeletVersion": "v1.36.1"})), policy)
    assert response.verdict.findings[0].summary == (
        "the Pod would request 6 cpu, but node node-1 has 4 allocatable; "
        "request less, or replace the Pod on a larger node"
    )


def test_an_unreadable_node_is_named_as_in_the_request(policy):
    with pytest.raises(RequestError, match=r"node\.node\.status\.allocatable"):
        evaluate(resize_on(node(allocatable={"cpu": "many"}), kubernetes="1.36"), policy)


def test_an_unreadable_node_does_not_concern_earlier_versions(policy):
    assert evaluate(resize_on(node(allocatable={"cpu": "many"}), kubernetes="1.35"), policy).outcome == ADMITTED

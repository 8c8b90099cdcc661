"""The fields that the Go webhook keeps give the same answers as whole documents."""

import json

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from scripts.node_fields import fields
from tests.kubelet.replay import CAPTURES, capture
from tests.places import ROOT

KEPT = json.loads((ROOT / "clients" / "go-webhook" / "fields.json").read_text())
NODES = sorted(file.parent.name for file in CAPTURES.glob("*/configz.json"))


def trimmed(value, keep):
    if keep is not None and isinstance(value, dict):
        return {key: trimmed(value[key], keep[key]) for key in value if key in keep}
    return [trimmed(item, keep) for item in value] if keep is not None and isinstance(value, list) else value


def binding(state, kept, memory):
    """Return the webhook's request for a new Pod like the first one of a capture."""

    def text(value, document):
        return json.dumps(trimmed(value, kept[document]), separators=(",", ":"))

    first, *_ = pods = state["pods"]["items"]
    new = first | {"metadata": first["metadata"] | {"name": "new", "uid": "new"}}
    new |= {"spec": first["spec"] | {"nodeName": ""}, "status": {"phase": "Pending"}}
    node = pb.NodeState(
        node={"text": text(state["node"], "node")},
        pods=[{"text": text(one, "pod")} for one in pods],
        summary=text(state["summary"], "summary"),
        kubelet_config=text(state["configz"], "configz"),
        assumed_usage={"memory": memory},
    )
    return pb.EvaluateRequest(operation=pb.OPERATION_BIND, pod={"text": text(new, "pod")}, node=node, facets=["onNode"])


def test_the_list_is_up_to_date(policy):
    assert fields(policy) == KEPT, "run: python -m scripts.node_fields > clients/go-webhook/fields.json"


@pytest.mark.parametrize("name", NODES)
@pytest.mark.parametrize("memory", ["1Mi", "900Mi"])
def test_the_answer_stays_the_same(policy, name, memory):
    whole, small = (binding(capture(name), kept, memory) for kept in (dict.fromkeys(KEPT), KEPT))
    expected, found = (evaluate(request, policy).verdict for request in (whole, small))
    assert expected.on_node.ranks
    assert (found.on_node, found.findings) == (expected.on_node, expected.findings)
    assert small.ByteSize() < whole.ByteSize() * 0.65

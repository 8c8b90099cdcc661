"""The state of a node, in the forms in which people and client libraries write it."""

import json

import pytest

from podlaw.engine import RequestError
from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, summary, usage
from tests.messages.bindings import METRICS, POD_METRICS, binding, node_metrics

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
OF_NODE = {key: value for key, value in node_metrics("3096Mi").items() if key != "kind"}


@pytest.mark.parametrize(
    "documents",
    [
        [OF_NODE, *POD_METRICS["items"]],
        [{"metadata": {}, "items": [OF_NODE]}, {"items": POD_METRICS["items"]}, {"items": None}],
        [{"kind": "List", "items": [OF_NODE | {"kind": ""}, *POD_METRICS["items"]]}],
    ],
    ids=["objects", "lists", "mixed list"],
)
def test_metrics_need_no_kind(policy, documents):
    assert evaluate(binding(metrics=map(json.dumps, documents)), policy) == evaluate(binding(metrics=METRICS), policy)


def with_amount(amount):
    disk = {"availableBytes": amount, "capacityBytes": amount}
    statistics = usage("a", amount) | {"volume": [{"name": "v", "usedBytes": amount}]}
    memory = {"availableBytes": amount, "workingSetBytes": amount}
    return binding(summary=json.dumps(summary(statistics, memory=memory, fs=disk)))


@pytest.mark.parametrize(
    ("text", "count"),
    [("300Mi", 300 * MI), ("1.5Gi", 3 * GI // 2), ("50M", 50_000_000), ("0.1Ki", 103), ("4096", 4096), ("0", 0)],
)
def test_a_summary_may_have_quantities_for_bytes(policy, text, count):
    assert evaluate(with_amount(text), policy) == evaluate(with_amount(count), policy)


@pytest.mark.parametrize("amount", ["300MB", "300m", "2000m", "-1Mi", "", "Mi", "1e30", "9Ei", 1.5, -1, True])
def test_other_amounts_in_a_summary_are_errors(policy, amount):
    request = with_amount(amount)
    request.operation, request.question = pb.OPERATION_CREATE, "usage"
    with pytest.raises(RequestError, match=r"node\.summary\.pods\[0\]\.memory\.workingSetBytes: .* such as 300Mi"):
        evaluate(request, policy)

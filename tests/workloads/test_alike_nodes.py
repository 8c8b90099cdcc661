"""A DaemonSet is asked about once for all Nodes that are alike, and only for those."""

import json
from unittest.mock import patch

import pytest

from podlaw.manifests.json_path import changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.placing import daemon_placement
from tests.places import ROOT
from tests.workloads.workers import agent, place, replica, worker

UNDER_PRESSURE = changed(worker("b"), ("status", "conditions"), [{"type": "DiskPressure", "status": "True"}])


def count_requests(policy, node_names):
    with patch.object(LocalClient, "ask", autospec=True, side_effect=LocalClient.ask) as ask:
        place(policy, agent(), *map(worker, node_names))
    return ask.call_count


def test_more_nodes_cost_no_more_requests(policy):
    assert count_requests(policy, "abcd") == count_requests(policy, "a")


@pytest.mark.parametrize(
    "others",
    [
        pytest.param([worker("b", "800m")], id="smaller"),
        pytest.param([UNDER_PRESSURE], id="under pressure"),
        pytest.param([worker("b"), replica("web", "b", "2")], id="has a Pod"),
    ],
)
def test_a_node_that_differs_gets_its_own_answer(policy, others):
    result = place(policy, agent(), worker("a"), *others)[0]
    assert (result.node_name, result.fit.fits) == ("b", pb.DECISION_NO)


def test_all_that_the_shipped_rules_read_is_compared():
    unchecked = json.loads((ROOT / "clients/go-webhook/fields.json").read_text())["node"]
    unchecked["metadata"]["labels"] = {"kubernetes.io/os": None}  # the Pod is tried only on Nodes that it selects
    for *parents, name in daemon_placement.FIELDS_OF_FIT:
        fields = unchecked
        for parent in parents:
            fields = fields[parent]
        del fields[name]

    conditions = dict.fromkeys(["lastTransitionTime", "message", "status", "type"])
    assert unchecked == {
        "kind": None,
        "metadata": {"labels": {}, "name": None},
        "spec": {},
        "status": {
            "conditions": conditions,
            "declaredFeatures": None,  # only a resize reads them
            "nodeInfo": {},
        },
    }

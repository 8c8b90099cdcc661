"""Pods share the evaluation of a node only if each would get the same alone, also under house rules."""

from unittest.mock import Mock

import pytest

from podlaw.cluster.resources import NODES
from podlaw.diagnosis.room import NodeRoom
from podlaw.manifests.json_path import changed
from podlaw.workloads.local_client import LocalClient
from tests.builders import container, pod
from tests.fit_rules import OVERWRITE, SIMULATION, WARNING, load_house_rules
from tests.workloads.workers import replica, worker

PLAIN = pod(container(requests={"cpu": "1"}), name="plain")
BATCH = changed(pod(container(requests={"cpu": "900m"}), name="batch"), ("metadata", "labels"), {"kind": "batch"})
RULES = {"a warning": WARNING, "an overwrite": OVERWRITE, "a simulation": SIMULATION}


def make_room(policy):
    nodes = Mock(error="", items=[worker("spot")])
    pods = Mock(error="", where=lambda *_: [replica("web-1", "spot", "1500m")])
    inventory = Mock(listing=lambda resource: nodes if resource is NODES else pods)
    return NodeRoom(inventory, LocalClient(policy).ask, "")


@pytest.mark.parametrize("rules", ["shipped", *RULES])
def test_an_earlier_pod_changes_no_answer(policy, tmp_path, rules):
    if rules in RULES:
        policy = load_house_rules(tmp_path, RULES[rules])
    shared = make_room(policy)

    assert shared.shortages_after(PLAIN)
    assert shared.shortages_after(BATCH) == make_room(policy).shortages_after(BATCH)

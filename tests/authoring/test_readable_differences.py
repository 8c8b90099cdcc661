"""What an author reads after a reordered ranking, equal changes, or a test with an init container."""

import json

import pytest

from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod
from tests.conformance.logged_calls import exchange, text, write_log
from tests.edits.edits import NODE
from tests.rule_folders import edit, house, write

ABOVE = "  - {first: isAbove, name: aboveRequest}\n"
PRIORITY = '  - {lowest: pod.priority, name: priority, says: "has priority {pod.priority}"}\n'


def running(name, priority, request):
    spec = {"nodeName": "node-1", "priority": priority, "containers": [container(requests={"memory": request})]}
    return {"kind": "Pod", "metadata": {"name": name, "uid": name, "namespace": "shop"}, "spec": spec}


@pytest.mark.long
def test_a_reordered_ranking_is_shown_once_as_two_orders(podlaw, policy, tmp_path, monkeypatch):
    monkeypatch.setattr("podlaw.cli.commands.rules_diff.counterexamples", lambda *_: ())  # they are tested elsewhere
    podlaw("rules", "copy", "ranking", tmp_path / "mine")
    edit(tmp_path / "mine/node/ranking.yaml", ABOVE + PRIORITY, PRIORITY + ABOVE)

    # Each Pod uses 100Mi. Kubernetes evicts those above their request first, and the edit those of low priority.
    pods = [running("above", 10, "50Mi"), running("low", 0, "200Mi"), running("last", 20, "200Mi")]
    usage = [{"podRef": one["metadata"], "memory": {"workingSetBytes": 100 * 2**20}} for one in pods]
    node = {"node": {"text": NODE.read_text()}, "pods": map(text, pods), "summary": json.dumps({"pods": usage})}
    state = pb.NodeState(**node)
    facets = ["wholeVerdict", "nodeReport"]
    requests = [pb.EvaluateRequest(pod=text(pod(name=name)), node=state, facets=facets) for name in "abc"]
    write_log(tmp_path / "log.jsonl", policy, [exchange(policy, request) for request in requests])

    command = "rules", "diff", "shipped", tmp_path / "mine", "--decisions", tmp_path / "log.jsonl"
    out = podlaw(*command).out
    assert out.count("- order: unmeasured, aboveRequest, priority, excess\n") == 1
    assert out.count("+ order: unmeasured, priority, aboveRequest, excess\n") == 1
    assert "by lowest" not in out
    assert out.count("old order: shop/above, shop/low, ...\n      new order: shop/low, shop/above, ...\n") == 1

    changes = json.loads(podlaw(*command, "-o", "json").out)["onNode"]
    assert ("memory.available[0]", '"shop/low"') in {(change["path"], change["new"]) for change in changes}


@pytest.mark.parametrize(("shorthand", "has_hint"), [("initContainer", True), ("plainInitContainer", False)])
def test_a_failed_test_says_that_it_has_a_sidecar(podlaw, tmp_path, shorthand, has_hint):
    case = {"name": "a", "kubernetes": "1.35", "given": {"container": {}, shorthand: {}}, "expect": {"allowed": False}}
    folder = write(house(tmp_path / "house"), {"tests.yaml": json.dumps({"tests": "init", "cases": [case]})})
    ran = podlaw("rules", "test", folder)
    assert ("`initContainer` is a sidecar" in " ".join(ran.out.split())) is has_hint, ran
    assert ran.status == 1


def test_a_reversed_sort_key_is_shown_once_for_all_rankings(podlaw, tmp_path, monkeypatch):
    monkeypatch.setattr("podlaw.cli.commands.rules_diff.counterexamples", lambda *_: ())
    podlaw("rules", "copy", "ranking", tmp_path / "mine")
    file = tmp_path / "mine/node/ranking.yaml"
    file.write_text(file.read_text().replace("lowest: pod.priority", "highest: pod.priority"))

    out = podlaw("rules", "diff", "shipped", tmp_path / "mine").out
    assert out.count(" changed ") == 4
    assert out.count("- by lowest: pod.priority") == out.count("+ by highest: pod.priority") == 1

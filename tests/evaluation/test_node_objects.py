"""What a worker keeps of nodes never changes an answer, and stays within its size."""

import copy
import gc
import json
import random
import tracemalloc

import pytest

from bench.full_node import CAPACITY
from bench.nodes import node
from bench.pod_on_node import requests
from podlaw.engine import Policy, RequestError
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb

LARGE = 1 << 26
HOUSE = {
    "policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
    "neighbours.yaml": """\
ruleset: neighbours
version: 1.0.0
about: What a Pod on the node gets depends on the Pod of the request.
stage: runningPods
rules:
- name: memory of the newcomer
  for each: {other: nodePods, container: other.containers}
  when: other.position = 1 and pod.effectiveRequests["memory"] is present
  overwrite: container.requests["memory"]
  with: pod.effectiveRequests["memory"]
""",
    "places.yaml": """\
ruleset: places
version: 1.0.0
about: Findings that depend on the place of a Pod and on its amounts.
stage: evicted
rules:
- name: place
  for each: {pod: activePods where pod.place > 1}
  warn: "{pod.name} is number {pod.place} and requests {pod.wanted}"
define:
  place: {about: Its index., given: {pod: Pod}, is: "sum of pod.position for name in [pod.name]"}
  wanted:
    about: Its memory.
    given: {pod: Pod}
    is: sum of (container.requests["memory"] otherwise 0) for container in pod.containers
""",
}


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    folder = tmp_path_factory.mktemp("rules") / "house"
    folder.mkdir()
    for name, text in HOUSE.items():
        (folder / name).write_text(text, "utf-8")
    return Policy.load(folder)


def changed(pods, dice):
    """Change the Pods of a node as a cluster does, or as a careless caller."""
    pod = dice.choice(pods)
    resources = pod["spec"]["containers"][0].setdefault("resources", {})
    dice.choice(
        [
            lambda: dice.shuffle(pods),
            lambda: len(pods) > 2 and pods.remove(pod),
            lambda: pods.insert(0, copy.deepcopy(pod)),
            lambda: pods.append(dice.choice(node(6, dice.random())["nodePods"])),
            lambda: resources.pop("requests", None),
            lambda: resources.update(requests={"memory": dice.choice(["1024Mi", "0.1m", "1e9", 5, "much"])}),
            lambda: pod["spec"].update(
                priority=dice.choice([None, 7, "high"]), priorityClassName="system-node-critical"
            ),
            lambda: pod["spec"].update(resources={"limits": {"memory": "4Gi"}}),
            lambda: pod.update(status={"phase": dice.choice(["Running", "Failed", 3])}),
            lambda: None,
        ]
    )()


def question(pods, dice, minors):
    other = node(6, dice.random())
    pod = dice.choice(other["nodePods"])
    pod["spec"]["containers"] = [container | {"image": "app"} for container in pod["spec"]["containers"]]
    capacity = CAPACITY | {"memory": dice.choice(["256Gi", "256Gi", "2Gi"])}
    state = pb.NodeState(
        node={"text": json.dumps({"metadata": {"name": "n"}, "status": {"capacity": capacity}})},
        pods=[{"text": json.dumps(value)} for value in pods],
        summary=json.dumps(other["summary"]),
        kubelet_config=dice.choice(["", "", "{}", "cpuCFSQuota: false", "featureGates: {PodLevelResources: false}"]),
        stored=dice.random() < 0.2,
    )
    facets = dice.choice([[], ["nodeReport", "answers"], ["qosClass", "nodeReport"], ["onNode"]])
    return pb.EvaluateRequest(pod={"text": json.dumps(pod)}, node=state, facets=facets, kubernetes=dice.choice(minors))


def answer(message, policy, memory=None):
    try:
        return evaluate(message, policy, None, memory)
    except RequestError as error:
        return error.violations


@pytest.mark.parametrize(
    ("seed", "has_house"),
    [(0, False), *(pytest.param(seed, True, marks=pytest.mark.long) for seed in range(1, 9))],
)
@pytest.mark.slowest
def test_it_changes_no_answer(policy, request, seed, has_house):
    policies = [policy, request.getfixturevalue("house")] if has_house else [policy]
    minors = ["1.35", "1.37"] if has_house else ["1.35"]
    dice, memory = random.Random(seed), ResponseCache(LARGE if seed % 4 < 3 else 100_000)  # noqa: S311 - the same each time
    pods, ranked = node(5, seed)["nodePods"], 0
    for _ in range(30):
        changed(pods, dice)
        message, own = question(pods, dice, minors), dice.choice(policies)
        expected = answer(message, own)
        assert answer(message, own, memory) == expected
        ranked += isinstance(expected, pb.EvaluateResponse) and bool(expected.verdict.on_node.ranks)
    assert ranked > 0
    assert memory.size == memory.size_of_nodes > 0


@pytest.mark.parametrize("facets", [["onNode"], []], ids=str)
def test_its_size_is_about_what_it_takes(policy, facets):
    asked = [pb.EvaluateRequest.FromString(next(requests(12, is_known=True, facets=facets)))] * 2
    evaluate(asked[0], policy)
    memory = ResponseCache(LARGE)
    tracemalloc.start()
    try:
        evaluate(asked[1], policy, None, memory)
        with_nodes, size = tracemalloc.get_traced_memory()[0], memory.size
        gc.disable()  # it is freed without the garbage collector
        del memory
        freed = with_nodes - tracemalloc.get_traced_memory()[0]
    finally:
        gc.enable()
        tracemalloc.stop()
    assert size / 4 < freed < size * 1.25  # the size also counts fields that no rule reads


def test_nodes_and_responses_share_one_size(policy):
    memory, asked = ResponseCache(200_000), requests(8, is_known=False)
    for _ in range(4):
        evaluate(pb.EvaluateRequest.FromString(next(asked)), policy, None, memory)
        assert 0 < memory.size_of_nodes == memory.size <= 200_000
    assert memory.size > 150_000


def test_an_equal_assumed_usage_does_not_evaluate_the_neighbours_again(policy, monkeypatch):
    request = pb.EvaluateRequest.FromString(next(requests(5, is_known=True, facets=["nodeReport"])))
    memory, questions, original = ResponseCache(LARGE), [], Policy.evaluate

    def counted(self, asked, *others):
        questions.append(asked.question)
        return original(self, asked, *others)

    monkeypatch.setattr(Policy, "evaluate", counted)
    first = evaluate(request, policy, None, memory)
    assert questions.count("totals") == 5
    assert evaluate(request, policy, None, memory) == first
    assert questions.count("totals") == 6


def test_a_node_that_is_too_large_loses_only_some_pods(policy, monkeypatch):
    request = pb.EvaluateRequest.FromString(next(requests(12, is_known=True, facets=["nodeReport"])))
    whole, questions, original = ResponseCache(LARGE), [], Policy.evaluate
    expected = evaluate(request, policy, None, whole)
    memory = ResponseCache(whole.size - 1)
    evaluate(request, policy, None, memory)

    def counted(self, asked, *others):
        questions.append(asked.question)
        return original(self, asked, *others)

    monkeypatch.setattr(Policy, "evaluate", counted)
    assert evaluate(request, policy, None, memory) == expected
    assert questions.count("cgroup") == 2  # the new Pod, and the one that was dropped


def test_inputs_that_only_python_takes_as_equal_get_their_own_answers(policy):
    request = pb.EvaluateRequest.FromString(next(requests(3, is_known=True, facets=[])))
    memory = ResponseCache(LARGE)
    for value in ("false", "0"):
        request.node.kubelet_config = f'{{"cpuCFSQuota": {value}}}'
        assert answer(request, policy, memory) == answer(request, policy)

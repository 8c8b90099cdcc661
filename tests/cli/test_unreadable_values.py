"""A value that keeps a house rule from deciding fails every gate. An undecided warning does not."""

import json

import pytest

from podlaw.engine import Policy, RequestError
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import quota
from tests.rule_folders import write
from tests.webhook.in_process import View, answered, review_of

pytestmark = pytest.mark.long

HOUSE = {
    "policy.yaml": """policy: house
version: 1.0.0
extends: kubernetes-resources
defaults are applied: true
stages:
- {stage: houseDefaults, after: injection}
- {stage: houseRules, after: runtimeClassCheck, code: 403}
""",
    "facts.yaml": """facts: 1
kinds:
  Pod:
    fields:
      budget: {type: quantity, path: [metadata, annotations, budget], about: Its budget.}
      cache: {type: optional quantity, path: [metadata, annotations, cache], about: Its cache.}
      heap: {type: optional quantity, path: [metadata, annotations, heap], about: Its heap.}
""",
    "checks.yaml": """ruleset: our-checks
version: 1.0.0
stage: houseRules
rules:
- {name: budget, when: pod.budget > 1Gi, deny: the budget is above 1Gi}
- {name: cache, when: pod.cache is present and pod.cache > 1Gi, warn: the cache is above 1Gi}
""",
    "defaults.yaml": """ruleset: our-defaults
version: 1.0.0
stage: houseDefaults
rules:
- name: heap
  for each: {container: pod.containers}
  when: pod.heap is present
  fill: container.requests["memory"]
  with: pod.heap
""",
}
VALID = {"budget": "1Gi"}
UNREADABLE = {"budget": "2GB"}
ONLY_WARNING = VALID | {"cache": "2GB"}
METADATA = {"name": "web", "namespace": "shop"}


def pod_with(annotations):
    spec = {"containers": [{"name": "app", "image": "app:1"}]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": METADATA | {"annotations": annotations}, "spec": spec}


def deployment_with(annotations, replicas=1):
    spec = {"replicas": replicas, "template": pod_with(annotations)}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": METADATA, "spec": spec}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return write(tmp_path_factory.mktemp("unreadable") / "house", HOUSE)


@pytest.fixture(scope="module")
def house(folder):
    return Policy.load(folder)


@pytest.mark.parametrize(
    ("command", "annotations", "status"),
    [
        ("evaluate", UNREADABLE, 2),
        ("evaluate", {}, 2),
        ("evaluate", ONLY_WARNING, 0),
        ("evaluate", {"budget": "2Gi", "heap": "2GB"}, 1),
        ("evaluate --diff", UNREADABLE, 2),
        ("evaluate --diff", ONLY_WARNING, 0),
        ("quota", VALID | {"heap": "2GB"}, 2),
        ("audit", UNREADABLE, 2),
        ("audit", ONLY_WARNING, 0),
        ("rules try pod.budget", UNREADABLE, 2),
        ("rules try pod.budget", ONLY_WARNING, 0),
    ],
)
def test_the_exit_status(podlaw, folder, command, annotations, status):
    file = folder.parent / "pod.json"
    file.write_text(json.dumps(pod_with(annotations)))
    ran = podlaw(*command.split(), "-f", file, "--rules", folder)
    assert ran.status == status
    assert status != 2 or "undecided" in ran.out + ran.err


@pytest.mark.parametrize(
    ("command", "status"),
    [
        ("quota", 2),
        ("upgrade --from 1.34 --to 1.35", 2),
        ("audit --from 1.34 --to 1.35", 2),
        ("evaluate", 1),
        ("evaluate --diff", 1),
    ],
)
@pytest.mark.parametrize("is_undecided", [True, False])
def test_a_rejection_does_not_hide_an_undecided_default(podlaw, folder, command, status, is_undecided):
    annotations = VALID | {"heap": "2GB"} if is_undecided else ONLY_WARNING | {"heap": "1Gi"}
    # The quota rejects a Pod without a memory request, which the default would have set.
    objects = [pod_with(annotations), quota({"requests.memory": "2Gi"})]
    file = folder.parent / "with-quota.yaml"
    file.write_text("\n---\n".join(map(json.dumps, objects)))
    ran = podlaw(*command.split(), "-f", file, "--rules", folder)
    assert ran.status == (status if is_undecided else 0)
    assert ("annotations.heap" in ran.out + ran.err) == is_undecided


@pytest.mark.parametrize(("annotations", "status"), [({"budget": "2Gi", "heap": "2GB"}, 2), (ONLY_WARNING, 0)])
def test_equal_folders_do_not_differ_in_an_undecided_rule(podlaw, folder, tmp_path, annotations, status):
    file = tmp_path / "pod.json"
    file.write_text(json.dumps(pod_with(annotations)))
    assert podlaw("rules", "diff", folder, write(tmp_path / "copy", HOUSE), "-f", file).status == status


@pytest.mark.parametrize(
    ("new", "old", "is_denied"),
    [
        (deployment_with(UNREADABLE), None, True),
        (deployment_with(UNREADABLE), deployment_with(VALID), True),
        (deployment_with(UNREADABLE, replicas=2), deployment_with(UNREADABLE), False),
        (deployment_with(UNREADABLE, replicas=0), None, True),
        (deployment_with(VALID, replicas=0), None, False),
        (deployment_with(ONLY_WARNING), None, False),
        (deployment_with({}), None, False),  # a controller or a mutator may still add the value
    ],
)
def test_the_webhook_denies_a_template_with_an_unreadable_value(house, new, old, is_denied):
    answer = answered(house, review_of(new, old), View({"kind": "Namespace", "metadata": {"name": "shop"}}))
    assert (bool(answer.denied), answer.error) == (is_denied, "")


@pytest.mark.parametrize("build", [pod_with, deployment_with])
@pytest.mark.parametrize(
    ("annotations", "applies_defaults", "is_denied"),
    [(VALID, True, True), (VALID, False, False), (UNREADABLE, False, True), ({"budget": "2Gi"}, False, True)],
)
def test_an_undecided_default_denies_only_where_it_is_applied(house, build, annotations, applies_defaults, is_denied):
    view = View({"kind": "Namespace", "metadata": {"name": "shop"}})
    if applies_defaults:
        creation = {"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods"]}
        view.limits("shop")["mutators"]["podlaw"] = [{"name": "defaults.podlaw.dev", "rules": [creation]}]
    answer = answered(house, review_of(build(annotations | {"heap": "8GB"})), view)
    assert (bool(answer.denied), answer.error) == (is_denied, "")


@pytest.mark.parametrize(
    ("annotations", "fits"),
    [
        (VALID | {"heap": "8GB"}, pb.DECISION_UNKNOWN),
        (VALID | {"heap": "8G"}, pb.DECISION_NO),
        (UNREADABLE | {"heap": "1G"}, pb.DECISION_YES),
    ],
)
def test_the_fit_is_unknown_if_a_default_is_undecided(house, annotations, fits):
    room = {"cpu": "2", "memory": "4Gi", "pods": "10"}
    node = {"metadata": {"name": "one"}, "status": {"allocatable": room, "capacity": room}}
    request = pb.EvaluateRequest()
    request.pod.manifest = json.dumps(pod_with(annotations)).encode()
    request.node.node.manifest = json.dumps(node).encode()
    assert evaluate(request, house).verdict.on_node.fit.fits == fits


def call_with_usage(annotations, **fields):
    """A call about an empty node that has plenty of memory for the Pod."""
    room = {"cpu": "2", "memory": "16Gi", "pods": "10"}
    node = {"metadata": {"name": "one"}, "status": {"allocatable": room, "capacity": room}}
    memory = {"memory": {"availableBytes": 15 * 2**30, "workingSetBytes": 2**30}}
    summary = {"node": memory | {"systemContainers": [memory | {"name": "pods"}]}, "pods": []}
    state = {
        "node": {"manifest": json.dumps(node).encode()},
        "summary": json.dumps(summary),
        "signal": "memory.available",
        "assumed_usage": {"memory": "1Mi"},
    }
    return pb.EvaluateRequest(pod={"manifest": json.dumps(pod_with(annotations)).encode()}, node=state, **fields)


@pytest.mark.parametrize("facets", [[], ["onNode"]])
def test_the_node_gives_no_answer_that_rests_on_an_undecided_default(house, facets):
    response = evaluate(call_with_usage(VALID | {"heap": "8GB"}, facets=facets), house)
    on_node = response.verdict.on_node
    assert response.outcome == pb.ADMISSION_NOT_CHECKED
    assert on_node.eviction.evicted == pb.DECISION_UNKNOWN
    assert {"qos", "oomScoreAdj", "eviction"} <= {one.part for one in on_node.unknown if "heap" in one.input}


def test_an_undecided_check_leaves_the_answers_of_the_node(house):
    on_node = evaluate(call_with_usage(UNREADABLE | {"heap": "8G"}), house).verdict.on_node
    assert (on_node.qos.qos_class, on_node.eviction.evicted) == ("Burstable", pb.DECISION_NO)


@pytest.mark.parametrize("question", ["totals", "oomScore"])
def test_a_question_for_the_kubelet_needs_every_default(house, question):
    with pytest.raises(RequestError, match="our-defaults/heap is undecided"):
        evaluate(call_with_usage(VALID | {"heap": "8GB"}, question=question), house)
    assert evaluate(call_with_usage(UNREADABLE | {"heap": "8G"}, question=question), house).verdict.conclusions

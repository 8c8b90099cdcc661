"""Replicas share the short answer and the returned object, and the cache still never changes an answer."""

import copy
import json
import random
import shutil

import pytest

from podlaw.engine import Policy
from podlaw.engine.cache_key.carried_texts import find_carried_texts
from podlaw.engine.compiler import lower_policy
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, manifest, namespace, node, pod, quota
from tests.evaluation.caching import FACTS, LARGE, answer, changed, evaluated
from tests.language.small import load
from tests.places import RULES

FACETS = (["onNode"], ["onNode", "object", "values", "jsonPatch"], [], ["decision", "object"], ["wholeVerdict"])
ADMIN = "kube-api-access-admin"


def replica(name="web-aaaaa", uid="uid-1", volume="kube-api-access-abcde", node_name="node-1", memory="64Mi"):
    app = container(limits={"memory": memory, "ephemeral-storage": "1Gi"}) | {"volumeMounts": [{"name": volume}]}
    volumes = [{"name": volume, "projected": {}}, {"name": "cache", "emptyDir": {"medium": "Memory"}}]
    value = pod(app, name=name, volumes=volumes, nodeName=node_name) | {"status": {"phase": "Failed"}}
    value["metadata"] |= {"uid": uid, "labels": {"team": "a"}, "annotations": {"note": name}}
    return value


def request(value, facets, **fields):
    bounds = limit_range(max={"memory": "1Gi"}, default={"cpu": "1"})
    return pb.EvaluateRequest(pod=sent(value), limit_ranges=[sent(bounds)], facets=facets, **fields)


def sent(value):
    return {"text": json.dumps(value)}


@pytest.mark.parametrize("facets", FACETS, ids=" ".join)
@pytest.mark.parametrize("memory", ["64Mi", "2Gi"])
def test_replicas_are_evaluated_once(policy, facets, memory):
    pods = [
        replica(f"web-{end}", end * n, f"kube-api-access-{end}", "n" * n, memory)
        for n, end in enumerate(("bcdfg", "hjklm"), 1)
    ]
    assert evaluated(policy, *(request(one, facets) for one in pods)) == 1


def test_a_pod_without_a_uid_shares_nothing_with_a_stored_one(policy):
    """Only the new one loses its status."""
    assert evaluated(policy, *(request(replica(uid=uid), ["onNode"]) for uid in ("a", "", None))) == 2


def random_request(dice):
    """One of a few Pods, under many names, perhaps damaged, with every input that a request can have."""
    value = replica(
        dice.choice(["web-aaaaa", "web-bbbbb", "web-admin", "", 'web-"aaaa', "qzxjqzxjq", "app"]),
        dice.choice(["uid-1", "uid-2", "admin", "", "-"]),
        dice.choice(["kube-api-access-abcde", "kube-api-access-fghij", ADMIN]),
        dice.choice(["node-1", "admin", ""]),
        dice.choice(["64Mi", "64Mi", "2Gi"]),
    )
    value["metadata"]["labels"]["team"] = dice.choice("ab")
    if dice.random() < 0.2:
        value = changed(value, dice)
    others = {
        "namespace": [sent(namespace(tier=tier)) for tier in ("gold", "iron")],
        "user": [{"username": name} for name in ("admin", "guest")],
        "time": ["2026-01-01T00:00:00Z", "2028-01-01T00:00:00Z"],
        "owner": [sent(manifest(kind, "owner", "apps/v1")) for kind in ("DaemonSet", "Deployment")],
        "priority_class": [sent(manifest("PriorityClass", "high", "scheduling.k8s.io/v1") | {"value": 7})],
        "resource_quotas": [[sent(quota({"pods": count}))] for count in "01"],
        "node": [{"node": sent(node())}, {"node": sent(node()), "metrics": []}],
        "operation": [pb.OPERATION_BIND],
        "trace": [pb.TRACE_LEVEL_FIRINGS],
        "without_house_values": [True],
    }
    fields = {name: dice.choice(values) for name, values in others.items() if dice.random() < 0.08}
    return request(value, dice.choice([FACETS[0], *FACETS[:3]]), **fields)


def compare(policy, count):
    dice, memory = random.Random(1), ResponseCache(LARGE)  # noqa: S311 - the same requests each time
    for _ in range(count):
        message = random_request(dice)
        assert answer(policy, copy.copy(message), memory) == answer(policy, message), message
    assert all(memory.counts)


@pytest.mark.parametrize("count", [400, pytest.param(2000, marks=pytest.mark.long)])
@pytest.mark.slowest
def test_the_cache_changes_no_answer(policy, count):
    compare(policy, count)


HOUSE = {
    "policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
    "people.yaml": """\
ruleset: people
version: 1.0.0
stage: validation
rules:
- name: tier
  when: (namespace.labels["tier"] otherwise "") = "iron" and (pod.labels["team"] otherwise "") = "a"
  deny: iron
- {name: guest, when: '(user.name otherwise "") = "guest" and pod.name = "web-admin"', deny: guest}
- {name: late, when: 'startsWith(time otherwise "", "2028") and pod.uid = "admin"', deny: late}
""",
    "shown.yaml": """\
ruleset: shown
version: 1.0.0
stage: totals
rules: [{name: shown, for each: {volume: pod.volumes}, warn: "{pod.name} ({pod.uid}) has {volume.name}"}]
""",
}


@pytest.mark.long
@pytest.mark.slowest
def test_nor_with_house_rules(tmp_path, monkeypatch):
    monkeypatch.setattr("podlaw.evaluation.call.now", lambda: "2027-01-01T00:00:00Z")
    for name, text in HOUSE.items():
        (tmp_path / name).write_text(text, "utf-8")
    compare(Policy.load(tmp_path), 1500)


@pytest.mark.long
@pytest.mark.parametrize("form", ["copy", "replaced"])
@pytest.mark.slowest
def test_nor_with_a_definition_that_decides_by_names(tmp_path, form):
    """In a copy of all rules, or in a rule that replaces a shipped one."""
    condition = f'pod.name = "web-admin" or pod.uid = "admin" or (any one in pod.volumes where one.name = "{ADMIN}")'
    if form == "copy":
        shutil.copytree(RULES, tmp_path, dirs_exist_ok=True)
        file = tmp_path / "pod" / "storage-budget.yaml"
        file.write_text(file.read_text("utf-8").replace("\n  storageBudget:\n", "\n  formerBudget:\n"), "utf-8")
        with file.open("a", encoding="utf-8") as text:
            text.write(
                f"  storageBudget: {{given: {{pod: Pod}}, is: 'if {condition} then 1Mi else pod.formerBudget'}}\n"
            )
    else:
        (tmp_path / "policy.yaml").write_text(HOUSE["policy.yaml"], "utf-8")
        (tmp_path / "node").mkdir()
        budget = {"given": {"pod": "Pod"}, "is": f"if {condition} then 1Mi else pod.storageBudget"}
        fact = "StorageBudget(budget: pod.ownBudget, budgetTerms: pod.budgetTerms, uses: [])"
        rule = {"name": "limit and uses", "conclude": {"localStorageBudget": fact}}
        text = {"ruleset": "local-storage-budget", "version": "0.1.0", "rules": [rule], "define": {"ownBudget": budget}}
        (tmp_path / "node" / "budgets.yaml").write_text(json.dumps(text), "utf-8")
    policy = Policy.load(tmp_path)
    usual = answer(policy, request(replica(), ["onNode"]))
    for special in (replica("web-admin"), replica(uid="admin"), replica(volume=ADMIN)):
        assert b"1Mi" in answer(policy, request(special, ["onNode"]))
        assert b"1Mi" not in usual
        assert evaluated(policy, request(replica(), ["onNode"]), request(special, ["onNode"])) == 2
    compare(policy, 400)


@pytest.mark.parametrize(
    ("when", "message", "expected"),
    [
        ("volume.name is not empty", "a", False),
        ("any other in pod.volumes where other.title = volume.name", "a", False),
        ("size(distinct(list of other.name for other in pod.volumes)) = 1", "a", False),
        ("true", "{volume.title} is there", True),
        ('volume.title = "a"', "a", None),
        ("volume.name = pod.name", "a", None),
        ('(if pod.uid is empty then volume.name else "a") = volume.name', "a", None),
        ('(message "{volume.name}") = volume.name', "a", None),
        ('"a" in (list of other.name for other in pod.volumes)', "a", None),
        ('any name in [volume.name] where startsWith(name, "a")', "a", None),
        ("pod.labels[volume.name] is present", "a", None),
        ("true", "{quoted(volume.name)}", None),
    ],
)
def test_what_counts_as_carrying_a_text(tmp_path, when, message, expected):
    """False: no answer shows it. True: one can. None: it decides."""
    rules = json.dumps([{"name": "rule", "for each": {"volume": "pod.volumes"}, "when": when, "warn": message}])
    policy = load(tmp_path, FACTS, f"define: {{title: {{given: {{volume: Volume}}, is: volume.name}}}}\nrules: {rules}")
    lowered, source = lower_policy(policy.rules.tree, policy.default_minor), ("Volume", "name")
    found = find_carried_texts([source], lowered.rules, lowered.checker.definitions, policy.outline.fact_schema)
    assert found.get(source) is expected

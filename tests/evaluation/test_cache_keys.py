"""Whatever rules read, the response cache never gives one request the answer to another."""

import json
import random

import pytest

from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.v1 import policy_pb2 as pb
from tests.evaluation.caching import FACTS, LARGE, answer, evaluated
from tests.language.small import load

ADMIN = "kube-api-access-admin"
NAMES = [ADMIN, "kube-api-access-abcde", "kube-api-access-qzxjq", "kube-api-access-ZZZZZ", "web-1", "admin"]
TEXTS = [
    *("volume.name", "disk.id", "mount.name", "pod.name", "text(volume)", "text(pod)", "text(pod.volumes)"),
    *("volume.title", 'join(pod.labelNames, ",")', '(pod.labels["a"] otherwise "")', '(time otherwise "")'),
    '((first other in [pod] where other.volumes is not empty).name otherwise "")',
    *('(pod.labels[volume.name] otherwise "")', f'"{ADMIN}"'),
]
FORMS = ["{0}", "{0}", "{0}", 'after({0}, "access-")', "({0} + {1})", "quoted({0})"]
CONDITIONS = [
    f'{{0}} = "{ADMIN}"',
    "{0} != {1}",
    'endsWith({0}, "n")',
    "contains({0}, {1})",
    'matches({0}, ".*[b1].*")',
]


def policy_with(folder, **rule):
    loops = {"volume": "pod.volumes", "disk": "pod.disks", "mount": "pod.mounts"}
    rules = json.dumps([{"name": "generated", "for each": loops, **rule}])
    return load(folder, FACTS, f"define: {{title: {{given: {{volume: Volume}}, is: volume.name}}}}\nrules: {rules}")


def request(names):
    volume, mount, name, key, label, day = names
    spec = {"volumes": [{"name": volume}], "mounts": [{"name": mount}]}
    pod = json.dumps({"metadata": {"name": name, "uid": name, "labels": {"a": label, key: "n"}}, "spec": spec})
    time = f"2027-03-2{NAMES.index(day)}T00:00:00Z"
    return pb.EvaluateRequest(pod={"text": pod}, time=time, facets=["result"], trace=pb.TRACE_LEVEL_FIRINGS)


def replicas(mount=""):
    return [request([name, mount or name, "web-1", "b", "c", ADMIN]) for name in NAMES[:2]]


@pytest.mark.parametrize("mount", ["", "data"])
def test_the_name_of_a_token_volume_counts_if_a_rule_tests_it(tmp_path, mount):
    assert evaluated(policy_with(tmp_path, when=f'volume.name = "{ADMIN}"', deny="reserved"), *replicas(mount)) == 2


def test_it_does_not_count_if_rules_only_show_it(tmp_path):
    policy = policy_with(tmp_path, deny=f"not {ADMIN}", explain={"subject": "volume.name"})
    assert evaluated(policy, *replicas("data")) == 1


@pytest.mark.parametrize("other", ["mount.name", "pod.name"])
def test_a_name_that_rules_match_with_it_is_never_left_behind(tmp_path, other):
    policy, memory = policy_with(tmp_path, when=f"volume.name = {other}", deny="same"), ResponseCache(LARGE)
    for message in (request([name, own, own, "b", "c", ADMIN]) for name in NAMES[:3] for own in NAMES[:3]):
        assert answer(policy, message, memory) == answer(policy, message)


@pytest.mark.parametrize("text", ["pod.name", "pod.uid"])
def test_what_a_rule_reads_counts_only_with_the_inputs_that_it_needs(tmp_path, text):
    policy = policy_with(tmp_path, when=f"{text} = namespace.name", deny="reserved")
    messages = [request(["v", "m", name, "b", "c", ADMIN]) for name in ("web-1", "admin")]
    assert evaluated(policy, *messages) == 1
    for message in messages:
        message.namespace.text = "{name: admin, metadata: {name: admin}}"  # without metadata, it counts as not sent
    assert evaluated(policy, *messages) == 2


def test_names_that_a_definition_tests_through_let_share_an_answer_if_the_tests_agree(tmp_path):
    reserved = {"given": {"it": "Pod"}, "let": {"own": 'it.name + "."'}, "is": 'own = "admin." or own = "root."'}
    rule = {"name": "reserved", "when": "pod.isReserved", "deny": "reserved"}
    policy = load(tmp_path, FACTS, f"define: {json.dumps({'isReserved': reserved})}\nrules: [{json.dumps(rule)}]")
    messages = [request(["v", "m", name, "b", "c", ADMIN]) for name in ("web-1", "web-2", "admin")]
    assert evaluated(policy, *messages) == 2


def generated_rule(dice, main_text):
    def text(first):
        return dice.choice(FORMS).format(first, dice.choice(TEXTS))

    rule = {"let": {"own": text(main_text)}}
    uses = [
        {"when": dice.choice(CONDITIONS).format("own", text(dice.choice(TEXTS))), "deny": "rejected"},
        {"warn": "it is {own}"},
        {"deny": "rejected", "explain": {"subject": "own"}},
        {"conclude": {"result": "own"}, "keep": "last"},
    ]
    return rule | dice.choice(uses)


@pytest.mark.parametrize("rules", [3, pytest.param(15, marks=pytest.mark.long)])
@pytest.mark.parametrize("text", TEXTS[:-1])
@pytest.mark.long
def test_generated_rules_answer_alike_with_the_cache(tmp_path, text, rules):
    dice = random.Random(text)  # noqa: S311 - the same rules each time
    for _ in range(rules):
        rule = generated_rule(dice, text)
        policy, memory = policy_with(tmp_path, **rule), ResponseCache(LARGE)
        base = dice.choices(NAMES, k=6)
        for message in (request([*base[:at], name, *base[at + 1 :]]) for at in range(6) for name in NAMES):
            assert answer(policy, message, memory) == answer(policy, message), (rule, message)
        assert all(memory.counts)

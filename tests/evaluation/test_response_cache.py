"""A remembered response is the one that an evaluation gives, byte for byte."""

import json
import random
from concurrent.futures import ThreadPoolExecutor

import pytest

from podlaw.analysis.fixes import search as fix_search
from podlaw.cases.answering.facets import expectation
from podlaw.cli.cases.remote import server_call
from podlaw.conformance.service_calls import ServiceCalls
from podlaw.engine import Policy
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.evaluation.caching import LARGE, answer, changed, evaluated
from tests.places import CASES, ROOT
from tests.recorded import recorded

FILES = ("admission-generated", "admission-handwritten", "admission-other-versions", "pvc", "resource-quota")
FILES += ("runtime-class", "limitrange-validation", "qos")
FACETS = ("values", "jsonPatch", "qosClass", "podRequests")
SETTINGS = ({"facets": FACETS}, {"facets": FACETS, "advice": True, "trace": pb.TRACE_LEVEL_FIRINGS}, {"orders": True})


def asking(message, **settings):
    asked = pb.EvaluateRequest(**settings)
    asked.MergeFrom(message)
    return asked


def requests(policy, every):
    """The requests of recorded cases."""
    found = []

    class Door:
        def ask(self, message):
            found.append(message)
            return evaluate(message, policy)

    for case in recorded([CASES / f"{name}.jsonl" for name in FILES], every):
        expectation(
            {"input": case.input, "kubernetes": case.kubernetes},
            sorted(case.expect),
            lambda request: ServiceCalls(server_call(Door())).ask(request),
        )
    return found


@pytest.mark.parametrize("every", [600, pytest.param(50, marks=pytest.mark.long)])
@pytest.mark.slowest
def test_recorded_cases_are_answered_alike(policy, monkeypatch, every):
    monkeypatch.setattr(fix_search, "MAX_COMBINATIONS", 0)  # the search for a fix would take most of the time
    memory = ResponseCache(LARGE)
    for message in requests(policy, every):
        for settings in SETTINGS:
            asked = asking(message, **settings)
            expected = answer(policy, asked)
            assert (answer(policy, asked, memory), answer(policy, asked, memory)) == (expected, expected)
    assert all(memory.counts)


@pytest.mark.parametrize("every", [6000, pytest.param(600, marks=pytest.mark.long)])
def test_no_change_of_a_manifest_is_missed(policy, every):
    """Requests that differ in one place share a memory, so that one could get the answer of another."""
    dice, memory = random.Random(1), ResponseCache(LARGE)  # noqa: S311 - the same changes each time
    for message in requests(policy, every):
        asked = asking(message, **dice.choice(SETTINGS[:2]))
        names = [name for name in ("pod", "persistent_volume_claim", "old_object") if asked.HasField(name)]
        for one in (*(getattr(asked, name) for name in names), *asked.limit_ranges, *asked.resource_quotas):
            before = one.manifest
            for _ in range(5):
                one.manifest = json.dumps(changed(json.loads(before), dice)).encode()
                assert answer(policy, asked, memory) == answer(policy, asked), one.manifest
            one.manifest = before
    assert all(memory.counts)


def pod(name="web", containers=("app", "side"), cpu=("1", "2"), **metadata):
    held = [
        {"name": one, "image": "app", "resources": {"limits": {"cpu": amount}}}
        for one, amount in zip(containers, cpu, strict=True)
    ]
    manifest = {"metadata": {"name": name, **metadata}, "spec": {"containers": held}}
    most = {
        "kind": "LimitRange",
        "metadata": {"name": "most"},
        "spec": {"limits": [{"type": "Pod", "max": {"cpu": 4}}]},
    }
    return pb.EvaluateRequest(
        pod=pb.KubernetesObject(text=json.dumps(manifest)),
        limit_ranges=[pb.KubernetesObject(text=json.dumps(most))],
        facets=["values", "jsonPatch"],
    )


def test_replicas_are_evaluated_once(policy):
    labels = [{"apps.kubernetes.io/pod-index": str(number)} for number in range(50)]
    replicas = [pod(f"web-{number + 10}", uid=str(number), labels=own) for number, own in enumerate(labels)]
    assert evaluated(policy, *replicas) == 1


def test_replicas_on_different_nodes_are_evaluated_once(policy):
    replicas = [pod() for _ in range(3)]
    for number, message in enumerate(replicas):
        manifest = json.loads(message.pod.text)
        manifest["spec"]["nodeName"] = f"node-{number}"
        message.pod.text = json.dumps(manifest)
    assert evaluated(policy, *replicas) == 1


def with_volume(name, **source):
    message = pod()
    manifest = json.loads(message.pod.text)
    manifest["spec"]["volumes"] = [{"name": name, **source}]
    message.pod.text = json.dumps(manifest)
    return message


def test_replicas_with_a_token_are_evaluated_once(policy):
    """Kubernetes makes up the end of the name of its volume."""
    token = {"projected": {"sources": [{"serviceAccountToken": {"path": "token"}}]}}
    assert (
        evaluated(policy, *(with_volume(f"kube-api-access-{end}", **token) for end in ("abcde", "fghij", "zzzzz"))) == 1
    )
    names = [f"kube-api-access-{end}" for end in ("abcde", "fghij", "abcdefg", "ZZZZZ")]
    refused = [with_volume(name, emptyDir={"sizeLimit": "-1"}) for name in names]
    for name, one in zip(names, refused, strict=True):
        assert name in str(evaluate(one, policy))
    assert evaluated(policy, *refused) == 3


def test_the_mounts_of_a_token_get_its_stand_in(policy):
    def mounting(volume, mount, **source):
        message = with_volume(f"kube-api-access-{volume}", **source)
        manifest = json.loads(message.pod.text)
        manifest["spec"]["containers"][0] |= {
            "volumeMounts": [{"name": f"kube-api-access-{mount}"}],
            "resources": {"limits": {"memory": "100Mi"}},
        }
        message.pod.text = json.dumps(manifest)
        return message

    assert evaluated(policy, *(mounting(end, end, projected={}) for end in ("abcde", "fghij"))) == 1
    ends = (("abcde", "abcde"), ("fghij", "fghij"), ("abcde", "fghij"))
    in_memory = [mounting(*pair, emptyDir={"medium": "Memory", "sizeLimit": "1Gi"}) for pair in ends]
    for request, is_above in zip(in_memory, (True, True, False), strict=True):
        answer = str(evaluate(request, policy))
        assert ("memory-volume-above-limit" in answer) == is_above, answer
    assert evaluated(policy, *in_memory) == 2


def test_names_that_matter_are_told_apart(policy):
    assert evaluated(policy, pod(), pod(containers=("side", "app"))) == 2
    assert evaluated(policy, pod("web"), pod("Web"), pod(""), pod("a" * 254)) == 4


def test_an_answer_shows_its_own_name(policy):
    """Also if the Pod is called like a container, like the stand-in for names, or like a word for nothing."""
    names = ("web-1", "web-2", "other", "front", "qzxjq", "absent", "qzxjqz", "app", "qzx", "a" * 253, "ä")
    for second, evaluations in (("side", 6), ("qzxjq", len(names))):  # nothing is shared if the stand-in is in use
        pods = [pod(name, ("front", second), cpu=("3", "2")) for name in names]
        assert evaluated(policy, *pods) == evaluations
    refused = evaluate(pod("absent", cpu=("3", "2")), policy).verdict.findings[0]
    assert refused.explanation.subject == "absent"


@pytest.mark.long
def test_a_time_counts_as_the_interval_between_the_dates_of_rules():
    policy = Policy.load(ROOT / "examples" / "house")
    days = ("2027-03-29T10:00:00Z", "2027-03-30T23:59:59Z", "2027-03-31T00:00:00Z", "2027-04-01T00:00:00Z")
    asked = [asking(pod(labels={"team": "search"}), time=day) for day in days]
    assert evaluated(policy, *asked) == 2
    assert "excepted until" in str(evaluate(asked[1], policy))
    assert "excepted until" not in str(evaluate(asked[2], policy))


HOUSE = """
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
stages: [{stage: houseRules, after: runtimeClassCheck, code: 403}]
"""
FACTS = """
facts: 1
kinds:
  Pod:
    fields:
      ownName: {type: text, path: metadata.name, about: Its name again.}
      metadata: {type: Metadata, path: metadata, about: Its metadata.}
  Metadata:
    about: The metadata of an object.
    fields:
      name: {type: text, path: name, about: Its name once more.}
"""
RULES = """
ruleset: house-rules
version: 1.0.0
stage: houseRules
rules: [{name: no names, when: WHEN, deny: forbidden}]
"""


@pytest.mark.parametrize("read", ["pod.name", "pod.ownName", "pod.metadata.name"])
@pytest.mark.long
def test_a_name_that_is_read_from_several_fields(tmp_path, read):
    house = tmp_path / "house"
    house.mkdir()
    (house / "policy.yaml").write_text(HOUSE, "utf-8")
    (house / "facts.yaml").write_text(FACTS, "utf-8")
    (house / "rules.yaml").write_text(RULES.replace("WHEN", f"'{read} = \"forbidden\"'"), "utf-8")
    evaluated(Policy.load(house), pod("different"), pod("forbidden"))


def test_the_memory_is_bounded(policy):
    most = 20_000
    memory = ResponseCache(most)
    for number in range(40):
        message = pod(cpu=(f"{number % 25}m", "1"))
        assert answer(policy, message, memory) == answer(policy, message)
        assert 0 < memory.size <= most
    assert memory.counts[1] > 25
    nothing = ResponseCache(10)
    assert answer(policy, pod(), nothing) == answer(policy, pod())
    assert nothing.size == 0


def test_threads_share_a_memory(policy):
    messages = [pod(f"web-{n % 7}", cpu=(f"{n % 5}", "2")) for n in range(100)]
    expected = [answer(policy, message) for message in messages]
    memory = ResponseCache(5_000)  # some responses are dropped meanwhile
    with ThreadPoolExecutor(8) as threads:
        assert list(threads.map(lambda message: answer(policy, message, memory), messages)) == expected
    assert sum(memory.counts) == len(messages)


@pytest.mark.parametrize("literals", [("0.001", "1e-3"), ("1.5", "15e-1"), ("1", "true"), (str(2**64), str(2**65))])
def test_numbers_count_by_their_spelling(policy, literals):
    messages = [pod(cpu=("AMOUNT", "1")) for _ in literals]
    for message, literal in zip(messages, literals, strict=True):
        message.pod.text = message.pod.text.replace('"AMOUNT"', literal)
    assert evaluated(policy, *messages) == len(set(literals) - {"true"})


def test_advice_counts_the_replicas_of_the_owner(policy):
    amounts = {"hard": {"limits.cpu": "1"}}
    quota = {"metadata": {"name": "a"}, "spec": amounts, "status": {**amounts, "used": {"limits.cpu": "1"}}}
    base = asking(pod(), advice=True, resource_quotas=[{"text": json.dumps(quota)}])
    messages = [asking(base, owner={"text": json.dumps({"spec": {"replicas": count}})}) for count in (2, 3, 3)]
    assert b"ResourceQuota a to 10" in answer(policy, messages[1])
    assert evaluated(policy, *messages) == 2

"""A volume without a source is an emptyDir, as the API server stores it (tests/cluster/test_default_volume.py)."""

import json

import pytest

from podlaw.conformance.case_files.format import read_cases
from podlaw.core.v1 import core_pb2 as core
from podlaw.engine import Policy, Request
from podlaw.engine.runtime.fact_reader import WARM_UP
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests import typed
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, node, pod, summary, usage
from tests.rule_folders import write

EMPTY_DIRS = {
    "braces": {"emptyDir": {}},
    "no value": {"emptyDir": None},
    "no source": {},
    "another source without a value": {"secret": None},
}
OTHERS = {
    "a ConfigMap": {"configMap": {"name": "settings"}},
    "a source that no rule reads": {"secret": {"secretName": "tls"}},
    "an empty source": {"nfs": {}},
    "a source of a later version": {"teleport": {}},
    "another source beside a null": {"emptyDir": None, "secret": {}},
}
SOURCES = EMPTY_DIRS | OTHERS

SECRET_ON_THE_WIRE = b"\x32\x00"  # field 6 of VolumeSource
TYPED_EMPTY_DIR = core.Volume(name="scratch", volume_source={})
TYPED_OTHERS = {
    "an unknown field": core.Volume(name="scratch", volume_source=core.VolumeSource.FromString(SECRET_ON_THE_WIRE)),
    "a client that cannot express the source": core.Volume(name="scratch"),
}

HOUSE = {
    "policy.yaml": """
policy: team
version: 1.0.0
extends: kubernetes-resources
stages: [{stage: teamRules, after: limitRanger, code: 403}]
""",
    "rules.yaml": """
ruleset: team-rules
version: 1.0.0
stage: teamRules
rules:
- name: sized
  for each: {volume: pod.volumes}
  when: volume.emptyDir is present and volume.sizeLimit is absent
  deny: "{volume.name} has no sizeLimit"
  examples:
  - {given: {pod.spec.volumes: [{name: cache}]}, denies: [cache has no sizeLimit]}
""",
}


def with_volume(source):
    return pod(container(limits={"ephemeral-storage": "1Gi"}), volumes=[{"name": "scratch", **source}])


def as_text(value):
    return {"text": json.dumps(value)}


def as_typed(volume):
    message = core.Pod()
    typed.write(message, with_volume({}))
    message.spec.volumes[0].CopyFrom(volume)
    return {"pod": message}


def is_counted(policy, sent, cache=None):
    """Whether the volume counts as local storage of the Pod."""
    request = pb.EvaluateRequest(pod=sent, node={"node": as_text(node())}, facets=["wholeVerdict"])
    response = evaluate(request, policy, cache=cache)
    (use,) = (use for use in response.verdict.on_node.storage.uses if use.part == "volume scratch")
    return use.is_counted


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    return Policy.load(write(tmp_path_factory.mktemp("house"), HOUSE))


@pytest.mark.parametrize("name", EMPTY_DIRS)
def test_it_counts_as_local_storage(policy, name):
    assert is_counted(policy, as_text(with_volume(EMPTY_DIRS[name])))


def test_generated_readers_tell_the_sources_apart(policy):
    names = [name for name in SOURCES if name != "a ConfigMap"] * WARM_UP
    counted = {name for name in names if is_counted(policy, as_text(with_volume(SOURCES[name])))}
    assert counted == set(EMPTY_DIRS)


def cache_key(policy, source):
    return policy.relevant(Request({"pod": with_volume(source)})).key


@pytest.mark.parametrize("name", OTHERS)
def test_the_cache_key_tells_another_source_from_none(policy, name):
    assert cache_key(policy, OTHERS[name]) not in [cache_key(policy, source) for source in EMPTY_DIRS.values()]


def test_the_names_of_secrets_do_not_split_the_cache(policy):
    assert cache_key(policy, {"secret": {"secretName": "a"}}) == cache_key(policy, {"secret": {"secretName": "b"}})


def test_the_returned_pod_stays_as_it_was_sent(policy):
    sent = with_volume({"secret": {"secretName": "tls"}})
    sent["spec"]["volumes"].append({"name": "cache"})
    verdict = evaluate(pb.EvaluateRequest(pod=as_text(sent)), policy, cache=ResponseCache(10**6)).verdict
    assert json.loads(verdict.pod.text)["spec"]["volumes"] == sent["spec"]["volumes"]
    assert "volumes" not in verdict.json_patch


def test_a_typed_volume_with_an_empty_source_is_one(policy):
    assert is_counted(policy, as_typed(TYPED_EMPTY_DIR), ResponseCache(10**6))


@pytest.mark.parametrize("name", TYPED_OTHERS)
def test_a_typed_volume_with_an_unknown_source_is_none(policy, name):
    assert not is_counted(policy, as_typed(TYPED_OTHERS[name]), ResponseCache(10**6))


@pytest.mark.parametrize("volume", [TYPED_EMPTY_DIR, *TYPED_OTHERS.values()], ids=["no source", *TYPED_OTHERS])
def test_a_typed_volume_is_returned_as_it_was_sent(policy, volume):
    verdict = evaluate(pb.EvaluateRequest(pod=as_typed(volume)), policy).verdict
    assert verdict.pod.pod.spec.volumes[0] == volume


def test_a_running_pod_is_evicted_for_the_files_in_it(policy):
    running = with_volume({})
    running["metadata"]["uid"] = "uid-1"
    running["spec"]["nodeName"] = "node-1"
    running["status"] = {"phase": "Running"}
    used = usage(layers={"app": 0}, logs={"app": 0}, volumes={"scratch": 2**31})
    used["podRef"]["uid"] = "uid-1"
    statistics = summary(used)
    state = {"node": as_text(node()), "pods": [as_text(running)], "summary": json.dumps(statistics)}
    response = evaluate(pb.EvaluateRequest(pod=as_text(running), node=state, facets=["wholeVerdict"]), policy)
    (term,) = (term for term in response.verdict.on_node.storage.usage_terms if term.part == "volume scratch")
    assert term.is_counted
    assert response.verdict.on_node.eviction.check == "pod"


@pytest.mark.long
@pytest.mark.parametrize("cache", [None, ResponseCache(10**6)], ids=["plain", "cached"])
def test_house_rules_see_it(house, cache):
    requests = {name: pb.EvaluateRequest(pod=as_text(with_volume(source))) for name, source in SOURCES.items()}
    requests |= {name: pb.EvaluateRequest(pod=as_typed(volume)) for name, volume in TYPED_OTHERS.items()}
    requests["typed"] = pb.EvaluateRequest(pod=as_typed(TYPED_EMPTY_DIR))
    outcomes = {name: evaluate(request, house, cache=cache).outcome for name, request in requests.items()}
    assert {name for name in outcomes if outcomes[name] == pb.ADMISSION_REJECTED} == {*EMPTY_DIRS, "typed"}


def test_a_source_that_a_decision_log_left_out_is_none(policy, tmp_path):
    inputs = {"pod": pod(name="new"), "nodePods": [with_volume({})]}
    line = {"id": "1", "time": "2026-12-01T10:00:00Z", "kubernetes": "1.35", "input": inputs}
    (tmp_path / "log.jsonl").write_text(json.dumps(line | {"expect": {"qosClass": "BestEffort"}}))
    (case,) = read_cases([tmp_path / "log.jsonl"])
    assert not is_counted(policy, as_text(case.input["nodePods"][0]))

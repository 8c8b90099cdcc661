"""``rules check`` says where a folder's rules about nodes do not do what they seem to."""

import json
import shutil

import pytest

from podlaw.cli.commands.check import hints_about
from podlaw.engine import Policy, PolicyError, Request
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, node, pod
from tests.places import RULES
from tests.rule_folders import edit, write

MANIFEST = "policy: spot\nversion: 1.0.0\nextends: kubernetes-resources\n"
SETTINGS = "node/eviction/eviction-settings.yaml"
STORAGE = "node/local-storage/local-storage.yaml"
REPORT = "node/local-storage/local-storage-report.yaml"
CANNOT_REJECT = "a rule about a node can only warn, not reject"
SPOT = """ruleset: spot
version: 1.0.0
stage: STAGE
rules:
- name: no critical Pods
  when: isSpot and pod.name = "web"
  deny: not on a spot node
define:
  isSpot: {about: Whether the node is a spot node., is: 'node.capacity["memory"] is present'}
"""
GENEROUS = (
    "where isOver(pod.statistics, volume)",
    "where exceeds(exact(volumeUsage(pod.statistics, volume)), volume.volumeLimit * 1.2)",
)


def write_spot(folder, path, after, rules=SPOT):
    stages = f"stages: [{{stage: nodeRules, after: {after}, code: 403}}]\n"
    return write(folder, {"policy.yaml": MANIFEST + stages, path: rules.replace("STAGE", "nodeRules")})


def copy_and_edit(folder, path, old, new):
    write(folder, {"policy.yaml": MANIFEST, path: (RULES / path).read_text()})
    edit(folder / path, old, new)
    return folder


def ask_about_node(policy):
    state = pb.NodeState(node={"text": json.dumps(node(capacity={"cpu": "4", "memory": "8Gi", "pods": "110"}))})
    request = pb.EvaluateRequest(pod={"text": json.dumps(pod(container()))}, node=state, facets=["onNode"])
    return evaluate(request, policy, None)


def storage_hints(policy):
    return [hint for hint in hints_about(policy) if "storage.checks" in hint.message]


@pytest.mark.long
@pytest.mark.parametrize(("path", "after"), [("node/spot.yaml", "totals"), ("spot.yaml", "fit")])
@pytest.mark.parametrize(("effect", "hints"), [("deny", [f"hint: {CANNOT_REJECT}"]), ("warn", [])])
def test_a_rule_about_a_node_only_warns(tmp_path, path, after, effect, hints):
    policy = Policy.load(write_spot(tmp_path, path, after, SPOT.replace("deny", effect)))
    assert [hint.message for hint in hints_about(policy)] == hints

    response = ask_about_node(policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert "spot/no-critical-pods" in {finding.name for finding in response.verdict.findings}


@pytest.mark.long
def test_a_rule_after_fit_that_reads_only_the_pod_rejects(tmp_path):
    rules = SPOT.replace("when: isSpot and pod.name", "let: {node: pod.name}\n  when: node")
    policy = Policy.load(write_spot(tmp_path, "spot.yaml", "fit", rules))
    assert hints_about(policy) == []
    assert ask_about_node(policy).outcome == pb.ADMISSION_REJECTED


@pytest.mark.long
@pytest.mark.parametrize(("path", "stage"), [("node/spot.yaml", "totals"), ("spot.yaml", "fit")])
def test_no_http_code_is_advised_for_a_rule_about_a_node(tmp_path, path, stage):
    with pytest.raises(PolicyError) as error:
        Policy.load(write(tmp_path, {"policy.yaml": MANIFEST, path: SPOT.replace("STAGE", stage)}))
    assert [problem.message for problem in error.value.problems] == [CANNOT_REJECT]


@pytest.mark.long
def test_an_invalid_default_threshold_is_reported_where_it_is_written(tmp_path):
    rows = "      memory.available: 500MB\n      pid.avaliable: 5%\n      pid.available: 0%\n"
    copy_and_edit(tmp_path, SETTINGS, "rows:\n      memory.available: 100Mi\n", f"rows:\n{rows}")
    lines = (tmp_path / SETTINGS).read_text().splitlines()
    hints = [hint for hint in hints_about(Policy.load(tmp_path)) if "the kubelet" in hint.message]
    assert [lines[hint.line - 1][hint.column - 1 :] for hint in hints] == ["500MB", "pid.avaliable: 5%"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("old", "new", "count"),
    [
        (*GENEROUS, 1),
        ("exceeds(usage, containerLimit(pod, entry.name))", "exceeds(usage, containerLimit(pod, entry.name) * 2)", 1),
        ("Usage of EmptyDir volume", "The volume", 0),
    ],
)
def test_storage_advice_that_does_not_follow_an_edit(tmp_path, old, new, count):
    assert len(storage_hints(Policy.load(copy_and_edit(tmp_path, STORAGE, old, new)))) == count


@pytest.mark.long
def test_an_unedited_copy_of_the_report_follows_only_the_definitions_that_it_uses(tmp_path):
    copy_and_edit(tmp_path, STORAGE, "volume)), volume.volumeLimit)", "volume)), volume.volumeLimit * 2)")
    edit(tmp_path / STORAGE, "then sizeLimit else", "then sizeLimit * 2 else")
    write(tmp_path, {REPORT: (RULES / REPORT).read_text()})
    lines = (tmp_path / STORAGE).read_text().splitlines()
    assert [lines[hint.line - 1] for hint in storage_hints(Policy.load(tmp_path))] == ["  isOver:"]


@pytest.mark.long
def test_storage_advice_after_the_rule_is_switched_off(tmp_path):
    write(tmp_path, {"policy.yaml": MANIFEST + "switch off: {local-storage/over-its-own-limits: not here}\n"})
    assert [hint.line for hint in storage_hints(Policy.load(tmp_path))] == [4]


@pytest.mark.long
def test_storage_advice_in_a_full_copy(tmp_path):
    folder = shutil.copytree(RULES, tmp_path / "copy")
    edit(folder / STORAGE, *GENEROUS)
    assert [hint.file for hint in hints_about(Policy.load(folder))] == [f"copy/{STORAGE}"]


@pytest.mark.long
def test_storage_advice_follows_the_edit_that_the_manual_describes(tmp_path):
    copy_and_edit(tmp_path, STORAGE, *GENEROUS)
    copy_and_edit(tmp_path, REPORT, "volume.volumeLimit, binaryQuantity", "volume.volumeLimit * 1.2, binaryQuantity")
    policy = Policy.load(tmp_path)
    assert storage_hints(policy) == []

    running = pod(container(), volumes=[{"name": "work", "emptyDir": {"sizeLimit": "1Gi"}}])
    running["metadata"]["uid"] = "web"
    summary = {"pods": [{"podRef": {"uid": "web"}, "volume": [{"name": "work", "usedBytes": 1100 * 2**20}]}]}
    request = Request({"nodePods": [running], "summary": summary}, question="localStorageReport")
    (report,) = policy.parts["node"].evaluate(request).conclusions["localStorageReport"]
    assert [check["toChange"] for check in report["checks"]] == [""]

"""Each example under "What to change" in the manual changes the answer of a server, and the reports name just it."""

import json
import re
import shutil

import grpc
import pytest

from podlaw.authoring.copying import copy_into, find_original
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from tests.builders import container, limit_range, pod
from tests.edits.edits import NODE
from tests.places import ROOT
from tests.rule_folders import edit, write
from tests.serving import started

PAGE = (ROOT / "docs" / "change-a-rule.md").read_text("utf-8")
ROWS = re.findall(r"^\| ([A-Z].+) \| (.+) \| (.+) \|$", PAGE, re.MULTILINE)
VERSION = "1.0.0"
MI = 2**20


def as_object(value):
    return {"text": json.dumps(value)}


def admission(resources, **item):
    return {"pod": as_object(pod(container(**resources))), "limit_ranges": [as_object(limit_range(**item))]}


def running(name, priority=0, labels=None, **resources):
    metadata = {"name": name, "uid": name, "namespace": "default", "labels": labels or {}}
    spec = {"nodeName": "node-1", "priority": priority, "containers": [container(**resources)]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}


def on_node(*pods, free_memory):
    """Return a request about the first Pod. Each Pod uses 1Gi of memory and 2Gi of local storage."""
    usage = {"memory": {"workingSetBytes": 1024 * MI}, "ephemeral-storage": {"usedBytes": 2048 * MI}}
    references = [{key: one["metadata"][key] for key in ("name", "namespace", "uid")} for one in pods]
    memory = {"availableBytes": free_memory, "workingSetBytes": 4096 * MI - free_memory}
    summary = {"node": {"memory": memory}, "pods": [{"podRef": reference, **usage} for reference in references]}
    node = {"node": {"text": NODE.read_text()}, "pods": list(map(as_object, pods)), "summary": json.dumps(summary)}
    return {"pod": as_object(pods[0]), "node": node | {"signal": "memory.available"}, "facets": ["onNode"]}


def outcome(response):
    return pb.Admission.Name(response.outcome).removeprefix("ADMISSION_")


def evicted(response):
    return pb.Decision.Name(response.verdict.on_node.eviction.evicted).removeprefix("DECISION_")


def oom_score(response):
    return response.verdict.on_node.containers[0].oom_score_adj


TRIALS = {
    # The default limit is below the request.
    "Defaults": (admission({"requests": {"cpu": "2"}}, default={"cpu": "1"}), outcome, ["REJECTED", "ADMITTED"]),
    "Bounds": (admission({"limits": {"cpu": "3"}}, max={"cpu": "2"}), outcome, ["REJECTED", "ADMITTED"]),
    "Ratio": (
        admission({"requests": {"cpu": "1"}, "limits": {"cpu": "4"}}, maxLimitRequestRatio={"cpu": "2"}),
        outcome,
        ["REJECTED", "ADMITTED"],
    ),
    "QoS class": (on_node(running("web", labels={"gold": "yes"}), free_memory=2048 * MI), oom_score, [1000, -997]),
    "Eviction order": (on_node(running("web", 1000), running("batch"), free_memory=50 * MI), evicted, ["NO", "YES"]),
    "Eviction thresholds": (on_node(running("web"), free_memory=300 * MI), evicted, ["NO", "YES"]),
    "Storage limits": (
        on_node(running("web", limits={"ephemeral-storage": "1Gi"}), free_memory=2048 * MI),
        lambda response: response.verdict.on_node.eviction.check,
        ["pod", ""],
    ),
}
"""For each row, a request, what to read in its response, and the results without and with the edit."""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """A folder with the examples of all rows."""
    folder = tmp_path_factory.mktemp("recipes") / "mine"
    write(folder, {"policy.yaml": f"policy: mine\nversion: {VERSION}\nextends: kubernetes-resources\n"})
    for _, recipe, example in ROWS:
        pairs = re.findall("`([^`]+)` (?:to|as) `([^`]+)`", example)
        if recipe.startswith("Replace"):
            ((name, body),) = pairs
            replacement = {name: {"given": {"pod": "Pod"}, "is": body}}
            rule_set = {"ruleset": name.lower(), "version": VERSION, "replace": replacement}
            write(folder, {f"{name}.yaml": json.dumps(rule_set)})
            continue
        original = find_original(re.search("Copy the rule (?:set )?`(.+?)`", recipe)[1])
        file, *_ = copy_into(folder, original)
        for old, new in pairs:
            edit(file, old, new)
    return folder


@pytest.fixture(scope="module")
def served(folder):
    with started("--also-rules", folder) as server, grpc.insecure_channel(server.address) as channel:
        server.wait_for("serving")
        yield server, PolicyServiceStub(channel)


def test_each_row_is_tried():
    assert [subject for subject, _, _ in ROWS] == list(TRIALS)


@pytest.mark.long
@pytest.mark.slowest
@pytest.mark.parametrize("minor", ["1.33", "1.35", "1.38"])
@pytest.mark.parametrize("subject", TRIALS)
def test_the_edit_changes_the_answer(served, subject, minor):
    _, service = served
    fields, read, expected = TRIALS[subject]
    requests = [pb.EvaluateRequest(**fields, kubernetes=minor, policy=version) for version in ("", VERSION)]
    assert [read(service.Evaluate(request, timeout=300)) for request in requests] == expected


@pytest.mark.long
@pytest.mark.slowest
def test_the_server_names_only_the_edits(served):
    server, _ = served
    (line,) = server.log("simulation")
    assert line["changes"].split(", ") == [
        "computedClass",
        "defaultHard",
        "limit-range-injection/default-limit",
        "limit-range/limit-to-request-ratio",
        "limit-range/maximum",
        "ranking/rank-by-bytes-on-disk",
        "ranking/rank-by-files-on-disk",
        "ranking/rank-by-memory",
        "ranking/rank-by-processes",
        "storageBudget",
    ]
    assert server.log("partial edit") == []


@pytest.mark.long
@pytest.mark.slowest
def test_the_check_passes_once_the_contradicted_examples_are_updated(podlaw, folder, tmp_path):
    copy = shutil.copytree(folder, tmp_path / "mine", ignore=shutil.ignore_patterns("*.examples.yaml"))
    edit(copy / "node/eviction-settings.yaml", "100Mi", "500Mi")
    edit(copy / "limit-range.yaml", "1Gi", "2Gi")
    edit(copy / "limit-range-injection.yaml", "fills: {container.limits.cpu: 300m}", "silent: true")
    ran = podlaw("rules", "check", copy)
    assert ran.status == 0, ran.out

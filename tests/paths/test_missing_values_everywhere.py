"""The service, the webhook and the editor treat missing values as the command line does."""

import json

import pytest

from podlaw.authoring.editing.open_folder import OpenFolder
from podlaw.engine import Policy, PolicyError
from podlaw.engine.syntax.rule_files import rule_files
from tests.builders import container, pod
from tests.paths.houses import MANIFEST
from tests.rule_folders import write
from tests.serving import serving
from tests.webhook.in_process import View, answered, review_of

pytestmark = pytest.mark.long

RULES = """\
ruleset: own
version: 1.0.0
stage: houseRules
tables:
  most: {by: [team], gives: quantity, rows: {shop: 8}, otherwise: 2}
for each:
  c: pod.allContainers
let:
  team: pod.metadata.labels["team"]
rules:
- name: small
  for each: {c: pod.allContainers, resource: [cpu, memory]}
  when: c.resources.requests[resource] == 0
  deny: "{c.name} requests {c.requests[resource]} {resource}"
- name: large
  when: c.resources.requests["cpu"] > most[team]
  deny: team {team} may request {most[team]}
- name: gpu
  when: c.resources.limits["nvidia.com/gpu"] > 0 and pod.spec.nodeSelector["pool"] != "gpu"
  deny: GPUs need the pool gpu
- name: tier
  when: c.requests["memory"] > 4Gi and namespace.labels["tier"] != "paid"
  deny: the tier {namespace.labels["tier"]} has 4Gi
"""
NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
SMALL = {"cpu": "1", "memory": "1Gi"}
PODS = [
    ({"requests": SMALL}, {}, []),
    ({}, {}, ["app requests 0 cpu", "app requests 0 memory"]),
    ({"requests": SMALL | {"cpu": "4"}}, {}, ["team <none> may request 2"]),
    ({"requests": SMALL | {"cpu": "4"}}, {"team": "shop"}, []),
    ({"requests": SMALL, "limits": {"nvidia.com/gpu": "1"}}, {}, ["GPUs need the pool gpu"]),
    ({"requests": SMALL, "limits": {"nvidia.com/gpu": "0"}}, {}, []),
    ({"requests": SMALL | {"memory": "5Gi"}}, {}, ["the tier <none> has 4Gi"]),
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return write(tmp_path_factory.mktemp("missing") / "house", {"policy.yaml": MANIFEST, "own.yaml": RULES})


def manifest(resources, labels, name="web"):
    metadata = {"name": name, "namespace": "shop", "labels": labels}
    return pod(container(**resources)) | {"apiVersion": "v1", "kind": "Pod", "metadata": metadata}


def list_rejections(report):
    verdicts = [one["verdict"] for one in json.loads(report.out)["pods"]]
    return [[found["message"] for found in one["findings"] if found["name"].startswith("own/")] for one in verdicts]


def test_the_command_line_and_the_service(podlaw, folder, tmp_path):
    pods = [manifest(resources, labels, f"web-{number}") for number, (resources, labels, _) in enumerate(PODS)]
    (tmp_path / "all.yaml").write_text("\n---\n".join(map(json.dumps, (NAMESPACE, *pods))))
    arguments = "evaluate", "-o", "json", "-f", tmp_path / "all.yaml"
    expected = [messages for _, _, messages in PODS]
    assert list_rejections(podlaw(*arguments, "--rules", folder)) == expected
    with serving("--rules", folder) as server:
        assert list_rejections(podlaw(*arguments, "--server", server.address)) == expected


def test_the_webhook(folder):
    policy = Policy.load(folder)
    for resources, labels, messages in PODS:
        denied = answered(policy, review_of(manifest(resources, labels)), View(NAMESPACE)).denied
        assert bool(denied) == bool(messages), denied
        assert all(message in denied for message in messages)


def test_the_editor(folder):
    editor = OpenFolder(folder)
    assert editor.update({}) == []
    for old, new in (
        ('c.resources.requests["cpu"] > most', 'c.resources.limits["cpu"] > most'),
        ('c.resources.requests["cpu"] > most', 'pod.spec.resources.requests["cpu"] > most'),
        ('c.resources.requests["cpu"] > most', 'podRequests["cpu"] > most'),
        ('team: pod.metadata.labels["team"]', "team: {shop: 8}"),
    ):
        unsaved = {folder / "own.yaml": RULES.replace(old, new).encode()}
        with pytest.raises(PolicyError) as error:
            Policy.from_files(rule_files(folder, unsaved))
        assert editor.update(unsaved) == list(error.value.problems)
        assert len(error.value.problems) == 1

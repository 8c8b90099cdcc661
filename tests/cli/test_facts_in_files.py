"""A run is not green if the files or the server hold a fact that speaks against it."""

import json

import pytest
from google.rpc import code_pb2, status_pb2

from podlaw.api import evaluate
from podlaw.cli.remote_client import RemoteClient
from podlaw.manifests.json_path import changed
from podlaw.workloads.answer import RefusedQuestion
from tests.builders import container, deployment, manifest, pod, quota
from tests.rule_folders import HOUSE_POLICY, write
from tests.serving import serving

TEMPLATE = ("spec", "template")
DEFAULT = """ruleset: default
version: 1.0.0
stage: houseDefaults
rules:
- name: request
  for each: {container: pod.allContainers}
  fill: container.resources.requests["memory"]
  with: 128Mi
  examples:
  - given: {container: {}}
    fills: {container.requests.memory: 128Mi}
"""


def file_with(folder, *objects):
    return write(folder, {"all.yaml": "\n---\n".join(map(json.dumps, objects))}) / "all.yaml"


@pytest.mark.parametrize(
    ("path", "value", "status"),
    [
        (("spec", "initcontainers"), [container("setup")], 1),
        (("spec", "init_containers"), [container("setup")], 1),
        (("initContainers",), [container("setup")], 1),
        (("spec", "dns_policy"), "Default", 0),
        (("spec", "nodeselector"), {"pool": "web"}, 0),
        (("metadata", "annotation"), {"team": "shop"}, 0),
    ],
)
def test_an_unknown_field_of_a_template(podlaw, tmp_path, path, value, status):
    file = file_with(tmp_path, changed(deployment(), (*TEMPLATE, *path), value))
    ran = podlaw("evaluate", "-f", file)
    assert ran.status == status, ran
    assert ".".join(path) in ran.out, ran
    assert podlaw("evaluate", "--strict", "-f", file).status == 1


def test_a_field_in_snake_case_excuses_no_other_misspelling(podlaw, tmp_path):
    workload = deployment(restart_policy="Always", initcontainers=[container("setup")])
    assert podlaw("evaluate", "-f", file_with(tmp_path, workload)).status == 1


def test_the_own_fields_of_a_custom_template_are_known(podlaw, tmp_path):
    template = {"spec": {"containerConcurrency": 10, "containers": [container()]}}
    service = manifest("Service", "web", "serving.knative.dev/v1", spec={"template": template})
    assert "containerConcurrency" not in podlaw("evaluate", "-f", file_with(tmp_path, service)).out


@pytest.mark.long
@pytest.mark.parametrize(
    ("setting", "hard", "status"),
    [("false", "requests.memory", 1), ("true", "requests.memory", 0), ("false", "pods", 0)],
)
def test_a_house_default_that_nothing_is_known_to_apply(podlaw, tmp_path, setting, hard, status):
    files = {"policy.yaml": f"{HOUSE_POLICY}defaults are applied: {setting}\n", "default.yaml": DEFAULT}
    file = file_with(tmp_path, quota({hard: "4Gi"}), deployment())
    ran = podlaw("evaluate", "--rules", write(tmp_path / "house", files), "-f", file, "-o", "json")
    assert (ran.status, json.loads(ran.out)["outcome"]) == (status, "not checked" if status else "admitted"), ran


@pytest.mark.long
def test_a_starter_rule_counts_the_containers_of_a_pod_level_violation(podlaw, tmp_path):
    folder = tmp_path / "house"
    assert podlaw("rules", "init", folder, "--only", "zero-limit").status == 0
    (folder / "parameters.yaml").write_text(
        (folder / "parameters.yaml")
        .read_text()
        .replace('#exemptImages: ["registry.k8s.io/*"]', 'exemptImages: ["mesh*"]')
    )

    def with_images(*images):
        containers = [container(f"c{number}", image) for number, image in enumerate(images)]
        return pod(*containers, resources={"limits": {"cpu": "0"}})

    assert evaluate(with_images("a:2", "mesh:1"), old_pod=with_images("a:1", "mesh:1"), rules=folder).allowed
    assert not evaluate(with_images("a:1", "b:1"), old_pod=with_images("a:1", "mesh:1"), rules=folder).allowed


@pytest.mark.long
def test_the_simulation_of_a_server_gets_a_warning(podlaw, tmp_path, server):
    folder = write(tmp_path / "house", {"policy.yaml": HOUSE_POLICY + "switch off: {limit-range/maximum: a trial}\n"})
    file = file_with(tmp_path, pod())
    with serving(rules=folder, until="serving") as simulating:
        ran = podlaw("evaluate", "--server", simulating.address, "-f", file)
    assert ran.err.count("this is a simulation") == 1
    assert "limit-range/maximum" in ran.err
    assert "simulation" not in podlaw("evaluate", "--server", server.address, "-f", file).err


def test_a_server_that_is_too_busy_to_describe_its_rules_gets_a_warning(podlaw, tmp_path, server, monkeypatch):
    def be_busy(*_):
        raise RefusedQuestion(status_pb2.Status(code=code_pb2.RESOURCE_EXHAUSTED, message="the server is busy"))

    monkeypatch.setattr(RemoteClient, "describe", be_busy)
    ran = podlaw("evaluate", "--server", server.address, "-f", file_with(tmp_path, pod()))
    assert ran.status == 0, ran
    assert "may be a simulation" in ran.err, ran

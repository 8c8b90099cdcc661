"""``podlaw rules init``: rules to start with, and what they say about real objects."""

import json
import re

import pytest

from tests.places import ROOT

STARTER = ROOT / "cli/podlaw/cli" / "starter"
WORKLOADS = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: plain, image: "registry:5000/web"}
      - {name: large, image: "web:1", resources: {limits: {memory: 9Gi, cpu: 0}, requests: {memory: 1Gi}}}
      volumes:
      - {name: cache, emptyDir: {}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: report, namespace: shop}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: app, image: "app:1", resources: {limits: {memory: 1Gi}, requests: {memory: 512Mi}}}]
      volumes: [{name: shm, emptyDir: {medium: Memory, sizeLimit: 2Gi}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: small, namespace: shop}
spec:
  template: {spec: {restartPolicy: Never, containers: [{name: app, image: "app:1"}]}}
"""


@pytest.fixture
def house(podlaw, tmp_path):
    folder = tmp_path / "house"
    assert podlaw("init", folder, "--with-defaults").status == 0
    return folder


@pytest.mark.long
def test_the_rules_are_sound_and_have_sources(podlaw, house):
    ran = podlaw("check", house)
    assert (ran.status, ran.err) == (0, "")
    assert ran.out.startswith("10 rules in 10 rule sets: all are sound, and their examples hold\n")
    for file in house.glob("*.yaml"):
        if file.name != "policy.yaml":
            assert re.search(
                r"^  source: https://github.com/\S+/(issues|pull)/\d+$", file.read_text("utf-8"), re.MULTILINE
            )


def test_what_the_rules_say_about_workloads(podlaw, house, tmp_path):
    (tmp_path / "workloads.yaml").write_text(WORKLOADS, "utf-8")
    ran = podlaw("evaluate", "-f", tmp_path / "workloads.yaml", "--rules", house, "-o", "json")
    web, report, small = (one["verdict"] for one in json.loads(ran.out)["pods"])
    names = [
        [one["name"] for one in verdict["findings"] if one["name"].startswith("house-")] for verdict in (web, report)
    ]
    assert [sorted(one) for one in names] == [
        [
            "house-cpu-limit/not-wanted",
            "house-empty-dir-size/missing",
            "house-image-tag/latest",
            "house-large-memory/needs-a-priority-class",
            "house-memory-limit/missing",
            "house-memory-ratio/above-4",
            "house-zero-limit/not-allowed",
        ],
        ["house-memory-volume/too-large"],
    ]
    requests = {one["resource"]: one["value"] for one in small["values"] if one["list"] == "requests"}
    assert requests == {"memory": "512Mi", "cpu": "100m"}


@pytest.mark.long
def test_a_file_can_be_deleted(podlaw, house):
    (house / "image-tag.yaml").unlink()
    assert podlaw("check", house).out.startswith("9 rules in 9 rule sets: all are sound")


@pytest.mark.long
def test_only_some_rules(podlaw, tmp_path):
    ran = podlaw("init", tmp_path / "house", "--only", "image-tag", "memory-request")
    assert ran.status == 0
    assert sorted(file.name for file in (tmp_path / "house").glob("*.yaml")) == [
        "image-tag.yaml",
        "memory-request.yaml",
        "policy.yaml",
    ]
    assert podlaw("check", tmp_path / "house").status == 0


def test_nothing_is_overwritten(podlaw, house):
    before = (house / "policy.yaml").read_bytes()
    ran = podlaw("init", house, "--only", "image-tag")
    assert (ran.status, ran.err) == (2, f"podlaw: {house} is not empty: name a new folder\n")
    assert (house / "policy.yaml").read_bytes() == before
    assert podlaw("init", house / "policy.yaml").status == 2


@pytest.mark.parametrize("inside", [False, True])
def test_the_name_of_the_shipped_rules(podlaw, tmp_path, monkeypatch, inside):
    folder = tmp_path / "kubernetes-resources"
    if inside:
        folder.mkdir()
        monkeypatch.chdir(folder)
    ran = podlaw("init", "." if inside else folder)
    assert ran.status == 2
    assert ran.err == "podlaw: kubernetes-resources is the name of the shipped rules: name the folder differently\n"
    assert not list(folder.glob("*"))


def test_an_unknown_rule(podlaw, tmp_path):
    ran = podlaw("init", tmp_path / "new", "--only", "image")
    assert ran.status == 2
    assert ran.err.startswith("podlaw: there is no rule image; known: cpu-limit, ")
    assert not (tmp_path / "new").exists()

"""Namespaces as a whole in `evaluate`, `audit` and EvaluateManifests. The rules have their own examples."""

import json

import pytest

from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.namespace_request import namespace_object
from podlaw.workloads.response import evaluate_manifests
from tests.repositories.manifests import words
from tests.workloads.namespaces import SITUATIONS, WEB, defaults, deployment, named, quota


@pytest.mark.parametrize(
    ("situation", "finding"),
    [
        ("surge", "rolling-updates/stuck"),
        ("autoscaler-request", "autoscalers/missing-request"),
        ("object-count", "apply/exceeded-quota"),
        ("together", "apply/exceeded-quota"),
        ("quota-key", "quota-keys/counts-nothing"),
    ],
)
def test_the_audit_and_the_service_have_the_finding(podlaw, policy, situation, finding):
    file = SITUATIONS / f"{situation}.yaml"
    audit = podlaw("audit", "--strict", "-o", "jsonl", "-f", file)
    assert audit.out.count(finding) == 1
    assert audit.status == 1
    assert "✓" not in podlaw("audit", "-f", file).out
    assert podlaw("audit", "--strict", "-f", SITUATIONS / f"{situation}-control.yaml").status == 0
    request = pb.EvaluateManifestsRequest(files=[{"name": "a.yaml", "text": file.read_text()}], compare_with="1.34")
    objects = evaluate_manifests(request, policy).objects
    assert [entry.name for answer in objects for entry in answer.verdict.findings].count(finding) == 1


@pytest.mark.parametrize(
    "invalid",
    [
        pytest.param(named("LimitRange", "a", {"limits": [{"type": "Containr"}]}), id="LimitRange"),
        pytest.param(quota({"cpus": 1}), id="ResourceQuota"),
    ],
)
def test_the_audit_rejects_invalid_limits(run, invalid):
    ran = run("audit", invalid, deployment({}))
    assert "✓" not in ran.out
    assert ran.status == 1
    assert f"{invalid['kind']} default/" in ran.out


@pytest.mark.parametrize(
    "present",
    [
        pytest.param(slice(3), id="Rollout, ReplicaSet and Pod"),
        pytest.param(slice(2), id="without the Pod"),
        pytest.param(slice(1, 2), id="only the ReplicaSet"),
    ],
)
def test_the_audit_counts_the_pods_of_a_rollout_once(run, present):
    def owned_by(kind, name, /, **metadata):
        return {
            "metadata": {"ownerReferences": [{"kind": kind, "name": name, "uid": name, "controller": True}], **metadata}
        }

    web = deployment({"requests": {"cpu": 2}})
    rollout = web | {"apiVersion": "argoproj.io/v1alpha1", "kind": "Rollout", "metadata": {"name": "web", "uid": "web"}}
    replica_set = web | {"kind": "ReplicaSet"} | owned_by("Rollout", "web", name="web-5d")
    pod = named("Pod", "", web["spec"]["template"]["spec"])
    pod |= owned_by("ReplicaSet", "web-5d", name="web-5d-a", labels={"rollouts-pod-template-hash": "5d"})
    ran = run("audit", defaults({"cpu": 1}), *[rollout, replica_set, pod][present])
    assert "1 Pod or PVC would be rejected" in ran.out
    assert "cpu 2, pods 1" in ran.out


def test_the_audit_sees_a_quota_below_its_usage(run):
    shrunk = quota({"cpu": 1}) | {"status": {"hard": {"cpu": 1}, "used": {"cpu": 2}}}
    running = deployment({"requests": {"cpu": "500m"}}, replicas=4) | {"status": {"replicas": 4}}
    assert "quota-keys/outgrown" in run("audit", shrunk, running).out
    smaller = deployment({"requests": {"cpu": "250m"}}, replicas=4) | {"status": {"replicas": 4}}
    assert "quota-keys/below-usage" in run("audit", shrunk, smaller).out


def test_a_malformed_object_does_not_hide_the_others(run):
    custom = named("Widget", "w", {"ports": 80, "type": [], "strategy": "fast"}, "example.com/v1")
    ran = run("evaluate", quota({"pods": 1}), named("Service", "front", {"ports": 80}), custom, deployment({}))
    assert "✗ Service default/front" in ran.out
    assert "spec.ports must be a list" in " ".join(ran.out.split())
    assert "✗ Widget" not in ran.out
    assert "its kind is unknown" in ran.out
    assert "gets stuck" in ran.out


def test_without_a_quota_other_objects_do_not_matter(run):
    assert run("evaluate --strict", named("Service", "front", {"type": "None"}), deployment({})).status == 0


def test_an_object_with_an_empty_label_counts(run):
    secret = named("Secret", "a", None) | {"metadata": {"name": "a", "labels": {"team": None}}}
    ran = run("evaluate", quota({"secrets": 0}), secret)
    assert "it needs 1 secrets" in words(ran)
    assert ran.status == 1


@pytest.mark.long
def test_no_finding_is_left_out(run):
    secrets = [named("Secret", f"s{number}", {}) for number in range(1002)]
    assert run("evaluate -o github", quota({"secrets": 1}), *secrets).out.count("::error") == 1001


def test_the_data_of_a_secret_is_not_sent():
    metadata = {"name": "a", "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "hidden"}}
    sent = namespace_object("Secret", {"metadata": metadata, "data": {"a": "hidden"}, "stringData": {"a": "hidden"}})
    assert json.loads(sent.object.manifest) == {"kind": "Secret", "metadata": {"name": "a", "annotations": {}}}


def test_an_audit_says_that_exports_do_not_get_its_namespace(run):
    ran = run("audit --strict -n dev", WEB | {"metadata": WEB["metadata"] | {"uid": "1"}})
    assert "--namespace" in ran.out
    assert ran.status == 1, ran.out
    assert run("audit --strict -n dev", WEB).status == 0


def test_a_warning_about_copies_of_an_object_is_shown_once(run):
    lone = named("LimitRange", "", {"limits": [{"type": "Container", "max": {"cpu": 1}}]})
    copies = [lone | {"metadata": {"name": "bounds", "namespace": name}} for name in "abc"]
    out = run("evaluate", *copies).out
    assert out.count("also the default") == 1
    assert "and 2 more" in out
    assert run("evaluate -v", *copies).out.count("also the default") == 3

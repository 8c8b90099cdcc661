"""Namespaces as a whole in `evaluate`, `audit`, `quota` and EvaluateManifests. The rules have their own examples."""

import json

import pytest
import yaml

from podlaw.answers.namespace_request import namespace_object
from podlaw.answers.response import evaluate_manifests
from podlaw.v1 import policy_pb2 as pb
from tests.answers.namespaces import defaults, deployment, named, quota
from tests.places import ROOT

SITUATIONS = ROOT / "tests/situations/namespaces"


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


@pytest.mark.parametrize("invalid", [named("LimitRange", "a", {"limits": [{"type": "Containr"}]}), quota({"cpus": 1})])
def test_the_audit_rejects_invalid_limits(run, invalid):
    ran = run("audit", invalid, deployment({}))
    assert "✓" not in ran.out
    assert ran.status == 1
    assert f"{invalid['kind']} default/" in ran.out


@pytest.mark.parametrize("present", [slice(3), slice(2), slice(1, 2)])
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
    assert "1 Pod or claim would be rejected" in ran.out
    assert "cpu 2, pods 1" in ran.out


def test_the_audit_sees_a_quota_below_its_usage(run):
    shrunk = quota({"cpu": 1}) | {"status": {"hard": {"cpu": 1}, "used": {"cpu": 2}}}
    running = deployment({"requests": {"cpu": "500m"}}, replicas=4) | {"status": {"replicas": 4}}
    assert "quota-keys/below-usage" in run("audit", shrunk, running).out


@pytest.mark.parametrize(
    ("resources", "default", "is_stored"),
    [
        ({"requests": {"cpu": "700m"}, "limits": {"cpu": "100m"}}, {"cpu": 1}, False),
        ({"limits": {"memory": "4GB"}}, {"cpu": 1}, False),
        ({"requests": {"example.com/gpu": 1}}, {"example.com/gpu": 1}, False),
        ({"requests": {"cpu": "700m"}}, {"cpu": "100m"}, True),
    ],
)
def test_apply_validates_a_template_without_defaults(run, resources, default, is_stored):
    ran = run("evaluate", defaults(default), deployment(resources))
    assert ("will accept" in ran.out) == is_stored, ran.out
    assert ("itself rejects" in ran.out) == (not is_stored), ran.out
    assert ran.status == 1


def test_apply_accepts_the_other_workloads_if_it_rejects_a_service(run):
    service = named("Service", "front", {"ports": [{"port": 80}]})
    ran = run("evaluate", quota({"pods": 0, "services": 0}), service, deployment({}))
    assert "`kubectl apply` will accept the other workloads" in ran.out


def test_a_malformed_object_does_not_hide_the_others(run):
    custom = named("Widget", "w", {"ports": 80, "type": [], "strategy": "fast"}, "example.com/v1")
    ran = run("evaluate", quota({"pods": 1}), named("Service", "front", {"ports": 80}), custom, deployment({}))
    assert "✗ Service default/front" in ran.out
    assert "spec.ports must be a list" in " ".join(ran.out.split())
    assert "? Widget" not in ran.out
    assert "gets stuck" in ran.out


def test_without_a_quota_other_objects_do_not_matter(run):
    assert run("evaluate --strict", named("Service", "front", {"type": "None"}), deployment({})).status == 0


def test_an_object_with_an_empty_label_counts(run):
    secret = named("Secret", "a", None) | {"metadata": {"name": "a", "labels": {"team": None}}}
    assert run("evaluate", quota({"secrets": 0}), secret).status == 1


def test_apply_validates_pod_level_resources(run):
    web = deployment({})
    web["spec"]["template"]["spec"]["resources"] = {"requests": {"cpu": 2}, "limits": {"cpu": 1}}
    assert "itself rejects" in run("evaluate", web).out


@pytest.mark.long
def test_no_finding_is_left_out(run):
    secrets = [named("Secret", f"s{number}", {}) for number in range(1002)]
    assert run("evaluate -o github", quota({"secrets": 1}), *secrets).out.count("::error") == 1001


def test_the_data_of_a_secret_is_not_sent():
    metadata = {"name": "a", "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "hidden"}}
    sent = namespace_object("Secret", {"metadata": metadata, "data": {"a": "hidden"}, "stringData": {"a": "hidden"}})
    assert json.loads(sent.object.manifest) == {"kind": "Secret", "metadata": {"name": "a", "annotations": {}}}


def test_the_needs_stand_beside_the_quota(podlaw):
    """2 to 10 Pods of 400m, and a quarter more during an update."""
    lines = podlaw("quota", "-f", SITUATIONS / "autoscaler.yaml").out.splitlines()
    assert lines[2].split() == ["requests.cpu", "800m", "1200m", "4", "5200m", "2", "short"]
    for line in lines[:3]:
        assert line in (ROOT / "docs/quotas.md").read_text()


@pytest.mark.parametrize(
    ("situation", "hard"),
    [
        ("surge", {"requests.cpu": "2"}),
        ("history-count", {"count/jobs.batch": "5"}),
        ("default-storage-class", {"fast.storageclass.storage.k8s.io/requests.storage": "8Gi"}),
    ],
)
def test_the_printed_quota_suffices(run, situation, hard):
    objects = list(yaml.safe_load_all((SITUATIONS / f"{situation}.yaml").read_text()))
    printed = yaml.safe_load(run("quota -o yaml", *objects).out)
    assert printed["spec"]["hard"] == hard
    assert run("evaluate --strict", printed, *(item for item in objects if item["kind"] != "ResourceQuota")).status == 0


def test_the_printed_quota_keeps_a_ban(run):
    ran = run("quota -o yaml", *yaml.safe_load_all((SITUATIONS / "object-count.yaml").read_text()))
    assert yaml.safe_load(ran.out)["spec"]["hard"] == {"services.loadbalancers": "1", "services.nodeports": "0"}
    assert "still rejected" in ran.err


def test_a_new_quota_has_defaults_and_overhead_but_no_amount_that_a_container_lacks(run):
    sandboxed = deployment({"requests": {"cpu": 1}})
    sandboxed["spec"]["template"]["spec"]["runtimeClassName"] = "kata"
    kata = named("RuntimeClass", "kata", None, "node.k8s.io/v1") | {"overhead": {"podFixed": {"memory": "512Mi"}}}
    objects = defaults({"memory": "1Gi"}), kata, sandboxed, deployment({}, "api")
    hard = yaml.safe_load(run("quota -o yaml", *objects).out)["spec"]["hard"]
    assert hard == {"pods": "4", "requests.memory": "5Gi", "limits.memory": "5Gi"}
    assert "A quota on requests.cpu would reject Deployment api" in run("quota", *objects).out


def test_scopes_stay_and_no_limit_is_lowered(run):
    scoped = quota({"pods": 50, "cpu": 1}, scopes=["NotTerminating"])
    printed = yaml.safe_load(run("quota -o yaml", scoped, deployment({"requests": {"cpu": 3}}, replicas=3)).out)
    assert printed["spec"] == {"hard": {"pods": "50", "cpu": "12"}, "scopes": ["NotTerminating"]}


def test_a_daemon_set_needs_the_number_of_nodes(run):
    agent = deployment({}) | {"kind": "DaemonSet"}
    assert "--nodes" in run("quota -o yaml", agent).err
    data = json.loads(run("quota -o json --nodes 7", agent).out)
    assert (data["namespaces"][0]["quotas"][0]["spec"]["hard"], data["caveats"]) == ({"pods": "7"}, [])


@pytest.mark.parametrize("broken", [quota({"memory": "4GB"}), named("Deployment", "api", {}, "apps/v1")])
def test_no_quota_is_printed_after_an_error(run, broken):
    ran = run("quota -o yaml", broken, deployment({}))
    assert ran.out == ""
    assert ran.status == 2
    assert "all.yaml:1" in ran.err

"""Namespaces that must not get a tick, each with a near miss that does.

Expected values follow Kubernetes' validation and controllers, Helm's `execHook`, and KEDA's specification.
"""

import json

import pytest
import yaml

from tests.answers.namespaces import ONE_CPU, WEB, defaults, deployment, knative, named, quota, template
from tests.invalid_workloads import SETTINGS, workload

KEDA = "keda.sh/v1alpha1"


def autoscaler(version="v2", **spec):
    spec = {"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "maxReplicas": 3} | spec
    return named("HorizontalPodAutoscaler", "web", spec, f"autoscaling/{version}")


def scaling(target, own_name="web"):
    kind, name = target.split("/")
    scaler = autoscaler(scaleTargetRef={"kind": kind, "name": name}) | {"metadata": {"name": own_name}}
    return [WEB, scaler, named("Widget", "web", {}, "example.com/v1")]


def claim(name, size):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return named("PersistentVolumeClaim", name, spec)


def scaled_object(**trigger):
    return named("ScaledObject", "web", {"scaleTargetRef": {"name": "web"}, "triggers": [trigger]}, KEDA)


def job(name, phase="", policy=""):
    annotations = {"helm.sh/hook": phase, "helm.sh/hook-delete-policy": policy} if phase else {}
    return named("Job", name, template(), "batch/v1") | {"metadata": {"name": name, "annotations": annotations}}


def daemon_set(unavailable):
    strategy = {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": unavailable}}
    return deployment({}, updateStrategy=strategy) | {"kind": "DaemonSet"}


def ray_cluster(is_scaled):
    return named("RayCluster", "a", {"headGroupSpec": template(), "enableInTreeAutoscaling": is_scaled}, "ray.io/v1")


def cron_job(policy):
    spec = {"schedule": "*/5 * * * *", "concurrencyPolicy": policy, "jobTemplate": {"spec": template()}}
    return named("CronJob", "a", spec, "batch/v1")


def vertical_autoscaler(mode):
    spec = {"targetRef": {"kind": "Deployment", "name": "web"}, "updatePolicy": {"updateMode": mode}}
    return named("VerticalPodAutoscaler", "web", spec, "autoscaling.k8s.io/v1")


def draining(seconds):
    return deployment({}, replicas=2, **template(terminationGracePeriodSeconds=seconds))


def counts(key, *objects):
    return "uncounted/not-checked", lambda name: [quota({name: 5}), WEB, *objects], key, "configmaps"


CASES = [
    ("lingering-pods/overlapping-runs", lambda policy: [quota({"cpu": 1}), cron_job(policy)], "Allow", "Forbid"),
    ("lingering-pods/terminating", lambda seconds: [quota({"cpu": 3}), draining(seconds)], 3600, 60),
    ("uncounted/not-checked", lambda mode: [quota({"cpu": 2}), WEB, vertical_autoscaler(mode)], None, "Off"),
    counts("count/endpoints", named("Service", "a", {})),
    counts("count/endpointslices.discovery.k8s.io", named("Service", "a", {})),
    counts("count/resourceclaims.resource.k8s.io", deployment({}, **template(resourceClaims=[{"name": "a"}]))),
    counts("gpu.deviceclass.resource.k8s.io/devices", named("ResourceClaim", "a", {}, "resource.k8s.io/v1")),
    counts("count/redis.example.com", named("Redis", "a", {}, "example.com/v1")),
    counts("count/horizontalpodautoscalers.autoscaling", scaled_object()),
    counts("secrets", WEB | {"metadata": {"name": "a", "labels": {"app.kubernetes.io/managed-by": "Helm"}}}),
    ("quota-room/replicas", lambda n: [quota({"cpu": 2}), quota({"cpu": 2}), deployment(ONE_CPU, replicas=n)], 3, 1),
    ("replaces the one", lambda cpu: [defaults({"cpu": cpu}), defaults({"cpu": 1}), WEB], 2, 1),
    ("✗", lambda n: [quota({"cpu": n}) | {"status": {"hard": {"cpu": 2 - n}, "used": {"cpu": 0}}}, WEB], 0, 2),
    ("not checked", lambda count: [quota({"cpu": 2}), deployment(ONE_CPU, replicas=count)], "$REPLICAS", 1),
    ("missing-request", lambda cpu: [deployment({"requests": {"cpu": cpu}}), autoscaler()], 0, 1),
    ("missing-request", lambda name: [WEB, scaled_object(type=name, metricType="Utilization")], "memory", "cpu"),
    ("references/missing-target", scaling, "Deployment/wbe", "Deployment/web"),
    ("references/missing-target", scaling, "StatefulSet/web", "Widget/web"),
    ("references/missing-target", lambda name: scaling("Deployment/wbe", name), "web-hpa", "web-admin"),
    ("references/missing-target", scaling, "deployment/web", "Deployment/web"),
    ("1.26", lambda version: [WEB, autoscaler(version)], "v2beta2", "v1"),
    ("apply/invalid-setting", lambda least: [WEB, autoscaler(minReplicas=least)], 4, 3),
    ("apply/invalid-setting", lambda unavailable: [daemon_set(unavailable)], None, 0),
    ("autoscalers/maximum", lambda most: [quota({"pods": 3}), knative(most)], "4", "3"),
    ("autoscalers/not-checked", lambda is_scaled: [quota({"pods": 3}), ray_cluster(is_scaled)], True, False),
    (
        "autoscalers/maximum",
        lambda cpu: [quota({"cpu": cpu}), named("ScaledJob", "a", {"jobTargetRef": template()}, KEDA)],
        99,
        100,
    ),
    (
        "rolling-updates/not-checked",
        lambda cpu: [quota({"cpu": cpu}), deployment(ONE_CPU, strategy={"rollingUpdate": {"maxSurge": "${SURGE}"}})],
        1,
        2,
    ),
    *(
        (
            "quota-room/helm-hook",
            lambda policy, other=other: [quota({"count/jobs.batch": 1}), job("a", "pre-install", policy), other],
            "before-hook-creation",
            "hook-succeeded",
        )
        for other in (job("b"), job("b", "post-upgrade"))
    ),
]


@pytest.mark.parametrize(("finding", "objects", "wrong", "right"), CASES)
def test_only_the_near_miss_passes(run, finding, objects, wrong, right):
    ran = run("evaluate --strict -v", *objects(wrong))
    assert finding in ran.out
    assert ran.status == 1, ran.out
    ran = run("evaluate --strict", *objects(right))
    assert ran.status == 0, ran.out


@pytest.mark.parametrize("lingering", [cron_job("Allow"), draining(3600)])
def test_the_printed_quota_has_room_for_lingering_pods(run, lingering):
    printed = yaml.safe_load(run("quota -o yaml", lingering).out)
    assert run("evaluate --strict", printed, lingering).status == 0


@pytest.mark.parametrize("kind", ["Deployment", "Pod"])
@pytest.mark.parametrize(
    "limit",
    [
        quota({"requests.storage": "1Gi"}),
        quota({"persistentvolumeclaims": 1}),
        named("LimitRange", "a", {"limits": [{"type": "PersistentVolumeClaim", "max": {"storage": "1Gi"}}]}),
    ],
)
def test_pods_wait_for_a_rejected_claim(run, limit, kind):
    for name in ("small", "large"):
        spec = template(volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": name}}])
        user = named("Pod", "web", spec["template"]["spec"]) if kind == "Pod" else deployment({}, **spec)
        for command in ("evaluate -v", "audit -o jsonl"):
            ran = run(command, limit, user, claim("small", "1Gi"), claim("large", "2Gi"))
            assert ("references/rejected-claim" in ran.out) == (name == "large"), ran.out


def test_a_claim_outlives_a_rejected_update(run):
    user = deployment({}, **template(volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "a"}}]))
    ran = run("evaluate -v", quota({"requests.storage": "1Gi"}), user, claim("a", "1Gi"), claim("a", "2Gi"))
    assert "references/rejected-claim" not in ran.out
    assert ran.status == 1, ran.out


def test_no_volume_of_one_byte_is_advised(run):
    ran = run("evaluate", claim("a", 0))
    assert "Fix" not in ran.out
    assert ran.status == 1, ran.out
    minimum = named("LimitRange", "a", {"limits": [{"type": "PersistentVolumeClaim", "min": {"storage": "1Gi"}}]})
    assert "Fix: requests.storage: 1Gi" in run("evaluate", minimum, claim("a", "0Gi")).out


def test_an_audit_says_that_files_do_not_get_its_namespace(run):
    ran = run("audit --strict -n dev", WEB)
    assert "--namespace" in ran.out
    assert ran.status == 1, ran.out
    assert run("audit --strict", WEB).status == 0


def test_apply_rejects_invalid_settings(run):
    objects = [
        workload(kind, path, value, f"{prefix}-{number}")
        for number, (kind, path, wrong, right) in enumerate(SETTINGS)
        for prefix, value in (("wrong", wrong), ("right", right))
    ]
    results = json.loads(run("evaluate -o sarif", *objects).out)["runs"][0]["results"]
    assert {(result["level"], result["message"]["text"].partition(":")[0]) for result in results} == {
        ("error", f"{kind} default/wrong-{number}") for number, (kind, *_) in enumerate(SETTINGS)
    }


@pytest.mark.parametrize("kind", ["Job", "CronJob"])
@pytest.mark.parametrize(("field", "is_stored"), [("requests", False), ("limits", True)])
def test_apply_compares_pod_level_requests_with_the_written_ones(run, kind, field, is_stored):
    spec = template({field: {"cpu": 2}}, resources=ONE_CPU)
    ran = run("evaluate", named(kind, "a", spec if kind == "Job" else {"jobTemplate": {"spec": spec}}, "batch/v1"))
    assert ("will accept" in ran.out) == is_stored, ran.out
    assert ("itself rejects" in ran.out) == (not is_stored), ran.out
    assert ran.status == 1


def test_each_release_of_a_helm_dry_run_has_its_namespace(podlaw, tmp_path):
    header = "NAME: a\nNAMESPACE: {}\nSTATUS: pending-install\nHOOKS:\nMANIFEST:\n---\n# Source: a/templates/a.yaml\n"
    text = "".join(header.format(name) + yaml.safe_dump(deployment({}, name)) + "\n---\n" for name in ("a", "b"))
    (file := tmp_path / "all.yaml").write_text(text + yaml.safe_dump(WEB), "utf-16", newline="\r\n")
    for options, titles in (((), ("a/a", "b/b", "default/web")), (("-n", "c"), ("c/a", "c/b", "c/web"))):
        out = podlaw("evaluate", "-v", "-f", file, *options).out
        assert all(f"Deployment {title} " in out for title in titles), out


def test_a_warning_about_copies_of_an_object_is_shown_once(run):
    lone = named("LimitRange", "", {"limits": [{"type": "Container", "max": {"cpu": 1}}]})
    copies = [lone | {"metadata": {"name": "bounds", "namespace": name}} for name in "abc"]
    out = run("evaluate", *copies).out
    assert out.count("also the default") == 1
    assert "and 2 more" in out
    assert run("evaluate -v", *copies).out.count("also the default") == 3


def test_the_printed_quota_has_room_for_the_history_of_a_release(run):
    managed = WEB | {"metadata": {"name": "a", "labels": {"app.kubernetes.io/managed-by": "Helm"}}}
    ran = run("quota -o yaml", quota({"secrets": 3}), managed, named("Secret", "a", {}))
    assert yaml.safe_load(ran.out)["spec"]["hard"] == {"secrets": "11"}
    assert ran.err == ""

"""Namespaces that must not get a tick, each with a near miss that does.

Expected values follow Kubernetes' validation and controllers, Helm's `execHook`, and KEDA's specification.
"""

from typing import NamedTuple

import pytest

from tests.workloads.namespaces import (
    ONE_CPU,
    WEB,
    cron_job,
    defaults,
    deployment,
    draining,
    knative,
    named,
    quota,
    template,
)

KEDA = "keda.sh/v1alpha1"


def autoscaler(version="v2", **spec):
    spec = {"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "maxReplicas": 3} | spec
    return named("HorizontalPodAutoscaler", "web", spec, f"autoscaling/{version}")


def scaling(target, own_name="web"):
    kind, name = target.split("/")
    scaler = autoscaler(scaleTargetRef={"kind": kind, "name": name}) | {"metadata": {"name": own_name}}
    return [WEB, scaler, named("Widget", "web", {}, "example.com/v1")]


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


def vertical_autoscaler(mode):
    spec = {"targetRef": {"kind": "Deployment", "name": "web"}, "updatePolicy": {"updateMode": mode}}
    return named("VerticalPodAutoscaler", "web", spec, "autoscaling.k8s.io/v1")


def quota_on(key, *objects):
    return [quota({key: 5}), WEB, *objects]


def stored_quota(cpu):
    """Return a quota whose status still has the limit from before its last change."""
    return quota({"cpu": cpu}) | {"status": {"hard": {"cpu": 2 - cpu}, "used": {"cpu": 0}}}


def surging(surge):
    return deployment(ONE_CPU, strategy={"rollingUpdate": {"maxSurge": surge}})


def after_hook(policy, other):
    return [quota({"count/jobs.batch": 1}), job("a", "pre-install", policy), other]


class Pair(NamedTuple):
    """A namespace that fails a strict run, the text that says why, and a near miss that passes."""

    finding: str
    failing: list
    passing: list


def uncounted(key, *objects):
    return Pair("uncounted/not-checked", quota_on(key, *objects), quota_on("configmaps", *objects))


SERVICE = named("Service", "a", {})
SCALED_JOB = named("ScaledJob", "a", {"jobTargetRef": template()}, KEDA)
PAIRS = {
    "overlapping runs of a CronJob": Pair(
        "lingering-pods/overlapping-runs",
        failing=[quota({"cpu": 1}), cron_job("Allow")],
        passing=[quota({"cpu": 1}), cron_job("Forbid")],
    ),
    "long grace period": Pair(
        "lingering-pods/terminating",
        failing=[quota({"cpu": 3}), draining(3600)],
        passing=[quota({"cpu": 3}), draining(60)],
    ),
    "VerticalPodAutoscaler that resizes": Pair(
        "uncounted/not-checked",
        failing=[quota({"cpu": 2}), WEB, vertical_autoscaler(None)],
        passing=[quota({"cpu": 2}), WEB, vertical_autoscaler("Off")],
    ),
    "quota on Endpoints": uncounted("count/endpoints", SERVICE),
    "quota on EndpointSlices": uncounted("count/endpointslices.discovery.k8s.io", SERVICE),
    "quota on ResourceClaims": uncounted(
        "count/resourceclaims.resource.k8s.io", deployment({}, **template(resourceClaims=[{"name": "a"}]))
    ),
    "quota on devices": uncounted(
        "gpu.deviceclass.resource.k8s.io/devices", named("ResourceClaim", "a", {}, "resource.k8s.io/v1")
    ),
    "quota on a custom kind": uncounted("count/redis.traefik.io", named("Redis", "a", {}, "traefik.io/v1")),
    "quota on the autoscaler of KEDA": uncounted("count/horizontalpodautoscalers.autoscaling", scaled_object()),
    "quota on the Secrets of Helm": uncounted(
        "secrets", WEB | {"metadata": {"name": "a", "labels": {"app.kubernetes.io/managed-by": "Helm"}}}
    ),
    "quota that is written twice": Pair(
        "quota-room/replicas",
        failing=[quota({"cpu": 2}), quota({"cpu": 2}), deployment(ONE_CPU, replicas=3)],
        passing=[quota({"cpu": 2}), quota({"cpu": 2}), deployment(ONE_CPU, replicas=1)],
    ),
    "different LimitRanges of one name": Pair(
        "replaces the one",
        failing=[defaults({"cpu": 2}), defaults({"cpu": 1}), WEB],
        passing=[defaults({"cpu": 1}), defaults({"cpu": 1}), WEB],
    ),
    "quota with an outdated status": Pair("✗", failing=[stored_quota(0), WEB], passing=[stored_quota(2), WEB]),
    "variable replicas": Pair(
        "not checked",
        failing=[quota({"cpu": 2}), deployment(ONE_CPU, replicas="$REPLICAS")],
        passing=[quota({"cpu": 2}), deployment(ONE_CPU, replicas=1)],
    ),
    "autoscaler on a request of 0": Pair(
        "missing-request",
        failing=[deployment({"requests": {"cpu": 0}}), autoscaler()],
        passing=[deployment({"requests": {"cpu": 1}}), autoscaler()],
    ),
    "KEDA trigger without its request": Pair(
        "missing-request",
        failing=[WEB, scaled_object(type="memory", metricType="Utilization")],
        passing=[WEB, scaled_object(type="cpu", metricType="Utilization")],
    ),
    "misspelt target": Pair(
        "references/missing-target", failing=scaling("Deployment/wbe"), passing=scaling("Deployment/web")
    ),
    "target of another kind": Pair(
        "references/missing-target", failing=scaling("StatefulSet/web"), passing=scaling("Widget/web")
    ),
    "autoscaler named after the workload": Pair(
        "references/missing-target",
        failing=scaling("Deployment/wbe", "web-hpa"),
        passing=scaling("Deployment/wbe", "web-admin"),
    ),
    "kind of the target in lower case": Pair(
        "references/missing-target", failing=scaling("deployment/web"), passing=scaling("Deployment/web")
    ),
    "removed API version": Pair("1.26", failing=[WEB, autoscaler("v2beta2")], passing=[WEB, autoscaler("v1")]),
    "minReplicas above maxReplicas": Pair(
        "apply/invalid-setting", failing=[WEB, autoscaler(minReplicas=4)], passing=[WEB, autoscaler(minReplicas=3)]
    ),
    "maxSurge beside the default maxUnavailable": Pair(
        "apply/invalid-setting", failing=[daemon_set(None)], passing=[daemon_set(0)]
    ),
    "maximum of Knative": Pair(
        "autoscalers/maximum", failing=[quota({"pods": 3}), knative("4")], passing=[quota({"pods": 3}), knative("3")]
    ),
    "autoscaler of Ray": Pair(
        "autoscalers/not-checked",
        failing=[quota({"pods": 3}), ray_cluster(is_scaled=True)],
        passing=[quota({"pods": 3}), ray_cluster(is_scaled=False)],
    ),
    "default maximum of a ScaledJob": Pair(
        "autoscalers/maximum", failing=[quota({"cpu": 99}), SCALED_JOB], passing=[quota({"cpu": 100}), SCALED_JOB]
    ),
    "variable maxSurge": Pair(
        "rolling-updates/not-checked",
        failing=[quota({"cpu": 1}), surging("${SURGE}")],
        passing=[quota({"cpu": 2}), surging("${SURGE}")],
    ),
    "Helm hook that stays beside a Job": Pair(
        "quota-room/helm-hook",
        failing=after_hook("before-hook-creation", job("b")),
        passing=after_hook("hook-succeeded", job("b")),
    ),
    "Helm hook that stays beside a later hook": Pair(
        "quota-room/helm-hook",
        failing=after_hook("before-hook-creation", job("b", "post-upgrade")),
        passing=after_hook("hook-succeeded", job("b", "post-upgrade")),
    ),
}


@pytest.mark.parametrize("name", PAIRS)
def test_only_the_near_miss_passes(run, name):
    pair = PAIRS[name]

    ran = run("evaluate --strict -v", *pair.failing)
    assert pair.finding in ran.out
    assert ran.status == 1

    assert run("evaluate --strict", *pair.passing).status == 0

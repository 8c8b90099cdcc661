"""`EvaluateManifests` admits no workload that a LimitRange or quota of the request could reject."""

import json

import pytest

from tests.http_api.asking import call


def manifest(kind, name, namespace, spec):
    metadata = {"name": name, "namespace": namespace} if namespace else {"name": name}
    return {"apiVersion": "apps/v1" if kind == "Deployment" else "v1", "kind": kind, "metadata": metadata, "spec": spec}


def deployment(namespace=""):
    """Return two replicas with a limit of 2 CPUs each."""
    labels = {"app": "web"}
    container = {"name": "app", "image": "nginx", "resources": {"limits": {"cpu": "2"}}}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [container]}}
    spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": template}
    return manifest("Deployment", "web", namespace, spec)


def limit_range(namespace="", name="bounds", **maximum):
    return manifest("LimitRange", name, namespace, {"limits": [{"type": "Container", "max": maximum}]})


def quota(namespace="", **limits):
    hard = {f"limits.{resource}": amount for resource, amount in limits.items()}
    return manifest("ResourceQuota", "budget", namespace, {"hard": hard})


def evaluated(server, objects, **request):
    files = [{"name": f"{number}.json", "text": json.dumps(item)} for number, item in enumerate(objects)]
    response = call(server.url, "EvaluateManifests", {"files": files, **request})
    assert response.status == 200, response.body
    return response.json


DOUBTS = {
    "the workload names no namespace": (
        [deployment(), limit_range("shop", cpu="1")],
        "LimitRange bounds in 1.json may apply to it, and would reject it",
        "The workload names no namespace: set `namespace` to shop, or the right one",
    ),
    "the LimitRange names no namespace": (
        [deployment("shop"), limit_range(cpu="1")],
        "LimitRange bounds in 1.json may apply to it, and would reject it",
        "The LimitRange names no namespace: set `namespace` to shop, or the right one",
    ),
    "only one of two LimitRanges names the namespace": (
        [deployment("shop"), limit_range("shop", "wide", cpu="4"), limit_range(cpu="1")],
        "LimitRange bounds in 2.json may apply to it, and would reject it",
        "The LimitRange names no namespace: set `namespace` to shop, or the right one",
    ),
    "the LimitRange of default has the same name": (
        [deployment(), limit_range("default", cpu="4"), limit_range("shop", cpu="1")],
        "LimitRange bounds in 2.json may apply to it, and would reject it",
        "The workload names no namespace: set `namespace` to shop, or the right one",
    ),
    "a quota has room for one replica": (
        [deployment(), quota("shop", cpu="3")],
        "ResourceQuota budget in 1.json may apply to it, and would reject it",
        "The workload names no namespace: set `namespace` to shop, or the right one",
    ),
    "only default has the defaults that an equal quota needs": (
        [
            deployment(),
            limit_range("default", memory="1Gi"),
            quota("default", memory="4Gi"),
            quota("shop", memory="4Gi"),
        ],
        "ResourceQuota budget in 3.json rejects it unless LimitRange bounds in 1.json is deployed with it",
        "The workload names no namespace: set `namespace` to shop, or the right one",
    ),
    "a namespace is a variable": (
        [deployment("shop"), limit_range("${TEAM}", cpu="1")],
        "LimitRange bounds in 1.json may apply to it, and would reject it",
        "Replace the variable in the namespace ${TEAM}, and send the result",
    ),
}


@pytest.mark.parametrize(("objects", "cause", "next_step"), DOUBTS.values(), ids=DOUBTS)
def test_a_workload_that_could_be_rejected_is_not_checked(server, objects, cause, next_step):
    found = evaluated(server, objects)
    workload = found["objects"][0]
    assert found["outcome"] == workload["outcome"] == "ADMISSION_NOT_CHECKED"
    assert not workload["verdict"].get("allowed")
    assert workload["reason"].startswith(cause)
    assert workload["reason"].endswith(next_step)


@pytest.mark.parametrize(
    "objects",
    [[deployment(), limit_range("shop", cpu="1")], [deployment("shop"), limit_range(cpu="1")]],
    ids=["workload", "LimitRange"],
)
def test_the_suggested_namespace_settles_the_doubt(server, objects):
    assert evaluated(server, objects)["suggestedNamespaces"] == ["shop"]
    assert evaluated(server, objects, namespace="shop")["outcome"] == "ADMISSION_REJECTED"


def test_another_version_does_not_admit_it_either(server):
    workload = evaluated(server, [deployment(), limit_range("shop", cpu="1")], compareWith="1.35")["objects"][0]
    assert not workload["comparison"].get("allowed")
    assert workload["comparison"]["errors"] == [workload["reason"]]


def test_the_doubt_hides_no_rejection_by_another_version(server):
    doubted = deployment()
    # Kubernetes 1.36 no longer allows this in an init container that is not a sidecar.
    resize_policy = [{"resourceName": "memory", "restartPolicy": "RestartContainer"}]
    doubted["spec"]["template"]["spec"]["initContainers"] = [{"name": "a", "image": "a", "resizePolicy": resize_policy}]
    objects = [doubted, limit_range("shop", cpu="1")]
    workload = evaluated(server, objects, kubernetes="1.35", compareWith="1.36")["objects"][0]
    assert workload["outcome"] == "ADMISSION_NOT_CHECKED"
    assert not workload["comparison"].get("allowed")
    assert "outcome" in [difference["kind"] for difference in workload["comparison"]["differences"]]


def test_the_names_of_files_keep_no_limit_range_away(server):
    files = [
        {"name": "dev/web.json", "text": json.dumps(deployment())},
        {"name": "prod/bounds.json", "text": json.dumps(limit_range("shop", cpu="1"))},
    ]
    assert call(server.url, "EvaluateManifests", {"files": files}).json["outcome"] == "ADMISSION_NOT_CHECKED"


def test_a_quota_cannot_rely_on_the_defaults_of_another_environment(server):
    objects = {
        "web.json": deployment("shop"),
        "dev/bounds.json": limit_range("shop", memory="1Gi"),
        "prod/budget.json": quota("shop", memory="4Gi"),
    }
    files = [{"name": name, "text": json.dumps(item)} for name, item in objects.items()]
    workload = call(server.url, "EvaluateManifests", {"files": files}).json["objects"][0]
    assert workload["outcome"] == "ADMISSION_NOT_CHECKED"
    assert workload["reason"].endswith("Correct that, or send only the constraints that it is deployed with")


def test_an_equal_quota_with_more_usage_is_tried_too(server):
    full = quota("shop", cpu="4") | {"status": {"hard": {"limits.cpu": "4"}, "used": {"limits.cpu": "4"}}}
    assert evaluated(server, [deployment(), quota("blog", cpu="4"), full])["outcome"] == "ADMISSION_NOT_CHECKED"


@pytest.mark.parametrize("namespace", ["", "default"])
@pytest.mark.parametrize(("maximum", "status"), [("1", 1), ("2", 0)])
def test_the_command_tries_a_namesake_of_another_namespace_too(podlaw, tmp_path, namespace, maximum, status):
    objects = [deployment(), limit_range(namespace, cpu="4"), limit_range("shop", cpu=maximum)]
    files = [tmp_path / f"{number}.json" for number in range(len(objects))]
    for file, item in zip(files, objects, strict=True):
        file.write_text(json.dumps(item))
    assert podlaw("evaluate", "-f", *files).status == status


NEAR_MISSES = {
    "the request names the namespace of the workload": ([deployment(), limit_range("shop", cpu="1")], "default"),
    "the request names the namespace of the LimitRange": ([deployment("shop"), limit_range(cpu="1")], "default"),
    "the LimitRange admits the workload": ([deployment(), limit_range("shop", cpu="2")], ""),
    "the quota has room for both replicas": ([deployment(), quota("shop", cpu="4")], ""),
    "they name different namespaces": ([deployment("blog"), limit_range("shop", cpu="1")], ""),
}


@pytest.mark.parametrize(("objects", "namespace"), NEAR_MISSES.values(), ids=NEAR_MISSES)
def test_a_workload_that_nothing_could_reject_is_admitted(server, objects, namespace):
    assert evaluated(server, objects, namespace=namespace)["outcome"] == "ADMISSION_ADMITTED"

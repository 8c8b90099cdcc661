"""Kubernetes copies a limit to a missing request, so advice that sets a limit names the request too."""

import json
import shlex

import pytest

from tests.cluster.why.objects import container, limit_range, node, pod, workload
from tests.diagnosis.crashes import edited, symptoms, without
from tests.diagnosis.stored_pods import OOM, READY, event, evicted, stored
from tests.kubelet.replay import objects

DISK = "ephemeral-storage"
THUMBS = objects("hidden-request")
"""A LimitRange gave its Pods a request of 4Mi and a limit of 20Mi, and their volume has a sizeLimit of 400Mi."""
RESOURCES = ("spec", "template", "spec", "containers", 0, "resources")
LAYER = 'Container app exceeded its local ephemeral storage limit "20Mi". '
VOLUME = 'Usage of EmptyDir volume "data" exceeds the limit "400Mi". '
KILLED = READY | {"containerStatuses": [{"name": "app", "restartCount": 3, "lastState": OOM}]}


def advice_in(ran):
    return next(symptom["advice"] for symptom in symptoms(ran) if "advice" in symptom)


def patched_resources(ran):
    (command,) = advice_in(ran)["commands"]
    (app,) = json.loads(shlex.split(command)[-1])["spec"]["template"]["spec"]["containers"]
    return app["resources"]


def with_bound(name, amount):
    return edited(THUMBS, "LimitRange", ("spec", "limits", 0, name), {DISK: amount})


def with_only_an_event():
    first_pod = next(item for item in THUMBS if item["kind"] == "Pod")
    return [*without(THUMBS, "Pod"), stored(event(first_pod, "Evicted", LAYER, year=2028), namespace="build")]


@pytest.mark.parametrize(
    ("found", "request_after", "limit_after"),
    [
        pytest.param(THUMBS, "4Mi", "420Mi", id="as captured"),
        pytest.param(edited(THUMBS, "Pod", ("status", "message"), LAYER), "4Mi", "70Mi", id="layer"),
        pytest.param(edited(THUMBS, "Pod", ("status", "message"), VOLUME), "4Mi", "420Mi", id="volume"),
        pytest.param(with_bound("maxLimitRequestRatio", "5"), "84Mi", "420Mi", id="ratio"),
        pytest.param(with_only_an_event(), "4Mi", "70Mi", id="gone"),
    ],
)
def test_a_higher_storage_limit(replay, found, request_after, limit_after):
    ran = replay(found, "deploy/thumbs", "-n", "build", "-o", "json")
    assert patched_resources(ran) == {"limits": {DISK: limit_after}, "requests": {DISK: request_after}}


def test_a_request_in_the_template_is_left_alone(replay):
    found = edited(THUMBS, "Deployment", (*RESOURCES, "requests", DISK), "4Mi")
    ran = replay(found, "deploy/thumbs", "-n", "build", "-o", "json")
    assert patched_resources(ran) == {"limits": {DISK: "420Mi"}}


def test_the_reason_for_the_request(replay):
    out = replay(THUMBS, "deploy/thumbs", "-n", "build").out
    assert "Write out the request too, or Kubernetes copies the limit to it." in out
    assert "container app: requests.ephemeral-storage: 4Mi" in out


@pytest.mark.parametrize(("before", "after"), [("36Mi", "36Mi"), pytest.param("48Mi", "96Mi", id="equal to the limit")])
def test_a_higher_memory_limit(replay, before, after):
    defaults = stored(limit_range(default={"memory": "48Mi"}, defaultRequest={"memory": before}))
    web = stored(workload("StatefulSet"), {"replicas": 1})
    app = container(requests={"memory": before}, limits={"memory": "48Mi"})
    killed = stored(pod(app, name="web-0", nodeName="a"), KILLED, web)
    ran = replay([defaults, web, killed, node("a", "4")], "sts/web", "-o", "json")
    assert patched_resources(ran) == {"limits": {"memory": "96Mi"}, "requests": {"memory": after}}


@pytest.mark.parametrize(("defaulted", "expected"), [("request", ["70Mi", "4Mi"]), ("limit", ["70Mi"])])
def test_the_manifest_of_a_lone_pod_lacks_its_defaults(replay, defaulted, expected):
    web = stored(pod(container(requests={DISK: "4Mi"}, limits={DISK: "20Mi"}), nodeName="a"), evicted(LAYER))
    annotation = f"LimitRanger plugin set: {DISK} {defaulted} for container app"
    web["metadata"]["annotations"] = {"kubernetes.io/limit-ranger": annotation}
    advice = advice_in(replay([web, node("a", "4")], "pod/web", "-o", "json"))
    assert [change["after"] for change in advice["changes"]] == expected


def test_a_pod_level_request_does_not_fall_to_that_of_the_container(replay):
    """Up to 1.36, it is the sum of the written requests of the containers, or else the pod-level limit."""
    shared = {"memory": "1Gi"}
    defaults = stored(limit_range(default={"memory": "48Mi"}, defaultRequest={"memory": "36Mi"}))
    web = stored(workload("StatefulSet", pod(resources={"limits": shared})), {"replicas": 1})
    app = container(requests={"memory": "36Mi"}, limits={"memory": "48Mi"})
    killed = stored(pod(app, name="web-0", nodeName="a", resources={"limits": shared, "requests": shared}), KILLED, web)
    advice = advice_in(replay([defaults, web, killed, node("a", "4")], "sts/web", "-o", "json"))
    assert [change["after"] for change in advice["changes"]] == ["96Mi", "36Mi", "1Gi"]

"""``podlaw why`` reports the Pods that the controller of a custom resource could not create."""

import json

import pytest

from tests.builders import limit_range, manifest, pod
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.diagnosis.stored_pods import READY, event, stored
from tests.repositories.manifests import words

REJECTION = 'pods "second" is forbidden: exceeded quota: room, requested: pods=1, used: pods=1, limited: pods=1'
STUCK = {"conditions": [{"type": "Ready", "status": "False", "message": REJECTION}]}
KINDS = {"example.com": ("Pipeline", "Schedule"), "ray.io": ("RayCluster",)}
EVERY_FORM = pytest.mark.parametrize("names", ["", "-A", "pipeline/nightly", "pipelines"])


def owned(value, owner, status, year=2020):
    result = stored(value, status, owner, year=year)
    result["metadata"]["ownerReferences"][0]["apiVersion"] = owner["apiVersion"]
    return result


def pipeline(status=None, name="nightly"):
    return stored(manifest("Pipeline", name, "example.com/v1"), status)


def step(name, year=2020):
    return owned(pod(name=name), pipeline(), READY, year)


def warning(about, message=REJECTION):
    """An event of 2021."""
    result = event(about, "StepFailed", message)
    result["involvedObject"]["apiVersion"] = about["apiVersion"]
    return result


def ready_since(year):
    return {"conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": f"{year}-01-01T00:00:00Z"}]}


FIRST, EVENT = step("first"), warning(pipeline())


@pytest.fixture
def why(podlaw, tmp_path, monkeypatch):
    for kind in ("Event", "Pipeline", "Schedule", "RayCluster"):
        monkeypatch.setitem(PLURALS, kind, f"{kind.lower()}s")

    def run(objects, arguments="", forbidden=()):
        with fake_cluster(tmp_path, *objects) as cluster:
            cluster.forbidden = forbidden
            groups = [{"name": group, "preferredVersion": {"groupVersion": f"{group}/v1"}} for group in KINDS]
            cluster.documents["/apis"] = {"groups": groups}
            for group, kinds in KINDS.items():
                resources = [{"name": PLURALS[kind], "kind": kind, "namespaced": True} for kind in kinds]
                cluster.documents[f"/apis/{group}/v1"] = {"resources": resources}
            monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
            return podlaw("why", *arguments.split())

    return run


@pytest.mark.parametrize(
    ("minimums", "cause"),
    [
        ({"floor": "100m", "low": "10m"}, "the min.cpu of 100m per Container in LimitRange floor."),
        ({"floor": "100m", "twin": "100m"}, "the quota, LimitRange or policy that rejects it."),
        ({"floor": "10m"}, "the quota, LimitRange or policy that rejects it."),
    ],
)
def test_the_limit_range_with_the_quoted_bound(why, minimums, cause):
    message = 'pods "solver" is forbidden: minimum cpu usage per Container is 100m, but request is 10m'
    ranges = [stored(limit_range(name, min={"cpu": cpu})) for name, cpu in minimums.items()]
    elsewhere = stored(limit_range(min={"cpu": "100m"}), namespace="other")
    ran = why([pipeline({"message": message}), warning(pipeline(), message), elsewhere, *ranges], "-A")
    assert f"in this Pipeline, or {cause}" in words(ran)


@EVERY_FORM
@pytest.mark.parametrize("pods", [[FIRST], []], ids=["one Pod", "no Pod"])
def test_the_rejection_is_quoted_once(why, names, pods):
    ran = why([pipeline(STUCK), EVENT, *pods], names)
    assert ran.out.startswith("✗ Pipeline default/nightly")
    assert words(ran).count(REJECTION) == 1
    assert (ran.status, ran.err) == (1, "")


def test_programs_get_a_symptom(why):
    data = json.loads(why([pipeline(STUCK), EVENT, FIRST], "-o json").out)
    (symptom,) = data["others"][0]["symptoms"]
    assert (data["outcome"], symptom["topic"], symptom["message"]) == ("failing", "creation", REJECTION)


def test_the_status_of_a_named_resource_is_enough(why):
    ran = why([pipeline({"phase": "Failed", "message": REJECTION}), FIRST], "pipeline/nightly")
    assert REJECTION in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize(
    ("objects", "forbidden"),
    [
        pytest.param([pipeline()], (), id="no status"),
        pytest.param([pipeline(ready_since(2020))], (), id="ready before the rejection"),
        pytest.param([pipeline(STUCK)], ("/pipelines",), id="unreadable"),
        pytest.param([pipeline(STUCK), step("cleanup", 2022)], (), id="another Pod since"),
    ],
)
def test_a_rejection_that_may_be_over_is_a_warning(why, objects, forbidden):
    ran = why([*objects, EVENT, FIRST], "", forbidden)
    assert ran.out.startswith("! Pipeline default/nightly")
    assert ran.status == 0
    assert why([*objects, EVENT, FIRST], "--strict", forbidden).status == 1


def test_an_undated_error_of_a_ready_resource_is_a_warning(why):
    ran = why([pipeline(ready_since(2022) | {"lastError": REJECTION}), FIRST], "pipeline/nightly")
    assert REJECTION in words(ran)
    assert ran.status == 0


@pytest.mark.parametrize("events", [[], [EVENT]])
def test_a_ready_resource_fails_while_a_condition_has_the_error(why, events):
    status = ready_since(2022)
    status["conditions"].append({"type": "ReplicaFailure", "status": "True", "message": REJECTION})
    assert why([pipeline(status), FIRST, *events], "pipeline/nightly").status == 1


@EVERY_FORM
def test_a_warning_does_not_turn_the_lack_of_workloads_into_a_success(why, names):
    ran = why([pipeline(), EVENT], names)
    assert REJECTION in words(ran)
    assert ran.status == 2


@pytest.mark.parametrize(
    "objects",
    [
        pytest.param([pipeline(), EVENT, step("third", 2022)], id="a Pod since"),
        pytest.param([pipeline(STUCK), EVENT, step("second", 2021)], id="the rejected Pod exists"),
        pytest.param([pipeline(ready_since(2022)), EVENT], id="ready since"),
        pytest.param([pipeline(ready_since(2022) | {"lastError": REJECTION}), EVENT], id="ready since the last error"),
        pytest.param([pipeline({"phase": "Succeeded", "attempts": [REJECTION]}), EVENT], id="succeeded"),
        pytest.param([pipeline(), warning(pipeline(name="deleted"))], id="deleted"),
        pytest.param([pipeline(), warning(pipeline(), "cannot reach the registry")], id="another warning"),
    ],
)
@pytest.mark.parametrize("names", ["", "pipeline/nightly"])
def test_a_rejection_that_is_over_changes_nothing(why, objects, names):
    ran = why([*objects, FIRST], f"{names} --strict")
    assert "Pipeline" not in ran.out
    assert ran.status == 0


@pytest.mark.parametrize("names", ["pipeline/nightly", "pod/first"])
def test_the_rejection_of_another_resource_is_left_out(why, names):
    weekly = pipeline(STUCK, "weekly")
    assert why([pipeline(), FIRST, weekly, warning(weekly)], f"{names} --strict").status == 0


def test_a_resource_includes_the_custom_resources_that_it_owns(why):
    schedule = stored(manifest("Schedule", "daily", "example.com/v1"))
    ran = why([schedule, owned(pipeline(), schedule, STUCK), EVENT], "schedule/daily")
    assert REJECTION in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize("reason", ["FailedCreate", "FailedToCreateWorkerPod"])
def test_a_custom_workload_is_reported_once(why, reason):
    spec = {"headGroupSpec": {"template": {"spec": pod()["spec"]}}}
    ray = stored(manifest("RayCluster", "train", "ray.io/v1", spec=spec), {"reason": REJECTION})
    ran = why([ray, owned(pod(), ray, READY), warning(ray) | {"reason": reason}], "raycluster/train")
    assert words(ran).count(REJECTION) == 1
    assert "✓" not in ran.out
    assert ran.status == 1

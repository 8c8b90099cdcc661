"""A report names the object that causes a shortage, and gives one amount for each key of a quota."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.builders import container, deployment, limit_range, node, pod, quota

DEFAULTED = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: memory limit for container app"}


@pytest.fixture
def file(tmp_path):
    def write(*objects, name="all.json"):
        (tmp_path / name).write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        return tmp_path / name

    return write


def words(ran):
    return " ".join(ran.out.split())


def test_workloads_share_one_table_whose_amounts_suffice(podlaw, file):
    app = container(limits={"cpu": "1", "memory": "1Gi"})
    workloads = [deployment(app, name=name, replicas=count) for name, count in (("a", 1), ("b", 2), ("c", 5))]
    text = words(podlaw("evaluate", "-v", "-f", file(quota({"cpu": "4", "memory": "4Gi"}), *workloads)))
    assert text.count("quota compute now") == 1
    assert text.count("cpu 4 12 memory 4Gi 12Gi") == 1  # 8 Pods and 4 extra
    assert podlaw("evaluate", "--strict", "-f", file(quota({"cpu": "12", "memory": "12Gi"}), *workloads)).status == 0


@pytest.mark.parametrize("build", [deployment, pod])
def test_a_ban_is_explained_and_not_lifted(podlaw, file, build):
    ban = changed(quota({"pods": "0"}), ("spec", "scopes"), ["BestEffort"])
    text = words(podlaw("evaluate", "-f", file(ban, build())))
    assert "scope BestEffort" in text
    assert "Set a cpu or memory request" in text
    assert "aise" not in text
    assert "left" not in text  # deleting Pods would not help
    assert podlaw("evaluate", "--strict", "-f", file(ban, build(container(requests={"cpu": "10m"})))).status == 0


@pytest.mark.parametrize(
    ("hard", "annotations", "is_short"), [("4Gi", DEFAULTED, True), ("5Gi", DEFAULTED, False), ("4Gi", {}, False)]
)
def test_a_preview_counts_running_pods_with_their_new_defaults(podlaw, file, hard, annotations, is_short):
    app = container(requests={"memory": "100Mi"}, limits={"memory": "500Mi"})
    pods = [pod(app, name=name) for name in "abcde"]
    for running in pods:
        running["metadata"] |= {"uid": running["metadata"]["name"], "annotations": annotations}
    full = quota({"limits.memory": hard}, {"limits.memory": "2500Mi"})
    cluster = file(limit_range(default={"memory": "500Mi"}), full, *pods)
    new = file(limit_range(default={"memory": "1Gi"}), name="new.json")
    ran = podlaw("audit", "--strict", "-f", cluster, "--limit-ranges", new)
    assert ("Raise limits.memory of quota compute to 5Gi" in words(ran)) == is_short, ran.out
    assert ran.status == int(is_short)


@pytest.mark.parametrize(
    ("annotations", "status"),
    [pytest.param(DEFAULTED, 1, id="the other gets the new default"), pytest.param({}, 0, id="both keep their limit")],
)
def test_a_preview_tells_replicas_with_equal_amounts_apart(podlaw, file, annotations, status):
    app = container(requests={"memory": "100Mi"}, limits={"memory": "500Mi"})
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "db", "controller": True}
    first, second = pod(app, name="db-0"), pod(app, name="db-1")
    first["metadata"] |= {"uid": "0", "generateName": "db-", "ownerReferences": [owner]}
    second["metadata"] |= {"uid": "1", "generateName": "db-", "ownerReferences": [owner], "annotations": annotations}
    full = quota({"limits.memory": "1200Mi"}, {"limits.memory": "1000Mi"})
    cluster = file(limit_range(default={"memory": "500Mi"}), full, first, second)
    new = file(limit_range(default={"memory": "1Gi"}), name="new.json")
    ran = podlaw("audit", "--strict", "-f", cluster, "--limit-ranges", new)
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("app", "setup", "named"), [("50m", "90", "setup"), ("90", "50m", "app")])
def test_the_container_that_makes_a_pod_too_large_is_named(podlaw, file, app, setup, named):
    large = pod(container(requests={"cpu": app}), initContainers=[container("setup", requests={"cpu": setup})])
    assert f"(container {named} requests 90)" in words(podlaw("evaluate", "-f", file(node(), large)))


def test_the_table_for_two_quotas_fits_the_screen(podlaw, file):
    app = container(limits={"cpu": "1", "ephemeral-storage": "10Gi"})
    quotas = quota({"limits.cpu": "2"}), quota({"requests.ephemeral-storage": "20480Mi"}, name="scratch-storage")
    lines = podlaw("evaluate", "-f", file(*quotas, deployment(app, replicas=3))).out.splitlines()
    (header,) = (line for line in lines if line.split()[:3] == ["quota", "key", "now"])
    assert len(header) <= 80


@pytest.mark.parametrize(
    ("strategy", "advice"),
    [("RollingUpdate", "run 1 replica so that an update has room"), ("Recreate", "run 2 replicas")],
)
def test_fewer_replicas_than_fit_have_their_reason(podlaw, file, strategy, advice):
    web = changed(deployment(replicas=3), ("spec", "strategy"), {"type": strategy})
    ran = podlaw("evaluate", "-o", "json", "-f", file(quota({"pods": "2"}), web))
    (finding,) = json.loads(ran.out)["pods"][0]["verdict"]["findings"]
    assert finding["summary"].endswith(advice)


def test_an_unknown_field_of_a_limit_range_is_named_as_such(podlaw, file):
    text = words(podlaw("evaluate", "-f", file(limit_range() | {"limits": []}, pod())))
    assert "LimitRange bounds may not apply as intended: the field `limits` is not known here" in text

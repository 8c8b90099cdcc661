"""Findings about a namespace name their real cause: defaults, VerticalPodAutoscalers, the keys of a quota."""

import pytest
import yaml

from tests.builders import container, deployment, limit_range, manifest, pod, quota
from tests.repositories.manifests import words


@pytest.fixture
def run(podlaw, tmp_path):
    def run(*objects, command="evaluate"):
        (tmp_path / "all.yaml").write_text(yaml.dump_all(objects))
        return podlaw(command, "--strict", "-f", tmp_path / "all.yaml")

    return run


def web(*containers, **fields):
    value = deployment(*containers, replicas=2)
    value["spec"]["strategy"] = {"type": "Recreate"}
    return value | fields


def sizing(**policy):
    spec = {"targetRef": {"kind": "Deployment", "name": "web"}}
    spec["resourcePolicy"] = {
        "containerPolicies": [{"containerName": "*", "controlledResources": ["memory"], **policy}]
    }
    return manifest("VerticalPodAutoscaler", "sizing", "autoscaling.k8s.io/v1", spec=spec)


APP = container(requests={"memory": "256Mi"}, limits={"memory": "512Mi"})
STORED = {"metadata": {"name": "web", "namespace": "shop", "uid": "a"}, "status": {"replicas": 2}}
GI = {"memory": "1Gi"}
BOUNDS = {
    "limits grow": (lambda hard: [web(APP), quota({"limits.memory": hard}), sizing(maxAllowed=GI)], "4095Mi", "4Gi"),
    "containers add up": (
        lambda hard: [web(APP, APP | {"name": "b"}), quota({"memory": hard}), sizing(maxAllowed=GI)],
        "3Gi",
        "4Gi",
    ),
    "a stored workload": (
        lambda hard: [web(APP, **STORED), quota({"memory": hard}, {"memory": "512Mi"}), sizing(maxAllowed=GI)],
        "2047Mi",
        "2Gi",
    ),
    "ratio": (
        lambda least: [
            web(APP),
            limit_range(maxLimitRequestRatio={"memory": "2"}),
            sizing(controlledValues="RequestsOnly", minAllowed={"memory": least}),
        ],
        "255Mi",
        "256Mi",
    ),
    "minimum above max": (
        lambda most: [web(APP), limit_range(max={"memory": most}, default={"memory": "512Mi"}), sizing(minAllowed=GI)],
        "1Gi",
        "2Gi",
    ),
    "the same for Pods": (
        lambda most: [
            web(APP),
            limit_range(type="Pod", max={"memory": most}),
            sizing(minAllowed=GI, maxAllowed={"memory": "9Gi"}),
        ],
        "1Gi",
        "2Gi",
    ),
    "maximum below min": (
        lambda most: [web(APP), limit_range(min={"memory": "200Mi"}), sizing(maxAllowed={"memory": most})],
        "199Mi",
        "200Mi",
    ),
}


@pytest.mark.parametrize(("objects", "failing", "passing"), BOUNDS.values(), ids=BOUNDS)
def test_a_vertical_autoscaler_is_judged_at_both_bounds(run, objects, failing, passing):
    assert "size that VerticalPodAutoscaler sizing can set" in words(run(*objects(failing)))
    assert run(*objects(passing)).status == 0


def test_a_copied_request_is_no_default(run):
    text = words(run(web(container(limits={"memory": "2Gi"})), quota({"requests.memory": "3Gi"})))
    assert "Raise requests.memory" in text
    assert "LimitRange" not in text


def test_several_short_keys_are_a_table(run):
    ran = run(web(APP), quota({"requests.memory": "300Mi", "limits.memory": "600Mi"}))
    assert "Raise the quota as in the table" in words(ran)
    assert "    limits.memory    600Mi  1Gi\n    requests.memory  300Mi  512Mi\n" in ran.out


def test_explain_has_totals_budgets_and_defaults(run):
    sidecar = container("proxy", limits={"ephemeral-storage": "1Gi"}) | {"restartPolicy": "Always"}
    volumes = [{"name": "data", "emptyDir": {}}, {"name": "cache", "emptyDir": {"medium": "Memory"}}]
    both = pod(container(limits={"ephemeral-storage": "2Gi"}), initContainers=[sidecar], volumes=volumes)
    text = words(run(both, limit_range(default={"cpu": "300m"}), command="explain"))
    assert "count them requests: cpu 600m, ephemeral-storage 3Gi" in text
    assert "Storage budget 3Gi" in text
    assert "counts: volume data (an emptyDir on disk) does not count: volume cache (in memory)" in text
    assert "A container without amounts gets requests: cpu 300m limits: cpu 300m" in text
    assert "Totals" not in run(pod(APP), command="explain").out


@pytest.mark.parametrize("own", [{}, {"memory": "256Mi"}], ids=str)
def test_the_default_of_a_sidecar_is_named_under_a_maximum_for_pods(run, own):
    workload = web(container(limits={"memory": "900Mi"}), container("proxy", limits=own))
    bounds = (
        limit_range(default={"memory": "256Mi", "cpu": "1"}),
        limit_range(name="b", type="Pod", max={"memory": "1Gi"}),
    )
    text = words(run(workload, *bounds))
    assert text.count("of its own") == text.count("Container proxy has no memory limit of its own") == int(not own)


def test_the_quota_with_the_least_room_is_named(run):
    spec = {"scaleTargetRef": {"kind": "Deployment", "name": "web"}, "maxReplicas": 9}
    scaler = manifest("HorizontalPodAutoscaler", "web", "autoscaling/v2", spec=spec)
    quotas = quota({"pods": "8"}, name="a"), quota({"pods": "7"}, name="b")
    assert "ResourceQuota b allows only 7" in words(run(web(APP), scaler, *quotas))
    surging = deployment(APP, replicas=6)
    surging["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": 3}}
    assert "ResourceQuota b allows 1 of" in words(run(surging, *quotas))

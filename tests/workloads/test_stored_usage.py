"""`--strict` fails for a quota of 0, or for larger new Pods, only if Kubernetes will reject something."""

import pytest
import yaml

from tests.builders import container, deployment, limit_range, manifest, pod, quota
from tests.repositories.manifests import words

APP = container(requests={"cpu": "1", "memory": "1Gi"})


@pytest.fixture
def run(podlaw, tmp_path):
    def run(command, *objects):
        (tmp_path / "all.yaml").write_text(yaml.dump_all(objects))
        return podlaw(command, "--strict", "-f", tmp_path / "all.yaml")

    return run


def stored(value, **status):
    return value | {"metadata": value["metadata"] | {"uid": "a"}, "status": status}


def recreated(app=APP, replicas=3, **spec):
    value = deployment(app, replicas=replicas)
    value["spec"] |= {"strategy": {"type": "Recreate"}, **spec}
    return value


def with_claims():
    value = deployment(APP, replicas=3) | {"kind": "StatefulSet"}
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    value["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": claim}]
    return value


def sizing(**most):
    spec = {"targetRef": {"kind": "Deployment", "name": "web"}}
    spec["resourcePolicy"] = {"containerPolicies": [{"containerName": "*", "maxAllowed": most}]}
    return manifest("VerticalPodAutoscaler", "sizing", "autoscaling.k8s.io/v1", spec=spec)


JOB = manifest("Job", "once", "batch/v1", spec={"template": {"spec": pod(restartPolicy="Never")["spec"]}})
RUNNING = stored(recreated(), replicas=3)
NOTHING_REJECTED = {
    "a ban on what nobody asks for": [quota({"services.loadbalancers": "0", "persistentvolumeclaims": "0"}), RUNNING],
    "a quota does not reject itself": [quota({"resourcequotas": "0"}), recreated()],
    "a running Job keeps its Pod": [
        limit_range(default={"cpu": "2"}),
        quota({"limits.cpu": "3"}, {"limits.cpu": "500m"}),
        stored(JOB, active=1),
        recreated(replicas=1),
    ],
    "a StatefulSet keeps its claims": [
        quota({"requests.storage": "2Gi"}, {"requests.storage": "1536Mi"}),
        stored(with_claims(), replicas=3),
    ],
    "new Pods get the requests of their autoscaler": [
        quota({"cpu": "2"}, {"cpu": "900m"}),
        RUNNING,
        sizing(cpu="500m", memory="1Gi"),
    ],
}


@pytest.mark.parametrize("command", ["evaluate", "quota"])
@pytest.mark.parametrize("objects", NOTHING_REJECTED.values(), ids=NOTHING_REJECTED)
def test_a_strict_run_passes_if_nothing_is_rejected(run, command, objects):
    ran = run(command, *objects)
    assert ran.status == 0, ran.out


def test_larger_replacements_fail_a_strict_run(run):
    """The third new Pod of 1 CPU exceeds a quota of 2."""
    ran = run("evaluate", quota({"cpu": "2"}, {"cpu": "900m"}), RUNNING)
    assert "the namespace needs 3 cpu" in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize(("allowed", "status"), [("1", 1), ("2", 0)])
def test_pods_without_a_controller_are_replaced_too(run, allowed, status):
    pods = [stored(pod(APP, name=name), phase="Running") for name in "ab"]
    assert run("evaluate", quota({"cpu": allowed}), *pods).status == status


def test_a_ban_on_what_is_needed_fails_a_strict_run(run):
    """The printed quota keeps the 0, so it rejects the Pods."""
    ran = run("quota", quota({"pods": "0"}), recreated())
    assert "still rejected: ResourceQuota compute allows 0 pods" in words(ran)
    assert ran.status == 1


def test_a_ban_below_the_usage_is_not_raised(run):
    ran = run("evaluate", quota({"services.loadbalancers": "0"}, {"services.loadbalancers": "1"}), recreated())
    assert "but the namespace uses 1" in words(ran)
    assert "Raise" not in ran.out


def test_a_table_does_not_hide_the_autoscaler_that_needs_it(run):
    ran = run("evaluate", quota({"cpu": "3", "memory": "3Gi"}), recreated(), sizing(cpu="2", memory="2Gi"))
    assert "that VerticalPodAutoscaler sizing can set" in words(ran)
    assert ran.out.count("6Gi") == 1

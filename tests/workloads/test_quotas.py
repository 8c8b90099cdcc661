"""ResourceQuotas on the command line."""

import json

import pytest

from tests.repositories.manifests import words

QUOTA = """\
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec: {hard: {requests.cpu: 4}}
---
"""
DEPLOYMENT = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 6
  template: {spec: {containers: [{name: app, image: "a:1", resources: {requests: {cpu: 1}, limits: {cpu: 1}}}]},
    metadata: {labels: {a: b}}}
  selector: {matchLabels: {a: b}}
"""
USED = QUOTA.replace("---", "status: {hard: {requests.cpu: 4}, used: {requests.cpu: 3500m}}\n---")


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(text, *words):
        (tmp_path / "team.yaml").write_text(text)
        return podlaw("evaluate", "-f", tmp_path / "team.yaml", *words)

    return run


@pytest.mark.parametrize("status", ["", "status: {}\n", "status: null\n"])
def test_a_quota_without_a_status_is_unused(evaluate, status):
    ran = evaluate(QUOTA.replace("---", f"{status}---") + DEPLOYMENT)
    assert ran.status == 1
    assert "  ResourceQuota team allows 4 of 6 replicas. Raise" in ran.out


def test_the_room_in_a_quota_is_a_conclusion(evaluate):
    (pod,) = json.loads(evaluate(QUOTA + DEPLOYMENT, "-o", "json").out)["pods"]
    assert pod["verdict"]["conclusions"]["more"]["quotaRoom"]["entries"] == {"team": "4"}


def test_replicas_that_exist_are_already_counted(evaluate):
    """Of the 3500m in use, 500m belong to other Pods."""
    running = DEPLOYMENT + "  strategy: {type: Recreate}\nstatus: {replicas: 3}\n"
    assert "allows 5 of 6 replicas" in evaluate(USED.replace("cpu: 4", "cpu: 6") + running).out
    assert (
        "ResourceQuota"
        not in evaluate(USED.replace("cpu: 4", "cpu: 6500m") + running).out.partition("Checked against")[0]
    )


def test_the_claims_of_a_stateful_set_need_room(evaluate):
    stateful_set = DEPLOYMENT.replace("Deployment", "StatefulSet").replace("replicas: 6", "replicas: 5")
    claim = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}"
    claims = f"  volumeClaimTemplates: [{{metadata: {{name: data}}, spec: {claim}}}]\n"
    ran = evaluate(QUOTA.replace("requests.cpu: 4", "requests.storage: 25Gi") + stateful_set + claims)
    assert ran.status == 1
    assert "✗ StatefulSet default/web" in ran.out
    assert "  ResourceQuota team allows 2 of 5 replicas. Raise requests.storage" in ran.out


def test_an_exceeded_quota_shrinks_no_pod(evaluate):
    ran = evaluate(USED + DEPLOYMENT)
    assert ran.status == 1
    assert "the pod needs 1 of requests.cpu, but ResourceQuota team has only 500m left" in words(ran)
    assert "Fix:" not in ran.out


def test_quotas_of_other_namespaces(evaluate):
    ran = evaluate(USED.replace("name: team", "name: team, namespace: other") + DEPLOYMENT, "-n", "default")
    assert ran.status == 0
    assert "ResourceQuota team applies to nothing: it is in namespace other" in ran.out


def test_kubernetes_refuses_a_quota(evaluate):
    ran = evaluate(QUOTA.replace("hard: {requests.cpu: 4}", "hard: {cores: 4}, scopes: [Foo]") + DEPLOYMENT)
    assert ran.status == 1
    assert "✗ ResourceQuota default/team" in ran.out
    assert "ResourceQuota team has the unsupported scope Foo" in ran.out
    assert "✗ 1 admitted, 1 ResourceQuota rejected" in ran.out
    ran = evaluate(QUOTA.replace("{requests.cpu: 4}", "[1, 2]"))
    assert "spec.hard must be an object" in words(ran)
    assert ran.status == 2


def test_a_broken_quota_is_an_error_with_its_place(evaluate):
    ran = evaluate(USED.replace("3500m", "a lot") + DEPLOYMENT)
    assert ran.status == 2
    assert "  status.used[requests.cpu]" in ran.out
    assert "team.yaml:1" in ran.out


FULL = USED.replace("3500m", "4")
POD = """\
kind: Pod
metadata: {name: web, uid: "1"}
spec: {containers: [{name: app, image: a, resources: {requests: {cpu: 1}}}]}
"""
DAEMON_SET = DEPLOYMENT.replace("Deployment", "DaemonSet").replace("  replicas: 6\n", "")


@pytest.mark.parametrize(
    "running",
    [
        pytest.param(DEPLOYMENT.replace("replicas: 6", "replicas: 4") + "status: {replicas: 4}\n", id="Deployment"),
        pytest.param(DAEMON_SET + "status: {desiredNumberScheduled: 2, currentNumberScheduled: 2}\n", id="DaemonSet"),
        pytest.param(
            DAEMON_SET.replace("DaemonSet", "Job")
            .replace("apps/", "batch/")
            .replace("{cont", "{restartPolicy: Never, cont")
            + "status: {active: 1}\n",
            id="Job",
        ),
        pytest.param(POD, id="Pod"),
    ],
)
def test_what_runs_is_already_counted(evaluate, running):
    ran = evaluate(FULL + running, "-o", "json")
    assert ran.status == 0
    (pod,) = json.loads(ran.out)["pods"]
    assert pod["verdict"]["conclusions"]["more"]["quotaRoom"]["entries"] == {"team": "0"}


@pytest.mark.parametrize(
    "waiting",
    [
        pytest.param(DEPLOYMENT + "status: {replicas: 5}\n", id="missing replica"),
        pytest.param(
            DAEMON_SET + "status: {desiredNumberScheduled: 2, currentNumberScheduled: 1}\n", id="missing daemon"
        ),
        pytest.param(
            DEPLOYMENT + "status: {replicas: 6, conditions: [{type: ReplicaFailure, status: 'True', message: full}]}\n",
            id="ReplicaFailure",
        ),
    ],
)
def test_a_workload_that_needs_more_pods_is_rejected(evaluate, waiting):
    ran = evaluate(FULL + waiting)
    assert "has no requests.cpu left" in words(ran)
    assert "1 rejected" in words(ran)
    assert ran.status == 1


def test_claims_of_a_stateful_set_can_exist_before_its_pods(evaluate):
    """By default, they stay when it has fewer replicas."""
    stateful_set = DEPLOYMENT.replace("Deployment", "StatefulSet").replace("name: web", "name: db, uid: '1'")
    claim = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}"
    claims = f"  volumeClaimTemplates: [{{metadata: {{name: data}}, spec: {claim}}}]\nstatus: {{replicas: 0}}\n"
    full = FULL.replace("requests.cpu: 4", "requests.storage: 60Gi")
    ran = evaluate(full + stateful_set + claims)
    assert ran.status == 0
    assert "ResourceQuota team allows 0 of 6 replicas, if their claims do not exist yet." in ran.out


def test_all_missing_amounts_are_named(evaluate):
    hard = "requests.cpu: 4, limits.memory: 1Gi, requests.memory: 1Gi"
    ran = evaluate(QUOTA.replace("requests.cpu: 4", hard) + DEPLOYMENT)
    assert "requires amounts that are missing: memory limit (app), memory request (app)" in " ".join(ran.out.split())
    assert "satisfy" not in ran.out


@pytest.mark.parametrize(("cpu", "is_enough"), [("1", True), ("1001m", False)])
def test_objects_that_fit_only_alone(evaluate, cpu, is_enough):
    """Each Deployment has room for two Pods of 1 cpu."""
    first = DEPLOYMENT.replace("replicas: 6", "replicas: 2").replace("cpu: 1", f"cpu: {cpu}")
    second = first.replace("name: web", "name: api")
    ran = evaluate(QUOTA + "---\n".join([first, second]))
    assert ran.status == (0 if is_enough else 1)
    text = "All objects together need"
    assert (text in " ".join(ran.out.split())) is not is_enough, ran.out


def test_claims_of_a_stateful_set_that_fit_only_alone(evaluate):
    stateful_set = DEPLOYMENT.replace("Deployment", "StatefulSet").replace("replicas: 6", "replicas: 3")
    spec = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}"
    templates = ", ".join(f"{{metadata: {{name: {name}}}, {spec}}}" for name in ("data", "log"))
    claims = f"  volumeClaimTemplates: [{templates}]\n"
    ran = evaluate(QUOTA.replace("requests.cpu: 4", "requests.storage: 20Gi") + stateful_set + claims)
    assert "allows 2 of 3 replicas. Raise requests.storage of quota team to 30Gi" in " ".join(ran.out.split())

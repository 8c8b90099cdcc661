"""On a real control plane, no workload loses its Pods without a warning: not an idle one, nor one with a sidecar."""

import asyncio
import json
import re

import pytest

from podlaw.cluster.connection import connect
from podlaw.webhook.view import View
from tests.builders import claim, limit_range, manifest, namespace, pod, quota, within
from tests.cluster.namespaces.lifecycle import collection
from tests.rule_folders import write
from tests.serving import DEADLINE, wait_until
from tests.webhook.enforcing import enforcing
from tests.webhook.label_rules import FILES, named_in, workload

pytestmark = pytest.mark.cluster

ADMISSION = "admissionregistration.k8s.io/v1beta1"
PROXY = """Object{spec: Object.spec{containers: [Object.spec.containers{
    name: "proxy", image: "proxy:1", resources: Object.spec.containers.resources{limits: {"memory": "2Gi"}}}]}}"""
INJECTOR = {
    "matchConstraints": {
        "resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
        "namespaceSelector": {"matchLabels": {"mesh": "on"}},
    },
    "reinvocationPolicy": "Never",
    "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": PROXY}}],
}


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    return write(tmp_path_factory.mktemp("house"), FILES)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory, rules):
    with (
        enforcing(tmp_path_factory.mktemp("cluster")) as cluster,
        cluster.running("--rules", rules, is_patient=True),
    ):
        cluster.server.apply(
            manifest("MutatingAdmissionPolicy", "injector", ADMISSION, spec=INJECTOR),
            manifest("MutatingAdmissionPolicyBinding", "injector", ADMISSION, spec={"policyName": "injector"}),
        )
        yield cluster


def create_namespace(cluster, name, **labels):
    assert cluster.server.call("POST", "/api/v1/namespaces", namespace(name, **labels))[0] == 201
    wait_until(lambda: cluster.server.items(f"/api/v1/namespaces/{name}/serviceaccounts"))


def create(cluster, name, *values):
    for value in values:
        status, body = cluster.server.call("POST", collection(value, name), within(name, value))
        assert status == 201, body


def warnings_of(reply):
    assert not reply.denial
    return re.findall(r'299 - "(.*?)"', reply.warnings)


def patch(cluster, name, value, **spec):
    path = f"{collection(value, name)}/{value['metadata']['name']}"
    return warnings_of(cluster.send("PATCH", path, {"spec": spec}))


def switch_to_deny(cluster, name):
    labels = {"metadata": {"labels": {"podlaw.dev/mode": "deny"}}}
    warnings = warnings_of(cluster.send("PATCH", f"/api/v1/namespaces/{name}", labels))
    cluster.set_mode(name, "deny")
    return warnings


def with_pods(cluster, name):
    return {value["metadata"]["labels"]["app"] for value in cluster.server.items(f"/api/v1/namespaces/{name}/pods")}


def denied(cluster, name):
    events = cluster.server.items(f"/api/v1/namespaces/{name}/events?fieldSelector=reason=FailedCreate")
    return {event["involvedObject"]["name"].split("-")[0] for event in events if "house rule" in event["message"]}


def test_idle_workloads(cluster):
    large, small = (
        [
            workload("Deployment", f"{size}deployment", memory, replicas=0),
            workload("CronJob", f"{size}cronjob", memory, suspend=True, schedule="* * * * *"),
            workload("Job", f"{size}job", memory, suspend=True),
        ]
        for size, memory in (("large", "2Gi"), ("small", "1Gi"))
    )
    violators = {"largedeployment", "largecronjob", "largejob"}
    create_namespace(cluster, "idle")
    create(cluster, "idle", *large, *small)

    for cap in (limit_range(max={"memory": "1Gi"}), quota({"limits.memory": "1Gi"})):
        assert named_in(warnings_of(cluster.create("idle", within("idle", cap)))) == violators
    warnings = switch_to_deny(cluster, "idle")
    assert named_in(warnings) == violators
    assert "not checked" not in str(warnings)

    for value in (*large, *small):
        resumed = {"replicas": 1} if value["kind"] == "Deployment" else {"suspend": False}
        assert bool(patch(cluster, "idle", value, **resumed)) == (value in large)
    wait_until(lambda: len(with_pods(cluster, "idle") | denied(cluster, "idle")) == 6)
    assert denied(cluster, "idle") == violators


def test_an_injected_container(cluster, rules, podlaw):
    web = workload("Deployment", "web", "1Gi")
    create_namespace(cluster, "mesh", mesh="on")
    wait_until(lambda: "proxy:1" in str(cluster.create("mesh", within("mesh", pod())).body))
    create(cluster, "mesh", web)
    wait_until(lambda: with_pods(cluster, "mesh"))

    note, advice = switch_to_deny(cluster, "mesh")
    assert "not checked: injector " in note
    context = cluster.server.kubectl("config", "current-context").stdout.strip()
    words = [{"DIR": rules, "NAME": context}.get(word, word) for word in advice.partition("podlaw ")[2].split()]
    audit = podlaw(*words, "--kubeconfig", cluster.server.kubeconfig)
    assert audit.status == 1
    assert "proxy" in audit.out

    assert cluster.server.call("DELETE", "/api/v1/namespaces/mesh/pods")[0] == 200
    wait_until(lambda: denied(cluster, "mesh") == {"web"})
    assert not with_pods(cluster, "mesh")

    cluster.set_mode("mesh", "warn")  # the way out in an emergency
    wait_until(lambda: with_pods(cluster, "mesh") == {"web"})


def failed_creations(cluster, name):
    events = cluster.server.items(f"/api/v1/namespaces/{name}/events?fieldSelector=reason=FailedCreate")
    return {event["involvedObject"]["name"].split("-")[0] for event in events if "unknown" not in event["message"]}


@pytest.mark.parametrize(
    ("name", "cap"), [("range", limit_range(max={"memory": "1Gi"})), ("quota", quota({"limits.memory": "1Gi"}))]
)
def test_a_new_constraint_rejects_an_injected_container(cluster, podlaw, tmp_path, name, cap):
    def follow(warnings):
        note, advice = warnings
        assert note.startswith("Injected containers are not checked: injector may add")
        context = cluster.server.kubectl("config", "current-context").stdout.strip()
        words = [{"FILE": file, "NAME": context}.get(word, word) for word in advice.partition("podlaw ")[2].split()]
        return podlaw(*words, "--kubeconfig", cluster.server.kubeconfig)

    cap = within(name, cap)
    file = tmp_path / "cap.json"
    file.write_text(json.dumps(cap))
    create_namespace(cluster, name, mesh="on")
    wait_until(lambda: "proxy:1" in str(cluster.create(name, within(name, pod())).body))
    create(cluster, name, workload("Deployment", "web", "64Mi"))
    wait_until(lambda: with_pods(cluster, name))

    assert follow(warnings_of(cluster.create(name, cap))).status == 1
    assert follow(warnings_of(cluster.send("POST", collection(cap, name), cap))).status == 1
    assert cluster.server.call("DELETE", f"/api/v1/namespaces/{name}/pods")[0] == 200
    wait_until(lambda: failed_creations(cluster, name) == {"web"})


@pytest.mark.parametrize(
    ("name", "cap"),
    [
        ("claim-range", limit_range(type="PersistentVolumeClaim", max={"storage": "10Gi"})),
        ("claim-quota", quota({"requests.storage": "20Gi"})),
    ],
)
def test_a_new_constraint_rejects_a_future_claim(cluster, name, cap):
    templates = [{"metadata": {"name": "data"}, "spec": claim("50Gi")["spec"]}]
    idle = [workload("StatefulSet", n, "64Mi", replicas=0, volumeClaimTemplates=templates) for n in ("never", "kept")]
    create_namespace(cluster, name)
    create(cluster, name, claim("50Gi", "data-kept-0"), *idle)
    assert named_in(warnings_of(cluster.send("POST", collection(cap, name), within(name, cap)))) == {"never"}

    wait_until(lambda: cluster.create(name, within(name, claim("50Gi"))).denial)
    for value in idle:
        patch(cluster, name, value, replicas=1)
    wait_until(lambda: with_pods(cluster, name) and failed_creations(cluster, name))
    assert (with_pods(cluster, name), failed_creations(cluster, name)) == ({"kept"}, {"never"})


def test_only_replica_sets_that_can_matter_are_read(cluster, monkeypatch):
    fixed, paused, orphaned = (workload("Deployment", name, "2Gi") for name in ("fixed", "paused", "orphaned"))
    alone = workload("ReplicaSet", "alone", "2Gi")
    for value in (fixed, paused, alone):  # as in one Helm release
        labels = {"app": value["metadata"]["name"], "release": "shop", f"only-{value['metadata']['name']}": ""}
        value["spec"]["selector"]["matchLabels"] = value["spec"]["template"]["metadata"]["labels"] = labels
    create_namespace(cluster, "history")
    create(cluster, "history", fixed, paused, orphaned, alone)
    wait_until(lambda: len(with_pods(cluster, "history")) == 4)

    smaller = {"spec": workload("Deployment", "any", "1Gi")["spec"]["template"]["spec"]}
    patch(cluster, "history", fixed, template=smaller)
    patch(cluster, "history", paused, template=smaller, paused=True)
    for command in ("rollout status deployment/fixed", "delete deployment/orphaned --cascade=orphan"):
        assert cluster.server.kubectl(*command.split(), "--namespace=history").returncode == 0

    monkeypatch.setattr("podlaw.webhook.view._READ_SECONDS", DEADLINE)
    workloads, unread = asyncio.run(View(connect(str(cluster.kubeconfig))).controllers("history"))
    read = sorted(one.name.split("-")[0] for one in workloads if one.kind == "ReplicaSet")
    assert (read, unread) == (["alone", "orphaned", "paused"], [])

    warnings = warnings_of(cluster.create("history", within("history", limit_range(max={"memory": "1Gi"}))))
    assert {name.split("-")[0] for name in named_in(warnings)} == {"alone", "orphaned", "paused"}


def test_replica_sets_that_share_a_label_with_a_finished_deployment(cluster):
    web, cart = (workload("Deployment", name, "2Gi") for name in ("web", "cart"))
    cart["spec"]["template"]["metadata"]["labels"] = {"app": "cart", "version": "v1"}
    create_namespace(cluster, "shared")
    create(cluster, "shared", web, cart)
    wait_until(lambda: len(with_pods(cluster, "shared")) == 2)

    # A selector is immutable, so people change it by replacing the Deployment and keeping its Pods.
    assert cluster.server.kubectl("delete", "deployment/web", "--cascade=orphan", "-nshared").returncode == 0
    new_web = workload("Deployment", "web", "1Gi")
    template = new_web["spec"]["template"]
    new_web["spec"]["selector"]["matchLabels"] = template["metadata"]["labels"] = {"app": "web", "version": "v1"}
    create(cluster, "shared", new_web)
    patch(cluster, "shared", cart, template=template | {"metadata": {"labels": {"version": "v2"}}}, paused=True)
    assert cluster.server.kubectl("rollout", "status", "deployment/web", "-nshared").returncode == 0

    assert {name.split("-")[0] for name in named_in(switch_to_deny(cluster, "shared"))} == {"web", "cart"}

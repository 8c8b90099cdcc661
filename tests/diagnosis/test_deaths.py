"""What ``podlaw why`` does around the advice of the rules: owners, patches, and what is in their way."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.cli.situations import manifest
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.cluster.why.objects import container, limit_range, node, pod, workload
from tests.diagnosis.stored_pods import OOM, READY, event, evicted, stored
from tests.kubelet.replay import capture
from tests.places import ROOT
from tests.repositories.manifests import words

LOW = (
    "The node was low on resource: memory. Threshold quantity: 100Mi, available: 90112Ki. "
    "Container app was using 716800Ki, request is 256Mi, has larger consumption of memory. "
)
OPERATOR = "/apis/db.example/v1"
DATABASE = stored(manifest("db.example/v1", "Database", "orders"))


def owned(value, owner, status=None):
    result = stored(value, status)
    reference = {"apiVersion": owner["apiVersion"], "kind": owner["kind"], "controller": True}
    result["metadata"]["ownerReferences"] = [reference | {key: owner["metadata"][key] for key in ("name", "uid")}]
    return result


def deployment(status=None, template="256Mi", injected=(), operator=None):
    """Return a Deployment with two replicas, its ReplicaSet, and a dead Pod beside two that run."""
    wanted = pod(container(requests={"memory": template}))
    counts = {"replicas": 2, "updatedReplicas": 2, "observedGeneration": 1}
    web = workload("Deployment", wanted, replicas=2)
    web = owned(web, operator, counts) if operator else stored(web, counts)
    revision = owned(web | {"kind": "ReplicaSet"}, web, counts)
    app = container(requests={"memory": "256Mi"})
    dead = owned(pod(app, *injected, name="web-x", nodeName="n1"), revision, status or evicted(LOW))
    dead["status"]["qosClass"] = "Burstable"
    alive = (owned(pod(app, name=name), revision, READY) for name in ("web-a", "web-b"))
    own = event(dead, "Evicted", dead["status"].get("message", ""))
    return [web, revision, dead, *alive, own, node("n1", "2", "8Gi")]


def quota(hard):
    amounts = {"hard": {"requests.memory": hard}}
    return stored(manifest("v1", "ResourceQuota", "q", spec=amounts), amounts | {"used": {"requests.memory": "512Mi"}})


@pytest.fixture
def why(podlaw, tmp_path, monkeypatch):
    for kind in ("Event", "ReplicaSet", "Database"):
        monkeypatch.setitem(PLURALS, kind, f"{kind.lower()}s")

    def run(objects, *words, forbidden=()):
        with fake_cluster(tmp_path, *objects) as cluster:
            cluster.forbidden = forbidden
            cluster.documents = {
                "/apis": {"groups": [{"name": "db.example", "preferredVersion": {"groupVersion": "db.example/v1"}}]},
                OPERATOR: {"resources": [{"name": "databases", "kind": "Database", "namespaced": True}]},
                f"{OPERATOR}/namespaces/default/databases/orders": objects[0],
                "/api/v1/namespaces/default/pods/web-x": next((one for one in objects if one["kind"] == "Pod"), None),
            }
            monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
            ran = podlaw("why", *words)
        run.lines = ran.out.splitlines()
        return ran._replace(out=" ".join(ran.out.split()))

    return run


def test_the_page_shows_real_output(why):
    assert why(deployment()).status == 1
    page = (ROOT / "docs" / "why.md").read_text("utf-8")
    assert "\n".join(f"    {line}" for line in why.lines if line) in page


def test_the_page_shows_a_real_symptom_and_names_all_its_keys(why):
    page = (ROOT / "docs" / "why.md").read_text("utf-8")
    shown = json.loads(page.partition("```json")[2].partition("```")[0])
    symptom = json.loads(why(deployment(), "-o", "json").out)["pods"][0]["symptoms"][0]
    assert {key: symptom[key] for key in shown} == shown
    keys = [*symptom, *symptom["advice"], *symptom["advice"]["changes"][0]]
    assert [key for key in keys if f"`{key}`" not in page] == []


def test_a_pod_gets_the_patch_of_its_deployment(why):
    (answer,) = json.loads(why(deployment(), "pod/web-x", "-o", "json").out)["pods"]
    advice = answer["symptoms"][0]["advice"]
    assert [(change["path"], change["before"], change["after"]) for change in advice["changes"]] == [
        ("spec.containers[0].resources.requests[memory]", "256Mi", "704Mi")
    ]
    assert advice["commands"][0].startswith("kubectl patch deployment/web -n default")


@pytest.mark.parametrize(
    ("around", "obstacle"),
    [
        pytest.param(
            stored(limit_range(default={"memory": "700Mi"})), "does not allow that yet", id="default of 700Mi"
        ),
        pytest.param(stored(limit_range(default={"memory": "704Mi"})), "", id="default of 704Mi"),
        pytest.param(quota("1300Mi"), "ResourceQuota q", id="small quota"),
        pytest.param(quota("3Gi"), "", id="large quota"),
        # The new Pod may wait for a node.
        pytest.param(
            stored(pod(container(requests={"memory": "8Gi"}), name="large", nodeName="n1"), READY),
            "",
            id="large neighbour",
        ),
    ],
)
def test_no_patch_that_would_keep_the_pods_from_starting(why, around, obstacle):
    out = why([*deployment(), around]).out
    assert "704Mi" in out
    assert obstacle in out
    assert ("kubectl patch" in out) == (not obstacle), out


def test_a_template_that_has_been_raised_is_not_lowered(why):
    _, *others = deployment()
    ran = why([deployment(template="2Gi")[0], *others])
    assert "The fix is in place: in the template, requests.memory of container app is 2Gi now" in ran.out
    assert "704Mi" not in ran.out
    assert ran.status == 0


def test_nor_is_one_whose_pods_a_webhook_lowers(why):
    ran = why(deployment(template="2Gi"))
    assert "If a webhook changes them" in ran.out
    assert "kubectl patch" not in ran.out
    assert ran.status == 1


def test_a_container_that_a_webhook_adds(why):
    out = why(deployment(evicted(LOW.replace("Container app", "Container proxy")), injected=[container("proxy")])).out
    assert "The template has no container proxy" in out
    assert "kubectl patch" not in out


@pytest.mark.parametrize("words", [(), ("pod/web-x",), ("database/orders",), ("databases.db.example", "orders")])
def test_a_custom_resource_is_where_the_change_belongs(why, words):
    ran = why([DATABASE, *deployment(operator=DATABASE)], *words)
    assert "704Mi" in ran.out
    assert "kubectl patch" not in ran.out
    assert ran.status == 1
    assert "It belongs to Database orders" in ran.out


def test_a_custom_resource_without_pods(why):
    failed = DATABASE | {"status": {"conditions": [{"type": "Ready", "status": "False", "message": "no quota"}]}}
    ran = why([failed, *deployment()], "database/orders")
    assert ran.out == ""
    assert ran.status == 2
    assert "Database orders owns no workload or Pod. It reports: no quota" in ran.err


def test_a_kill_in_a_pod_that_succeeded(why):
    ended = {"name": "app", "state": {"terminated": OOM["terminated"] | {"exitCode": 0}}}
    status = {"phase": "Succeeded", "containerStatuses": [ended]}
    ran = why([stored(pod(container(limits={"memory": "64Mi"})), status)])
    assert "A process of container app was OOMKilled" in ran.out
    assert ran.status == 1


def test_events_of_nodes_that_cannot_be_read(why):
    killed = stored(
        pod(container(limits={"memory": "64Mi"})), READY | {"containerStatuses": [{"name": "app", "state": OOM}]}
    )
    assert "or because the node was full" in why([killed], forbidden=("events",)).out


@pytest.mark.parametrize(("year", "status"), [(2019, 0), (2021, 1)])
def test_a_warning_is_over_once_a_container_has_started(why, year, status):
    started = {"name": "app", "state": {"running": {"startedAt": "2020-01-01T00:00:00Z"}}}
    waiting = stored(pod(), {"phase": "Running", "containerStatuses": [started]})
    ran = why([waiting, event(waiting, "Unhealthy", "no answer", year)])
    assert ("Unhealthy: no answer" in words(ran)) == bool(status), ran.out
    assert ran.status == status


@pytest.mark.parametrize(("key", "is_named"), [("node.kubernetes.io/memory-pressure", True), ("pool", False)])
def test_a_pod_that_waits_for_a_node_under_pressure(why, key, is_named):
    message = "0/1 nodes are available: 1 node(s) had untolerated taint(s)."
    waiting = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    tainted = node("n1", "2") | {"spec": {"taints": [{"key": key, "effect": "NoSchedule"}]}}
    out = why([stored(pod(), {"phase": "Pending", "conditions": [waiting]}), tainted]).out
    assert ("Node n1 has the taint" in out) == is_named, out
    assert ("Nothing in this report" in out) == (not is_named), out


def test_a_namespace_with_one_healthy_pod(why):
    ran = why([stored(pod(), READY)])
    assert ran.out[0] == "✓"
    assert ran.err == ""
    assert ran.status == 0


@pytest.mark.parametrize(("resource", "is_short"), [("59m", False), ("60m", True)])
def test_the_room_for_a_resize_is_that_of_the_kubelet(why, resource, is_short):
    """The kubelet had 80m for Pod sidecar, which holds 21m, although a neighbor waited for more."""
    pods = [{"kind": "Pod", **one} for one in capture("resize")["pods"]["items"]]
    (idle,) = (one for one in pods if one["metadata"]["name"] == "a")
    pods.remove(idle)
    idle = changed(idle, ("spec", "containers", 0, "resources"), {"requests": {"cpu": resource}})
    waits = [{"type": "PodResizePending", "status": "True", "reason": "Deferred"}]
    idle = changed(changed(idle, ("status", "conditions"), waits), ("metadata", "namespace"), "own")
    out = why([idle, *pods, capture("resize")["node"]], "-n", "own").out
    assert ("its node is 59m" in out) == is_short, out
    assert ("but the cluster wins" in out) == (not is_short), out


def test_an_owner_that_is_not_the_controller_is_not_patched(why):
    web, _, dead, *others = deployment()
    agent = owned(dead, web, dead["status"])
    del agent["metadata"]["ownerReferences"][0]["controller"]
    out = why([web, agent, *others], "pod/web-x").out
    assert "704Mi" in out
    assert "kubectl patch" not in out


def test_a_file_with_an_amount_that_is_none(why, tmp_path):
    file = tmp_path / "web.json"
    file.write_text(json.dumps(workload("Deployment", pod(container(requests={"memory": "lots"})))))
    assert "The amounts behind this were not checked" in why(deployment(), "-f", file).out


def test_the_patch_after_a_preemption_has_no_fraction_of_a_byte(replay):
    """The API server stores 1.1Gi, which is 1126.4Mi, in thousandths. Guaranteed needs equal amounts."""
    app = container(requests={"cpu": "1", "memory": "512Mi"}, limits={"cpu": "1", "memory": "1181116006400m"})
    web = stored(workload("StatefulSet", pod(app)), {"observedGeneration": 1})
    status = {"phase": "Failed", "reason": "Preempting", "qosClass": "Burstable"}
    dead = owned(pod(app, name="web-0", nodeName="n1"), web, status)
    out = replay([web, dead, node("n1", "2", "8Gi")]).out
    assert '"requests":{"memory":"1127Mi"}' in out
    assert '"limits":{"memory":"1127Mi"}' in out


@pytest.mark.parametrize(("has_event", "status"), [(False, 0), (True, 1)])
def test_a_pod_that_a_full_node_rejected_long_ago_is_no_failure(why, has_event, status):
    objects = deployment({"phase": "Failed", "reason": "OutOfcpu", "startTime": "2020-01-01T00:00:00Z"})
    objects = [item for item in objects if item["kind"] != "Event"]
    events = [event(objects[2], "OutOfcpu", "Node didn't have enough resource: cpu")] if has_event else []
    ran = why([*objects, *events])
    assert "OutOfcpu" in ran.out
    assert ran.status == status

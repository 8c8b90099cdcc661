"""``podlaw why`` on a mock, for states that need a kubelet or a failing server. cluster/why has the others."""

import json
import shutil

import pytest

from podlaw.diagnosis.merging import applied
from tests.cli.recorded_cluster import recorded_cluster
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.cluster.why.objects import claim, container, limit_range, node, pod, workload
from tests.diagnosis.stored_pods import OOM, READY, event, evicted, stored
from tests.places import ROOT
from tests.repositories.manifests import words

NO_CPU = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "1 Insufficient cpu."}
RESIZING = {"type": "PodResizeInProgress", "status": "True", "lastTransitionTime": "2021-01-01T00:00:00Z"}
PENDING = {"phase": "Pending", "conditions": [NO_CPU]}


def running(**status):
    return READY | {"containerStatuses": [{"name": "app", **status}]}


WEB = stored(workload("StatefulSet", replicas=1), {"replicas": 1, "updatedReplicas": 1, "observedGeneration": 1})


@pytest.fixture
def why(podlaw, tmp_path, monkeypatch):
    for kind in ("Pod", "Event", "Node", "Job", "CronJob", "PersistentVolumeClaim"):
        monkeypatch.setitem(PLURALS, kind, f"{kind.lower()}s")

    def run(objects, *words, forbidden=()):
        with fake_cluster(tmp_path, *objects) as cluster:
            cluster.forbidden = forbidden
            ran = podlaw("why", *words, "--kubeconfig", cluster.kubeconfig)
        run.requests = cluster.requests
        return ran._replace(out=" ".join(ran.out.split()))

    return run


@pytest.mark.parametrize(
    ("status", "sign", "text"),
    [
        (READY, "✓", "1 of 1 Pod ready, 0 restarts"),
        (
            running(lastState={"terminated": {"reason": "Completed", "exitCode": 0}}),
            "✓",
            "1 of 1 Pod ready, 0 restarts",
        ),
        (running(lastState={"terminated": {"reason": "Error", "exitCode": 2}}), "!", "exit code 2"),
        (READY | {"conditions": [*READY["conditions"], RESIZING]}, "!", "since 2021-01-01T00:00:00Z Its resize is not"),
        (READY | {"conditions": [*READY["conditions"], RESIZING | {"status": "False"}]}, "✓", "1 of 1 Pod ready"),
        (READY | {"resize": "InProgress"}, "!", "Its resize is not finished"),
        ({"phase": "Pending"}, "!", "Pod web-0: Pending"),
        (running(state={"waiting": {"reason": "ErrImagePull", "message": "\x1b[2J"}}), "✗", r"\x1b[2J Nothing in"),
        (running(state={"waiting": {"reason": "CrashLoopBackOff"}}, lastState=OOM), "✗", "has no memory limit"),
        (evicted('Usage of EmptyDir volume "a" exceeds the limit "1Mi". '), "✗", "than its sizeLimit of 1Mi"),
        (
            evicted('Container app exceeded its local ephemeral storage limit "1Mi". '),
            "✗",
            "writable layer of container app",
        ),
        (evicted("The node was low on resource: ephemeral-storage. "), "✗", "low on ephemeral-storage"),
        (evicted("The node was low on resource: memory. "), "✗", "ran low on memory"),
        ({"phase": "Failed", "reason": "OutOfcpu"}, "✗", "OutOfcpu"),
        (PENDING, "✗", "Its requests fit on node free, but the cluster wins"),
    ],
)
def test_the_status_of_a_pod(why, status, sign, text):
    objects = [WEB, stored(pod(name="web-0"), status, WEB), node("free", "2")]
    ran = why(objects)
    assert ran.out[0] == sign
    assert "✓" not in ran.out[1:]
    assert ran.status == int(sign == "✗")
    assert text in ran.out
    ran = why(objects, "--strict", "-o", "json")
    assert json.loads(ran.out)["outcome"] == ("failing" if sign == "✗" else "admitted")
    assert ran.status == int(sign != "✓")


def test_the_memory_limit_of_the_whole_pod(why):
    killed = stored(pod(resources={"limits": {"memory": "1Gi"}}), running(state=OOM))
    assert "limit of 1Gi that all containers of the Pod share" in why([killed]).out


def test_the_default_of_an_init_container_that_has_changed_since(why):
    killed = pod(initContainers=[container("setup", limits={"memory": "32Mi"})])
    text = "LimitRanger plugin set: memory limit for init container setup"
    killed["metadata"]["annotations"] = {"kubernetes.io/limit-ranger": text}
    killed = stored(killed, {"initContainerStatuses": [{"name": "setup", "state": OOM}]})
    bounds = limit_range(default={"memory": "1Gi"}) | {"metadata": {"name": "bounds", "namespace": "default"}}
    assert "32Mi (an earlier default of a LimitRange)" in why([killed, bounds]).out


@pytest.mark.parametrize(("status", "expected"), [({"phase": "Pending"}, 1), (READY, 0)])
def test_events_count_until_the_pod_is_ready(why, status, expected):
    waiting = stored(pod(name="web-0"), status, WEB)
    ran = why([WEB, waiting, event(waiting, "FailedMount", "no such secret")])
    assert ("no such secret" in ran.out) == bool(expected), ran.out
    assert ran.status == expected


@pytest.mark.parametrize(("name", "sign"), [("web-0", "✗"), ("web-db-0", "✓")])
def test_an_evicted_pod_that_is_gone(why, name, sign):
    gone = {"kind": "Pod", "metadata": {"name": name, "namespace": "default", "uid": "old"}}
    objects = [
        WEB,
        stored(pod(name="web-0"), READY, WEB),
        event(gone, "Evicted", "The node was low on resource: pids."),
    ]
    assert why(objects, "sts").out[0] == sign


@pytest.mark.parametrize(("updated", "sign"), [(0, "!"), (1, "✓")])
def test_a_paused_update(why, updated, sign):
    paused = {"type": "Progressing", "status": "Unknown", "reason": "DeploymentPaused"}
    status = WEB["status"] | {"updatedReplicas": updated, "conditions": [paused]}
    assert why([stored(workload("Deployment"), status)]).out[0] == sign


def test_missing_pods_whose_event_has_expired(why):
    assert "! StatefulSet" in why([WEB]).out


@pytest.mark.parametrize(("year", "status"), [(2019, 0), (2021, 1)])
def test_only_the_latest_run_of_a_cron_job_counts(why, year, status):
    cron_job = stored(workload("CronJob"))
    complete, failed = (
        stored(workload("Job", pod(name=end)), {"conditions": [{"type": end, "status": "True"}]}, cron_job, year=when)
        for end, when in (("Complete", 2020), ("Failed", year))
    )
    for failure in (failed, event(cron_job, "FailedCreate", "exceeded quota", year)):
        ran = why([cron_job, complete, failure])
        assert ("The cluster reports" in words(ran)) == bool(status), ran.out
        assert ran.status == status


@pytest.mark.parametrize(
    ("resource", "status"), [("pods", READY), ("events", {"phase": "Pending"}), ("nodes", PENDING)]
)
def test_what_cannot_be_read_is_named(why, resource, status):
    ran = why([WEB, stored(pod(name="web-0"), status, WEB)], "sts", forbidden=(resource,))
    assert ran.err == ""
    assert "✓" not in ran.out
    assert f'resources: ["{resource}"]' in ran.out


def test_a_tick_needs_the_events_but_not_the_nodes(why):
    objects = [WEB, stored(pod(name="web-0"), READY, WEB)]
    assert why(objects, "--strict", forbidden=("nodes",)).status == 0
    ran = why(objects, "--strict", forbidden=("events",))
    assert "events in namespace default" in words(ran)
    assert "✓" not in ran.out
    assert ran.status == 1


@pytest.mark.long
def test_the_requests_do_not_grow_with_the_workloads(why):
    def requests(number):
        objects = []
        for name in (f"team-{index}" for index in range(number)):
            owner = stored(workload("StatefulSet", replicas=3), namespace=name)
            large = pod(container(requests={"cpu": "3"}))
            objects += [node(name, "2"), owner, stored(large, PENDING, owner, name)]
        assert why(objects, "-A").out.count("Short of cpu") == number
        return why.requests

    assert requests(1) == requests(20)


def dry_run(podlaw, tmp_path, answer, *words):
    more = {"admin POST /api/v1/namespaces/shop/pods?dryRun=All api-xxxxxxxxxx-": answer} if answer else {}
    shop = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
    more["admin GET /api/v1/namespaces/shop"] = {"status": 200, "body": shop}
    with recorded_cluster(tmp_path, **more) as (kubeconfig, _):
        return podlaw("why", "deploy/api", "--dry-run", "--kubeconfig", kubeconfig, *words)


@pytest.mark.parametrize(
    "case",
    [
        (403, "Forbidden", "violates PodSecurity", 1),
        (422, "Invalid", "is invalid", 1),
        (500, "", 'admission webhook "a" denied the request', 1),
        (409, "AlreadyExists", "already exists", 0),
        (400, "BadRequest", 'admission webhook "a" does not support dry run', 2),
        (401, "Unauthorized", "Unauthorized", 2),
        (403, "Forbidden", 'User "a" cannot create resource "pods"', 2),
        (429, "TooManyRequests", "try again later", 2),
        (500, "InternalError", "failed calling webhook", 2),
    ],
)
def test_the_answers_to_a_dry_run(podlaw, tmp_path, case):
    code, reason, message, status = case
    ran = dry_run(podlaw, tmp_path, {"status": code, "body": {"kind": "Status", "reason": reason, "message": message}})
    assert ("rejects" in ran.out) == (status == 1), ran.out
    assert ("✓" in ran.out) == (status == 0), ran.out
    assert ran.status == status


@pytest.mark.long
def test_a_dry_run_does_not_overrule_house_rules(podlaw, tmp_path):
    house = shutil.copytree(ROOT / "examples" / "house", tmp_path / "house")
    with (house / "rules.yaml").open("a") as file:
        file.write("- {name: closed, when: container.name is not empty, deny: we are closed, examples: []}\n")
    ran = dry_run(podlaw, tmp_path, None, "--rules", house)
    assert "We are closed" in ran.out
    assert "disagree" not in ran.out
    assert ran.status == 1


def test_apply_removes_only_what_it_applied():
    last = pod(container(limits={"cpu": 1}), container("old"))
    current = pod(container("injected"), container(limits={"cpu": "1", "memory": "1Gi"}), container("old"))
    current["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(last)}
    containers = applied(pod(container(limits={})), current)["spec"]["containers"]
    assert containers == [container("injected"), container(limits={"memory": "1Gi"})]
    assert applied(last, current)["spec"] == current["spec"]


@pytest.mark.parametrize(
    ("message", "is_about_memory"),
    [
        ("container init was OOM-killed (memory limit too low?): unknown", True),
        ('container init caused "read init-p: connection reset by peer"', True),
        ('failed to pull image "registry.k8s.io/sig-storage/memory:1"', False),
    ],
)
def test_a_container_that_dies_before_it_starts(why, message, is_about_memory):
    tiny = stored(pod(container(limits={"memory": "4Mi"})), {"phase": "Pending"})
    out = why([tiny, event(tiny, "FailedCreatePodSandBox", message)]).out
    assert ("limit of 4Mi" in out) == is_about_memory, out
    assert ("Nothing in" in out) == (not is_about_memory), out


@pytest.mark.parametrize("code", [137, 1])
def test_a_kill_that_the_runtime_calls_an_error(why, code):
    status = running(state={"terminated": {"reason": "Error", "exitCode": code}})
    out = why([stored(pod(container(limits={"memory": "4Mi"})), status)]).out
    assert ("limit of 4Mi" in out) == (code == 137), out


@pytest.mark.parametrize("name", ["data", "web-scratch", "unrelated"])
def test_the_claims_of_a_waiting_pod(why, name):
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    volumes += [{"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": claim("1Gi")["spec"]}}}]
    unbound = {"conditions": [NO_CPU | {"message": "pod has unbound immediate PersistentVolumeClaims"}]}
    pending = stored(claim("1Gi", name), {"phase": "Pending"})
    failure = event(pending, "ProvisioningFailed", "QUOTA_EXCEEDED")
    out = why([WEB, stored(pod(volumes=volumes), unbound, WEB), pending, failure], "sts").out
    assert ("QUOTA_EXCEEDED" in out) == (name != "unrelated"), out
    assert "Nothing in" not in out


@pytest.mark.parametrize(
    "status",
    [
        pytest.param({}, id="not started"),
        pytest.param({"succeeded": 1}, id="succeeded"),
        pytest.param({"active": 1}, id="active"),
        pytest.param({"failed": 1}, id="failed"),
    ],
)
def test_a_job_that_has_run_is_not_replaced(why, status):
    job = stored(workload("Job", pod(container(limits={"cpu": "2"})), completions=3), status)
    out = why([job, stored(limit_range(max={"cpu": "1900m"}))]).out
    assert ("kubectl replace" in out) == (not status), out


def test_a_report_that_is_not_about_resources_stands_apart(why):
    failure = {"type": "ReplicaFailure", "status": "True", "message": "exceeded quota: compute"}
    web = WEB | {"status": WEB["status"] | {"conditions": [failure]}}
    waiting = stored(pod(name="web-0"), running(state={"waiting": {"reason": "ErrImagePull"}}), web)
    sections = why([web, waiting]).out.split("The cluster reports")[1:]
    assert {("exceeded quota" in text, "Nothing in this" in text) for text in sections} == {
        (True, False),
        (False, True),
    }

"""`podlaw quota`: what a namespace needs, and the ResourceQuota that it prints."""

import json

import pytest
import yaml

from tests.places import ROOT
from tests.workloads.namespaces import SITUATIONS, WEB, cron_job, defaults, deployment, draining, named, quota


@pytest.mark.parametrize(
    "lingering",
    [pytest.param(cron_job("Allow"), id="overlapping runs"), pytest.param(draining(3600), id="long grace period")],
)
def test_the_printed_quota_has_room_for_lingering_pods(run, lingering):
    printed = yaml.safe_load(run("quota -o yaml", lingering).out)
    assert run("evaluate --strict", printed, lingering).status == 0


def test_the_printed_quota_has_room_for_the_history_of_a_release(run):
    managed = WEB | {"metadata": {"name": "a", "labels": {"app.kubernetes.io/managed-by": "Helm"}}}
    ran = run("quota -o yaml", quota({"secrets": 3}), managed, named("Secret", "a", {}))
    assert yaml.safe_load(ran.out)["spec"]["hard"] == {"secrets": "11"}
    assert ran.err == ""


def test_the_needs_stand_beside_the_quota(podlaw):
    """2 to 10 Pods of 400m, and a quarter more during an update."""
    lines = podlaw("quota", "-f", SITUATIONS / "autoscaler.yaml").out.splitlines()
    assert lines[2].split() == ["requests.cpu", "800m", "1200m", "4", "5200m", "2", "short"]
    for line in lines[:3]:
        assert line in (ROOT / "docs/quotas.md").read_text()


@pytest.mark.parametrize(
    ("situation", "hard"),
    [
        ("surge", {"requests.cpu": "2"}),
        ("history-count", {"count/jobs.batch": "5"}),
        ("default-storage-class", {"fast.storageclass.storage.k8s.io/requests.storage": "8Gi"}),
    ],
)
def test_the_printed_quota_suffices(run, situation, hard):
    objects = list(yaml.safe_load_all((SITUATIONS / f"{situation}.yaml").read_text()))
    printed = yaml.safe_load(run("quota -o yaml", *objects).out)
    assert printed["spec"]["hard"] == hard
    assert run("evaluate --strict", printed, *(item for item in objects if item["kind"] != "ResourceQuota")).status == 0


def test_the_printed_quota_keeps_a_ban(run):
    ran = run("quota -o yaml", *yaml.safe_load_all((SITUATIONS / "object-count.yaml").read_text()))
    assert yaml.safe_load(ran.out)["spec"]["hard"] == {"services.loadbalancers": "1", "services.nodeports": "0"}
    assert "still rejected" in ran.err


def test_a_new_quota_has_defaults_and_overhead_but_no_amount_that_a_container_lacks(run):
    sandboxed = deployment({"requests": {"cpu": 1}})
    sandboxed["spec"]["template"]["spec"]["runtimeClassName"] = "kata"
    kata = named("RuntimeClass", "kata", None, "node.k8s.io/v1") | {"overhead": {"podFixed": {"memory": "512Mi"}}}
    objects = defaults({"memory": "1Gi"}), kata, sandboxed, deployment({}, "api")
    hard = yaml.safe_load(run("quota -o yaml", *objects).out)["spec"]["hard"]
    assert hard == {"pods": "4", "requests.memory": "5Gi", "limits.memory": "5Gi"}
    assert "A quota on requests.cpu would reject Deployment api" in run("quota", *objects).out


def test_scopes_stay_and_no_limit_is_lowered(run):
    scoped = quota({"pods": 50, "cpu": 1}, scopes=["NotTerminating"])
    printed = yaml.safe_load(run("quota -o yaml", scoped, deployment({"requests": {"cpu": 3}}, replicas=3)).out)
    assert printed["spec"] == {"hard": {"pods": "50", "cpu": "12"}, "scopes": ["NotTerminating"]}


def test_a_daemon_set_needs_the_number_of_nodes(run):
    agent = deployment({}) | {"kind": "DaemonSet"}
    assert "--nodes" in run("quota -o yaml", agent).err
    data = json.loads(run("quota -o json --nodes 7", agent).out)
    assert data["namespaces"][0]["quotas"][0]["spec"]["hard"] == {"pods": "7"}
    assert data["caveats"] == []


@pytest.mark.parametrize(
    "broken",
    [
        pytest.param(quota({"memory": "4GB"}), id="invalid quota"),
        pytest.param(named("Deployment", "api", {}, "apps/v1"), id="invalid Deployment"),
    ],
)
def test_no_quota_is_printed_after_an_error(run, broken):
    ran = run("quota -o yaml", broken, deployment({}))
    assert ran.out == ""
    assert ran.status == 2
    assert "all.yaml:1" in ran.err


def test_the_printed_quota_has_no_fraction_of_a_byte(run):
    """Two Pods of 1.1Gi take 2252.8Mi."""
    web = deployment({"requests": {"memory": "1.1Gi"}})
    printed = yaml.safe_load(run("quota -o yaml", web).out)
    assert printed["spec"]["hard"]["requests.memory"] == "2253Mi"
    assert "2253Mi" in run("quota", web).out

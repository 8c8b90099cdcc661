"""``podlaw audit`` and ``podlaw evaluate`` make the same remarks about the same files."""

import json
import re
from datetime import UTC, datetime

import pytest

from podlaw.manifests.json_path import changed
from tests.builders import container, deployment, limit_range, node, pod, quota, within
from tests.places import ROOT
from tests.workloads.empty_values import SCENES
from tests.workloads.stored import (
    FORBIDDEN,
    failed_create,
    killed,
    replica,
    replica_set,
    stateful_set,
    stored,
    unschedulable,
)

EXPORTS = ROOT / "tests/situations/exports"
SAVED = [
    *sorted(EXPORTS.glob("clusters/*")),
    *sorted(EXPORTS.glob("null-*")),
    *(EXPORTS / "reports" / name for name in ("dump", "exported.yaml", "half-resized.yaml")),
]
REMARKS = {
    "no LimitRange": "No LimitRange was found",
    "other LimitRanges": "No LimitRange was applied",
    "some without": "[Nn]o LimitRange or quota was found for",
    "rejected Pod": "says that the cluster rejected a Pod",
    "no room": "says that no node had room",
    "death": "status says (?:OOMKilled|Evicted)",
    "two readings": "depends on the tool that applies it",
    "version": "rules do not cover Kubernetes",
    "does not fit": "not fit",
    "rejection": "✗(?![^✗!?]*not checked)",
}
ONCE = {"no LimitRange", "other LimitRanges", "some without", "version"}

BOUNDS = limit_range(max={"memory": "1Gi"}, default={"memory": "256Mi"})
SMALL, LARGE = container(limits={"memory": "256Mi"}), container(limits={"memory": "2Gi"})
FAILING = {"conditions": [{"type": "ReplicaFailure", "status": "True", "message": FORBIDDEN}]}
NOW = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
OPERATOR = {"kind": "Database", "name": "orders", "controller": True}
OF_OPERATOR = stored(pod(SMALL), killed(NOW), generateName="pg-", ownerReferences=[OPERATOR])
RUNNING = replica("a", {"phase": "Running"})


@pytest.fixture
def remarks(podlaw):
    """Run both commands, check that they agree, and return the names of the remarks and the strict status."""

    def run(command, path):
        ran = podlaw(command, "--strict", "-f", path)
        screen = " ".join((ran.out + ran.err).split())
        counts = {name: len(re.findall(pattern, screen)) for name, pattern in REMARKS.items()}
        assert all(counts[name] <= 1 for name in ONCE), screen
        assert ("✓" in screen) == (ran.status == 0), screen
        return {name for name, count in counts.items() if count}, ran.status

    def compare(path):
        evaluated, evaluate_status = run("evaluate", path)
        audited, audit_status = run("audit", path)
        assert audited == evaluated
        if audited != {"version"}:  # for an audit, this notice is no warning
            assert audit_status == evaluate_status
        return audited, audit_status

    return compare


@pytest.fixture
def export(tmp_path):
    def write(objects):
        file = tmp_path / "export.json"
        file.write_text(json.dumps({"apiVersion": "v1", "items": objects, "kind": "List"}, indent=4))
        return file

    return write


@pytest.mark.parametrize("path", SAVED, ids=lambda path: str(path.relative_to(EXPORTS)))
def test_a_saved_export(remarks, path):
    _, status = remarks(path)
    assert status in (0, 1)


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        pytest.param([RUNNING], {"no LimitRange"}, id="nothing"),
        pytest.param([RUNNING, BOUNDS], set(), id="LimitRange"),
        pytest.param([RUNNING, quota({"pods": "9"})], set(), id="quota"),
        pytest.param([RUNNING, within("other", BOUNDS)], {"other LimitRanges"}, id="another namespace"),
        pytest.param([RUNNING, BOUNDS, within("other", pod())], {"some without"}, id="one of two namespaces"),
    ],
)
def test_missing_constraints_are_named_and_fail_no_run(remarks, export, objects, expected):
    assert remarks(export(objects)) == (expected, 0)


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        pytest.param([stored(deployment(), FAILING), replica_set(FAILING)], {"rejected Pod"}, id="Deployment"),
        pytest.param([RUNNING, replica_set(FAILING)], {"rejected Pod"}, id="only its ReplicaSet"),
        pytest.param([stored(deployment(LARGE), FAILING)], {"rejection"}, id="rejected by the rules"),
        pytest.param([stateful_set(0), failed_create(stateful_set(0))], {"rejected Pod"}, id="event"),
        pytest.param([stateful_set(1), failed_create(stateful_set(1))], set(), id="event, and the Pod exists"),
        pytest.param([stateful_set(0), failed_create(stored(deployment()))], set(), id="event of another"),
        pytest.param([replica("a", unschedulable())], {"no room"}, id="pending"),
        pytest.param([replica("a", unschedulable()), node()], {"no room"}, id="pending beside an empty Node"),
        pytest.param(
            [replica("a", unschedulable("0/1 nodes are available: 1 Too many pods."))], {"no room"}, id="full"
        ),
        pytest.param(
            [replica("a", unschedulable("1 node(s) didn't match Pod's node affinity."))], set(), id="affinity"
        ),
        pytest.param([replica("a", unschedulable(), nodeName="node-1")], set(), id="bound since"),
        pytest.param([replica("a", killed(NOW), SMALL)], {"death"}, id="killed"),
        pytest.param([OF_OPERATOR], {"death"}, id="killed, and not named after its owner"),
        pytest.param([replica("a", killed("2020-01-01T00:00:00Z"), SMALL)], set(), id="killed long ago"),
        pytest.param([RUNNING, stored(pod(), {"phase": "Failed", "reason": "Evicted"})], {"death"}, id="evicted"),
    ],
)
def test_a_failure_in_a_status_is_quoted(remarks, export, objects, expected):
    assert remarks(export([BOUNDS, *objects])) == (expected, int(bool(expected)))


@pytest.mark.parametrize(("allowed", "expected"), [("1", ({"rejection"}, 1)), ("2", (set(), 0))])
def test_new_pods_with_an_owner_count_against_a_quota(remarks, export, allowed, expected):
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "run", "uid": "u"}
    pods = [changed(pod(name=name), ("metadata", "ownerReferences"), [owner]) for name in "ab"]
    assert remarks(export([quota({"pods": allowed}), *pods])) == expected


@pytest.mark.parametrize(("is_controller", "node_name", "status"), [(True, "n1", 0), (True, "", 1), (False, "n1", 1)])
def test_a_bound_pod_of_a_controller_runs_without_uid_and_status(remarks, export, is_controller, node_name, status):
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "u", "controller": is_controller}
    pods = [changed(pod(name=name, nodeName=node_name), ("metadata", "ownerReferences"), [owner]) for name in "ab"]
    in_use = quota({"pods": "3"}) | {"status": {"hard": {"pods": "3"}, "used": {"pods": "2"}}}
    assert remarks(export([in_use, *pods]))[1] == status


@pytest.mark.parametrize(("new_pods", "status"), [([], 0), ([pod(name="new")], 1)])
def test_a_trimmed_pod_keeps_its_place_in_a_full_quota(podlaw, export, new_pods, status):
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "u", "controller": True}
    running = changed(pod(nodeName="n1"), ("metadata", "ownerReferences"), [owner])
    full = quota({"pods": "1"}) | {"status": {"hard": {"pods": "1"}, "used": {"pods": "1"}}}
    assert podlaw("evaluate", "-f", export([full, running, *new_pods])).status == status


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("allowed", "status"), [("1", 1), ("2", 0)])
def test_trimmed_pods_count_against_a_quota_without_usage(podlaw, export, command, allowed, status):
    owner = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "u", "controller": True}
    pods = [changed(pod(name=name, nodeName="n1"), ("metadata", "ownerReferences"), [owner]) for name in "ab"]
    without_status = changed(quota({"pods": allowed}), ("status",), None)
    ran = podlaw(command, "--strict", "-f", export([without_status, *pods]))
    assert ran.status == status, ran.out


def test_running_pods_without_uids_are_not_new_in_an_audit(podlaw, export):
    pods = [changed(replica(name, {"phase": "Running"}), ("metadata", "uid"), None) for name in "ab"]
    assert podlaw("audit", "-f", export([quota({"pods": "2"}, {"pods": "2"}), *pods])).status == 0


def test_a_damaged_pod_that_was_killed_is_an_error(podlaw, export):
    file = export([RUNNING, replica("b", killed(NOW)) | {"spec": {"containers": 3}}])
    assert podlaw("evaluate", "-f", file).status == podlaw("audit", "-f", file).status == 2


def test_these_warnings_can_be_ignored(remarks, export, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    settings = tmp_path / "podlaw.yaml"
    names = ("status/rejected", "status/unschedulable", "status/died", "kubernetes/nearest-version")
    settings.write_text(json.dumps({"ignore": [{"finding": name, "reason": "It is known."} for name in names]}))
    old_node = node(nodeInfo={"kubeletVersion": "v1.32.1"})
    pods = [replica("a", unschedulable()), replica("b", killed(NOW), SMALL)]
    file = export([BOUNDS, old_node, *pods, replica_set(FAILING), stateful_set(0), failed_create(stateful_set(0))])
    assert remarks(file) == (set(), 0)


@pytest.mark.parametrize("name", SCENES)
def test_an_empty_amount_has_the_same_readings(remarks, export, name):
    scene = SCENES[name]
    found, _ = remarks(export(scene.objects))
    assert ("two readings" in found) == (scene.is_applied != scene.is_created)


def test_a_warning_that_only_zero_gets_is_pointed_out(remarks, export):
    lone_limit = pod(container(limits={"ephemeral-storage": None}), container("proxy"))
    assert remarks(export([lone_limit])) == ({"no LimitRange"}, 1)


@pytest.mark.parametrize("version", ["v1.32.9", "v1.99.0"])
@pytest.mark.parametrize("output", ["text", "sarif", "github", "junit"])
def test_the_notice_about_a_version_is_printed_once(podlaw, export, version, output):
    pods = [stored(pod(name=f"web-{number}", nodeName="node-1")) for number in range(3)]
    file = export([node(nodeInfo={"kubeletVersion": version}), *pods])
    evaluated, audited = podlaw("evaluate", "-f", file, "-o", output), podlaw("audit", "-f", file)
    assert evaluated.out.count("do not cover") == 1, evaluated.out
    assert (audited.out + audited.err).count("do not cover") == 1


def test_replicas_share_a_warning_and_a_comparison_has_none(podlaw, export):
    file = export([BOUNDS, *(replica(name, unschedulable()) for name in "abc")])
    assert "! 1 warning:" in podlaw("audit", "-f", file).out
    assert podlaw("audit", "--strict", "--from", "1.34", "--to", "1.35", "-f", file).status == 0

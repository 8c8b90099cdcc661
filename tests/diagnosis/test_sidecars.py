"""`why` and a live `audit` in a namespace with an injector. ``tests/cluster/why/test_sidecars.py`` has a real one."""

import json

import pytest

from podlaw.cluster.connection import Connection
from tests.builders import container, deployment, namespace, quota
from tests.cluster.fake_cluster import fake_cluster
from tests.diagnosis.stored_pods import stored
from tests.repositories.manifests import words

WEB = deployment(container(limits={"cpu": "500m"}), replicas=3)
MESH = namespace(**{"istio-injection": "enabled"})
DOUBT = "asks for a sidecar: Istio will add a container that was not checked"
COMMANDS = pytest.mark.parametrize(
    "command", ["why -f web.json", "why -n shop", "why -A", "audit --context fake", "audit --context fake -n shop"]
)


def budget(cpu):
    return quota({"limits.cpu": cpu}, {"limits.cpu": "0"})


def inject(_connection, pod, *_):
    pod["spec"]["containers"].append(container("istio-proxy", limits={"cpu": "2"}))
    return True, pod


@pytest.fixture
def run(podlaw, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(Connection, "try_to_create", inject)

    def run(command, *objects, forbidden=(), in_file=()):
        (tmp_path / "web.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [*in_file, WEB]}))
        existing = [] if "-f" in command else [stored(WEB, namespace="shop")]
        with fake_cluster(tmp_path, *objects, *existing) as cluster:
            cluster.forbidden = forbidden
            return podlaw(*command.split(), "--strict", "--kubeconfig", cluster.kubeconfig)

    return run


@COMMANDS
def test_the_doubt_is_printed_and_leaves_the_status_alone(run, command):
    ran = run(command, MESH, budget("4"))
    assert words(ran).count(DOUBT) == 1
    assert ran.status == 0


@COMMANDS
def test_a_user_who_may_not_read_the_namespace(run, command):
    ran = run(command, MESH, budget("4"), forbidden=("/namespaces", "/namespaces/shop"))
    assert ran == run(command, namespace(), budget("4"))
    assert (ran.status, ran.err) == (0, "")


@COMMANDS
@pytest.mark.parametrize(
    "objects", [[MESH], [namespace(**{"istio-injection": "disabled"}), budget("4")]], ids=["no quota", "disabled"]
)
def test_no_doubt(run, command, objects):
    assert "sidecar" not in run(command, *objects).out


@pytest.mark.parametrize("in_file", [namespace(), MESH], ids=["without the label", "with the label"])
def test_a_namespace_in_the_files(run, in_file):
    assert words(run("why -f web.json", MESH, budget("4"), in_file=[in_file])).count("Istio will add") == 1


def test_the_returned_pod_counts_against_the_quota(run):
    ran = run("why -f web.json --dry-run", MESH, budget("4"))
    assert "allows 1 of 3 replicas" in words(ran)
    assert "compute allows 1 such Pod" in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize("in_file", [[], [MESH]])
def test_a_dry_run_settles_the_doubt(run, in_file):
    ran = run("why -f web.json --dry-run", MESH, budget("10"), in_file=in_file)
    assert ran.out.startswith("✓")
    assert ran.status == 0


def test_a_quota_in_the_files_rejects_the_returned_pod(run):
    ran = run("why -f web.json --dry-run", MESH, in_file=[quota({"limits.cpu": "2"})])
    assert "is rejected once the files are applied" in words(ran)
    assert ran.status == 1

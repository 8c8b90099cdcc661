"""The webhook in a real cluster, with the rights that its manifests give it."""

import os
import re
import signal
import ssl
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import trustme

from tests.places import PYTHONPATH, ROOT
from tests.serving import wait_until
from tests.webhook.asking import issue
from tests.webhook.conftest import limit_range
from tests.webhook.real_cluster import deployment, real_cluster

pytestmark = pytest.mark.cluster

REASON = "container app requests 700m cpu, more than its limit of 500m"
ACCOUNT = "system:serviceaccount:podlaw:podlaw-webhook"


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with real_cluster(tmp_path_factory.mktemp("real")) as cluster:
        yield cluster


@pytest.fixture(scope="class")
def webhook(cluster):
    with cluster.webhook() as webhook:
        wait_until(lambda: cluster.warnings(deployment(f"first-{time.monotonic_ns()}")))  # the API server knows it
        yield webhook


def ended_watches(cluster):
    """How many watches of LimitRanges the API server has answered."""
    metrics = cluster.server.kubectl("get", "--raw", "/metrics").stdout
    return sum(map(int, re.findall(r'(?m)^apiserver_request_total.*resource="limitranges".*"WATCH".* (\d+)$', metrics)))


@pytest.mark.usefixtures("webhook")
class TestAnswers:
    def test_the_page_shows_what_kubectl_prints(self, cluster):
        ran = cluster.tried(deployment("web"))
        printed = ran.stderr + ran.stdout.replace(" (server dry run)", "")
        text = (ROOT / "docs/webhook.md").read_text("utf-8").partition("$ kubectl apply -f deployment.yaml\n")[2]
        assert [line.strip() for line in text.partition("\n\n")[0].splitlines()] == printed.splitlines()

    def test_an_update_that_changes_nothing(self, cluster):
        cluster.warnings(deployment("updated"))
        assert cluster.warnings(deployment("updated")) == []  # nothing has changed
        assert cluster.warnings(deployment("updated", "100m")) == []

    def test_deny(self, cluster):
        ran = cluster.tried(deployment("web", namespace="strict"))
        assert ran.returncode == 1
        denied = 'admission webhook "resources.podlaw.dev" denied the request'
        assert f"{denied}: Pods of Deployment web will be rejected: {REASON}" in ran.stderr

    def test_off(self, cluster):
        assert cluster.warnings(deployment("web", namespace="quiet")) == []

    def test_its_own_namespace(self, cluster):
        """The webhook must be able to start without an answer from itself."""
        cluster.create_namespace("podlaw")
        assert cluster.warnings(deployment("web", namespace="podlaw")) == []

    def test_only_built_in_workloads_answer_for_what_they_own(self, cluster):
        owner = {"kind": "Job", "name": "train", "uid": "1", "controller": True}
        owned = deployment("owned")
        owned["metadata"]["ownerReferences"] = [owner | {"apiVersion": "batch.volcano.sh/v1alpha1"}]
        assert len(cluster.tried(owned).stderr.splitlines()) == 2
        owned["metadata"]["ownerReferences"] = [owner | {"apiVersion": "batch/v1"}]
        assert cluster.warnings(owned) == []

    def test_a_tighter_limit_range(self, cluster):
        cluster.create_namespace("tight")
        cluster.warnings(deployment("api", "300m", "tight"))
        new = {"apiVersion": "v1", **limit_range("tight", {"type": "Container", "default": {"cpu": "200m"}})}
        expected = "Warning: LimitRange defaults will reject new Pods of Deployment api\n"
        assert cluster.tried(new).stderr.startswith(expected)

    @pytest.mark.slowest
    def test_a_thousand_objects(self, cluster):
        warnings = cluster.warnings(*(deployment(f"many-{number}") for number in range(1000)))
        named = {found[1] for one in warnings if (found := re.search(r"Deployment (\S+) will be rejected", one))}
        assert len(named) > 900  # on a busy machine, some answers come too late

    def test_its_rights(self, cluster, webhook):
        def can(*words):
            return cluster.server.kubectl("auth", "can-i", *words, "-A", f"--as={ACCOUNT}").stdout.strip()

        assert can("watch", "limitranges") == "yes"
        assert {can("list", "secrets"), can("list", "pods"), can("update", "deployments"), can("get", "nodes")} == {
            "no"
        }
        assert not webhook.running.log("cluster not read")


def test_the_manifests_are_accepted(cluster):
    """As they are, without a warning. Without cert-manager, the cluster does not know its Certificate."""
    names = ("webhook/webhook.yaml", "cluster-reader.yaml", "kubelet-statistics.yaml")
    files = [f"--filename={ROOT / 'deploy' / name}" for name in names]
    ran = cluster.server.kubectl("apply", "--dry-run=server", "--validate=strict", *files)
    assert ran.stderr == ""
    assert ran.returncode == 0
    assert ran.stdout.count("(server dry run)") == 12


class TestFaults:
    """The cluster goes on, whatever happens to the webhook."""

    def test_it_is_slow(self, cluster):
        with cluster.webhook() as webhook:
            os.kill(webhook.running.process.pid, signal.SIGSTOP)
            try:
                assert cluster.warnings(deployment("slow")) == []
            finally:
                os.kill(webhook.running.process.pid, signal.SIGCONT)

    def test_it_is_down(self, cluster):
        assert cluster.warnings(deployment("down")) == []
        assert cluster.apply(deployment("down", namespace="strict")).returncode == 0

    @pytest.mark.slowest
    def test_it_is_killed_and_restarted_while_objects_arrive(self, cluster):
        """Nothing is lost; `python -m bench.webhook` measures how long it takes."""
        cluster.create_namespace("busy")
        given = [deployment(f"web-{number}", namespace="busy") for number in range(2000)]
        with ThreadPoolExecutor() as pool:
            applied = pool.submit(cluster.apply, *given)
            restarts = 0
            while not applied.done():
                with cluster.webhook() as webhook:
                    restarts += 1
                    wait_until(lambda: applied.done() or b'{result="warned"}' in webhook.send("GET", "/metrics")[1])
            assert applied.result().returncode == 0
        stored = cluster.server.kubectl("get", "deployments", "--namespace=busy", "--output=name").stdout.splitlines()
        assert len(stored) == 2000
        assert restarts > 1

    def test_new_certificates_of_both_sides(self, cluster, tmp_path, monkeypatch):
        (tmp_path / "sitecustomize.py").write_text("from podlaw.cluster import watch\nwatch._WATCH_SECONDS = 1\n")
        monkeypatch.setattr("tests.serving.PYTHONPATH", f"{tmp_path}{os.pathsep}{PYTHONPATH}")
        with cluster.webhook() as webhook:
            wait_until(lambda: cluster.warnings(deployment(f"before-{time.monotonic_ns()}")))
            before, cluster.authority = cluster.authority, trustme.CA()
            cluster.trust(before, cluster.authority)
            issue(cluster.authority, cluster.folder)
            port = cluster.server.port
            shown = ssl.get_server_certificate(("127.0.0.1", port))
            issue(cluster.server.authority, cluster.server.kubeconfig.parent, "server")
            wait_until(lambda: ssl.get_server_certificate(("127.0.0.1", port)) != shown)
            cluster.trust(cluster.authority)
            wait_until(lambda: cluster.warnings(deployment(f"after-{time.monotonic_ns()}")))
            ended = ended_watches(cluster)
            wait_until(lambda: ended_watches(cluster) >= ended + 2)  # so one has begun with the new certificate
            cluster.create_namespace("later")
            wait_until(lambda: cluster.warnings(deployment(f"later-{time.monotonic_ns()}", namespace="later")))
            assert not webhook.running.log("cluster not read")

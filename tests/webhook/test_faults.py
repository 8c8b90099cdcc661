"""What the webhook does when something is wrong: under ``warn`` the cluster goes on, under ``deny`` the call fails."""

import json
import re
import time
from contextlib import ExitStack, closing
from select import select

import pytest

from tests.cluster.fake_cluster import fake_cluster
from tests.serving import DEADLINE, stopping, wait_until
from tests.webhook.asking import REVIEWS, asked, changed, issue
from tests.webhook.conftest import DEFAULT, limit_range, namespace
from tests.webhook.in_process import View, answered


@pytest.mark.long
def test_it_follows_the_cluster_and_its_own_certificate(tmp_path):
    """Objects and files change while it runs; the API server forgets what happened, and refuses for a while."""
    limits = limit_range("shop", DEFAULT)
    with fake_cluster(tmp_path, limits) as cluster:
        cluster.is_refusing = True
        with asked(tmp_path, cluster.kubeconfig) as webhook:
            assert webhook.send("GET", "/readyz")[0] == 503
            assert b"podlaw_ready 0.0" in webhook.send("GET", "/metrics")[1]
            assert webhook.send("POST", "/review", json.dumps(REVIEWS["StatefulSet db"]))[0] == 500
            cluster.is_refusing = False
            wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
            assert b"podlaw_ready 1.0" in webhook.send("GET", "/metrics")[1]
            assert len(webhook.warnings("Deployment web")) == 2
            cluster.delete(limits)
            wait_until(lambda: webhook.warnings("Deployment web") == [])
            cluster.apply(limits)
            wait_until(lambda: len(webhook.warnings("Deployment web")) == 2)
            cluster.forget()
            cluster.apply(namespace("shop", "off"))
            wait_until(lambda: webhook.warnings("Deployment web") == [])

            before = (tmp_path / "tls.crt").read_bytes()
            issue(webhook.authority, tmp_path)
            assert (tmp_path / "tls.crt").read_bytes() != before
            wait_until(lambda: webhook.warnings("Deployment web") == [] and webhook.running.log("files read again"))
            assert webhook.running.log("cluster not read")


@pytest.mark.long
def test_a_replica_that_is_cut_off_stops_being_ready_and_then_closes_its_connections(tmp_path, clock):
    def review_over(connection):
        connection.request("POST", "/review", json.dumps(REVIEWS["Deployment web"]))
        response = connection.getresponse()
        response.read()
        return response

    with fake_cluster(tmp_path, namespace("shop", "warn")) as cluster, ExitStack() as stack:
        webhook = stack.enter_context(asked(tmp_path, cluster.kubeconfig, clock=clock))
        wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
        cluster.is_refusing = True
        cluster.forget()
        webhook.running.wait_for("cluster not read", 10)
        stack.enter_context(clock.stopped())
        age = float(re.search(rb"\npodlaw_cluster_view_age_seconds (.*)", webhook.send("GET", "/metrics")[1])[1])

        clock.advance(85 - age)
        busy, idle = (stack.enter_context(closing(webhook.connection())) for _ in range(2))
        assert webhook.send("GET", "/readyz")[0] == 200
        assert not review_over(busy).will_close
        assert not review_over(idle).will_close

        clock.advance(10)
        assert webhook.send("GET", "/readyz")[0] == 503
        assert review_over(busy).will_close
        assert not select([idle.sock], [], [], 0)[0]
        clock.advance(40)
        assert idle.sock.recv(1) == b""
        assert webhook.send("GET", "/healthz")[0] == 200


@pytest.mark.long
def test_a_replica_that_cannot_read_has_the_api_server_ask_again(tmp_path):
    """The API server repeats a call up to ten times after Retry-After (client-go, rest/with_retry.go)."""

    def send(review):
        with closing(webhook.connection()) as connection:
            connection.request("POST", "/review", json.dumps(review))
            response = connection.getresponse()
            return response, response.read().decode()

    with fake_cluster(tmp_path, namespace("shop")) as cluster, asked(tmp_path, cluster.kubeconfig) as webhook:
        wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
        cluster.is_awake.clear()
        for _ in range(11):
            response, text = send(changed("Deployment web", namespace="new"))
            assert response.status == 500
            assert response.headers["Retry-After"] == "0"
            assert response.will_close
            assert "cannot be reached" in text
        assert len([path for path in cluster.requests if "metadata.name%3Dnew" in path]) == 1
        assert webhook.running.wait_for("review")
        assert len(webhook.running.log("review")) == 1

        known = changed("Deployment web")
        known["request"]["uid"] = "another"
        response, _ = send(known)
        assert response.status == 200
        assert not response.will_close


@pytest.mark.long
def test_workers_that_hang(tmp_path):
    """Nobody waits longer than a second, and under `deny` the failurePolicy decides."""
    with (
        fake_cluster(tmp_path, namespace("strict", "deny")) as cluster,
        asked(tmp_path, cluster.kubeconfig) as webhook,
        stopping() as stop,
    ):
        wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
        for worker in webhook.running.processes()[1:]:
            stop(worker)
        begin = time.monotonic()
        status, text = webhook.send(
            "POST", "/review", json.dumps(changed("Deployment web", namespace="strict")).encode()
        )
        assert time.monotonic() - begin < DEADLINE / 10
        assert status == 500
        assert text.startswith(b"podlaw did not check Deployment: ")
        assert "warnings" not in webhook.first(REVIEWS["Deployment web"])


@pytest.mark.long
def test_a_version_that_podlaw_does_not_know(tmp_path):
    with fake_cluster(tmp_path, namespace("strict", "deny"), limit_range("shop", DEFAULT)) as cluster:
        cluster.version = "v1.99.0"
        with asked(tmp_path, cluster.kubeconfig) as webhook:
            wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
            assert b"podlaw_cluster_version_covered 0.0" in webhook.send("GET", "/metrics")[1]
            notice, rejection, _ = webhook.warnings("Deployment web")
            assert notice.startswith("podlaw: the rules do not cover Kubernetes v1.99.0: answers are for 1.")
            assert "will be rejected" in rejection
            assert webhook.warnings("Deployment web", namespace="strict") == []


@pytest.mark.parametrize(("age", "is_denied"), [(100, True), (1000, False)])
def test_an_old_view_is_an_error(policy, age, is_denied):
    found = answered(policy, REVIEWS["Deployment web"], View(limit_range("shop", DEFAULT), age=age))
    assert bool(found.denied) is is_denied
    assert ("last reached the API server 1000 seconds ago" in found.error) is not is_denied, found.error


def test_an_old_view_only_warns_under_warn(policy):
    found = answered(policy, REVIEWS["Deployment web"], View(limit_range("shop", DEFAULT), age=1000, mode="warn"))
    assert found.warnings[0] == "podlaw last reached the API server 1000 seconds ago: this may be out of date"
    assert found.error == ""

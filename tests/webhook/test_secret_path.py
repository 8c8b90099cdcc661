"""When the secret path changes, and which paths work. `tests/cluster/test_safe_installation.py` has a real cluster."""

import asyncio
import json
import re
from contextlib import suppress
from copy import deepcopy
from queue import Empty, SimpleQueue

import pytest

from podlaw.webhook import secret_path
from podlaw.webhook.mutators import WEBHOOKS
from podlaw.webhook.path_signer import PathSigner
from podlaw.webhook.view import VALIDATING_WEBHOOKS
from tests.serving import wait_until

KNOWN = "/review/" + "a" * 32


class Cluster:
    """One webhook configuration."""

    def __init__(self, path, status=200):
        self.status = status
        self.is_watchable = True
        self.changes = SimpleQueue()
        self.register(path)

    def register(self, path):
        service = {"name": "podlaw-webhook", "namespace": "podlaw"} | ({"path": path} if path else {})
        entry = {"name": "resources.podlaw.dev", "clientConfig": {"service": service}}
        self.store({"metadata": {"name": "podlaw", "resourceVersion": "1"}, "webhooks": [entry]})

    def store(self, configuration):
        self.configuration = configuration
        if self.is_watchable:
            self.changes.put(configuration)

    @property
    def path(self):
        return self.configuration["webhooks"][0]["clientConfig"]["service"].get("path", "")

    def pages(self, *_, fieldSelector="metadata.name=podlaw", **_query):  # noqa: N803
        named = [deepcopy(self.configuration)] if fieldSelector == "metadata.name=podlaw" else []
        yield {"metadata": {"resourceVersion": "1"}, "items": named}

    def watch(self, *_):
        with suppress(Empty):
            while True:
                yield {"type": "MODIFIED", "object": self.changes.get(timeout=5)}

    def send(self, _method, _url, _query, body):
        if self.status == 200:
            self.store(deepcopy(body))
        return self.status, json.dumps(body).encode()


@pytest.fixture
def events(monkeypatch):
    logged = []
    monkeypatch.setattr(secret_path, "log_event", lambda event, *_, **fields: logged.append({"event": event} | fields))
    return logged


@pytest.fixture
def start(monkeypatch, events, clock):
    monkeypatch.setattr("time.time", clock.date)
    monkeypatch.setattr(secret_path, "_WAIT_SECONDS", 0.02)
    started = []

    def start(cluster, name="podlaw", resource=VALIDATING_WEBHOOKS, key=b"shared"):
        """Return a function that tells whether a path works, after the first attempt to write one."""
        path = secret_path.SecretPath(cluster, resource, name, "/review", PathSigner(lambda: key))
        started.append(path)
        path.start()
        wait_until(lambda: events)
        return lambda tried: path.is_signed(tried) or asyncio.run(path.is_registered(tried))

    yield start
    for path in started:
        asyncio.run(path.stop(0))
        path._configuration.watch.stop()  # noqa: SLF001 - it normally ends with the process


@pytest.mark.parametrize("path", ["", KNOWN, "/review/", "/review"])
def test_a_start_writes_a_secret_and_only_that_works(start, monkeypatch, path):
    monkeypatch.setattr(secret_path, "_OVERLAP_SECONDS", 0)
    cluster = Cluster(path)
    works = start(cluster)
    assert re.fullmatch("/review/[0-9a-f]{32}", cluster.path)
    wait_until(lambda: works(cluster.path))
    assert not any(map(works, ("/review", "/review/", KNOWN, cluster.path[:-1])))


def test_the_secret_is_replaced_when_it_is_due_and_works_a_minute_longer(start, clock):
    cluster = Cluster(KNOWN)
    works = start(cluster)
    first = cluster.path
    clock.advance(601)
    wait_until(lambda: works("/review/unknown") or cluster.path != first)
    assert works(first)
    clock.advance(60)
    wait_until(lambda: not works(first))
    assert works(cluster.path)


def test_a_path_that_cannot_be_renewed_keeps_working(start, clock):
    cluster = Cluster(KNOWN)
    works = start(cluster)
    cluster.status = 403
    clock.advance(3600)
    assert works(cluster.path)


@pytest.mark.parametrize("secret", ["0" * 32, "f" * 32])
def test_a_random_or_expired_path_that_helm_restores_is_replaced(start, secret):
    cluster = Cluster("")
    start(cluster)
    cluster.register(f"/review/{secret}")
    wait_until(lambda: secret not in cluster.path)


def test_a_fresh_path_with_another_key_works_and_stays(start, events, monkeypatch):
    monkeypatch.setattr(secret_path, "_WAIT_SECONDS", 30)
    cluster = Cluster("")
    works = start(cluster)
    other = "/review/" + PathSigner(lambda: b"another").make_secret()
    cluster.register(other)
    assert works(other)
    assert (cluster.path, len(events)) == (other, 1)


def test_without_the_right_to_write_nobody_is_answered(start, events):
    works = start(Cluster("", status=403))
    assert (
        events[0]["message"]
        == "the update of podlaw failed with status 403: check the webhook's role and --registration"
    )
    assert not works("/review")


@pytest.mark.parametrize("path", ["/review", "/review/", "/review/fixed"])
@pytest.mark.parametrize("is_first", [True, False])
def test_a_path_that_anyone_can_guess_does_not_work_when_it_is_written_back(start, monkeypatch, path, is_first):
    monkeypatch.setattr(secret_path, "_OVERLAP_SECONDS", 1000)
    cluster = Cluster(path if is_first else "")
    works = start(cluster)
    cluster.register(path)
    wait_until(lambda: works(path) or cluster.path != path)
    assert not works(path)
    wait_until(lambda: works(cluster.path))


def test_a_replica_whose_watch_is_interrupted_knows_each_new_path(start, monkeypatch):
    monkeypatch.setattr(secret_path, "_WAIT_SECONDS", 30)
    cluster = Cluster("")
    cluster.is_watchable = False
    works = start(cluster)
    assert works(cluster.path)
    cluster.register(KNOWN)  # as another replica does
    assert works(KNOWN)


@pytest.mark.parametrize("resource", [VALIDATING_WEBHOOKS, WEBHOOKS])
def test_a_misnamed_registration_is_logged_once_with_the_next_step(start, events, resource):
    works = start(Cluster(KNOWN), "podlow", resource)
    wait_until(lambda: events[-1]["message"].endswith("to podlaw"))
    count = len(events)
    assert not works(KNOWN)
    assert len(events) == count
    assert events[-1]["event"] == "not registered"
    assert events[-1]["message"] == (
        f"{resource.plural}/podlow does not exist or calls no Service, so its reviews are not answered: "
        "create it, or set --registration to podlaw"
    )

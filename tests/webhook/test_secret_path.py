"""When the secret path changes, and which paths work. `tests/cluster/test_safe_installation.py` has a real cluster."""

import asyncio
import json
import re
from contextlib import suppress
from queue import Empty, SimpleQueue

import pytest

from podlaw.webhook import secret_path
from podlaw.webhook.view import VALIDATING_WEBHOOKS
from tests.serving import wait_until

OLD_POD = {"metadata": {"name": "old"}, "spec": {"containers": [{"args": ["webhook"]}]}}
NEW_POD = {"metadata": {"name": "new"}, "spec": {"containers": [{"args": ["webhook", "--registration=podlaw"]}]}}


class Cluster:
    """One webhook configuration, and the Pods of its Service."""

    def __init__(self, path, *pods, status=200):
        service = {"name": "podlaw-webhook", "namespace": "podlaw"} | ({"path": path} if path else {})
        metadata = {"name": "podlaw", "resourceVersion": "1"}
        self.configuration = {"metadata": metadata, "webhooks": [{"clientConfig": {"service": service}}]}
        self.pods, self.status = pods, status
        self.changes = SimpleQueue()

    @property
    def path(self):
        return self.configuration["webhooks"][0]["clientConfig"]["service"].get("path", "")

    def pages(self, resource, *_, **_query):
        items = self.pods if resource.plural == "pods" else [self.configuration]
        return [{"metadata": {"resourceVersion": "1"}, "items": items}]

    def watch(self, *_):
        with suppress(Empty):
            while True:
                yield {"type": "MODIFIED", "object": self.changes.get(timeout=5)}

    def send(self, _method, _url, _query, body):
        if self.status == 200:
            self.configuration = body
            self.changes.put(body)
        return self.status, json.dumps(body).encode()


@pytest.fixture
def events(monkeypatch):
    logged = []
    monkeypatch.setattr(secret_path, "log_event", lambda event, *_, **fields: logged.append({"event": event} | fields))
    return logged


@pytest.fixture
def start(monkeypatch, events):
    monkeypatch.setattr(secret_path, "_WAIT_SECONDS", 0.02)
    started = []

    def start(cluster):
        """Return a function that tells whether a path works, after the first attempt to write one."""
        path = secret_path.SecretPath(cluster, VALIDATING_WEBHOOKS, "podlaw", "/review")
        started.append(path)
        path.start()
        wait_until(lambda: events)
        return lambda tried: asyncio.run(path.is_registered(tried))

    yield start
    for path in started:
        asyncio.run(path.stop(0))
        path._watch.stop()  # noqa: SLF001 - it normally ends with the process


@pytest.mark.parametrize(
    ("path", "pods"),
    [
        ("", [OLD_POD]),
        ("/review/known", []),
        ("/review", [NEW_POD]),
        ("/review", [OLD_POD | {"status": {"phase": "Failed"}}]),
        ("/review", [OLD_POD | {"metadata": {"deletionTimestamp": "2020-01-01T00:00:00Z"}}]),
    ],
)
def test_a_start_writes_a_secret_and_only_that_works(start, monkeypatch, path, pods):
    monkeypatch.setattr(secret_path, "_OVERLAP_SECONDS", 0)
    cluster = Cluster(path, *pods)
    works = start(cluster)
    assert re.fullmatch("/review/[0-9a-f]{32}", cluster.path)
    wait_until(lambda: works(cluster.path))
    assert not any(map(works, ("/review", "/review/", "/review/known", cluster.path[:-1])))


@pytest.mark.parametrize("metadata", [{}, {"deletionTimestamp": "2999-01-01T00:00:00Z"}])
def test_the_plain_path_stays_while_an_older_pod_can_answer(start, events, metadata):
    cluster = Cluster("/review", NEW_POD, OLD_POD | {"metadata": {"name": "old"} | metadata})
    works = start(cluster)
    assert events[0]["message"] == "Pod old answers only on /review: let the rollout finish"
    assert cluster.path == "/review"
    assert works("/review")


def test_the_secret_is_replaced_at_intervals_and_the_last_one_works_a_little_longer(start, events, monkeypatch):
    monkeypatch.setattr(secret_path, "_RENEWAL_SECONDS", 0)
    monkeypatch.setattr(secret_path, "_OVERLAP_SECONDS", 1000)
    cluster = Cluster("/review/first")
    works = start(cluster)
    second = cluster.path
    wait_until(lambda: cluster.path != second and len(events) > 2)
    assert works("/review/first")
    wait_until(lambda: works(second))


def test_without_the_right_to_write_nobody_is_answered(start, events):
    works = start(Cluster("", status=403))
    assert events[0]["message"] == "the update of podlaw failed with status 403: check the webhook's role"
    assert not works("/review")

"""When the secret path changes, and which paths work. `tests/cluster/test_safe_installation.py` has a real cluster."""

import asyncio
import json
import re
from contextlib import suppress
from copy import deepcopy
from queue import Empty, SimpleQueue

import pytest

from podlaw.cluster.errors import NoReadAccessError
from podlaw.webhook import secret_path
from podlaw.webhook.mutators import WEBHOOKS
from podlaw.webhook.view import VALIDATING_WEBHOOKS
from tests.serving import wait_until

OLD_POD = {"metadata": {"name": "old"}, "spec": {"containers": [{"args": ["webhook"]}]}}
NEW_POD = {"metadata": {"name": "new"}, "spec": {"containers": [{"args": ["webhook", "--registration=podlaw"]}]}}
KNOWN = "/review/" + "a" * 32


class Cluster:
    """One webhook configuration, and the Pods of its Service."""

    def __init__(self, path, *pods, status=200):
        self.pods, self.status = pods, status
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

    def pages(self, resource, *_, fieldSelector="metadata.name=podlaw", **_query):  # noqa: N803
        if resource.plural == "pods" and self.pods is None:
            raise NoReadAccessError("pods: you have no right to do this")
        named = [deepcopy(self.configuration)] if fieldSelector == "metadata.name=podlaw" else []
        yield {"metadata": {"resourceVersion": "1"}, "items": self.pods if resource.plural == "pods" else named}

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
def start(monkeypatch, events):
    monkeypatch.setattr(secret_path, "_WAIT_SECONDS", 0.02)
    started = []

    def start(cluster, name="podlaw", resource=VALIDATING_WEBHOOKS):
        """Return a function that tells whether a path works, after the first attempt to write one."""
        path = secret_path.SecretPath(cluster, resource, name, "/review")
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
        (KNOWN, []),
        ("/review/", []),
        (
            "/review",
            [NEW_POD | {"spec": {"containers": [{"command": ["sh", "-c", "podlaw webhook --registration=a"]}]}}],
        ),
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
    assert not any(map(works, ("/review", "/review/", KNOWN, cluster.path[:-1])))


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
    cluster = Cluster(KNOWN)
    works = start(cluster)
    second = cluster.path
    wait_until(lambda: cluster.path != second and len(events) > 2)
    assert works(KNOWN)
    wait_until(lambda: works(second))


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
    cluster = Cluster(path if is_first else "", NEW_POD)
    works = start(cluster)
    cluster.register(path)
    wait_until(lambda: works(path) or cluster.path != path)
    assert not works(path)
    wait_until(lambda: works(cluster.path))


def test_the_plain_path_outlasts_the_last_older_pod_a_little(start, monkeypatch):
    monkeypatch.setattr(secret_path, "_OVERLAP_SECONDS", 1000)
    cluster = Cluster("/review", OLD_POD)
    works = start(cluster)
    cluster.pods = []
    wait_until(lambda: not works("/review/unknown") and cluster.path != "/review")
    assert works("/review")


def test_the_plain_path_works_when_a_rollback_takes_the_new_permissions_away(start):
    cluster = Cluster("", NEW_POD)
    works = start(cluster)
    cluster.pods, cluster.status = None, 403
    cluster.register("/review")
    wait_until(lambda: works("/review"))


def test_the_plain_path_does_not_work_for_a_webhook_that_never_had_these_permissions(start, events):
    cluster = Cluster("/review", status=403)
    cluster.pods = None
    assert not start(cluster)("/review")
    assert events[0]["message"] == "pods: you have no right to do this"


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


@pytest.mark.parametrize("path", ["", KNOWN])
def test_without_the_plain_path_a_secret_is_written_although_pods_cannot_be_listed(start, path):
    cluster = Cluster(path)
    cluster.pods = None
    works = start(cluster)
    assert cluster.path != path
    wait_until(lambda: works(cluster.path))

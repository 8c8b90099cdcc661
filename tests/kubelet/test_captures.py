"""podlaw says what a real kubelet did in the captures. These tests need no guest."""

import json
from functools import cache
from pathlib import Path

import pytest

from podlaw.api import node_state
from podlaw.engine.values.quantity import parse
from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.conftest import known
from tests.places import RULES

CAPTURES = Path(__file__).parent / "captures"


def read(capture, name):
    return json.loads((CAPTURES / capture / f"{name}.json").read_text())


def stored_pod(capture, name):
    return next(pod for pod in read(capture, "pods")["items"] if pod["metadata"]["name"] == name)


def state(capture):
    return node_state(
        read(capture, "node"), read(capture, "pods")["items"], read(capture, "summary"), read(capture, "configz")
    )


def ask(node, pod=None):
    sent = {"manifest": json.dumps(pod).encode()} if pod else None
    return evaluate(pb.EvaluateRequest(kubernetes="1.34", node=node, pod=sent), known(RULES))


@cache
def pods_of(capture):
    return {pod.object.name: pod for pod in ask(state(capture)).node_report.pods}


def evicted(capture, start=""):
    events = read(capture, "events")["items"]
    return {event["involvedObject"]["name"]: event["message"] for event in events if event["message"].startswith(start)}


@pytest.mark.parametrize(
    ("capture", "signal"),
    [
        ("memory-ranking", "memory.available"),
        ("disk-ranking", "nodefs.available"),
        ("image-disk-ranking", "nodefs.available"),
    ],
)
def test_the_order_of_evictions(capture, signal):
    ranks = {name: rank for name, pod in pods_of(capture).items() for rank in pod.ranks if rank.signal == signal}
    place, places = 0, {}
    for name in sorted(ranks, key=lambda name: ranks[name].rank):
        places[name] = place
        place += ranks[name].criterion != "none"
    really = [places[name] for name in evicted(capture)]
    assert really == sorted(really)
    assert len(set(really)) == (5 if capture == "image-disk-ranking" else 6)


def test_limits_on_local_storage():
    messages = {name: pod.eviction.message for name, pod in pods_of("storage").items() if pod.eviction.check}
    assert messages == {name: message for name, message in evicted("storage").items() if name != "one-limit"}


def resized(capture, name, **requests):
    pod = stored_pod(capture, name)
    resources = pod["spec"]["containers"][0]["resources"]
    resources["requests"] |= requests
    return {**pod, "status": {}}


@pytest.mark.parametrize(("cpu", "fits"), [("70m", pb.DECISION_YES), ("79m", pb.DECISION_YES), ("80m", pb.DECISION_NO)])
def test_the_room_for_a_resize_leaves_out_what_a_neighbour_waits_for(cpu, fits):
    """The kubelet had 80m free for this Pod, whose sidecar requests 1m, and accepted 70m and 600Mi."""
    fit = ask(state("resize"), resized("resize", "sidecar", cpu=cpu, memory="600Mi")).verdict.on_node.fit
    assert (fit.fits, next(row.free for row in fit.resources if row.resource == "cpu")) == (fits, "80m")


def test_a_deferred_resize_lacks_what_the_kubelet_said():
    pod = stored_pod("resize", "new-runc")
    cpu = next(row for row in ask(state("resize"), pod).verdict.on_node.fit.resources if row.resource == "cpu")
    requested, used, capacity = (parse(amount).exact * 1000 for amount in (cpu.requested, cpu.used, cpu.allocatable))
    said = next(condition for condition in pod["status"]["conditions"] if condition["type"] == "PodResizePending")
    assert said["message"].endswith(f"requested: {requested}, used: {used}, capacity: {capacity}")


def test_the_scheduler_keeps_room_for_a_deferred_resize():
    pod = {"metadata": {"name": "new"}, "spec": {"containers": [{"name": "app", "image": "app"}]}}
    pod["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "10m"}}
    assert list(ask(state("resize"), pod).verdict.on_node.fit.reasons) == ["Insufficient cpu"]


def test_a_stored_state_is_taken_as_sent():
    node = state("memory-ranking")
    node.stored = True
    assert next(pod for pod in ask(node).node_report.pods if pod.object.name == "resized").requests["memory"] == "4Gi"


def test_statuses_are_not_containers():
    values = ask(None, stored_pod("storage", "potato")).verdict.values
    assert {value.subject for value in values} == {"foo", "bar"}

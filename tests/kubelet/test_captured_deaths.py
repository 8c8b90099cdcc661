"""What a real kubelet did, from the files in ``captures``: victims, order and messages, and what ``why`` says."""

import os
from datetime import timedelta
from pathlib import Path

import pytest

from podlaw.diagnosis import clock
from podlaw.v1 import policy_pb2 as pb
from tests import builders
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.kubelet.comparing import assert_evictions, kernel_values, on_node
from tests.kubelet.replay import CAPTURED, capture

DEFAULTS = builders.within(
    "telemetry-ingest", builders.limit_range("container-defaults", default={"memory": "512Mi"}, max={"memory": "768Mi"})
)


def evictions(name):
    events = capture(name)["events"]["items"]
    return [(event["involvedObject"]["name"], event["message"]) for event in events if event["reason"] == "Evicted"]


@pytest.mark.parametrize(
    ("name", "signal"), [("memory-ranking", "memory.available"), ("disk-ranking", "nodefs.available")]
)
def test_the_order_and_the_messages_under_pressure(policy, name, signal):
    assert_evictions(policy, capture(name), signal, evictions(name))


def test_the_comparison_of_the_guest_holds_for_a_capture(policy):
    answers, truth = on_node(policy, capture("cgroups")), capture("cgroups")["observed"]
    for name in truth.keys() - {"new-runc", "init"}:  # another cpu.weight; containers that have not started
        assert kernel_values(answers[name]) == truth[name]


def test_the_victims_of_the_storage_checks(policy):
    verdicts = {name: answer.eviction for name, answer in on_node(policy, capture("storage")).items()}
    ours = {name: verdict.message for name, verdict in verdicts.items() if verdict.evicted == pb.DECISION_YES}
    # The capture is from before the kubelet measured the usage of one-limit.
    assert ours == {name: message for name, message in evictions("storage") if name != "one-limit"}


@pytest.fixture
def why(podlaw, tmp_path, monkeypatch):
    """Explains one Pod of a capture, after the evictions that its events report."""
    monkeypatch.setitem(PLURALS, "Event", "events")
    monkeypatch.setattr(clock, "now", lambda: CAPTURED - timedelta(hours=12))

    def run(folder, name, **spec):
        (pod,) = (pod for pod in capture(folder)["pods"]["items"] if pod["metadata"]["name"] == name)
        pod = pod | {"spec": pod["spec"] | spec}
        if message := dict(evictions(folder)).get(name):
            pod = pod | {"status": pod["status"] | {"phase": "Failed", "reason": "Evicted", "message": message}}
        events = [{"kind": "Event", **event} for event in capture(folder)["events"]["items"]]
        node = capture(folder).get("node", capture("host-path")["node"])
        with fake_cluster(tmp_path, pod, DEFAULTS, node, *events) as cluster:
            monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
            ran = podlaw("why", f"pod/{name}", "-n", pod["metadata"]["namespace"])
        return ran.out

    return run


@pytest.mark.parametrize(
    ("folder", "name"),
    [
        ("storage", "volume"),
        ("storage", "potato"),
        ("storage", "layer"),
        ("storage", "ram-decimal"),
        ("disk-ranking", "b"),
        ("disk-ranking", "far-over"),
        ("memory-ranking", "far-over"),
        ("memory-ranking", "resized"),
        ("memory-ranking", "c"),
        ("soft", "a"),
        ("oom-kills", "nothing"),
        ("oom-kills", "ram-oom"),
        ("oom-kills", "shared"),
        ("oom-kills", "tiny"),
        ("node-oom", "innocent"),
        ("oom-then-resize", "nothing"),
        ("oom-then-resize", "init"),
    ],
)
def test_one_screen_for_each_way_to_die(why, folder, name):
    text, file = why(folder, name), Path(__file__).with_name("golden") / f"{folder}-{name}.txt"
    if os.environ.get("PODLAW_WRITE_GOLDEN"):
        file.write_text(text, "utf-8")
    assert text == file.read_text("utf-8")
    assert len(text.splitlines()) <= 24


@pytest.mark.parametrize(("folder", "name"), [("storage", "potato"), ("oom-kills", "tiny")])
def test_a_debug_container_does_not_change_the_advice(why, folder, name):
    """The Pod is created again from its manifest, which has no such container."""
    assert why(folder, name, ephemeralContainers=[{"name": "debugger", "image": "busybox"}]) == why(folder, name)


@pytest.mark.parametrize(("name", "is_rejected"), [("high", True), ("", False)])
def test_the_changed_pod_must_pass_the_priority_plugin_again(why, name, is_rejected):
    """The Pod is created again, so its PriorityClass must exist."""
    text = " ".join(why("oom-kills", "tiny", priorityClassName=name).split())
    assert (f"no PriorityClass with name {name} was found" in text) == is_rejected
    assert ("Change the manifest of the Pod, and create it again." in text) != is_rejected

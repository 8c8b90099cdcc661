"""``podlaw why`` on the captures of a real node that reserves memory for its system."""

import json
import re
from datetime import timedelta

import pytest

from podlaw.diagnosis import clock
from tests.diagnosis.crashes import edited
from tests.kubelet.replay import CAPTURED, CAPTURES, capture, objects

SOON_AFTER = CAPTURED + timedelta(hours=22)


@pytest.fixture
def why(replay):
    def run(name, target):
        ran = replay(objects(name), target, "-n", "default", kubelet=name, now=SOON_AFTER)
        assert ran.status == 1
        assert "podlaw node" not in ran.out
        return ran.out

    return run


def test_the_pod_without_a_request_gets_one_and_the_guaranteed_pod_no_blame(why):
    facts, _, step = why("qos-abc", "pod/a").partition("Fix: ")
    assert "used 301.2Mi, with no request and no limit" in facts
    assert "Largest users now: Pod default/c" in facts
    assert " 0 bytes outside Pods" not in facts
    assert "requests.memory: 304Mi" in step
    assert "default/c" not in step


@pytest.mark.parametrize(
    ("name", "workload", "amount"),
    [("replicas-memory", "worker", "memory: 272Mi"), ("replicas-disk", "builder", "ephemeral-storage: 37120Mi")],
)
def test_replicas_that_fill_the_node_together_get_requests(why, name, workload, amount):
    """Each used 261Mi of memory, or slightly more than 36Gi of the disk."""
    out = why(name, f"deploy/{workload}")
    assert f"Largest users now: Deployment default/{workload} " in out
    assert f"waiting for a node. container app: requests.{amount}" in out
    assert "To apply the fix" in out


def unmeasured(**resources):
    """The capture of replicas, as if the kubelet had evicted a Pod before it measured it; a proxy comes first."""
    found = json.loads(re.sub(r'Container app was using [^"]*', "", json.dumps(objects("replicas-memory"))))
    for one in found:
        spec = one.get("spec", {})
        if containers := spec.get("template", one).get("spec", {}).get("containers"):
            if one["kind"] == "Deployment":
                containers[0]["resources"] |= resources
            containers.insert(0, {"name": "proxy", "image": "proxy", "resources": {"requests": {"memory": "16Mi"}}})
    return found


def test_without_a_usage_in_the_message_the_container_that_uses_the_memory_gets_the_request(replay):
    out = replay(unmeasured(), "deploy/worker", "-n", "default", kubelet="replicas-memory", now=SOON_AFTER).out
    assert "waiting for a node. container app: requests.memory: 272Mi" in out
    assert "To apply the fix" in out


@pytest.mark.parametrize("amount", ["64Mi", "65Mi", "272Mi"])
def test_without_statistics_no_request_is_called_the_fix(replay, amount):
    ran = replay(unmeasured(requests={"memory": amount}), "deploy/worker", "-n", "default", now=SOON_AFTER)
    assert ran.status == 1
    assert "The fix is in place" not in ran.out
    assert "let the other Pods" in ran.out


def test_a_kill_below_the_limit_has_two_possible_causes(why):
    out = why("kill-below-limit", "deploy/api")
    assert "limit of 1Gi (set in its spec), or because the node was full. It requests 64Mi" in out
    assert "The node now has 726.3Mi free" in out
    assert "requests.memory: 464Mi" in out  # it holds 451Mi
    assert "limits.memory" not in out


@pytest.mark.parametrize(("neighbour", "fits"), [("800Mi", True), ("900Mi", False)])
def test_free_memory_that_others_request_is_not_called_missing(replay, neighbour, fits):
    """Pods may request 1330Mi."""
    text = json.dumps(objects("kill-below-limit")).replace('"1Gi"', '"512Mi"').replace('"400Mi"', f'"{neighbour}"')
    out = replay(json.loads(text), "deploy/api", "-n", "default", kubelet="kill-below-limit", now=SOON_AFTER).out
    assert "no node has enough unrequested memory for a higher limit" in out
    assert "A request cannot prevent a kill at the limit" in out
    assert "requests.memory: 464Mi" in out
    assert ("The new Pod waits until a node has more memory free" not in out) == fits, out


def test_a_limit_above_the_node_is_no_cause(why):
    out = why("kill-limit-above-node", "deploy/api")
    assert "Node guest ran out of memory" in out
    assert "4Gi" not in out


def test_a_limit_that_was_too_low_again_is_not_called_a_fix(replay):
    found = [*objects("sidecar-budget")[:-1], capture("qos-abc")["node"]]
    out = replay(found, "deploy/meshed", "-n", "default", now=SOON_AFTER).out
    assert "limits.ephemeral-storage: 1400Mi" in out
    assert "The fix is in place" not in out


def test_the_first_limit_exceeds_the_budget_of_the_sidecar(replay):
    evicted = [pod for pod in capture("sidecar-budget")["pods"]["items"] if pod["metadata"]["name"].endswith("dlxd2")]
    out = replay(evicted, "-n", "default", now=SOON_AFTER).out
    assert "container app: limits.ephemeral-storage: 1400Mi" in out  # the real Pod survived with that


def test_a_summary_among_files_bounds_the_trial_limit(podlaw, monkeypatch, tmp_path):
    monkeypatch.setattr(clock, "now", lambda: SOON_AFTER)
    killed = next(pod for pod in capture("kill-below-limit")["pods"]["items"] if "api" in pod["metadata"]["name"])
    (tmp_path / "pod.json").write_text(json.dumps(killed | {"apiVersion": "v1", "kind": "Pod"}))
    files = (CAPTURES / "kill-below-limit" / f"{part}.json" for part in ("node", "summary"))
    ran = podlaw("evaluate", "-f", tmp_path / "pod.json", *files)
    assert "\n  Fix: try a limit of 1168Mi" in ran.out  # 451Mi used, 726Mi free


def test_the_other_pods_among_files_can_leave_no_room_for_it(podlaw, monkeypatch):
    monkeypatch.setattr(clock, "now", lambda: SOON_AFTER)
    files = (CAPTURES / "kill-below-limit" / f"{part}.json" for part in ("node", "pods", "summary"))
    text = " ".join(podlaw("evaluate", "-f", *files).out.split())
    assert "set requests.memory: 464Mi" in text
    assert "set limits.memory" not in text


@pytest.mark.parametrize(("cpu", "fits"), [("8", True), ("150m", False)])
def test_a_shortage_of_cpu_is_not_blamed_on_the_proposed_memory(replay, cpu, fits):
    found = json.loads(json.dumps(objects("kill-below-limit")).replace('"1Gi"', '"512Mi"'))
    found = edited(found, "Node", ("status", "allocatable", "cpu"), cpu)
    out = replay(found, "deploy/api", "-n", "default", kubelet="kill-below-limit", now=SOON_AFTER).out
    assert "try a limit of" in out
    assert ("The new Pod waits until a node has more cpu free" not in out) == fits, out


def test_a_summary_with_quantities_gives_the_same_advice(why, monkeypatch):
    expected, captured = why("kill-below-limit", "deploy/api"), capture("kill-below-limit")
    typed = re.sub(r'(?<=Bytes": )\d+', lambda found: f'"{int(found[0]) / 1024}Ki"', json.dumps(captured["summary"]))
    monkeypatch.setattr("tests.diagnosis.conftest.capture", lambda name: capture(name) | {"summary": json.loads(typed)})
    assert why("kill-below-limit", "deploy/api") == expected

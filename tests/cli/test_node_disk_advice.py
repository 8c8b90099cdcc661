"""The next step of ``podlaw node`` if an input is incomplete, or if the kubelet ignores a Pod's limits."""

import json

import pytest

from tests.builders import GI, MI, pod, summary, usage, within

THRESHOLD = {"evictionHard": {"nodefs.available": "3Gi"}}
CRITICAL = 2_000_000_000


def writer(name, empty_dir=None, **spec):
    volumes = [{"name": "data", "emptyDir": empty_dir or {}}]
    return within("shop", pod(name=name, nodeName="node-1", volumes=volumes, **spec))


def holds(name, size):
    return usage(name, layers={"app": 12288}, volumes={} if size is None else {"data": size})


@pytest.fixture
def report(podlaw, tmp_path):
    def run(pods, *statistics, free=2718 * MI, **settings):
        disk = {"availableBytes": free, "capacityBytes": 20 * GI}
        files = {
            "summary": summary(*statistics, fs=disk, runtime={"imageFs": disk}),
            "kubelet-config": THRESHOLD | settings,
        }
        if pods is not None:
            files["pods"] = {"items": pods}
        for name, value in files.items():
            (tmp_path / name).write_text(json.dumps(value))
        return " ".join(podlaw("node", *(f"--{name}={tmp_path / name}" for name in files)).out.split())

    return run


def test_a_volume_that_is_not_measured_yet_is_the_first_step(report):
    """Kubelet 1.34.3 listed no volume for a new Pod that had written 3.3Gi."""
    text = report([writer("cache"), writer("import")], holds("cache", 2 * GI), holds("import", None))
    assert "Next: The summary does not show the usage of volume data of Pod import" in text


@pytest.mark.parametrize(("empty_dir", "size"), [({}, 0), ({"medium": "Memory"}, None)])
def test_an_empty_volume_or_one_in_memory_is_not_named(report, empty_dir, size):
    text = report([writer("cache"), writer("import", empty_dir)], holds("cache", 2 * GI), holds("import", size))
    assert "Next: At least half is used outside Pods" in text


@pytest.mark.parametrize("statistics", [holds("agent", 12 * GI), usage("agent", layers={"app": 12 * GI})])
@pytest.mark.parametrize(("priority", "isolation"), [(CRITICAL, True), (0, False)])
def test_no_limit_is_advised_that_the_kubelet_ignores(report, statistics, priority, isolation):
    agent = writer("agent", {"sizeLimit": "1Gi"}, priority=priority)
    text = report([agent], statistics, localStorageCapacityIsolation=isolation)
    assert "Next: agent fills the node. The kubelet ignores its storage limits, so it needs to write less" in text


def test_a_pod_just_below_critical_gets_a_limit(report):
    text = report([writer("agent", priority=CRITICAL - 1)], holds("agent", 12 * GI))
    assert "Its volume data needs a sizeLimit" in text


@pytest.mark.parametrize("free", [GI, 5 * GI])
def test_a_summary_alone_asks_for_the_pods(report, free):
    text = report(None, holds("import", 12 * GI), free=free)
    assert text.endswith("Next: To see who uses the node, pass its Pods with --pods.")
    assert "warning" not in text

    followed = report([writer("import")], holds("import", 12 * GI), free=free)
    assert "1. shop/import 12Gi" in followed
    assert "--pods" not in followed


def test_so_does_a_summary_without_the_usage_of_the_node(podlaw, tmp_path):
    (file := tmp_path / "summary.json").write_text(json.dumps(summary(holds("import", GI))))
    assert "pass its Pods with --pods" in podlaw("node", "--summary", file).out


def test_pods_that_the_summary_lacks_ask_for_their_statistics(report):
    text = report([writer("cache")], holds("import", 12 * GI))
    assert "the summary needs the statistics of all Pods" in text
    assert "they match no Pod" in text

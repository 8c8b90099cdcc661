"""Whom ``podlaw node`` blames on a real kubelet's node, and what it makes of a node that reports trouble itself."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.kubelet.replay import capture

OPTIONS = {"node": "--node", "pods": "--pods", "summary": "--summary", "configz": "--kubelet-config"}


@pytest.fixture
def node(podlaw, tmp_path):
    """Reports on a capture, in which some values are replaced by their paths."""

    def run(name, changes=(), *words):
        state = capture(name)
        for path, value in dict(changes).items():
            state = changed(state, path, value)
        for part, option in OPTIONS.items():
            if state.get(part):
                (tmp_path / f"{part}.json").write_text(json.dumps(state[part]))
                words += option, tmp_path / f"{part}.json"
        return " ".join(podlaw("node", *words).out.split())

    return run


def test_the_pod_with_the_inodes_is_blamed(node):
    assert node("inodes").partition("Next: ")[2].startswith("files-6d9fcd774c-7plkd fills the node")


def test_the_host_path_is_named(node):
    assert "/var/backup of Pod plain/backup" in node("host-path")


def test_what_a_volume_may_have_taken_since_it_was_measured_is_not_outside_pods(node):
    out = node("stale-volume")  # its Pod had 12,000 files, and the summary says 6,001
    assert "can be in Pods whose statistics are older" in out
    assert "used outside Pods" not in out


def test_old_statistics_blame_nobody_else(node):
    out = node("stale-statistics")
    assert "are in Pods whose statistics are older" in out
    assert "systemReserved" not in out


DISKS = ("fs",), ("runtime", "imageFs"), ("runtime", "containerFs")
SETTINGS = ("configz", "kubeletconfig")
CONDITIONS = ("node", "status", "conditions")
RELIEVED = {("summary", "node", *disk, "availableBytes"): 310 << 20 for disk in DISKS}
RELIEVED[CONDITIONS] = [{"type": "DiskPressure", "status": "True"}]
"""The disk of the capture host-path, 10Mi above its threshold. The Node reports DiskPressure."""


def test_the_kubelet_goes_on_until_the_minimum_reclaim_is_free(node):
    reclaim = {(*SETTINGS, "evictionMinimumReclaim"): {"nodefs.available": "100Mi"}}
    out = node("host-path", RELIEVED | reclaim)
    assert "until 400Mi is free" in out
    assert out.count("likely evicted") == 2
    assert "likely evicted" not in node("host-path", RELIEVED | reclaim | {CONDITIONS: []})


def test_no_pod_stays_while_the_node_reports_pressure(node):
    assert node("host-path", RELIEVED).count("at risk") == 2
    report = json.loads(node("host-path", RELIEVED, "-o", "json"))["nodeReport"]
    assert "DECISION_NO" not in {pod["eviction"]["evicted"] for pod in report["pods"]}


@pytest.mark.parametrize(("mebibytes", "is_short"), [(20, True), (500, False)])
def test_memory_that_no_threshold_guards(node, mebibytes, is_short):
    calm = RELIEVED | {CONDITIONS: [], (*SETTINGS, "evictionHard"): {"nodefs.available": "300Mi"}}
    memory = {"availableBytes": mebibytes << 20, "workingSetBytes": (2000 - mebibytes) << 20}
    out = node("host-path", calm | {("summary", "node", "memory"): memory})
    assert out.startswith("Node guest is short of memory") == is_short, out
    assert ("Add memory.available" in out) == is_short, out


@pytest.mark.parametrize("more", [{}, {("summary",): None}])
@pytest.mark.parametrize("status", ["True", "Unknown"])
def test_a_node_that_is_not_ready_comes_first(node, status, more):
    out = node("host-path", more | {CONDITIONS: [{"type": "Ready", "status": status}]})
    assert out.startswith("Node guest is not Ready") == (status != "True"), out


def test_a_kill_is_mentioned(node):
    out = node("kill-below-limit")
    assert "of default/api-7b5698fb85-dkh66 was OOMKilled at 2026-12-27T08:15:55Z" in out
    assert "Next: Check the memory request and limit of container app of default/api-7b5698fb85-dkh66." in out
    assert "OOMKilled" not in node("qos-abc")  # its evicted Pod has the exit code 137 too


def test_after_a_kill_the_report_is_about_memory_although_the_disk_is_closer(node):
    nearly_full = {("summary", "node", "fs", "availableBytes"): 22 * 2**30}
    out = node("kill-below-limit", nearly_full)
    assert "emory.available is" in out
    assert "Closest" not in out
    assert "Closest: nodefs" in node(
        "kill-below-limit", nearly_full | {("summary", "node", "memory", "time"): "2027-01-01T00:00:00Z"}
    )


@pytest.mark.parametrize(
    ("measured", "text"),
    [
        ("2026-12-27T08:21:00Z", "08:15:55Z, 5 minutes before the statistics."),
        ("2026-12-28T08:15:00Z", "08:15:55Z, 23 hours before the statistics."),
        ("2026-12-27T08:15:00Z", "08:15:55Z."),
        (None, "08:15:55Z."),
        ("2026-12-28T08:16:00Z", ""),
    ],
)
def test_only_kills_of_the_last_day_are_mentioned(node, measured, text):
    out = node("kill-below-limit", {("summary", "node", "memory", "time"): measured})
    assert text in out
    assert ("OOMKilled" in out) == bool(text), out
    assert ("Next:" in out) == bool(text), out


def test_replicas_are_one_user(node):
    assert "Deployment default/builder, 5 Pods" in node("replicas-disk", (), "--signal", "nodefs.available")

"""``podlaw node`` starts with the cause and ends with the next step, on one screen."""

import json

import pytest

from podlaw.cli.output.style import PIPED_WIDTH
from tests.kubelet.captured import CAPTURES, read, stored_pod

GI = 2**30
SCREEN = 25
OPTIONS = {"node": "--node", "pods": "--pods", "summary": "--summary", "configz": "--kubelet-config"}


@pytest.fixture
def node(podlaw, tmp_path):
    """Runs the command on a capture; other documents replace its files, and None leaves one out."""

    def run(capture, *more, **other):
        files = {name: CAPTURES / capture / f"{name}.json" for name in OPTIONS if name not in other}
        for name, value in other.items():
            if value is not None:
                files[name] = tmp_path / f"{name}.json"
                files[name].write_text(json.dumps(value))
        return podlaw(
            "node", *(word for name, file in files.items() for word in (OPTIONS.get(name, f"--{name}"), file)), *more
        )

    return run


def words(ran):
    return " ".join(ran.out.split())


@pytest.mark.parametrize(
    ("capture", "start"),
    [
        ("soft", "Node guest is short of memory."),
        ("storage", "default/layer is evicted: container app uses 8Mi of local storage, above its limit of 5Mi."),
        ("image-disk-ranking", "Node guest crosses no eviction threshold."),
    ],
)
def test_one_screen_from_cause_to_next_step(node, capture, start):
    ran = node(capture)
    lines = ran.out.splitlines()
    assert words(ran).startswith(start)
    assert ran.out.split("\n\n")[-1].startswith("Next: ") == ("crosses no" not in start), ran.out
    assert "podlaw why" not in words(ran)
    assert len(lines) <= SCREEN
    assert max(map(len, lines)) <= PIPED_WIDTH
    assert "oom_score_adj" not in ran.out
    assert "assumed" not in ran.out.lower()


def test_no_pod_stays_during_a_grace_period(node):
    ran = node("soft", "-v")
    assert "evicted unless it ends within the grace period of 50s" in words(ran)
    assert "stays" not in ran.out
    assert "oom_score_adj" in ran.out


def full_disk():
    summary = read("disk-ranking", "summary")
    for disk in (summary["node"]["fs"], *summary["node"]["runtime"].values()):
        disk |= {"capacityBytes": 20 * GI, "availableBytes": GI}
    far_over = next(pod for pod in summary["pods"] if pod["podRef"]["name"] == "far-over")
    far_over["volume"][0]["usedBytes"] = 10 * GI
    on = read("disk-ranking", "node")
    on["status"]["conditions"] = [{"type": "DiskPressure", "status": "True"}]
    return {"node": on, "summary": summary, "configz": None}


def test_disk_pressure_names_the_volume_and_what_is_outside_pods(node):
    text = words(node("disk-ranking", **full_disk()))
    assert text.startswith("Node guest is short of disk space.")
    assert "10Gi default/far-over volume data 10Gi" in text
    assert "8.8Gi outside Pods" in text
    assert "1. default/far-over 10Gi - 0 likely evicted 2. default/b 50Mi 10Mi 0 at risk" in text
    assert "threshold of 3Gi (assumed)" in text
    assert "memory" not in text
    assert "summaryAfterReclaim" not in text


def test_long_names_stay_whole(node):
    pods, name = read("disk-ranking", "pods"), "prometheus-operator-admission-webhook-7d9c8b6f5d-x2k4j"
    next(pod for pod in pods["items"] if pod["metadata"]["name"] == "far-over")["metadata"]["name"] = name
    text = node("disk-ranking", pods=pods, **full_disk()).out
    assert f"10Gi  default/{name}\n             volume data 10Gi\n" in text
    assert f"  1. default/{name}\n     uses 10Gi, request -, priority 0, likely evicted\n" in text


def test_another_signal_does_not_hide_the_cause(node):
    text = words(node("soft", "--signal", "nodefs.available"))
    assert text.startswith("Node guest is short of memory.")
    assert "Eviction order for nodefs.available, if it runs short" in text


def test_a_tie_for_the_first_place(node):
    pods = {"items": [stored_pod("image-disk-ranking", name) for name in ("a", "resized")]}
    summary = read("image-disk-ranking", "summary")
    for pod in summary["pods"]:
        pod["process_stats"] = {"process_count": 3}
    settings = {"evictionHard": {"pid.available": "99%"}}
    ran = node("image-disk-ranking", "-v", pods=pods, summary=summary, configz=settings)
    assert ran.status == 1
    assert "1= default/a 3 - 0 may be evicted 1= default/resized 3 -* 0 may be evicted" in words(ran)
    assert "pid.available; evicted first: one of a, resized" in words(ran)


def test_a_pod_that_was_evicted_earlier(node):
    pod = stored_pod("storage", "volume")
    pod["status"] |= {"phase": "Failed", "reason": "Evicted", "message": "Too much. "}
    text = words(node("storage", pods={"items": [pod]}))
    assert text.startswith("default/volume was evicted: Too much. Node guest crosses no eviction threshold now.")
    assert text.endswith("Next: Compare the requests and limits of default/volume with its eviction message.")


def test_the_condition_of_the_node_counts_if_the_settings_are_unknown(node):
    text = words(node("soft", configz=None))
    assert text.startswith("Node guest still reports MemoryPressure, but its figures cross no known threshold.")
    assert "the threshold is 100Mi (assumed). The Node still reports MemoryPressure" in text
    assert words(node("soft", summary=None)).startswith("Node guest reports MemoryPressure.")


@pytest.mark.parametrize(
    ("kind", "fields", "status", "text"),
    [
        ("Deployment", {}, 1, "does not fit: The node had condition: [MemoryPressure]"),
        (
            "Deployment",
            {"resources": {"requests": {"cpu": "1m"}}},
            1,
            "has the taint node.kubernetes.io/memory-pressure",
        ),
        ("DaemonSet", {}, 0, "the new pod fits"),
    ],
)
def test_new_pods_on_a_node_under_pressure(node, kind, fields, status, text):
    template = {"spec": {"containers": [{"name": "app", "image": "app", **fields}]}}
    ran = node("soft", pods=None, pod={"kind": kind, "metadata": {"name": "new"}, "spec": {"template": template}})
    assert text in words(ran)
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("status", "conditions"), [("False", "none"), ("Unknown", "unknown")])
def test_without_a_summary_the_node_tells_its_conditions(node, status, conditions):
    value = read("volume-in-memory", "node")
    reported = {"Ready": "True", "MemoryPressure": "False", "DiskPressure": "False", "PIDPressure": status}
    value["status"]["conditions"] = [{"type": name, "status": state} for name, state in reported.items()]
    assert f"conditions: {conditions}" in words(node("volume-in-memory", node=value, summary=None))


@pytest.mark.parametrize(("part", "is_measured", "status"), [("fs", True, 0), ("fs", False, 0), ("memory", False, 1)])
def test_behind_a_pod_of_unknown_usage_the_outcome_is_unknown(node, part, is_measured, status):
    summary = read("volume-in-memory", "summary")
    summary["node"][part]["availableBytes"] = 1
    summary["node"]["runtime"] = dict.fromkeys(summary["node"]["runtime"], summary["node"]["fs"])  # it has one disk
    next(pod for pod in summary["pods"] if pod["podRef"]["name"] == "db-0")["volume"] = []  # it would free enough
    summary["pods"] = [pod for pod in summary["pods"] if is_measured or pod["podRef"]["name"] not in ("db-0", "s8")]
    ran = node("volume-in-memory", summary=summary)
    row = " ".join(line for line in ran.out.splitlines() if line.startswith("  ") and "default/s3a" in line)
    assert ("likely evicted" if is_measured else "unknown") in row
    assert ran.status == status

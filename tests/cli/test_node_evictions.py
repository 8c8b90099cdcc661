"""``podlaw node`` and ``podlaw node simulate`` when more than one Pod may be evicted."""

import json

import pytest

from tests.builders import GI, MI, pod, summary, usage

SETTINGS = {"evictionHard": {"memory.available": "500Mi"}}


@pytest.fixture
def saved(tmp_path):
    def save(name, *objects):
        (tmp_path / name).write_text("".join(f"---\n{json.dumps(value)}\n" for value in objects))
        return tmp_path / name

    return save


def simulated_victims(podlaw, saved, thresholds, *summaries):
    steps = [{"at": f"{10 * number}s", "summary": measured} for number, measured in enumerate(summaries)]
    pods, settings = saved("pods.yaml", pod(name="a"), pod(name="b")), saved("k.yaml", {"evictionHard": thresholds})
    options = "--pods", pods, "--kubelet-config", settings, "--steps", saved("steps.yaml", *steps)
    cycles = json.loads(podlaw("node", "simulate", *options, "-o", "json").out)
    return [{name for eviction in cycle["evictions"].values() for name in eviction["pods"]} for cycle in cycles]


def test_a_simulation_evicts_a_pod_once(podlaw, saved):
    short = summary(usage("a", GI), usage("b", MI), memory={"availableBytes": MI, "workingSetBytes": GI})
    assert simulated_victims(podlaw, saved, SETTINGS["evictionHard"], short, short, short) == [{"a"}, {"b"}, set()]


@pytest.mark.parametrize("survivor", "ab")
def test_the_next_summary_says_which_of_two_possible_evictions_happened(podlaw, saved, survivor):
    pods = {"a": usage("a", layers={"app": GI}), "b": usage("b") | {"process_stats": {"process_count": 8}}}
    short = {"fs": {"availableBytes": 1, "capacityBytes": GI}, "rlimit": {"maxpid": 9, "curproc": 8}}
    summaries = summary(*pods.values(), **short), summary(pods[survivor], **short)
    thresholds = {"nodefs.available": "5", "pid.available": "5"}
    assert simulated_victims(podlaw, saved, thresholds, *summaries) == [{"a", "b"}, {survivor}]


@pytest.mark.parametrize(("soft", "outcome"), [("2Gi", "evicted after grace"), ("1Gi", "at risk")])
def test_the_report_shows_a_soft_threshold_behind_a_hard_one(podlaw, saved, soft, outcome):
    settings = {"evictionSoft": {"memory.available": soft}, "evictionSoftGracePeriod": {"memory.available": "1m"}}
    short = summary(usage("a", GI), usage("b", MI), memory={"availableBytes": MI, "workingSetBytes": 2 * GI})
    options = "--summary", saved("summary.yaml", short), "--kubelet-config", saved("k.yaml", SETTINGS | settings)
    assert outcome in podlaw("node", "--pods", saved("pods.yaml", pod(name="a"), pod(name="b")), *options).out

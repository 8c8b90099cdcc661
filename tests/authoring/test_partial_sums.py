"""House rules that take a sum of limits for proof that a Pod is limited."""

import json
import re

import pytest

from podlaw.authoring.hints.partial_sums import partial_sum_hints
from podlaw.engine import Policy, Request
from tests.builders import container, pod
from tests.paths.houses import write_rules
from tests.places import ROOT
from tests.rule_folders import edit

pytestmark = pytest.mark.long

TOTAL = 'pod.totalLimits["memory"]'
EACH = 'any one in pod.allContainers where one.limits["memory"] is absent'
DEFINITIONS = {
    "isLimited": {"given": {"it": "Pod", "name": "text"}, "is": "it.effectiveLimits[name] is present"},
    "memoryLimit": {"given": {"it": "Pod"}, "is": 'it.totalLimits["memory"] otherwise 0'},
    "hasUnlimited": {"given": {"pod": "Pod"}, "is": EACH},
}
MISTAKES = {
    "absent": {"when": f"{TOTAL} is absent"},
    "not-present": {"when": 'pod.limitRangerLimits["cpu"] is not present'},
    "zero": {"when": f"({TOTAL} otherwise 0) = 0"},
    "not-positive": {"when": f"not (0 < ({TOTAL} otherwise 0))"},
    "keys": {"when": '"memory" not in keys of pod.totalLimits'},
    "in": {"when": '"memory" not in pod.totalLimits'},
    "named": {"let": {"all": "pod.totalLimits", "limit": 'all["memory"]'}, "when": "limit is absent or limit > 8Gi"},
    "range": {"when": f"not ({TOTAL} is present and {TOTAL} <= 8Gi)"},
    "looped": {"for each": {"resource": '["cpu", "memory"]'}, "when": "pod.totalLimits[resource] is absent"},
    "no-present": {"when": 'no name in ["cpu"] where pod.totalLimits[name] is present'},
    "not-no-absent": {"when": 'not (no name in ["cpu"] where pod.totalLimits[name] is absent)'},
    "every-absent": {"when": 'every name in ["cpu"] where pod.totalLimits[name] is absent'},
    "defined": {"when": 'not isLimited(pod, "memory")'},
    "field": {"when": "pod.memoryLimit = 0"},
    "pod-level": {"when": f'{TOTAL} is absent and pod.resources.limits["memory"] is absent'},
    "case": {"first": [{"when": 'pod.name = "a"', "warn": "a"}, {"when": f"{TOTAL} is absent", "deny": "no"}]},
}
NEAR_MISSES = {
    "cap": {"when": f"({TOTAL} otherwise 0) > 8Gi"},
    "guarded-cap": {"when": f"{TOTAL} is present and {TOTAL} > 8Gi"},
    "negated-cap": {"when": f"not ({TOTAL} is absent or {TOTAL} <= 8Gi)"},
    "if-cap": {"when": f"if {TOTAL} is absent then false else {TOTAL} > 8Gi"},
    "defined-cap": {"when": "pod.memoryLimit > 8Gi"},
    "forbidden": {"when": 'pod.totalLimits["cpu"] is present'},
    "forbidden-in": {"when": '"cpu" in pod.totalLimits'},
    "no-absent": {"when": 'no name in ["cpu"] where pod.totalLimits[name] is absent'},
    "requests": {"when": 'pod.totalRequests["memory"] is absent'},
    "device": {"when": 'pod.totalLimits["example.com/gpu"] is absent'},
    "defined-device": {"when": 'not isLimited(pod, "example.com/gpu")'},
    "storage": {"when": 'pod.totalLimits["ephemeral-storage"] is absent'},
    "enforced": {"when": 'enforcedPodLimit(pod, "memory") is absent'},
    "shared-guard": {"when": f"{TOTAL} is present", "first": [{"when": 'pod.name = "a"', "warn": "a"}, {"deny": "no"}]},
    "only-pod-level": {"when": 'pod.podLevelLimits["memory"] is absent'},
    "complete": {"when": f"{TOTAL} is absent or ({EACH})"},
    "defined-complete": {"when": f"{TOTAL} is absent or pod.hasUnlimited"},
    "warns": {"first": [{"when": f"{TOTAL} is absent", "warn": "a"}, {"when": 'pod.name = "a"', "deny": "no"}]},
}

LIMITED = container(limits={"memory": "1Gi"})
BARE = container("bare")
PODS = [
    # Whether the kubelet gives the Pod's cgroup a memory limit: see ResourceConfigForPod.
    (pod(LIMITED), True),
    (pod(BARE, resources={"limits": {"memory": "1Gi"}}), True),
    (pod(LIMITED, BARE, resources={"limits": {"memory": "2Gi"}}), True),
    (pod(BARE), False),
    (pod(LIMITED, BARE), False),
    (pod(LIMITED, BARE, resources={"requests": {"memory": "2Gi"}}), False),
    (pod(LIMITED, BARE, resources={"limits": {"cpu": "1"}}), False),
    (pod(LIMITED, initContainers=[BARE]), False),
    (pod(LIMITED, initContainers=[BARE | {"restartPolicy": "Always"}]), False),
    (pod(container(limits={"memory": "0"})), False),
    (pod(BARE, resources={"limits": {"memory": "0"}}), False),
]


def test_only_the_mistakes_get_a_hint(tmp_path):
    tree = Policy.load(write_rules(tmp_path, MISTAKES | NEAR_MISSES, define=DEFINITIONS)).rules.tree
    files = sorted(hint.file.rpartition("/")[2].removesuffix(".yaml") for hint in partial_sum_hints(tree))
    assert files == sorted([*MISTAKES.keys() - {"defined", "field"}, "words", "words"])  # where the total is read


def test_the_shipped_rules_get_none(policy):
    assert list(partial_sum_hints(policy.rules.tree)) == []


def test_the_condition_of_the_hint_and_of_the_changelog(podlaw, tmp_path):
    folder = write_rules(tmp_path / "house", {"bound": MISTAKES["absent"]})
    ran = podlaw("rules", "check", folder)
    (advised,) = re.findall("To reject it, write `(.*?)`", " ".join((ran.out + ran.err).split()))
    assert f"To reject it, write `{advised}`" in (ROOT / "CHANGELOG.md").read_text("utf-8")

    edit(folder / "bound.yaml", json.dumps(MISTAKES["absent"]["when"]), json.dumps(f"{advised} is absent"))
    policy = Policy.load(folder)
    assert list(partial_sum_hints(policy.rules.tree)) == []
    for minor in ("1.35", "1.38"):
        admitted = [policy.evaluate(Request({"pod": value}, kubernetes=minor)).allowed for value, _ in PODS]
        assert admitted == [is_limited for _, is_limited in PODS], minor

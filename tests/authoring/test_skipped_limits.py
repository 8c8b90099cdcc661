"""Caps on a sum or maximum of limits, which skips an unlimited container."""

import re

import pytest

from podlaw.authoring.hints.partial_sums import partial_sum_hints
from podlaw.cli.commands.check import hints_about
from podlaw.engine import Policy, Request
from tests.builders import container, pod
from tests.paths.houses import write_rules

pytestmark = pytest.mark.long

SUM = '(sum of c.limits["memory"] for c in pod.allContainers)'
MAX = '(max of c.limits["memory"] for c in pod.allContainers)'
ENFORCED = 'enforcedLimit(pod, c, "memory")'
DEFINITIONS = {
    "memorySum": {"given": {"pod": "Pod"}, "is": SUM},
    "limitOf": {"given": {"it": "Container"}, "is": 'it.limits["memory"] otherwise 0'},
    "sumOver": {"given": {"list": "list of Container"}, "is": 'sum of c.limits["memory"] for c in list'},
}
CAPS = {
    "sum": {"when": f"{SUM} > 4Gi"},
    "named": {"let": {"total": SUM}, "when": 'pod.name = "web" and total > 4Gi'},
    "mirrored": {"when": f"4Gi < {SUM}"},
    "negated": {"when": f"not ({SUM} <= 4Gi)"},
    "fallback": {"when": '(sum of (c.limits["memory"] otherwise 0) for c in pod.allContainers) > 4Gi'},
    "filtered": {"when": '(sum of c.limits["memory"] for c in pod.containers where c.name != "a" or true) > 4Gi'},
    "maps": {"when": '((sum of c.limits for c in pod.containers)["memory"] otherwise 0) > 4Gi'},
    "looped": {
        "for each": {"name": '["memory", "example.com/gpu"]'},
        "when": "(sum of c.resources.limits[name] for c in pod.containers) > 4Gi",
    },
    "enforced": {"let": {"most": f"max of {ENFORCED} for c in pod.containers"}, "when": "most is absent or most > 4Gi"},
    "max": {"let": {"most": MAX}, "when": "most is absent or most > 4Gi"},
    "guarded": {"let": {"most": MAX}, "when": "most is present and most > 4Gi"},
    "max-fallback": {"when": f"({MAX} otherwise 0) > 4Gi"},
    "defined": {"when": "pod.memorySum > 4Gi"},
    "defined-element": {"when": "(sum of c.limitOf for c in pod.containers) > 4Gi"},
}
OTHER_MISTAKES = {
    "ratio": {"when": f'amount({SUM}) > amount(pod.totalRequests["memory"]) * 2'},
    "exact": {"when": '(sum of amount(c.limits["memory"]) for c in pod.sidecars) > amount(4Gi)'},
    "enforced-sum": {"when": f"(sum of {ENFORCED} for c in pod.sidecars) > 4Gi"},
    "storage": {"when": '(sum of c.limits["ephemeral-storage"] for c in pod.sidecars) > 4Gi'},
    "other-resource": {"when": f'(any c in pod.containers where c.limits["cpu"] is absent) or {SUM} > 4Gi'},
    "parameter": {"when": "sumOver(pod.sidecars) > 4Gi"},
    "warning": {"first": [{"when": f"{SUM} > 4Gi", "warn": "much"}]},
}
NEAR_MISSES = {
    "requests": {"when": '(sum of c.requests["memory"] for c in pod.containers) > 4Gi'},
    "device": {"when": '(sum of c.limits["nvidia.com/gpu"] for c in pod.containers) > 4'},
    "enforced-device": {"when": '(sum of enforcedLimit(pod, c, "nvidia.com/gpu") for c in pod.containers) > 4'},
    "huge-pages": {"when": '(sum of c.limits["hugepages-2Mi"] for c in pod.containers) > 4Gi'},
    "minimum": {"when": f"{SUM} < 1Gi"},
    "min-of": {"when": '((min of c.limits["memory"] for c in pod.containers) otherwise 0) > 4Gi'},
    "on-purpose": {"when": f"(sum of {ENFORCED} for c in pod.containers where {ENFORCED} is present) > 4Gi"},
    "whole-pod": {"when": f'enforcedPodLimit(pod, "memory") is absent or {SUM} > 4Gi'},
    "earlier-case": {
        "first": [
            {"when": f"any c in pod.allContainers where {ENFORCED} is absent", "deny": "unlimited"},
            {"when": f"{SUM} > 4Gi", "deny": "much"},
        ]
    },
}

SMALL, BARE = container(limits={"memory": "1Gi"}), container("bare")
ADMITTED = [pod(SMALL), pod(SMALL, BARE, resources={"limits": {"memory": "2Gi"}})]
REJECTED = [
    pod(container(limits={"memory": "5Gi"})),
    pod(BARE),
    pod(SMALL, BARE),
    pod(SMALL, container("zero", limits={"memory": "0"})),
    pod(SMALL, BARE, resources={"limits": {"memory": "16Gi"}}),
]


def hints_by_rule(policy):
    return {hint.file.rpartition("/")[2].removesuffix(".yaml"): hint for hint in partial_sum_hints(policy.rules.tree)}


@pytest.fixture(scope="module")
def hints(tmp_path_factory):
    folder = write_rules(tmp_path_factory.mktemp("drafts"), CAPS | OTHER_MISTAKES | NEAR_MISSES, define=DEFINITIONS)
    return hints_by_rule(Policy.load(folder))


def test_only_the_mistakes_get_a_hint(hints):
    assert sorted(hints) == sorted(CAPS | OTHER_MISTAKES)
    assert hints["parameter"].hint.endswith("To reject it, test the limit of each container")
    assert "To warn about it, write the condition as" in hints["warning"].hint


def test_the_advised_condition_rejects_exactly_the_pods_that_can_use_more(hints, tmp_path):
    drafts = CAPS | {name: OTHER_MISTAKES[name] for name in OTHER_MISTAKES.keys() - {"parameter", "warning"}}
    pasted = {name: rule | {"when": re.findall("`(.*?)`", hints[name].hint)[0]} for name, rule in drafts.items()}
    policy = Policy.load(write_rules(tmp_path, pasted, define=DEFINITIONS))
    assert hints_about(policy) == []

    def list_rejecting_caps(value):
        findings = {refusal.name for refusal in policy.evaluate(Request({"pod": value})).refusals}
        return [name for name in CAPS if f"our-{name}/a" in findings]

    assert [list_rejecting_caps(value) for value in ADMITTED] == [[], []]
    assert [list_rejecting_caps(value) for value in REJECTED] == [list(CAPS)] * len(REJECTED)


def test_the_advice_keeps_a_message_valid(tmp_path):
    draft = CAPS["guarded"] | {"first": [{"deny": "it has {most}"}]}
    (hint,) = hints_by_rule(Policy.load(write_rules(tmp_path, {"cap": draft}))).values()
    condition, shown = re.findall("`(.*?)`", hint.hint)
    pasted = draft | {"when": condition, "first": [{"deny": f"it has {{{shown}}}"}]}
    assert hints_by_rule(Policy.load(write_rules(tmp_path, {"cap": pasted}))) == {}

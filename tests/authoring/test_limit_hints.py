"""House rules that judge a ResourceQuota or LimitRange itself."""

import json
import re

import pytest

from podlaw.authoring.hints.limit_hints import limit_hints
from podlaw.engine import Policy, Request
from tests.builders import container, pod
from tests.engine.annotated_policy import MANIFEST
from tests.places import ROOT
from tests.rule_folders import edit, write

pytestmark = pytest.mark.long

QUOTAS, RANGES = {"it": "resourceQuotas"}, {"it": "limitRanges"}
HARD, SPECIFIED, USED = (f'(it.{field}["cpu"] otherwise 0)' for field in ("hard", "specified", "used"))
RULES = {
    "quota": ("houseRules", QUOTAS, f"{SPECIFIED} > 9", "deny"),
    "range": ("houseRules", RANGES, "size(it.items) > 1", "deny"),
    "status": ("quotaValidation", QUOTAS, f"{HARD} > 9", "deny"),
    "right-quota": ("quotaValidation", QUOTAS, f"{SPECIFIED} > 9", "deny"),
    "right-range": ("rangeValidation", RANGES, "size(it.items) > 1", "deny"),
    "raised": ("quotaValidation", QUOTAS, f"{SPECIFIED} > {HARD}", "deny"),
    "full": ("warnings", QUOTAS, f"{USED} > {HARD}", "warn"),
    "about-the-pod": ("houseRules", QUOTAS, f'{HARD} > 9 and pod.name = "a"', "deny"),
    "needs-a-quota": ("houseRules", None, "resourceQuotas is empty", "deny"),
}


def write_rules(folder, rules):
    for name, (stage, loops, condition, effect) in rules.items():
        rule = {"name": "a", "when": condition, effect: "too large"} | ({"for each": loops} if loops else {})
        rule_set = {"ruleset": f"our-{name}", "version": "1.0.0", "stage": stage, "rules": [rule]}
        write(folder, {f"{name}.yaml": json.dumps(rule_set)})
    return write(folder, {"policy.yaml": MANIFEST})


def quota(**hard):
    return {"metadata": {"name": "shop"}, "spec": {"hard": hard}}


def admits_a_pod_under(policy, **hard):
    stored = quota(**hard) | {"status": {"hard": hard, "used": dict.fromkeys(hard, "0")}}
    small = pod(container(requests={"cpu": "1", "memory": "1Gi"}))
    return policy.evaluate(Request({"pod": small, "resourceQuotas": [stored]})).allowed


def admits_a_quota(policy, operation="CREATE", **hard):
    return policy.evaluate(Request({"resourceQuotas": [quota(**hard)]}, operation=operation)).allowed


def advised_text(hint):
    return re.findall("`(.*?)`", hint.hint)[-1]


def test_only_the_mistakes_get_a_hint(tmp_path):
    hints = limit_hints(Policy.load(write_rules(tmp_path / "house", RULES)))
    assert sorted((hint.file, advised_text(hint)) for hint in hints) == [
        ("house/quota.yaml", "stage: quotaValidation"),
        ("house/range.yaml", "stage: rangeValidation"),
        ("house/status.yaml", "specified"),
    ]


@pytest.mark.slowest
def test_following_the_hints_rejects_the_quota_instead_of_the_pod(tmp_path):
    folder = write_rules(tmp_path / "house", {"cap": ("houseRules", QUOTAS, f"{HARD} > 9", "deny")})
    wrong = Policy.load(folder)
    assert admits_a_quota(wrong, cpu="10") is True
    assert admits_a_pod_under(wrong, cpu="10") is False

    stage, field = map(advised_text, limit_hints(wrong))
    edit(folder / "cap.yaml", '"stage": "houseRules"', stage)
    edit(folder / "cap.yaml", "hard", field)
    right = Policy.load(folder)
    assert admits_a_quota(right, cpu="10") is False
    assert admits_a_pod_under(right, cpu="10") is True


def test_the_example_of_the_manual(podlaw, tmp_path):
    (text,) = re.findall(r"ruleset: quota-size\n[^`]+", (ROOT / "docs/rule-language.md").read_text("utf-8"))
    folder = write(tmp_path / "house", {"policy.yaml": MANIFEST, "quota.yaml": text})
    ran = podlaw("rules", "check", folder)
    assert "hint" not in ran.out
    assert ran.status == 0, ran.out

    policy = Policy.load(folder)
    assert [admits_a_quota(policy, memory=amount) for amount in ("512Gi", "513Gi")] == [True, False]
    assert not admits_a_quota(policy, "UPDATE", memory="513Gi")
    assert admits_a_pod_under(policy, memory="513Gi")

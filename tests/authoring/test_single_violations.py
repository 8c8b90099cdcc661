"""The hint about ``any`` container, beside a total."""

import pytest

from podlaw.authoring.hints.single_violations import single_violation_hints
from podlaw.engine import Policy
from tests.rule_folders import house

UNLIMITED = '(any c in pod.containers where enforcedLimit(pod, c, "memory") is absent)'
LIMITS = '(sum of enforcedLimit(pod, c, "memory") for c in pod.containers) > 1Gi'


@pytest.mark.parametrize(
    ("condition", "has_hint"),
    [
        (f"{UNLIMITED} or {LIMITS}", False),
        (f'{UNLIMITED} or (sum of c.requests["cpu"] for c in pod.containers) > 8', True),
        (f'(any c in pod.containers where c.name = "x") or {LIMITS}', True),
    ],
    ids=["cap on limits", "cap on requests", "another test"],
)
def test_only_a_cap_on_limits_needs_any(tmp_path, condition, has_hint):
    policy = Policy.load(house(tmp_path / "house", {"name": "cap", "when": condition, "deny": "too much"}))
    assert bool(list(single_violation_hints(policy.rules.tree))) == has_hint

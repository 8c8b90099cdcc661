"""The risk of a fix and the quota that it needs reach every format."""

import pytest

LIMITS = """
{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Container, max: {memory: 2Gi}}]}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {limits.memory: %s}}}
"""
WORKLOAD = """---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: %s}
spec: {replicas: 2, template: {spec: {containers: [{name: app, image: a, resources: {limits: {memory: %s}}}]}}}
"""


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(quota, limit, *options):
        file = tmp_path / "team.yaml"
        file.write_text(LIMITS % quota + WORKLOAD % ("cache", "512Mi") + WORKLOAD % ("db", limit))
        return " ".join(podlaw("evaluate", "-f", file, *options).out.split())

    return run


@pytest.mark.parametrize("output", ["text", "json", "sarif", "github", "junit"])
def test_a_fix_names_its_risk_and_the_quota_for_the_whole_namespace(evaluate, output):
    out = evaluate("4Gi", "3Gi", "-o", output)
    assert "the memory limit falls from 3Gi to 2Gi" in out
    assert "raise max.memory in LimitRange l to 3Gi" in out
    assert "Raise limits.memory of q to 5Gi" in out


def test_a_fix_that_just_fits_needs_no_quota(evaluate):
    out = evaluate("5Gi", "3Gi")
    assert "Fix: limits.memory: 2Gi" in out
    assert "Quota:" not in out


def test_the_needed_quota_is_named_once(evaluate):
    out = evaluate("1Gi", "2Gi")
    assert "Raise limits.memory of q to 5Gi" in out
    assert "to 4Gi" not in out

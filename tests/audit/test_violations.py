"""An audit reads what `evaluate` reads, and counts each violation of a Pod."""

import json

import pytest

LIMITS = """{apiVersion: v1, kind: LimitRange, metadata: {name: bounds, namespace: shop},
  spec: {limits: [{type: Container, min: {cpu: 10m}, max: {memory: 1Gi}}]}}
"""
CONTAINER = {"name": "app", "image": "app", "resources": {"limits": {"cpu": "5m", "memory": "7Gi"}}}
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "etl", "namespace": "shop"}}
TEXT = json.dumps(POD | {"spec": {"containers": [CONTAINER]}})


@pytest.mark.parametrize(
    "text",
    [
        pytest.param(TEXT, id="JSON"),
        pytest.param(TEXT.replace('"', ""), id="without quotes"),
        pytest.param(TEXT.replace('"spec"', '\n  "spec"'), id="two lines"),
        pytest.param(f"{TEXT}\n---\n", id="document marker"),
        pytest.param(f"{TEXT} # a comment\n", id="comment"),
    ],
)
def test_each_violation_counts_but_the_pod_once(podlaw, tmp_path, text):
    (tmp_path / "pod.yaml").write_text(text)
    (tmp_path / "limits.yaml").write_text(LIMITS)
    ran = podlaw("audit", "--processes", "1", "-f", str(tmp_path))
    shown = " ".join(ran.out.split())
    assert ran.status == 1
    assert "1 Pod or PVC would be rejected" in shown
    assert "by rule: limit-range/maximum 1, limit-range/minimum 1 by namespace: shop 1" in shown

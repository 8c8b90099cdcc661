"""Rejected objects, and the sign that each of their amounts gets in `explain` and on the page."""

import json


def with_bounds(value, **item):
    limit_range = {"kind": "LimitRange", "metadata": {"name": "bounds"}, "spec": {"limits": [item]}}
    return f"{json.dumps(limit_range)}\n---\n{json.dumps(value)}\n"


def memory(request, limit):
    return {"requests": {"memory": request}, "limits": {"memory": limit}}


def pod_with(resources):
    containers = [{"name": "app", "image": "app:1", "resources": resources}]
    return {"kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": containers}}


CLAIM = {
    "kind": "PersistentVolumeClaim",
    "metadata": {"name": "a"},
    "spec": {
        "accessModes": ["ReadWriteOnce"],
        "resources": {"requests": {"storage": "2Gi"}, "limits": {"storage": "3Gi"}},
    },
}

SIGNS = {
    "both above the maximum": (
        with_bounds(pod_with(memory("1Gi", "2Gi")), type="Container", max={"memory": "768Mi"}),
        {"memory request": "✗", "memory limit": "✗"},
    ),
    "the request at the maximum": (
        with_bounds(pod_with(memory("768Mi", "2Gi")), type="Container", max={"memory": "768Mi"}),
        {"memory request": "✓", "memory limit": "✗"},
    ),
    "both below the minimum": (
        with_bounds(pod_with(memory("10Mi", "20Mi")), type="Container", min={"memory": "64Mi"}),
        {"memory request": "✗", "memory limit": "✗"},
    ),
    "the limit at the minimum": (
        with_bounds(pod_with(memory("10Mi", "64Mi")), type="Container", min={"memory": "64Mi"}),
        {"memory request": "✗", "memory limit": "✓"},
    ),
    "a ratio that is too high": (
        with_bounds(pod_with(memory("1Gi", "3Gi")), type="Container", maxLimitRequestRatio={"memory": "2"}),
        {"memory request": "✓", "memory limit": "✗"},
    ),
    "a total above the maximum": (
        with_bounds(
            pod_with({"limits": {"memory": "2Gi", "cpu": "1"}}), type="Pod", max={"memory": "768Mi", "cpu": "1"}
        ),
        {"memory request": "", "memory limit": "", "cpu request": "✓", "cpu limit": "✓"},
    ),
    "the limit of a claim, which has no bounds": (
        with_bounds(CLAIM, type="PersistentVolumeClaim", max={"storage": "1Gi"}),
        {"storage request": "✗", "storage limit": "✓"},
    ),
}

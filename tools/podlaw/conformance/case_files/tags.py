"""Finds the tags of a case: what it checks, and which features of Kubernetes its input uses.

The schema of the format describes each tag.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from podlaw.manifests.json_path import at, children, items_at, text_at

MAY_BE_UNCHECKED: Final = "may-be-unchecked"
"""The tag of a case that passes both with its recorded answer and with the outcome "not checked"."""

_CHECKS: Final = {
    "admission": (
        *("admission", "outcome", "defaults", "warnings"),
        *("limitRangerInject", "limitRangerCheck", "onNode.admitted"),
    ),
    "validation": ("limitRangeValidation", "resourceQuotaValidation"),
    "qos": ("qosClass", "onNode.qosClass"),
    "totals": ("podRequests", "podLimits", "limitRangerPodRequests", "limitRangerPodLimits", "onNode.requests"),
    "scheduling": ("scheduling", "onNode.fits"),
    "memory-volumes": ("emptyDirMemorySize", "onNode.memoryVolumes"),
    "oom-score": ("oomScoreAdj", "onNode.containers.oomScoreAdj"),
    "cgroups": ("cgroup", "onNode.cgroup", "onNode.containers.cgroup"),
    "local-storage": (
        *("localStorageEviction", "localStorageEvictions", "localStorageEvicted"),
        *("onNode.storageBudget", "onNode.evicted"),
    ),
    "ranking": ("ranking", "evicted", "skipped", "rankingTies", "evictionOrder", "onNode.ranks"),
    "node-pressure": ("configError", "thresholds", "steps", "nodeConditions", "onNode.evicted"),
    "whole-call": ("onNode", "evictionOrder", "podEviction", "nodeEvictions", "nodeReport"),
}
"""The facets, and paths within them, by the tag that they give a case."""

_INPUTS: Final = {
    "limit-ranges": ("limitRanges",),
    "quotas": ("resourceQuotas",),
    "volume-claims": ("persistentVolumeClaim",),
    "overhead": ("runtimeClass",),
    "assumed-usage": ("assumedUsage",),
    "feature-gates": ("kubeletConfig", "featureGates"),
}
"""A case gets each of these tags if its input has a value at the path."""

_ADMISSION_TAGS: Final = frozenset({"limit-ranges", "quotas", "volume-claims", "updates"})
"""The features that the facet ``admission`` shows by itself."""

_POD_FIELDS: Final = {"pod-level-resources": "resources", "overhead": "overhead"}
"""A case gets each of these tags if the spec of one of its Pods has the field."""

FEATURES: Final = frozenset(
    {*_INPUTS, *_POD_FIELDS, "updates", "resize", "sidecars", "init-containers", "critical-pods"}
    | {"huge-pages", "extended-resources", "unusual-quantities"}
)
"""The tags that say what the input of a case uses."""

_AMOUNT_LISTS: Final = frozenset(
    {"requests", "limits", "overhead", "podFixed", "capacity", "allocatable", "hard", "used"}
    | {"min", "max", "default", "defaultRequest", "maxLimitRequestRatio"}
)
_PLAIN_AMOUNT: Final = re.compile(r"\d{1,15}m?|\d{1,12}(k|Ki)|\d{1,9}Mi?|\d{1,6}Gi?|\d{1,3}Ti?", re.ASCII)
_STATIC_POD_ANNOTATIONS: Final = ("kubernetes.io/config.mirror", "kubernetes.io/config.source")
_MAX_USER_PRIORITY: Final = 1_000_000_000


def tags_of(given: Mapping[str, Any], expect: Mapping[str, Any]) -> list[str]:
    """Return the sorted tags for the input and the answers of a case; the input can be damaged."""
    checked = set(_checked_paths(expect))
    tags = {tag for tag, facets in _CHECKS.items() if not checked.isdisjoint(facets)}
    tags |= {tag for tag, path in _INPUTS.items() if at(given, path)}
    if given.get("operation") == "UPDATE":
        tags.add("updates")
    if given.get("subresource") == "resize":
        tags.add("resize")
    for pod in (given.get("pod"), given.get("oldPod"), *items_at(given, "nodePods")):
        tags.update(_pod_tags(pod))
    for name, value in given.items():
        if name not in ("summary", "summaryAfterReclaim", "steps"):
            tags.update(_nested_amount_tags(value))
    return sorted(tags)


def facets_showing(tag: str, expect: Mapping[str, Any], compared: Collection[str]) -> list[str]:
    """Return the facets among ``compared`` that test what a tag of the case stands for."""
    if tag in _CHECKS:
        return [facet for facet in compared if not set(_checked_paths({facet: expect[facet]})).isdisjoint(_CHECKS[tag])]
    if expect.keys() <= set(compared):
        return list(compared)
    # The feature may matter only to a facet that was left out.
    return ["admission"] if tag in _ADMISSION_TAGS and "admission" in compared else []


def outline_of(expect: Mapping[str, Any]) -> dict[str, Any]:
    """Return as much of the answers as :func:`facets_showing` reads."""
    return {facet: answer if facet == "onNode" else None for facet, answer in expect.items()}


def _checked_paths(expect: Mapping[str, Any]) -> Iterator[str]:
    """Yield the facets that a case expects, and the fields of ``onNode``, named as in ``_CHECKS``."""
    yield from expect
    yield from (f"onNode.{field}" for field, _ in children(expect.get("onNode")))
    for _, container in children(at(expect, ("onNode", "containers"))):
        yield from (f"onNode.containers.{field}" for field, _ in children(container))


def _pod_tags(pod: Any) -> Iterator[str]:
    spec = at(pod, ("spec",))
    yield from (tag for tag, field in _POD_FIELDS.items() if at(spec, (field,)) is not None)
    for container in items_at(spec, "initContainers"):
        yield "sidecars" if text_at(container, "restartPolicy") == "Always" else "init-containers"
    if _is_resizing(pod):
        yield "resize"
    if _is_critical(pod):
        yield "critical-pods"


def _is_critical(pod: Any) -> bool:
    """Whether a Pod has a system priority, or is a static or mirror Pod."""
    spec = at(pod, ("spec",))
    priority = at(spec, ("priority",))
    return (
        (isinstance(priority, int) and priority > _MAX_USER_PRIORITY)
        or text_at(spec, "priorityClassName").startswith("system-")
        or any(at(pod, ("metadata", "annotations", name)) not in (None, "api") for name in _STATIC_POD_ANNOTATIONS)
    )


def _is_resizing(pod: Any) -> bool:
    """Whether the status of a Pod shows a resize, or other amounts than its spec."""
    status = at(pod, ("status",))
    if any(text_at(condition, "type").startswith("PodResize") for condition in items_at(status, "conditions")):
        return True
    for field, statuses in (("containers", "containerStatuses"), ("initContainers", "initContainerStatuses")):
        requests = {
            text_at(container, "name"): at(container, ("resources", "requests")) or {}
            for container in items_at(pod, "spec", field)
        }
        for container in items_at(status, statuses):
            amounts = at(container, ("allocatedResources",)), at(container, ("resources", "requests"))
            if any(reported and reported != requests.get(text_at(container, "name")) for reported in amounts):
                return True
    return False


def _nested_amount_tags(value: Any) -> Iterator[str]:
    """Yield the tags of all amounts in a JSON value, at any depth."""
    for key, inner in children(value):
        if key in _AMOUNT_LISTS and isinstance(inner, dict):
            for resource, amount in inner.items():
                yield from _amount_tags(resource, amount)
        elif key == "sizeLimit":
            yield from _amount_tags("", inner)
        elif isinstance(inner, dict | list):
            yield from _nested_amount_tags(inner)


def _amount_tags(resource: str, amount: Any) -> Iterator[str]:
    is_plain = isinstance(amount, str) and _PLAIN_AMOUNT.fullmatch(amount)
    if not is_plain or (amount.endswith("m") and not resource.endswith("cpu")):
        yield "unusual-quantities"
    if "hugepages-" in resource and amount != "0":  # every real Node lists them with 0
        yield "huge-pages"
    elif re.search(r"\..*/", resource) and not resource.startswith("count/") and ".storageclass." not in resource:
        yield "extended-resources"

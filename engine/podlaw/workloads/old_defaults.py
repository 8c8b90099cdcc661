"""Handles the defaults that LimitRanges once gave a Pod, which its replacement does not get."""

from typing import Any, Final

from podlaw.engine import Policy, Request
from podlaw.manifests.json_path import at, changed, steps_of
from podlaw.manifests.units.subjects import POD

_DEFAULTS: Final = "defaultsInForce"


def without_defaults(pod: Any, policy: Policy, kubernetes: str) -> Any:
    """Return a stored Pod without the requests and limits that LimitRanges added: a new Pod gets new ones."""
    if _annotation_path(pod, policy) is None:
        return pod

    request = Request({"pod": pod}, kubernetes, question=_DEFAULTS)
    defaults: Any = policy.evaluate(request).conclusions.get(_DEFAULTS, {})
    for path, resources in defaults.items():
        for resource in resources:
            pod = changed(pod, (*steps_of(path), resource), None)
    return pod


def keep_defaults(pod: Any, policy: Policy) -> Any:
    """Return a stored Pod whose amounts all count as its own: it lacks the annotation that lists its defaults."""
    path = _annotation_path(pod, policy)
    return pod if path is None else changed(pod, path, None)


def _annotation_path(pod: Any, policy: Policy) -> tuple[str, ...] | None:
    """Return where LimitRanger lists what it has added; None if the Pod has no such list, or no rule reads it."""
    kind = policy.outline.fact_schema.kinds.get(POD)
    field = kind.fields.get("annotation") if kind else None
    return field.path if field and at(pod, field.path) else None

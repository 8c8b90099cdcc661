"""Tells which requests in an audit log a MutatingAdmissionPolicy may have changed.

Unlike a webhook, such a policy leaves no annotation. An admitted object shows its changes in the response. A rejected
one shows nothing, so it is uncertain if the log has a matching policy, or unexplained changes to other objects.
"""

import math
from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Final, NamedTuple

from podlaw.conformance.clusters.audit_events import Event
from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import at, children, items_at, text_at

POLICY: Final = "MutatingAdmissionPolicy"

_RESOURCE: Final = ("admissionregistration.k8s.io", "mutatingadmissionpolicies")
_CACHE_SECONDS: Final = 10
"""How long admission may still use a deleted policy; it looks for changes once a second."""

_DEFAULT_FIELDS: Final = {"requests": "defaultRequest", "limits": "default"}
"""The fields of a LimitRange item that hold the default requests and limits."""

_UNTOUCHED_FIELDS: Final = ("runtimeClassName", "activeDeadlineSeconds")
"""Fields of a Pod that answers depend on, and that no built-in plugin sets."""


class _Version(Record, frozen=True):
    """A policy as the log shows it at one moment."""

    policy: Any
    """None if the log lacks its body."""
    seen: float = -math.inf
    created: float = -math.inf
    """Known only if the event is the creation itself."""


class _Amount(NamedTuple):
    """One request or limit, such as ``("limits", "cpu", "500m")``."""

    requirement: str
    resource: str
    quantity: str


class MutatingPolicies:
    """Collects events in any order, then tells whether a policy may have applied to a request.

    Bindings, selectors and conditions are ignored: they could only narrow the answer.
    """

    def __init__(self) -> None:
        self._versions: defaultdict[str, list[_Version]] = defaultdict(list)
        self._deletions: defaultdict[str, list[float]] = defaultdict(list)
        self._suspected_resources: set[str] = set()

    def begin_with(self, objects: Iterable[Any]) -> None:
        """Add the policies among the objects that the cluster had before the log."""
        for policy in objects:
            if text_at(policy, "kind") == POLICY:
                self._add_version(_Version(policy))

    def add(self, event: Event) -> None:
        """Note what an event tells about policies."""
        is_about_policies = (event.target.api_group, event.target.resource) == _RESOURCE
        if not is_about_policies or not event.has_succeeded or event.is_dry_run:
            return

        if event.verb in ("list", "deletecollection"):
            for policy in items_at(event.response_object, "items"):
                self._add_version(_Version(policy, seen=event.begin.timestamp()))
        elif event.verb != "watch":
            self._add_single(event)

    def _add_single(self, event: Event) -> None:
        """Note an event that reads, writes or deletes one policy."""
        name = event.target.name
        time = event.begin.timestamp()
        has_body = text_at(event.response_object, "kind") == POLICY
        policy = event.response_object if has_body else None

        if event.verb == "create":
            self._add_version(_Version(policy, seen=time, created=time), name)
        elif has_body or event.verb != "delete":
            self._add_version(_Version(policy, seen=time), name)

        # A policy with finalizers outlives the request to delete it.
        if event.verb == "delete" and not at(policy, ("metadata", "finalizers")):
            self._deletions[name].append(event.end.timestamp())

    def _add_version(self, version: _Version, name: str = "") -> None:
        name = name or text_at(version.policy, "metadata", "name")
        self._versions[name].append(version)

    def suspect(self, event: Event) -> None:
        """Note that a request's object was changed. If no known policy explains that, suspect its whole resource."""
        if not self.is_known_for(event):
            self._suspected_resources.add(event.target.resource)

    def may_apply(self, event: Event) -> bool:
        """Whether a known or a suspected policy may have changed the object of a request."""
        return event.target.resource in self._suspected_resources or self.is_known_for(event)

    def is_known_for(self, event: Event) -> bool:
        """Whether the log shows a policy that matches a request and may have existed at its time."""
        for name in self._versions.keys() | self._deletions.keys():
            # If the log shows only its deletion, the policy existed before, with unknown content.
            versions = self._versions.get(name) or [_Version(policy=None)]
            deletions = self._deletions.get(name, [])
            for version in versions:
                start, end = _lifetime(version, versions, deletions)
                overlaps_request = start <= event.end.timestamp() and event.begin.timestamp() <= end
                if overlaps_request and _matches(version.policy, event):
                    return True
        return False


def _lifetime(version: _Version, versions: list[_Version], deletions: list[float]) -> tuple[float, float]:
    """Return when admission may have used a version: from the policy's last creation to its next deletion."""
    created = max(other.created for other in versions if other.seen <= version.seen)
    deleted = min((time for time in deletions if time >= version.seen), default=math.inf)
    return created, deleted + _CACHE_SECONDS


def _matches(policy: Any, event: Event) -> bool:
    """Whether a policy may apply to a request; one with unknown content may apply to all."""
    if policy is None:
        return True
    return any(_rule_matches(rule, event) for rule in items_at(policy, "spec", "matchConstraints", "resourceRules"))


def _rule_matches(rule: Any, event: Event) -> bool:
    operation = "CREATE" if event.verb == "create" else "UPDATE"
    resource = event.target.resource
    resource_patterns = [f"{resource}/*", "*/*"]
    if subresource := event.target.subresource:
        resource_patterns += [f"{resource}/{subresource}", f"*/{subresource}"]
    else:
        resource_patterns += [resource, "*"]

    return (
        _lists_any(rule, "apiGroups", ["", "*"])
        and _lists_any(rule, "operations", [operation, "*"])
        and _lists_any(rule, "resources", resource_patterns)
    )


def _lists_any(rule: Any, field: str, patterns: list[str]) -> bool:
    return any(value in patterns for value in items_at(rule, field))


def is_changed(event: Event, limit_ranges: Iterable[Any], runtime_classes: Iterable[Any], has_policy: bool) -> bool:
    """Whether an admitted object differs from its request by more than Kubernetes itself can have added.

    Any default of any of the LimitRanges explains a new value, so this does not depend on podlaw's answer. Kubernetes
    also adds pod-level amounts; they count as a change only if a policy is known.
    """
    requested = at(event.request_object, ("spec",))
    stored = at(event.response_object, ("spec",))
    if event.target.resource != "pods":
        return bool(at(requested, ("resources",), {}) != at(stored, ("resources",), {}))

    if _are_containers_changed(requested, stored, limit_ranges):
        return True
    if event.verb != "create":
        return False
    return (
        any(at(requested, (field,)) != at(stored, (field,)) for field in _UNTOUCHED_FIELDS)
        or _is_overhead_changed(requested, stored, runtime_classes)
        or _are_pod_resources_changed(requested, stored, has_policy)
    )


def _are_containers_changed(requested_spec: Any, stored_spec: Any, limit_ranges: Iterable[Any]) -> bool:
    range_items = [item for limit_range in limit_ranges for item in items_at(limit_range, "spec", "limits")]
    for field in ("containers", "initContainers"):
        requested = items_at(requested_spec, field)
        stored = items_at(stored_spec, field)
        if len(requested) != len(stored):
            return True
        if any(_is_container_changed(*pair, range_items) for pair in zip(requested, stored, strict=True)):
            return True
    return False


def _is_container_changed(before: Any, after: Any, range_items: list[Any]) -> bool:
    if any(text_at(before, field) != text_at(after, field) for field in ("name", "restartPolicy")):
        return True

    requested = _amounts(before)
    stored = _amounts(after)
    if not requested.issubset(stored):
        return True
    return not all(_is_default(added, range_items) for added in stored - requested)


def _is_default(amount: _Amount, range_items: list[Any]) -> bool:
    path = (_DEFAULT_FIELDS[amount.requirement], amount.resource)
    return any(at(item, path) == amount.quantity for item in range_items)


def _is_overhead_changed(requested_spec: Any, stored_spec: Any, runtime_classes: Iterable[Any]) -> bool:
    """Whether a stored Pod has an overhead that is neither from its request nor from its RuntimeClass."""
    overhead = at(stored_spec, ("overhead",))
    if overhead is None or overhead == at(requested_spec, ("overhead",)):
        return False
    return all(overhead != at(runtime_class, ("overhead", "podFixed")) for runtime_class in runtime_classes)


def _are_pod_resources_changed(requested_spec: Any, stored_spec: Any, has_policy: bool) -> bool:
    requested = _amounts(requested_spec)
    stored = _amounts(stored_spec)
    if requested == stored:
        return False
    if not requested.issubset(stored):
        return True

    # Amounts were added. Kubernetes does that too, but only if the request has pod-level resources.
    return has_policy or at(requested_spec, ("resources",)) is None


def _amounts(container_or_spec: Any) -> set[_Amount]:
    lists = {name: children(at(container_or_spec, ("resources", name))) for name in ("requests", "limits")}
    return {_Amount(name, resource, str(quantity)) for name, pairs in lists.items() for resource, quantity in pairs}

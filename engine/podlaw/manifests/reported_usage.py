"""Reads the usage that ResourceQuotas report in their status."""

from collections.abc import Iterable, Sequence
from typing import Any

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import at, items_at
from podlaw.manifests.subjects import Subject, awaits_status


def keys_in_use(quotas: Iterable[Subject]) -> set[str]:
    """Return the keys, as in ``budget/requests.cpu``, under which quotas report more than nothing."""
    keys = set()
    for quota in quotas:
        used = at(quota.value, ("status", "used"))
        keys |= {f"{quota.name}/{resource}" for resource in _positive_names(used)}
    return keys


def usage_includes(pod: Any, quotas: Sequence[Subject], as_written: Sequence[Subject]) -> bool:
    """Whether each quota that may apply to a Pod reports usage of all that it limits and the Pod takes.

    ``as_written`` are the quotas of the input, before a missing status is filled in with zeros.
    """
    in_use = keys_in_use(quotas)
    if quotas and not in_use:
        return False

    taken = _resources_taken_by(pod)
    is_counted = False
    has_idle_scope = False
    for quota in quotas:
        keys = {f"{quota.name}/{name}" for name in taken if at(quota.value, ("spec", "hard", name)) is not None}
        if not keys:
            continue
        if keys <= in_use:
            is_counted = True
        elif _reports_on_scope(quota, as_written):
            has_idle_scope = True
        else:
            return False
    return is_counted or not has_idle_scope  # zeros alone are no sign that the Pod runs


def _reports_on_scope(quota: Subject, as_written: Iterable[Subject]) -> bool:
    """Whether a quota has a scope and a status of its own. A running Pod that it omits is then outside that scope."""
    spec = quota.value["spec"]
    if not spec.get("scopes") and not spec.get("scopeSelector"):
        return False
    versions = (other.value for other in as_written if other.object_key == quota.object_key)
    return any(version.get("spec") == spec and not awaits_status(version) for version in versions)


def _resources_taken_by(pod: Any) -> set[str]:
    """Return the names under which a quota can count a Pod. It may get cpu and memory by default or as overhead."""
    requested = {"cpu", "memory"}
    limited = {"cpu", "memory"}
    for holder in (pod["spec"], *items_at(pod, "spec", "containers"), *items_at(pod, "spec", "initContainers")):
        requested |= _positive_names(at(holder, ("resources", "requests")))
        limited |= _positive_names(at(holder, ("resources", "limits")))
    requested |= limited  # a request defaults to the limit
    prefixed = {f"requests.{name}" for name in requested} | {f"limits.{name}" for name in limited}
    return {"pods", "count/pods"} | requested | prefixed


def _positive_names(amounts: object) -> set[str]:
    if not isinstance(amounts, dict):
        return set()
    return {name for name, amount in amounts.items() if _is_positive(amount)}


def _is_positive(amount: object) -> bool:
    try:
        return parse(str(amount)).exact > 0
    except QuantityError:
        return False  # the answer about the quota reports it

"""Reads from the status of a stored workload whether its controller still has Pods to create."""

from typing import Any, Final

from podlaw.manifests.json_path import at, fields_at, items_at, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.units.subjects import Owner

ROLLING_KINDS: Final = ("Deployment", "StatefulSet", "DaemonSet")
"""The workloads whose status says how many Pods have the present template."""


def may_be_creating(owner: Owner) -> bool:
    """Whether a workload lacks Pods, does not count them, or may need an extra one for its update."""
    return owner.lacking is None or owner.lacking > 0 or bool(update_progress(owner.manifest))


def has_expired_without_pods(owner: Owner) -> bool:
    """Whether a Job reached its deadline before it got a Pod. A Pod that the deadline ends counts as failed."""
    if owner.kind != "Job" or any(at(owner.value, ("status", key)) for key in ("active", "failed", "succeeded")):
        return False
    conditions = items_at(owner.value, "status", "conditions")
    return any(text_at(condition, "reason") == "DeadlineExceeded" for condition in conditions)


def update_progress(workload: Any) -> str:
    """Return how far an unfinished update is, such as "2 new and 3 old"; "" if there is none."""
    status = fields_at(workload, "status")
    if not shipped_kinds().is_built_in_workload(workload) or "observedGeneration" not in status:
        return ""
    if workload.get("kind") not in ROLLING_KINDS:
        return ""

    # A DaemonSet has its own names for both numbers.
    updated = status.get("updatedReplicas", status.get("updatedNumberScheduled", 0))
    total = status.get("replicas", status.get("currentNumberScheduled", 0))
    if not isinstance(updated, int) or not isinstance(total, int):
        return ""
    return f"{updated} new and {total - updated} old" if total > updated else ""

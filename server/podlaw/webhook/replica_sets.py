"""Selects the ReplicaSets that are worth reading during a review.

A Deployment keeps ten old ReplicaSets by default. Reading them would take much of a review's time, and the API server
cannot select ReplicaSets by their number of replicas. But the table that `kubectl get` prints is small, and has it.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any, Final

from podlaw.manifests.json_path import at, text_at

_HASH: Final = "pod-template-hash"
"""The label that a Deployment gives its ReplicaSets. Their names are that of the Deployment, followed by its value."""


def replica_set_selectors(rows: Iterable[Mapping[str, Any]], deployments: Iterable[Any]) -> list[str]:
    """Return label selectors for the ReplicaSets in a table that can create other Pods than the Deployments do."""
    active_hashes = defaultdict(list)
    for row in rows:
        if row["Desired"]:
            name, _, template_hash = row["Name"].rpartition("-")
            active_hashes[name].append(template_hash)

    rolled_out = {text_at(deployment, "metadata", "name") for deployment in deployments if _is_rolled_out(deployment)}
    unsettled = (hashes for name, hashes in active_hashes.items() if name not in rolled_out or len(hashes) > 1)
    needed = {template_hash for hashes in unsettled for template_hash in hashes}

    selectors = [f"!{_HASH}"]
    if needed:
        selectors.append(f"{_HASH} in ({','.join(sorted(needed))})")
    return selectors


def _is_rolled_out(deployment: Any) -> bool:
    """Whether a Deployment wants Pods, has them all, and all are from its current template."""
    status = deployment.get("status")
    if not status or status.get("observedGeneration") != at(deployment, ("metadata", "generation")):
        return False
    desired: int = at(deployment, ("spec", "replicas"))
    return desired != 0 and all(status.get(count, 0) == desired for count in ("replicas", "updatedReplicas"))

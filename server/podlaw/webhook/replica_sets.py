"""Selects the ReplicaSets that are worth reading during a review.

A Deployment keeps ten old ReplicaSets by default. Reading them would take much of a review's time, and the API server
cannot select ReplicaSets by their number of replicas. So they are left out by the labels of their Deployments.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Final

from podlaw.manifests.json_path import at

_OF_DEPLOYMENT: Final = "pod-template-hash"
"""The label that a Deployment gives its ReplicaSets."""


def replica_set_selectors(deployments: Iterable[Any]) -> list[str]:
    """Return label selectors that together leave out the ReplicaSets of the Deployments that are rolled out."""
    finished_labels: set[tuple[str, str]] = set()
    needed_labels: set[tuple[str, str]] = set()
    for deployment in deployments:
        if _is_rolled_out(deployment):
            finished_labels.update((at(deployment, ("spec", "selector", "matchLabels")) or {}).items())
        else:
            needed_labels.update((at(deployment, ("spec", "template", "metadata", "labels")) or {}).items())

    excluded_values = defaultdict(list)
    for key, value in sorted(finished_labels - needed_labels):
        excluded_values[key].append(value)
    if not excluded_values:
        return [""]

    exclusions = [f"{key} notin ({','.join(values)})" for key, values in excluded_values.items()]
    return [f"!{_OF_DEPLOYMENT}", ",".join([_OF_DEPLOYMENT, *exclusions])]


def _is_rolled_out(deployment: Any) -> bool:
    """Whether a Deployment has all its Pods, and all are from its current template."""
    status = deployment.get("status")
    if not status or status.get("observedGeneration") != at(deployment, ("metadata", "generation")):
        return False
    wanted: int = at(deployment, ("spec", "replicas"))
    return all(status.get(count, 0) == wanted for count in ("replicas", "updatedReplicas"))

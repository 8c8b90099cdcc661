"""Tells units that constraints for their namespaces may be missing, for example because a file could not be read.

The objects in those namespaces then cannot count as admitted.
"""

from collections.abc import Iterable

from podlaw.manifests.contents import Documents
from podlaw.manifests.missing_constraints import MissingConstraints
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import LIMIT_RANGE


def state_lacking(all_missing: Iterable[MissingConstraints]) -> ClusterState:
    """Return an empty state in which these constraints are missing."""
    state = ClusterState()
    for missing in all_missing:
        state.mark_missing(LIMIT_RANGE, missing.reason, missing.namespace)
    return state


def copy_missing(outside: ClusterState, unit: Documents) -> None:
    """Copy what is missing to those namespaces of a unit that have Pods or claims, and lack nothing so far."""
    reasons = {
        name: outside.missing_constraints_in(name)
        for name in unit.used_namespaces
        if not unit.state.missing_constraints_in(name)
    }
    for namespace, reason in reasons.items():
        if reason:
            unit.state.mark_missing(LIMIT_RANGE, reason, namespace)

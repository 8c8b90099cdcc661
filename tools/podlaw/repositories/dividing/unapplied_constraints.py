"""Tells units that constraints for their namespaces may be missing, for example because a file could not be read.

The objects in those namespaces then cannot count as admitted.
"""

from collections.abc import Iterable, Sequence

from podlaw.manifests.contents import Documents
from podlaw.manifests.missing_constraints import EVERYWHERE, MissingConstraints
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING
from podlaw.repositories.deployers.clusters import are_apart


def pass_on_missing_constraints(units: Sequence[Documents], unlisted: Sequence[Documents]) -> None:
    """Tell units of the missing constraints that probably concern them; the first unit is that of the plain files.

    These are the ones of plain and unlisted files, and those that apply to nothing in their own unit.
    """
    plain_unit, *other_units = units
    all_missing = [(owner, missing) for owner in (plain_unit, *unlisted) for missing in owner.missing_constraints]
    for owner in other_units:
        all_missing.extend(
            (owner, missing) for missing in owner.missing_constraints if not _is_for_own_objects(missing, owner)
        )

    # Units in the same clusters lack the same constraints, so these are collected only once.
    by_clusters: dict[frozenset[str], ClusterState] = {}
    for unit in units:
        if unit.clusters not in by_clusters:
            relevant = (missing for owner, missing in all_missing if not are_apart(owner, unit))
            by_clusters[unit.clusters] = state_lacking(relevant)
        copy_missing(by_clusters[unit.clusters], unit)


def _is_for_own_objects(missing: MissingConstraints, unit: Documents) -> bool:
    workloads = (subject for subject in unit.subjects if subject.kind not in LIMITING)
    return any(missing.namespace in (EVERYWHERE, workload.namespace) for workload in workloads)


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

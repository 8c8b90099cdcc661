"""Finds the namespaces in which files change a *constraint*: a LimitRange, a ResourceQuota or a class."""

from typing import Final

from podlaw.cluster.resources import CLASS_RESOURCES, LIMIT_RANGES, QUOTAS
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.merging import applied
from podlaw.manifests.json_path import text_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import EVERYWHERE
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, QUOTA, Subject

_CONSTRAINT_RESOURCES: Final = {LIMIT_RANGE: LIMIT_RANGES, QUOTA: QUOTAS, **CLASS_RESOURCES}
"""The kinds that affect the admission of other objects, with their API resources."""


def namespaces_with_new_constraints(unit: Documents, inventory: Inventory) -> set[str]:
    """Return the namespaces for which the files add or change a LimitRange, a ResourceQuota or a class."""
    namespaces = set()
    for manifest in unit.state.objects:
        if manifest.kind not in _CONSTRAINT_RESOURCES or _is_in_force(manifest, inventory):
            continue
        if manifest.kind in LIMITING and manifest.namespace != EVERYWHERE:
            namespaces.add(manifest.namespace)
        else:
            namespaces |= unit.used_namespaces
    return namespaces


def namespaces_with_new_ranges_or_quotas(unit: Documents, inventory: Inventory) -> set[str]:
    """Return the namespaces with new constraints for which the files have a LimitRange or a quota, not just a class."""
    limited = {item.namespace for item in unit.state.objects if item.source is not None and item.kind in LIMITING}
    if not limited:
        return set()
    return limited & namespaces_with_new_constraints(unit, inventory)


def _is_in_force(manifest: Subject, inventory: Inventory) -> bool:
    """Whether the cluster has this LimitRange, quota or class already, apart from its metadata and status."""
    listing = inventory.listing(_CONSTRAINT_RESOURCES[manifest.kind], manifest.namespace)
    ignored_fields = {"metadata": None, "status": None}
    for stored in listing.where(("metadata", "name"), manifest.name):
        is_same_object = text_at(stored, "metadata", "namespace") in ("", manifest.namespace)  # a class has none
        if is_same_object and (applied(manifest.value, stored) | ignored_fields) == (stored | ignored_fields):
            return True
    return False

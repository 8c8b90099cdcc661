"""Follows owner references upward, also through custom resources."""

from collections.abc import Iterator
from typing import Any

from podlaw.cluster.errors import UnreadableError
from podlaw.diagnosis.inventory import BUILT_IN, Inventory, name_of, uid_of
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.objects.names import controller_references


def owners_of(value: Any, inventory: Inventory) -> Iterator[Any]:
    """Yield the owner of an object, the owner of that, and so on. One that cannot be read is a stub."""
    namespace = text_at(value, "metadata", "namespace")
    seen = {uid_of(value)}  # references can form a cycle
    while references := items_at(value, "metadata", "ownerReferences"):
        reference = (controller_references(value) or references)[0]
        if text_at(reference, "uid") in seen:
            return
        value = read_referenced(reference, namespace, inventory) or _stub_of(reference, namespace)
        seen.add(uid_of(value))
        yield value


def read_referenced(reference: Any, namespace: str, inventory: Inventory) -> Any:
    """Return the object that a reference names: None if it has been deleted, and a stub if it cannot be read."""
    try:
        resource = inventory.resource_of(text_at(reference, "apiVersion"), text_at(reference, "kind"))
    except UnreadableError:
        return _stub_of(reference, namespace)
    if resource is None:
        return None

    listing = inventory.listing(resource, namespace)
    if matches := listing.where(("metadata", "uid"), text_at(reference, "uid")):
        return matches[0]
    return _stub_of(reference, namespace) if listing.error else None


def _stub_of(reference: Any, namespace: str) -> dict[str, Any]:
    version, kind, name, uid = (text_at(reference, key) for key in ("apiVersion", "kind", "name", "uid"))
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": namespace, "uid": uid}}


def ownership(value: Any, inventory: Inventory) -> str:
    """Return a note that tells the user to change the custom resource above an object; "" if there is none."""
    owners = [owner for owner in owners_of(value, inventory) if has_custom_group(owner)]
    if not owners or owners[-1]["kind"].lower() in BUILT_IN:
        return ""
    title = f"{owners[-1]['kind']} {name_of(owners[-1])}"
    return f"It belongs to {title}. Make changes there, because its controller can undo others."


def has_custom_group(value: Any) -> bool:
    """Whether the API group is a domain, as that of every custom resource is."""
    return "." in text_at(value, "apiVersion").partition("/")[0]

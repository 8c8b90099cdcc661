"""Tells a stored Pod from a new one: what it has gained since its creation, and whether it still needs room.

Most of what updates and controllers add, such as tolerations, a deadline or a node, is valid in a new Pod too.
"""

import json
from collections.abc import Container
from typing import Any, Final

from podlaw.manifests.json_path import at, changed, fields_at, items_at, text_at
from podlaw.manifests.objects.names import controller_references
from podlaw.manifests.objects.pod_groups import condition, has_ended
from podlaw.manifests.units.subjects import POD, REPLICA_SET, Subject, generated_name

LAST_APPLIED: Final = "kubectl.kubernetes.io/last-applied-configuration"
_SERVER_METADATA: Final = ("uid", "resourceVersion", "creationTimestamp", "managedFields", "generation")
"""What the API server adds to the metadata of an object."""

_SET_BY_CLASSES: Final = {"runtimeClass": "overhead", "priorityClass": "priority"}


def is_stored(value: Any) -> bool:
    """Whether an object comes from a cluster."""
    return bool(text_at(value, "metadata", "uid"))


def last_applied(stored: Any) -> Any:
    """Return the manifest that kubectl applied last, None if it is not known."""
    try:
        return json.loads(text_at(stored, "metadata", "annotations", LAST_APPLIED))
    except ValueError, RecursionError:
        return None


def is_exported_pod(pod: Any) -> bool:
    """Whether a Pod in an export exists. Some exports lack the UID, and a new Pod can have an owner too."""
    owners = items_at(pod, "metadata", "ownerReferences")
    return is_stored(pod) or bool(owners and pod.get("status"))


def is_bound_replica(pod: Any) -> bool:
    """Whether a Pod has a controller, a name and a node. It may then be running, even without a UID."""
    has_controller = bool(controller_references(pod))
    return has_controller and bool(text_at(pod, "metadata", "name") and text_at(pod, "spec", "nodeName"))


def is_existing_pod(value: Any, kind: str) -> bool:
    """Whether an object is a Pod from a cluster. An export may lack its UID, and its owner or its status."""
    is_pod = kind == POD and isinstance(value, dict) and value.get("apiVersion", "v1") == "v1"
    if not is_pod or not isinstance(value.get("metadata"), dict):
        return False
    has_run = bool(text_at(value, "spec", "nodeName") and text_at(value, "status", "phase"))
    return has_run or is_exported_pod(value) or is_bound_replica(value)


def has_finished(subject: Subject) -> bool:
    """Whether a subject is a stored Pod that has ended, or the Pod of a stored workload that has.

    The API server resets the status of a new object, so the status counts only with a UID.
    """
    if subject.kind != POD:
        return False
    if subject.owner is not None:
        return subject.owner.has_ended and is_stored(subject.owner.value)
    return has_ended(subject.value) and is_stored(subject.value)


def is_replaced_already(pod: Any) -> bool:
    """Whether a Pod is being deleted, and its controller does not wait for that before it creates the next."""
    has_replica_set = any(owner.get("kind") == REPLICA_SET for owner in controller_references(pod))
    return has_replica_set and bool(text_at(pod, "metadata", "deletionTimestamp"))


def without_empty_overhead(pod: Any) -> Any:
    """Drop ``overhead: {}``, which Kubernetes' Java client writes everywhere, from a stored Pod or a template.

    The API server stores no empty map. Only in a new Pod does it see one.
    """
    return changed(pod, ("spec", "overhead"), None) if at(pod, ("spec", "overhead")) == {} else pod


def as_created(pod: Any) -> Any:
    """Return a stored Pod without what its creation cannot have had. A new Pod stays as it is."""
    if not is_stored(pod):
        return pod
    if items_at(pod, "spec", "ephemeralContainers"):  # `kubectl debug` has added them; a new Pod is rejected for them
        pod = changed(pod, ("spec", "ephemeralContainers"), None)
    return without_empty_overhead(pod)


def as_replaced(pod: Any) -> dict[str, Any]:
    """Return the Pod that replaces an existing one: it gets another name, and a node later."""
    metadata = {name: value for name, value in pod["metadata"].items() if name not in _SERVER_METADATA}
    if prefix := text_at(metadata, "generateName"):
        metadata["name"] = generated_name(prefix)
    spec = as_created(pod).get("spec")
    if isinstance(spec, dict):
        spec = {name: value for name, value in spec.items() if name != "nodeName"}
    return {"metadata": metadata, "spec": spec}


def without_class_values(pod: Any, inputs: Container[str]) -> Any:
    """Return a stored Pod without what the classes among some inputs gave it. A new one gets their current values."""
    for class_input, field in _SET_BY_CLASSES.items():
        if class_input in inputs and at(pod, ("spec", field)) is not None:
            pod = changed(pod, ("spec", field), None)
    return pod


def may_have_been_resized(pod: Any) -> bool:
    """Whether the spec of a stored Pod has changed more often than `kubectl debug` and a deletion explain."""
    generation = at(pod, ("metadata", "generation"))
    if not isinstance(generation, int) or generation <= 1:
        return False
    if writes := items_at(pod, "metadata", "managedFields"):  # kubectl leaves them out
        return any(text_at(write, "subresource") == "resize" for write in writes)

    explained = len(items_at(pod, "spec", "ephemeralContainers"))
    if text_at(pod, "metadata", "deletionTimestamp"):
        explained += 1
    return generation - 1 > explained


def reports_trouble(pod: Any) -> bool:
    """Whether the status of a Pod may show an eviction or a kill. This is quick, and ``diagnosis`` then decides."""
    status = fields_at(pod, "status")
    if status.get("reason") or condition(pod, "DisruptionTarget"):
        return True
    for container in items_at(status, "initContainerStatuses") + items_at(status, "containerStatuses"):
        ending = at(container, ("state", "terminated")) or at(container, ("lastState", "terminated"))
        if at(container, ("restartCount",)) or text_at(ending, "reason") not in ("", "Completed"):
            return True
    return False

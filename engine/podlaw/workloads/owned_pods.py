"""Counts the Pods of an existing workload whose ``status`` is missing, so that no quota counts them twice.

Suppose that a backup has a Deployment of three replicas without its status, and its three Pods. The Deployment would
seem to need three more. So it gets ``status.replicas: 3`` back.
"""

from collections import Counter
from dataclasses import replace
from typing import Any

from podlaw.manifests.json_path import changed, steps_of, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.names import controller_references, workload_name
from podlaw.manifests.objects.pod_groups import is_active
from podlaw.manifests.objects.stored_pods import is_exported_pod, is_stored
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, ObjectKey, Subject


def find_count_path(kind: str, workload: Any) -> str:
    """Return a path such as ``status.replicas`` for an existing workload without a status; "" for any other object."""
    if not is_stored(workload) or workload.get("status"):
        return ""
    known_kind = shipped_kinds().find(kind, workload)
    paths = known_kind.entry["pods"][0].get("existing", "") if known_kind and known_kind.is_workload else ""
    return str(paths[0] if isinstance(paths, list) else paths)  # for a Job, the first path counts the active Pods


def count_owned_pods(unit: Documents) -> dict[Subject, Subject]:
    """Map each such workload, and each of its Pod templates, to a copy that has the count."""
    pods = [item for item in unit.state.objects if item.kind == POD and is_exported_pod(item.value)]
    namespaces_with_pods = {pod.namespace for pod in pods}  # in others, the input may just lack the Pods
    counts = Counter(owner for pod in pods if is_active(pod.value) for owner in _list_owners(pod))

    counted = {}
    for subject in (*unit.state.objects, *unit.subjects):
        workload = subject.owner or subject
        if subject.namespace in namespaces_with_pods and (path := find_count_path(workload.kind, workload.value)):
            counted[subject] = _with_count(subject, path, counts[subject.object_key])
    return counted


def _list_owners(pod: Subject) -> set[ObjectKey]:
    """Return the controller of a Pod, and the Deployment behind a ReplicaSet."""
    workload = workload_name(pod.value, POD)
    controllers = controller_references(pod.value)
    direct = {(text_at(owner, "kind"), pod.namespace, text_at(owner, "name")) for owner in controllers}
    return direct | {(workload.kind, pod.namespace, workload.name)}


def _with_count(subject: Subject, path: str, count: int) -> Subject:
    owner = subject.owner
    if owner is None:  # the workload itself, and not one of its templates
        return replace(subject, value=changed(subject.value, steps_of(path), count))
    missing = max(owner.missing - count, 0)
    owner = replace(owner, value=changed(owner.value, steps_of(path), count), active=count, missing=missing)
    return replace(subject, owner=owner, may_exist=subject.may_exist or (count > 0 and not missing))

"""Marks the running Pods of an export that lacks their UIDs, so that no quota counts them twice."""

from dataclasses import replace
from typing import Any

from podlaw.manifests.contents import Documents
from podlaw.manifests.empty_amounts import documents_as_applied
from podlaw.manifests.json_path import changed
from podlaw.manifests.reported_usage import usage_includes
from podlaw.manifests.stored_pods import is_bound_replica, is_stored
from podlaw.manifests.subjects import POD, QUOTA, Subject


def with_trimmed_pods_running(documents: Documents) -> Documents:
    """Return documents in which such Pods exist already; the same documents if they have none."""
    running: set[int] = set()  # by `id`, because units can have equal Pods under different quotas
    for unit in documents.units:
        as_written = [subject for subject in unit.state.objects if subject.kind == QUOTA]
        trimmed = filter(_is_trimmed, (*unit.subjects, *unit.state.objects))
        running.update(id(pod) for pod in trimmed if usage_includes(pod.value, unit.quotas_of(pod), as_written))

    def mark(subject: Subject) -> Subject:
        return replace(subject, may_exist=True) if id(subject) in running else subject

    return documents_as_applied(documents, mark) if running else documents


def with_stand_in_uid(subject: Subject) -> Any:
    """Return a manifest for the rules about namespaces, which recognize an existing Pod by its UID."""
    if subject.may_exist and _is_trimmed(subject):
        return changed(subject.value, ("metadata", "uid"), subject.name)
    return subject.value


def _is_trimmed(subject: Subject) -> bool:
    is_single_pod = subject.kind == POD and subject.owner is None
    return is_single_pod and not is_stored(subject.value) and is_bound_replica(subject.value)

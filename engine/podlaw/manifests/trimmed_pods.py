"""Marks the running Pods of an export that lacks their UIDs, so that no quota counts them twice."""

from dataclasses import replace
from typing import Any

from podlaw.manifests.contents import Documents
from podlaw.manifests.empty_amounts import documents_as_applied
from podlaw.manifests.json_path import changed
from podlaw.manifests.stored_pods import is_bound_replica, is_stored
from podlaw.manifests.subjects import POD, Subject


def with_trimmed_pods_running(documents: Documents) -> Documents:
    """Return documents in which such Pods exist already; the same documents if they have none."""
    if not any(_is_trimmed(subject) for unit in documents.units for subject in unit.subjects):
        return documents
    return documents_as_applied(documents, _mark)


def with_stand_in_uid(subject: Subject) -> Any:
    """Return a manifest for the rules about namespaces, which recognize an existing Pod by its UID."""
    if subject.may_exist and _is_trimmed(subject):
        return changed(subject.value, ("metadata", "uid"), subject.name)
    return subject.value


def _mark(subject: Subject) -> Subject:
    return replace(subject, may_exist=True) if _is_trimmed(subject) else subject


def _is_trimmed(subject: Subject) -> bool:
    is_single_pod = subject.kind == POD and subject.owner is None
    return is_single_pod and not is_stored(subject.value) and is_bound_replica(subject.value)

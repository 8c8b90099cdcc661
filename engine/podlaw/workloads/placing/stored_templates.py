"""Finds the template from which a running Pod was made, in its ReplicaSet or ControllerRevision."""

from collections.abc import Iterable
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.names import pod_key
from podlaw.manifests.units.subjects import Subject

REVISION_KINDS: Final = {"Deployment": "ReplicaSet", "StatefulSet": "ControllerRevision"}
"""The kind of object in which each kind of workload keeps its templates."""


class StoredTemplates:
    """The templates that controllers have stored in some objects."""

    def __init__(self, objects: Iterable[Subject] = ()) -> None:
        self._by_uid: dict[str, Any] = {}
        self._by_name: dict[tuple[str, str], Any] = {}
        for subject in objects:
            if subject.kind == "ReplicaSet" and (uid := text_at(subject.value, "metadata", "uid")):
                self._by_uid[uid] = at(subject.value, ("spec", "template"))
            elif subject.kind == "ControllerRevision":
                self._by_name[subject.namespace, subject.name] = at(subject.value, ("data", "spec", "template"))

    def find(self, pod: Any) -> Any:
        """Return the template of a Pod; None if it is not among the objects."""
        namespace, _ = pod_key(pod)
        revision = text_at(pod, "metadata", "labels", "controller-revision-hash")
        for owner in items_at(pod, "metadata", "ownerReferences"):
            # A StatefulSet labels its Pods with the name of the revision, but a DaemonSet only with the end of it.
            name = f"{text_at(owner, 'name')}-{revision}" if text_at(owner, "kind") == "DaemonSet" else revision
            template = self._by_uid.get(text_at(owner, "uid")) or self._by_name.get((namespace, name))
            if isinstance(template, dict) and isinstance(template.get("spec"), dict):
                return template
        return None

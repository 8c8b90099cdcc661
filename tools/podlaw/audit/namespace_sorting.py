"""Sorts the objects of an audit into one temporary file for each namespace.

The objects of a namespace can be anywhere in the input, which may not fit into memory.
"""

from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from podlaw.audit.decoding import objects_in
from podlaw.audit.files import Part, records
from podlaw.audit.namespace_files import ObjectWriter, file_of, looks_like_owned_pod, namespace_of
from podlaw.audit.objects import Found, found
from podlaw.audit.question import NamespaceKey
from podlaw.audit.secret_data import without_data
from podlaw.engine import Policy
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import Kinds, kinds_of
from podlaw.manifests.objects.stored_pods import is_exported_pod
from podlaw.manifests.problems.undecodable import undecodable
from podlaw.manifests.units.state import SURROUNDINGS
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.namespace_inputs import has_namespace_rules


class SortedObjects(NamedTuple):
    """The result of sorting."""

    files: dict[NamespaceKey, Path]
    """The file of each namespace that needs a check as a whole. One with only well-formed Pods usually does not."""
    custom_owners: tuple[str, ...]
    """The uids of the custom resources that create Pods or claims."""


def sort_objects(parts: Iterable[Part], folder: Path, rules: Path, *, with_running: bool = False) -> SortedObjects:
    """Write the objects of each namespace to a file in ``folder``, in the order of the input."""
    policy = Policy.load(rules)
    kinds = kinds_of(policy)
    files: dict[NamespaceKey, Path] = {}
    custom_owners = set()
    writer = ObjectWriter()

    for part in parts:
        for value, kind in _read_namespaced_objects(part, with_running=with_running):
            namespace = part.cluster, namespace_of(value)
            file = file_of(namespace, folder)
            if kind != POD or with_running or has_namespace_rules(policy) or _has_wrong_type(value, kinds):
                files[namespace] = file
            if _is_custom_workload(value, kind, kinds):
                custom_owners.add(text_at(value, "metadata", "uid"))
            writer.append(file, value, kind)

    writer.flush()
    return SortedObjects(files, tuple(sorted(custom_owners - {""})))


def _read_namespaced_objects(part: Part, *, with_running: bool) -> Iterator[tuple[dict[str, Any], str]]:
    """Yield the objects in a part of a file; running Pods only on request, since the usage of a quota includes them."""
    for record in records(part):
        if not with_running and looks_like_owned_pod(record.data):
            continue  # most records are such Pods, and decoding takes far longer

        for value, kind in objects_in(record, part):
            if not kind or not isinstance(value, dict) or kind in SURROUNDINGS:
                continue
            if with_running or not is_running_pod(value, kind):
                yield without_data(value, kind), kind


def is_running_pod(value: Any, kind: str) -> bool:
    """Whether an object is a Pod that was exported from a cluster."""
    return kind == POD and is_exported_pod(value)


def _has_wrong_type(pod: dict[str, Any], kinds: Kinds) -> bool:
    return any(undecodable(Subject(POD, pod, "", ""), kinds))


def _is_custom_workload(value: Any, kind: str, kinds: Kinds) -> bool:
    """Whether an object is a custom resource that creates Pods or claims."""
    entry = kinds.find(kind, value)
    if not entry or entry.is_built_in:
        return False
    return any(isinstance(created, Found) for created in found(value, kind, kinds))

"""Sorts the objects of an audit into one temporary file for each namespace.

The objects of a namespace can be anywhere in the input, which may not fit into memory.
"""

from collections import Counter
from collections.abc import Collection, Container, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from podlaw.audit.decoding import TOO_DEEP, objects_in
from podlaw.audit.files import Part, records
from podlaw.audit.namespace_files import Entry, ObjectWriter, file_of, looks_like_owned_pod
from podlaw.audit.objects import is_logged_call, namespace_of
from podlaw.audit.question import NamespaceKey
from podlaw.audit.rows import RowKind, Tally
from podlaw.audit.secret_data import without_data
from podlaw.manifests.json_path import at
from podlaw.manifests.objects.stored_pods import is_exported_pod, is_stored
from podlaw.manifests.units.subjects import LIMITING, POD, QUOTA
from podlaw.workloads.owned_pods import find_count_path
from podlaw.workloads.saved_failures import is_rejection_event


class SortedObjects(NamedTuple):
    """The result of sorting."""

    files: dict[NamespaceKey, Path]
    """The file of each namespace that is yet to be evaluated."""
    errors: Tally


def sort_objects(
    parts: Sequence[Part], folder: Path, unit_files: Container[str], with_pods: Iterable[NamespaceKey]
) -> SortedObjects:
    """Write the objects of each namespace to a file in ``folder``, in the order of the input.

    The objects in ``unit_files`` are evaluated with their repository, and serve here only as evidence of past failures.
    The namespaces ``with_pods`` are evaluated even if they have no other object.
    """
    result = SortedObjects({}, Counter())
    writer = ObjectWriter()

    def write(part: Part, entry: Entry) -> None:
        namespace = part.cluster, namespace_of(entry.value)
        try:
            writer.append(file_of(namespace, folder), entry)
        except RecursionError:
            result.errors[RowKind.ERROR, f"{entry.file}:{entry.line}", "", TOO_DEEP] += 1
        if part.file not in unit_files:
            result.files[namespace] = file_of(namespace, folder)

    with_events, with_usage, with_manifests = set(), set(), set()
    for part in parts:
        for entry in _read_entries(part, with_running=False):
            write(part, entry)
            namespace = part.cluster, namespace_of(entry.value)
            if is_rejection_event(entry.value, entry.kind):
                with_events.add(namespace)
            if entry.kind == QUOTA and at(entry.value, ("status", "used")):
                with_usage.add(namespace)
            may_be_new = not is_stored(entry.value) or find_count_path(entry.kind, entry.value)
            if entry.kind not in LIMITING and may_be_new:
                with_manifests.add(namespace)

    # Only the running Pods show whether such an event is out of date, and whether that usage is the manifests' own.
    lacking_pods = with_events | (with_usage & with_manifests)
    for part, entry in _read_running_pods(parts, lacking_pods):
        write(part, entry)

    writer.flush()
    result.files.update((key, file_of(key, folder)) for key in with_pods if not file_of(key, folder).exists())
    return result


def _read_running_pods(parts: Sequence[Part], namespaces: Collection[NamespaceKey]) -> Iterator[tuple[Part, Entry]]:
    if not namespaces:
        return
    for part in parts:
        for entry in _read_entries(part, with_running=True):
            if is_running_pod(entry) and (part.cluster, namespace_of(entry.value)) in namespaces:
                yield part, entry


def _read_entries(part: Part, *, with_running: bool) -> Iterator[Entry]:
    """Yield the objects in a part of a file; running Pods only on request, since the usage of a quota includes them."""
    # Most records are such Pods, and decoding takes far longer than this test.
    for record in records(part, lambda text: with_running or not looks_like_owned_pod(text)):
        for value, kind in objects_in(record, part):
            if isinstance(value, dict) and not is_logged_call(value):
                entry = Entry(without_data(value, kind), kind, part.file, record.line)
                if with_running or not is_running_pod(entry):
                    yield entry


def is_running_pod(entry: Entry) -> bool:
    """Whether an object is a Pod that was exported from a cluster."""
    return entry.kind == POD and is_exported_pod(entry.value)

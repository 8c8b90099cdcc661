"""Sorts the objects of an audit into one temporary file for each namespace.

The objects of a namespace can be anywhere in the input, which may not fit into memory. Most are running Pods, and
decoding them takes long. So a first pass skips these, and a second adds only those that are evidence for something.
"""

import re
from collections import Counter
from collections.abc import Callable, Collection, Container, Iterator, Sequence
from itertools import accumulate
from pathlib import Path
from typing import Final

import re2

from podlaw.audit.decoding import TOO_DEEP, objects_in
from podlaw.audit.files import Part
from podlaw.audit.namespace_files import Entry, ObjectFiles
from podlaw.audit.objects import is_logged_call, namespace_of
from podlaw.audit.question import NamespaceKey
from podlaw.audit.rows import Tally, TroubledWorkload, error_row
from podlaw.audit.secret_data import without_data
from podlaw.manifests.json_path import at
from podlaw.manifests.objects.names import workload_name
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import LIMITING, POD, QUOTA
from podlaw.workloads.owned_pods import find_count_path
from podlaw.workloads.saved_failures import is_rejection_event

TROUBLED: Final = "troubled"
"""After the key of a namespace, it names the file with the running Pods of its troubled workloads."""

_POD: Final = re2.compile(rb"kind[\"']?\s*:\s*[\"']?Pod[\"',\s]")
_PHASE: Final = re.compile(rb"phase[\"']?\s*:\s*[\"']?(?:Pending|Running|Succeeded|Failed)")
_LIST: Final = re2.compile(rb"kind[\"']?\s*:\s*[\"']?\w*List\b")
_PREFIX: Final = re2.compile(rb"generateName[\"']?\s*:\s*[\"']?([\w.-]+)")


class SortedObjects:
    """The temporary files of all namespaces."""

    def __init__(self, folder: Path, unit_files: Container[str]) -> None:
        """``unit_files`` are evaluated with their repository, so they give no namespace anything to evaluate."""
        self.files = ObjectFiles(folder)
        self.namespaces: dict[NamespaceKey, None] = {}
        """Those that have objects to evaluate, in the order of the input."""
        self.errors: Tally = Counter()
        self._unit_files = unit_files

    def sort(self, parts: Sequence[Part], troubled: Collection[TroubledWorkload], *, with_all_pods: bool) -> None:
        """Write the objects of each namespace in the order of the input, and the Pods of some workloads apart."""
        needs = _PodNeeds()
        for key, entry in _read_entries(parts, lambda text: with_all_pods or not looks_like_owned_pod(text)):
            if with_all_pods or not entry.is_running_pod:
                self._add_for_evaluation(key, entry)
                needs.note(key, entry)
        if not with_all_pods and (needs.namespaces or troubled):
            self._add_running_pods(parts, needs.namespaces, troubled)
        self.files.flush()

    def _add_running_pods(
        self, parts: Sequence[Part], namespaces: Collection[NamespaceKey], troubled: Collection[TroubledWorkload]
    ) -> None:
        """Add all running Pods of some namespaces. In the others, write those of the troubled workloads apart."""
        workloads = {(workload.cluster, workload.namespace, workload.name) for workload in troubled}
        names = {name.encode(errors="replace") for item in troubled for name in (item.name, item.generate_name)}

        def is_worth_decoding(text: bytes) -> bool:
            return bool(namespaces) or not _is_other_pod(text, names)

        for key, entry in _read_entries(parts, is_worth_decoding):
            if entry.is_running_pod and key in namespaces:
                self._add_for_evaluation(key, entry)
            elif entry.is_running_pod and (*key, workload_name(entry.value, POD).name) in workloads:
                self._write((*key, TROUBLED), entry)

    def _add_for_evaluation(self, key: NamespaceKey, entry: Entry) -> None:
        self._write(key, entry)
        if entry.file not in self._unit_files:
            self.namespaces[key] = None

    def _write(self, key: tuple[str, ...], entry: Entry) -> None:
        try:
            self.files.append(key, entry)
        except RecursionError:
            self.errors[error_row(f"{entry.file}:{entry.line}", TOO_DEEP)] += 1


class _PodNeeds:
    """Finds the namespaces that cannot be evaluated without their running Pods."""

    def __init__(self) -> None:
        self._with_rejections: set[NamespaceKey] = set()
        self._with_usage: set[NamespaceKey] = set()
        self._with_new_objects: set[NamespaceKey] = set()

    @property
    def namespaces(self) -> set[NamespaceKey]:
        """Pods show whether a rejection is out of date, and whether a quota's usage includes the new objects."""
        return self._with_rejections | (self._with_usage & self._with_new_objects)

    def note(self, key: NamespaceKey, entry: Entry) -> None:
        """Note an object of a namespace."""
        if is_rejection_event(entry.value, entry.kind):
            self._with_rejections.add(key)
        if entry.kind == QUOTA and at(entry.value, ("status", "used")):
            self._with_usage.add(key)
        lacks_status = bool(find_count_path(entry.kind, entry.value))  # then its number of Pods is not known
        if entry.kind not in LIMITING and (lacks_status or not is_stored(entry.value)):
            self._with_new_objects.add(key)


def _read_entries(parts: Sequence[Part], is_wanted: Callable[[bytes], bool]) -> Iterator[tuple[NamespaceKey, Entry]]:
    """Yield the objects in the records whose text is wanted, each with its namespace."""
    for part in parts:
        for value, kind, line in objects_in(part, is_wanted):
            if isinstance(value, dict) and not is_logged_call(value):
                yield (part.cluster, namespace_of(value)), Entry(without_data(value, kind), kind, part.file, line)


def looks_like_owned_pod(text: bytes) -> bool:
    """Whether a record is one existing Pod of a workload, as most are."""
    phase = text.rfind(b"phase")  # the status comes last, and this is far quicker than a search
    has_phase = phase >= 0 and _PHASE.match(text, phase)
    return b"ownerReferences" in text and bool(has_phase and _POD.search(text)) and not _LIST.search(text)


def _is_other_pod(text: bytes, names: Container[bytes]) -> bool:
    """Whether a text is a Pod of none of the named workloads.

    A Pod with ``generateName: web-7d9-`` can belong to ``web``, ``web-7d9`` or ``web-7d9-``.
    """
    prefix = _PREFIX.search(text) if looks_like_owned_pod(text) else None
    if prefix is None:
        return False
    beginnings = accumulate(prefix[1].split(b"-"), lambda start, word: start + b"-" + word)
    return not any(beginning in names for beginning in beginnings)

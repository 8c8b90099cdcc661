"""Reads the files about a node: API objects, kubelet statistics and settings, observations over time."""

import argparse
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

from podlaw.cli.output.text import write_errors
from podlaw.cli.project import project_settings, user_of
from podlaw.engine import FieldViolation
from podlaw.manifests.decoding.decoder import ManifestError, decode_all
from podlaw.manifests.documents import FILE, Place
from podlaw.manifests.files.kubelet_files import CONFIGURATION, SUMMARY, configuration, unread_thresholds, why_not
from podlaw.manifests.files.metrics import metrics_inputs
from podlaw.manifests.files.named_files import ANY, mismatch
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.problems.input_error import InputError
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, INCOMPLETE, is_incomplete
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD, Source, Subject
from podlaw.repositories.inputs.sources import sources
from podlaw.repositories.reading import read
from podlaw.workloads.outcomes import input_warnings

_OBJECT_KEYS: Final = ("kind", "metadata", "spec", "status")

Name = str | Sequence[str] | Sequence[Source]
"""The names of files, or what a cluster returned instead."""


NodeSources = dict[str, Name]
"""Where the parts of a node's state come from, by the names of their options."""


class NodeFiles:
    """Reads files and collects their errors, so that :meth:`done` can report them all at once.

    A file that has one error gets no second one about its missing content.
    """

    def __init__(self) -> None:
        self.errors: list[str] = []
        self.places: dict[str, list[str]] = defaultdict(list)
        """Where the objects of each kind are in their files, in the order of reading."""

    def objects(self, name: Name, kind: str) -> list[Any]:
        """Return the objects of a kind in a file, including the items of lists."""
        objects = []
        for document, place in self._read(name):
            if is_incomplete(document) and not place.source.is_live:
                self.errors.append(f"{place}: {INCOMPLETE}")
            for item, item_place in _items_of(document, place):
                if error := _check_kind(item, kind, place):
                    self.errors.append(error)
                else:
                    objects.append(item)
                    self.places[kind].append(str(item_place))
        return objects

    def one(self, name: Name, kind: str) -> Any:
        """Return the only object of a kind in a file; if there are none or several, note an error."""
        errors_before = len(self.errors)
        objects = self.objects(name, kind)
        if len(objects) != 1 and len(self.errors) == errors_before:
            self.errors.append(f"{_label(name)}: contains {len(objects)} objects of kind {kind} instead of one")
        return objects[0] if objects else {}

    def workloads(self, options: argparse.Namespace, namespace: str = "") -> Documents:
        """Read ``--pod`` and ``--limit-ranges`` with the project's settings. A workload without a kind is a Pod."""
        settings = project_settings(options.rules)
        version = options.kubernetes or settings.kubernetes
        settings = replace(settings, kubernetes=version, user=user_of(options), has_context_namespace=True)
        documents = read(options.pod, namespace, settings, default_kind=POD)
        write_warnings(input_warnings(documents))
        write_errors(documents.notes)

        self.errors += _check_workloads(documents, options.pod)
        if documents.skipped and not self.errors:
            write_errors([f"skipped: {documents.skipped_kinds}"])

        if options.limit_ranges:
            _add_limit_ranges(documents, self.objects(options.limit_ranges, LIMIT_RANGE))
        return documents

    def document(self, name: Name, kind: str = SUMMARY) -> Any:
        """Return the one document of a kind in a file: a kubelet's summary, or its configuration.

        Other documents are ignored, because kubeadm keeps the configuration in one file with other kinds.
        """
        errors_before = len(self.errors)
        documents = [document for document, _ in self._read(name)]
        matching = [document for document in documents if not why_not(document, kind, is_file=True)]

        if len(matching) != 1 and len(self.errors) == errors_before:
            reason = "is not one object"
            if documents and not matching:
                reason = why_not(documents[0], kind, is_file=True)
            if kind == SUMMARY and not matching:
                reason += "; `podlaw node --help` shows one that you can type"
            self.errors.append(f"{_label(name)}: {reason}")
        return matching[0] if matching else {}

    def metrics(self, name: Name, node: Any, pods: Sequence[Any]) -> Any:
        """Return the metrics of a Node and its Pods, out of those of a whole cluster."""
        # All pages have been read, so none must look like an incomplete list.
        complete = (changed(page, ("metadata", "continue"), None) for page, _ in self._read(name))
        pages = {f"metrics[{index}]": page for index, page in enumerate(complete)}

        errors: list[FieldViolation] = []
        inputs = metrics_inputs(pages, node, pods, errors)
        self.errors += (f"{_label(name)}: {error.field}: {error.description}" for error in errors)
        return inputs["metrics"]

    def settings(self, name: Name, *, needs_thresholds: bool = False) -> Any:
        """Return the settings of a kubelet, from its configuration file or the output of /configz."""
        document = self.document(name, CONFIGURATION)
        if needs_thresholds and (reason := unread_thresholds(document)):
            self.errors.append(f"{_label(name)}: {reason}")
        return configuration(document)

    def steps(self, name: str) -> list[dict[str, Any]]:
        """Return a sequence of observations: the documents of a file, or the list `steps` in its only document."""
        errors_before = len(self.errors)
        steps = [document for document, _ in self._read(name)]
        if len(self.errors) > errors_before:
            return []

        if len(steps) == 1 and isinstance(at(steps[0], ("steps",)), list):
            steps = steps[0]["steps"]
        if not steps or not all(map(_is_step, steps)):
            self.errors.append(f"{name}: is not a sequence of objects with `at`, such as 30s, and `summary`")
            return []
        return steps

    def done(self) -> None:
        """Raise :class:`InputError` if there were errors."""
        if self.errors:
            raise InputError(self.errors)

    def _read(self, name: Name) -> Iterator[tuple[Any, Place]]:
        """Yield each YAML or JSON document with its place."""
        for source in _sources_of(name):
            if reason := source.error or source.unread:
                self.errors.append(f"{source.label}: {reason}")
                continue
            try:
                documents = list(decode_all(source.data, FILE))
            except ManifestError as error:
                self.errors.append(f"{source.label}: {error}")
                continue

            if not documents:
                self.errors.append(f"{source.label}: is empty")
            for number, document in enumerate(documents):
                write_errors([f"{source.label}:{key.line}: warning: {key}" for key in document.duplicates])
                yield document.value, Place(source, document.line, (number,))


def write_warnings(notices: Iterable[Notice]) -> None:
    """Print warnings about the files of ``--pod``."""
    write_errors(f"{notice.place}: warning: {notice.title}: {notice.text}" for notice in notices)


def _sources_of(name: Name) -> Iterator[Source]:
    entries = [name] if isinstance(name, str) else name
    for entry in entries:
        if isinstance(entry, str):
            yield from sources([entry])
        else:
            yield entry


def _items_of(document: Any, place: Place) -> list[tuple[Any, Place]]:
    """Return the items of a list such as a PodList, or else the document itself; each with its place."""
    items = at(document, ("items",))
    if not isinstance(items, list):
        return [(document, place)]
    return [(item, place.item(index)) for index, item in enumerate(items)]


def _check_kind(item: Any, expected: str, place: Place) -> str:
    """Return an error unless a value is an object of the expected kind. It need not state its kind."""
    kind = item.get("kind", expected) if isinstance(item, dict) else ""
    if kind != expected:
        hint = "; give it to --node, in a file of its own" if kind == "Node" else ""
        return f"{place}: contains a {kind or 'value that is not an object'} instead of a {expected}{hint}"
    if item.keys().isdisjoint(_OBJECT_KEYS):
        return f"{place.source.label}: {mismatch([item], (), ANY)}"
    return ""


def _check_workloads(documents: Documents, name: Name) -> list[str]:
    errors = list(documents.errors)
    errors += (f"{_label(name)}: {notice.title}: not checked: {notice.text}" for notice in documents.unchecked)
    errors += (f"{subject.place}: {subject.error}" for subject in documents.subjects if subject.error)
    if not errors and all(subject.kind != POD for subject in documents.subjects):
        errors.append(f"{_label(name)}: contains no Pod and no workload")
    return errors


def _add_limit_ranges(documents: Documents, limit_ranges: list[Any]) -> None:
    """Add stored LimitRanges. If all Pods are in one namespace, they apply there, whichever namespace they name."""
    pod_namespaces = {subject.namespace for subject in documents.subjects if subject.kind == POD}
    for limit_range in limit_ranges:
        if len(pod_namespaces) > 1:
            namespace = text_at(limit_range, "metadata", "namespace") or EVERYWHERE
        else:
            namespace = next(iter(pod_namespaces), "")
        for unit in documents.units:
            unit.state.add_stored(Subject(LIMIT_RANGE, limit_range, "", namespace))


def _is_step(value: Any) -> bool:
    return isinstance(value, dict) and isinstance(value.get("at"), str)


def _label(name: Name) -> str:
    first = name if isinstance(name, str) else name[0]
    return first if isinstance(first, str) else first.label

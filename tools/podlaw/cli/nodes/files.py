"""Reads the files about a node: API objects, kubelet statistics and settings, observations over time."""

import argparse
from collections.abc import Iterator, Sequence
from typing import Any, Final

from podlaw.answers.outcomes import input_warnings
from podlaw.cli.output.text import write_errors
from podlaw.cli.project import settings_for
from podlaw.engine import FieldViolation
from podlaw.manifests.decoder import ManifestError, decode_all
from podlaw.manifests.documents import FILE, Documents, Place
from podlaw.manifests.gaps import EVERYWHERE, INCOMPLETE, is_incomplete
from podlaw.manifests.json_path import changed, text_at
from podlaw.manifests.kubelet_files import CONFIGURATION, SUMMARY, configuration, unread_thresholds, why_not
from podlaw.manifests.metrics import metrics_inputs
from podlaw.manifests.named_files import ANY, mismatch
from podlaw.manifests.subjects import LIMIT_RANGE, POD, Source, Subject
from podlaw.repositories.reading import read
from podlaw.repositories.sources import sources

_OF_OBJECT: Final = ("kind", "metadata", "spec", "status")

Name = str | Sequence[str] | Sequence[Source]
"""The names of files, or what a cluster returned instead."""


NodeSources = dict[str, Name]
"""Where the parts of a node's state come from, by the names of their options."""


class NodeFilesError(Exception):
    """Files that cannot be used: the name of each, and its error."""

    def __init__(self, errors: list[str]) -> None:
        """Join the errors into one message."""
        super().__init__("; ".join(errors))
        self.errors = errors


class NodeFiles:
    """Reads files and collects their errors."""

    def __init__(self) -> None:
        """Start without errors."""
        self.errors: list[str] = []
        self.places: dict[int, str] = {}
        """Where each object is in its file, by its ``id``."""

    def objects(self, name: Name, kind: str) -> list[Any]:
        """Return the objects of a kind in a file, including the items of lists."""
        found: list[Any] = []
        for value, place in self._documents(name):
            if is_incomplete(value) and not place.source.is_live:
                self.errors.append(f"{place}: {INCOMPLETE}")
            items = value.get("items") if isinstance(value, dict) else None
            for index, item in enumerate(items if isinstance(items, list) else [value]):
                item_kind = item.get("kind", kind) if isinstance(item, dict) else ""
                if item_kind == kind and item.keys().isdisjoint(_OF_OBJECT):
                    self.errors.append(f"{place.source.label}: {mismatch([item], (), ANY)}")
                elif item_kind == kind:
                    found.append(item)
                    self.places[id(item)] = str(place if item is value else place.item(index))
                else:
                    step = "; give it to --node, in a file of its own" if item_kind == "Node" else ""
                    self.errors.append(
                        f"{place}: contains a {item_kind or 'value that is not an object'} instead of a {kind}{step}"
                    )
        return found

    def one(self, name: Name, kind: str) -> Any:
        """Return the only object of a kind in a file; if there are none or several, note an error."""
        known_errors, found = len(self.errors), self.objects(name, kind)
        if len(found) != 1 and len(self.errors) == known_errors:
            self.errors.append(f"{_label(name)}: contains {len(found)} objects of kind {kind} instead of one")
        return found[0] if found else {}

    def workloads(self, options: argparse.Namespace, namespace: str = "") -> Documents:
        """Return the objects of ``--pod`` and ``--limit-ranges``, with the settings; one without a kind is a Pod."""
        name, known_errors = options.pod, len(self.errors)
        documents = read(name, namespace, settings_for(options), default_kind=POD)
        write_errors(f"{notice.place}: warning: {notice.title}: {notice.text}" for notice in input_warnings(documents))
        write_errors(documents.notes)
        self.errors += documents.errors
        self.errors += (f"{_label(name)}: {gap.title}: not checked: {gap.text}" for gap in documents.unchecked)
        self.errors += (f"{subject.place}: {subject.error}" for subject in documents.subjects if subject.error)
        if len(self.errors) == known_errors and all(subject.kind != POD for subject in documents.subjects):
            self.errors.append(f"{_label(name)}: contains no Pod and no workload")
        if documents.skipped and not self.errors:
            write_errors([f"skipped: {documents.skipped_kinds}"])
        only, *others = {subject.namespace for subject in documents.subjects if subject.kind == POD} or {""}
        for value in self.objects(getattr(options, "limit_ranges", None) or (), LIMIT_RANGE):
            own = (text_at(value, "metadata", "namespace") or EVERYWHERE) if others else only  # for one, all apply
            for unit in documents.parts:
                unit.state.add_stored(Subject(LIMIT_RANGE, value, "", own))
        return documents

    def document(self, name: Name, kind: str = SUMMARY) -> Any:
        """Return the only summary or configuration of a kubelet in a file; kubeadm keeps it beside other kinds."""
        known_errors, found = len(self.errors), [value for value, _ in self._documents(name)]
        matching = [value for value in found if not why_not(value, kind, is_file=True)]
        if len(matching) != 1 and len(self.errors) == known_errors:
            reason = why_not(found[0], kind, is_file=True) if found and not matching else "is not one object"
            step = "; `podlaw node --help` shows one that you can type" if kind == SUMMARY and not matching else ""
            self.errors.append(f"{_label(name)}: {reason}{step}")
        return matching[0] if matching else {}

    def metrics(self, name: Name, node: Any, pods: Sequence[Any]) -> Any:
        """Return the metrics of a Node and its Pods, out of those of a whole cluster."""
        errors: list[FieldViolation] = []
        pages = [changed(value, ("metadata", "continue"), None) for value, _ in self._documents(name)]
        inputs = metrics_inputs({f"metrics[{index}]": page for index, page in enumerate(pages)}, node, pods, errors)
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
        known_errors, found = len(self.errors), [value for value, _ in self._documents(name)]
        if len(self.errors) > known_errors:
            return []
        if len(found) == 1 and isinstance(found[0], dict) and isinstance(found[0].get("steps"), list):
            found = found[0]["steps"]
        if not found or not all(isinstance(step, dict) and isinstance(step.get("at"), str) for step in found):
            self.errors.append(f"{name}: is not a sequence of objects with `at`, such as 30s, and `summary`")
            return []
        return found

    def done(self) -> None:
        """Raise :class:`NodeFilesError` if there were errors."""
        if self.errors:
            raise NodeFilesError(self.errors)

    def _documents(self, name: Name) -> Iterator[tuple[Any, Place]]:
        names = [name] if isinstance(name, str) else name
        for source in (source for one in names for source in (sources([one]) if isinstance(one, str) else [one])):
            if reason := source.error or source.unread:
                self.errors.append(f"{source.label}: {reason}")
                continue
            try:
                documents = list(decode_all(source.data, FILE))
                if not documents:
                    self.errors.append(f"{source.label}: is empty")
                for number, document in enumerate(documents):
                    write_errors([f"{source.label}:{key.line}: warning: {key}" for key in document.duplicates])
                    yield document.value, Place(source, document.line, (number,))
            except ManifestError as error:
                self.errors.append(f"{source.label}: {error}")


def _label(name: Name) -> str:
    first = name if isinstance(name, str) else name[0]
    return first if isinstance(first, str) else first.label

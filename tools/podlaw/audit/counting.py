"""Counts the existing Pods and the logged calls in a part of a file, and what cannot be read in it."""

from collections import Counter
from typing import Any, Final

from podlaw.audit.answers import Answers, Result
from podlaw.audit.decoding import decoded, items
from podlaw.audit.files import Part, Record, records_and_gaps
from podlaw.audit.objects import Found, found, namespace_of
from podlaw.audit.rows import RowKind, Tally, TroubledWorkload, in_cluster
from podlaw.engine.cache import no_garbage
from podlaw.manifests.decoding.decoder import DuplicateKey, ManifestError
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import workload_name, workload_title
from podlaw.manifests.objects.stored_pods import is_existing_pod, is_replaced_already, reports_trouble
from podlaw.manifests.problems.misspellings import DUPLICATE_KEY
from podlaw.manifests.units.subjects import POD
from podlaw.server.decision_gaps import Gap
from podlaw.workloads.saved_failures import find_saved_failure

_MAX_WAITING: Final = 1000


def count(part: Part, answers: Answers) -> Tally:
    """Return the tally of a part of a file; raise :class:`OSError` if it cannot be read."""
    counting = _Counting(part, answers)
    with no_garbage():  # decoded records contain no cycles, and looking for them takes half of the time
        for item in records_and_gaps(part):
            if isinstance(item, Gap):
                counting.tally[RowKind.GAP, str(item.count), str(item.total), item.server_id] += 1
            else:
                counting.add(item)
    counting.add_up()
    return +counting.tally


class _Counting:
    """Counts the objects of a part. Manifests are left to :mod:`.namespaces`."""

    def __init__(self, part: Part, answers: Answers) -> None:
        self.tally: Tally = Counter()
        self._part = part
        self._answers = answers
        self._question = answers.sides.question
        self._waiting: Counter[Result] = Counter()
        """How many replicas have each result. Multiplying its rows is quicker than adding them each time."""

    def add(self, record: Record) -> None:
        """Count the objects in a record."""
        place = f"{self._part.file}:{record.line}"
        duplicates: list[DuplicateKey] = []
        try:
            for document in decoded(record, self._part, duplicates):
                self._add_document(document, place)
        except ManifestError as error:
            self.tally[RowKind.ERROR, place, "", str(error)] += 1

        if DUPLICATE_KEY not in self._question.ignored:
            for key in duplicates:
                self.tally[RowKind.WARNING, f"{self._part.file}:{record.line + key.line - 1}", str(key)] += 1

    def _add_document(self, document: Any, place: str) -> None:
        for value, kind in items(document):
            if is_existing_pod(value, kind) and len(self._question.sides) == 1:
                self._add_status(value)
            for created in found(value, kind):
                if isinstance(created, Found):
                    self._add_object(created, text_at(value, "metadata", "name"), place)
                elif created.is_error:
                    self.tally[RowKind.ERROR, place, "", created.reason] += 1
                else:
                    self.tally[RowKind.SKIPPED, created.reason] += 1

    def _add_status(self, pod: dict[str, Any]) -> None:
        """Note the failure that a Pod reports, even if it has finished."""
        cluster = self._part.cluster
        if reports_trouble(pod):
            name = workload_name(pod, POD).name
            generate_name = text_at(pod, "metadata", "generateName")
            self.tally[RowKind.TROUBLED, *TroubledWorkload(cluster, namespace_of(pod), name, generate_name)] = 1
        warning = find_saved_failure(pod, POD)
        if warning is not None and warning.name not in self._question.ignored:
            self.tally[RowKind.SAVED, in_cluster(workload_title(pod, POD), cluster), warning.summary] += 1

    def _add_object(self, created: Found, name: str, place: str) -> None:
        result = self._answers.about(created, self._part.cluster)
        if result.error:
            self.tally[RowKind.ERROR, place, in_cluster(created.workload, self._part.cluster), result.error] += 1
        if result.quota_usage and not is_replaced_already(created.value):
            pod = self._part.cluster, created.namespace, created.workload, name  # two files can have the same Pod
            self.tally[RowKind.REPLACED, *pod, *result.quota_usage] = 1
        self._waiting[result] += 1
        if len(self._waiting) >= _MAX_WAITING:
            self.add_up()

    def add_up(self) -> None:
        """Add the rows of the waiting results to the tally."""
        for result, replicas in self._waiting.items():
            for row, amount in result.rows.items():
                self.tally[row] += amount * replicas
        self._waiting.clear()

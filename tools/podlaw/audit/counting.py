"""Counts the existing Pods and the logged calls in a part of a file, and what cannot be read in it.

Manifests are left to :mod:`.namespaces`.
"""

from collections import Counter
from collections.abc import Iterator
from itertools import batched
from typing import Any, Final, NamedTuple

from podlaw.audit.answers import Answers
from podlaw.audit.decoding import decoded, items
from podlaw.audit.files import Part, Record, records_and_gaps
from podlaw.audit.objects import Found, found, namespace_of
from podlaw.audit.question import Question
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

_BATCH: Final = 500
"""How many objects are evaluated together."""


class _Located(NamedTuple):
    found: Found
    name: str
    place: str


def count(part: Part, answers: Answers) -> Tally:
    """Return the tally of a part of a file; raise :class:`OSError` if it cannot be read."""
    tally: Tally = Counter()
    with no_garbage():  # decoded records contain no cycles, and looking for them takes half of the time
        for batch in batched(_read_part(part, answers.sides.question, tally), _BATCH, strict=False):
            results = answers.about([item.found for item in batch])
            for (created, name, place), result in zip(batch, results, strict=True):
                if result.error:
                    tally[RowKind.ERROR, place, in_cluster(created.workload, part.cluster), result.error] += 1
                if result.quota_usage and not is_replaced_already(created.value):
                    pod = part.cluster, created.namespace, created.workload, name  # two files can have the same Pod
                    tally[RowKind.REPLACED, *pod, *result.quota_usage] = 1

            for result, replicas in Counter(results).items():
                for row, amount in result.rows.items():
                    tally[row] += amount * replicas
    return +tally


def _read_part(part: Part, question: Question, tally: Tally) -> Iterator[_Located]:
    """Yield the objects to evaluate, and add to the tally what needs no evaluation."""
    for item in records_and_gaps(part):
        if isinstance(item, Gap):
            tally[RowKind.GAP, str(item.count), str(item.total), item.server_id] += 1
            continue
        place = f"{part.file}:{item.line}"
        for value, kind in _decode(item, part, question, tally):
            if is_existing_pod(value, kind) and len(question.sides) == 1:
                _note_status(value, part.cluster, question, tally)
            for created in found(value, kind, part.cluster):
                if isinstance(created, Found):
                    yield _Located(created, text_at(value, "metadata", "name"), place)
                elif created.is_error:
                    tally[RowKind.ERROR, place, "", created.reason] += 1
                else:
                    tally[RowKind.SKIPPED, created.reason] += 1


def _decode(record: Record, part: Part, question: Question, tally: Tally) -> Iterator[tuple[Any, str]]:
    """Yield the objects in a record with their kinds, and add its mistakes to the tally."""
    duplicates: list[DuplicateKey] = []
    try:
        for document in decoded(record, part, duplicates):
            yield from items(document)
    except ManifestError as error:
        tally[RowKind.ERROR, f"{part.file}:{record.line}", "", str(error)] += 1
    if DUPLICATE_KEY not in question.ignored:
        for key in duplicates:
            tally[RowKind.WARNING, f"{part.file}:{record.line + key.line - 1}", str(key)] += 1


def _note_status(pod: dict[str, Any], cluster: str, question: Question, tally: Tally) -> None:
    """Note the failure that a Pod reports, even if it has finished."""
    if reports_trouble(pod):
        name, generate_name = workload_name(pod, POD).name, text_at(pod, "metadata", "generateName")
        tally[RowKind.TROUBLED, *TroubledWorkload(cluster, namespace_of(pod), name, generate_name)] = 1
    warning = find_saved_failure(pod, POD)
    if warning is not None and warning.name not in question.ignored:
        tally[RowKind.SAVED, in_cluster(workload_title(pod, POD), cluster), warning.summary] += 1

"""Turns a part of a file into a tally of rows, such as ``{("answered", "Pod"): 3}``; see :mod:`.rows`.

Each running Pod and each logged call in it is evaluated. A record that cannot be read, and a failure that the status of
a Pod reports, become rows too. Manifests are left to :mod:`.namespaces`.
"""

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from itertools import batched
from typing import Any, Final

from podlaw.audit.answers import Answers
from podlaw.audit.decoding import decoded, items
from podlaw.audit.files import Part, records_and_gaps
from podlaw.audit.objects import Found, list_creations, namespace_of
from podlaw.audit.question import Question
from podlaw.audit.rows import PodUnderQuota, RemarkRow, Row, RowKind, Tally, TroubledWorkload, error_row, in_cluster
from podlaw.engine.cache import no_garbage
from podlaw.engine.values.records import Record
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


class _Pending(Record, frozen=True):
    """A Pod or claim to evaluate, with the name and the ``file:line`` of the Pod or logged call that leads to it."""

    creation: Found
    name: str
    place: str


def count(part: Part, answers: Answers) -> Tally:
    """Return the tally of a part of a file; raise :class:`OSError` if it cannot be read."""
    tally: Tally = Counter()
    with no_garbage():  # decoded records contain no cycles, and looking for them takes half of the time
        for batch in batched(_read_part(part, answers.question), _BATCH, strict=False):
            tally.update(item for item in batch if not isinstance(item, _Pending))
            tally.update(_evaluate([item for item in batch if isinstance(item, _Pending)], answers))
    return +tally  # without the rows that count nothing, such as a request of 0


def _evaluate(objects: Sequence[_Pending], answers: Answers) -> Tally:
    tally: Tally = Counter()
    results = answers.about([item.creation for item in objects])
    for result, replicas in Counter(results).items():
        tally.update({row: amount * replicas for row, amount in result.rows.items()})

    # Replicas share a result, but these rows are about one object.
    for item, result in zip(objects, results, strict=True):
        pod = item.creation
        if result.error:
            tally[error_row(item.place, result.error, about=in_cluster(pod.workload, pod.cluster))] += 1
        if result.quota_usages and not is_replaced_already(pod.value):  # else its successor is counted instead
            row = PodUnderQuota(pod.cluster, pod.namespace, pod.workload, item.name, result.quota_usages)
            tally[RowKind.REPLACED, *row] += 1
    return tally


def _read_part(part: Part, question: Question) -> Iterator[_Pending | Row]:
    """Yield the objects to evaluate, and the rows that need no evaluation."""
    for record in records_and_gaps(part):
        if isinstance(record, Gap):  # a decision log reports lost calls; the fields of a row are texts
            yield RowKind.GAP, str(record.count), str(record.total), record.server_id
            continue

        place = f"{part.file}:{record.number}"
        duplicates: list[DuplicateKey] = []
        try:
            for document in decoded(record, part, duplicates):
                for value, kind in items(document):
                    yield from _read_object(value, kind, place, part.cluster, question)
        except ManifestError as error:
            yield error_row(place, str(error))
        if DUPLICATE_KEY not in question.ignored:
            for key in duplicates:
                yield RemarkRow(RowKind.WARNING, f"{part.file}:{record.number + key.line - 1}", str(key))


def _read_object(value: Any, kind: str, place: str, cluster: str, question: Question) -> Iterator[_Pending | Row]:
    if is_existing_pod(value, kind) and not question.is_comparison:  # a status is the same on both sides
        yield from _status_rows(value, cluster, question.ignored)
    for item in list_creations(value, kind, place, cluster):
        if isinstance(item, Found):
            yield _Pending(item, text_at(value, "metadata", "name"), place)
        else:
            yield item


def _status_rows(pod: dict[str, Any], cluster: str, ignored: Container[str]) -> Iterator[Row]:
    """Yield the failure that the status of a Pod reports, even if that Pod has finished."""
    if reports_trouble(pod):
        name, generate_name = workload_name(pod, POD).name, text_at(pod, "metadata", "generateName")
        yield RowKind.TROUBLED, *TroubledWorkload(cluster, namespace_of(pod), name, generate_name)
    warning = find_saved_failure(pod, POD)
    if warning is not None and warning.name not in ignored:
        yield RemarkRow(RowKind.SAVED, in_cluster(workload_title(pod, POD), cluster), warning.summary)

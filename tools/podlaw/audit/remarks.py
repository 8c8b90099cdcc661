"""Turns the interim rows of a tally into remarks. They depend on all parts, so they wait for the sum.

For example, one part of a file has a Deployment whose status reports a rejected Pod, which gives a ``SAVED`` row. That
row becomes a warning, unless any part has given a ``REJECTED`` row for the same workload.

What to say is decided in ``answers``, for `evaluate` as well.
"""

from collections import Counter
from collections.abc import Container, Iterable, Iterator
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.audit.failed_pods import read_troubled_namespaces
from podlaw.audit.files import Part
from podlaw.audit.namespace_files import Objects, file_of, load_objects, read_objects
from podlaw.audit.objects import title_in_audit
from podlaw.audit.question import Question
from podlaw.audit.rows import (
    RUNNING,
    CheckedNamespace,
    FindingRow,
    ReportedText,
    Row,
    RowKind,
    Tally,
    TroubledWorkload,
    in_cluster,
)
from podlaw.conformance.case_files.log_lines import describe_missing
from podlaw.engine import Policy
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import kinds_of
from podlaw.manifests.objects.names import counted, workload_name
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD, QUOTA, Subject
from podlaw.server.decision_gaps import Gap, count_missing
from podlaw.workloads.ignoring import is_ignored
from podlaw.workloads.run_remarks import Coverage, advise_on_limit_ranges, describe_uncovered
from podlaw.workloads.saved_failures import RejectionEvents

_WITHOUT_DEFAULTS: Final = "Stored Pods count without the defaults that they once got."


class _Failure(NamedTuple):
    """What a status or an event reports about a workload."""

    workload: str
    text: str


def take_rows(tally: Tally, kind: str) -> Counter[Row]:
    """Remove the rows of a kind from a tally, and return their fields."""
    return Counter({row[1:]: tally.pop(row) for row in list(tally) if row[0] == kind})


def add_remarks(
    tally: Tally, question: Question, parts: Iterable[Part], folder: Path, live_clusters: Container[str]
) -> None:
    """Replace the interim rows about statuses, namespaces and gaps by warnings and notes.

    ``folder`` has the files that :func:`~podlaw.audit.namespace_sorting.sort_objects` has written.
    """
    failures = list(map(_Failure._make, take_rows(tally, RowKind.SAVED)))
    failures += _quote_events(take_rows(tally, RowKind.REJECTION_EVENT), question, parts, folder)

    rejected = {FindingRow(*row).workload for row in tally if row[0] == RowKind.REJECTED}
    for workload, text in failures:
        if workload not in rejected:  # its rejection says more
            tally[RowKind.WARNING, workload, ReportedText(text)] = 1

    # A live cluster has told which constraints it has.
    checked = map(CheckedNamespace._make, take_rows(tally, RowKind.IN_NAMESPACE))
    in_files = [namespace for namespace in checked if namespace.cluster not in live_clusters]
    tally.update((RowKind.NOTE, text) for text in _describe_coverage(in_files, question) if text)

    gaps = [
        Gap(int(count), int(total), server_id) for count, total, server_id in take_rows(tally, RowKind.GAP).elements()
    ]
    if missing_calls := count_missing(gaps):
        tally[(RowKind.MISSING_CALL,)] = missing_calls
        tally[RowKind.NOTE, describe_missing(missing_calls)] = 1


def _quote_events(
    namespaces: Iterable[Row], question: Question, parts: Iterable[Part], folder: Path
) -> Iterator[_Failure]:
    """Yield each workload of some namespaces whose rejected Pod only an event shows, with the warning."""
    suspects = set()
    for cluster, namespace in namespaces:
        for pod, _ in _find_rejected_pods(load_objects(file_of((cluster, namespace), folder)), namespace, question):
            prefix = text_at(pod.value, "metadata", "generateName")
            suspects.add(TroubledWorkload(cluster, namespace, workload_name(pod.value, POD).name, prefix))
    if not suspects:
        return

    # Only the running Pods show whether an event is out of date, and those files lack them.
    for (cluster, namespace), objects in read_troubled_namespaces(suspects, parts, folder):
        for _, failure in _find_rejected_pods(objects, namespace, question):
            yield _Failure(in_cluster(failure.workload, cluster), failure.text)


def _find_rejected_pods(objects: Objects, namespace: str, question: Question) -> Iterator[tuple[Subject, _Failure]]:
    """Yield the Pod of each workload that has such an event, with the title of the workload and the warning."""
    documents = read_objects(objects, namespace, kinds_of(Policy.load(question.sides[-1].rules)))
    events = RejectionEvents(documents.state.objects)
    for subject in documents.subjects:
        if subject.kind != POD or subject.owner is None:
            continue
        warning = events.find_failure(subject.owner)
        if warning is not None and not is_ignored(warning.name, question.ignored):
            yield subject, _Failure(title_in_audit(subject.owner.value, subject.owner.kind), warning.summary)


def _describe_coverage(namespaces: list[CheckedNamespace], question: Question) -> Iterator[str]:
    """Yield what the files lack for some namespaces."""
    states = question.states()
    coverages = {}
    for cluster, name, _ in namespaces:
        limit_ranges = states[cluster].constraints_in(name, LIMIT_RANGE) or question.sides[-1].ranges_in(name)
        coverages[cluster, name] = Coverage(bool(limit_ranges), bool(states[cluster].constraints_in(name, QUOTA)))

    has_others = any(inputs.get("limitRanges") for inputs in question.around.values())
    advice = advise_on_limit_ranges(coverages.values(), has_others=has_others)
    yield advice

    uncovered = sum(not any(coverage) for coverage in coverages.values())
    if uncovered and not advice:
        clause = describe_uncovered(f"{uncovered:,} of {counted(len(coverages), 'namespace')}")
        yield f"{clause[0].upper()}{clause[1:]}."

    has_stored_pods = any(namespace.source == RUNNING for namespace in namespaces)
    if has_stored_pods and not any(coverage.has_limit_range for coverage in coverages.values()):
        yield _WITHOUT_DEFAULTS

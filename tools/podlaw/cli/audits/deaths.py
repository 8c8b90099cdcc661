"""Finds the evictions and killed containers of an audit, with the code that `evaluate` uses."""

from collections.abc import Collection, Iterator
from typing import Final

from podlaw.audit.namespace_files import ObjectFiles, read_objects
from podlaw.audit.namespace_sorting import TROUBLED
from podlaw.audit.question import Question
from podlaw.audit.rows import RemarkRow, ReportedText, Row, RowKind, TroubledWorkload, in_cluster
from podlaw.diagnosis.inventory import created_at
from podlaw.diagnosis.saved import with_deaths
from podlaw.diagnosis.saved_workloads import SavedWorkloads
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.objects.stored_pods import reports_trouble
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.workloads.saved_failures import DIED
from podlaw.workloads.single_objects import single_answers

_MAX_PODS: Final = 20
"""How many of the newest troubled Pods of a workload are examined. A node under pressure can leave thousands."""


def death_rows(question: Question, troubled: Collection[TroubledWorkload], files: ObjectFiles) -> Iterator[Row]:
    """Yield a warning for each of the ``troubled`` workloads whose Pods have died.

    Whether that still matters depends on its other Pods, on its template and on events, which are in the ``files``.
    """
    (side,) = question.sides
    ask = question.client(side).ask

    for cluster, namespace in sorted({(workload.cluster, workload.namespace) for workload in troubled}):
        objects = files.load((cluster, namespace)) + files.load((cluster, namespace, TROUBLED))
        documents = read_objects(objects, namespace, question.kinds)
        workloads = SavedWorkloads(documents.state.objects)
        documents.subjects = list(_find_troubled_pods(documents, workloads))
        answers = list(single_answers(documents, question.options(side, cluster), ask))

        causes: dict[str, str] = {}
        for answer in with_deaths(answers, documents, ask, workloads):
            workload = workloads.workload_of(answer.subject.value)
            for warning in (finding for finding in answer.findings if finding.name == DIED):
                cause = warning.explanation.more["beforeStep"]  # the warning without its advice
                causes.setdefault(f"{workload.kind} {namespace}/{workload.name}", cause)

        for title, cause in causes.items():
            text = f"{cause.rstrip('. ')}. `kubectl podlaw why` says what to change"
            yield RemarkRow(RowKind.WARNING, in_cluster(title, cluster), ReportedText(text))


def _find_troubled_pods(documents: Documents, workloads: SavedWorkloads) -> Iterator[Subject]:
    """Yield the Pods of each workload that report trouble, the newest first."""
    all_pods = [subject for subject in documents.subjects if subject.kind == POD and subject.owner is None]
    troubled = [pod for pod in all_pods if reports_trouble(pod.value)]
    by_workload = grouped(troubled, lambda pod: workloads.workload_of(pod.value))
    for pods in by_workload.values():
        yield from sorted(pods, key=lambda pod: (created_at(pod.value), pod.name), reverse=True)[:_MAX_PODS]

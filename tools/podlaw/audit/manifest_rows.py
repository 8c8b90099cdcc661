"""Sends the manifests of a namespace or a repository through the pipeline of `evaluate`, and counts the answers.

An answer has findings about the Pod or claim alone, which count once for each replica, and findings about its whole
object or namespace, such as a shortage of quota, which count once.
"""

import re
from collections import Counter
from collections.abc import Container, Hashable, Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.audit.answer_rows import Label, count_rows, doubt_rows, find_error, needs_trace
from podlaw.audit.doubts import list_doubts
from podlaw.audit.objects import is_existing_pod, workload_title
from podlaw.audit.question import Side
from podlaw.audit.replacements import add_quota_usage, preview_replacements
from podlaw.audit.rows import (
    PLANNED,
    RUNNING,
    FindingRow,
    ObjectTitle,
    Row,
    RowKind,
    Tally,
    in_cluster,
)
from podlaw.audit.sides import Sides, with_proposed_ranges
from podlaw.manifests.decoding.read_error import ReadError
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.old_revisions import find_old_revisions
from podlaw.manifests.objects.stored_pods import is_exported_pod
from podlaw.manifests.problems.empty_amounts import documents_as_applied
from podlaw.manifests.problems.skipped import OF_WORKLOAD
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import CLAIM, KINDS, LIMITING, POD, Subject
from podlaw.messages.requests.nearest_version import NEAREST_VERSION
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.notes import is_note
from podlaw.messages.responses.outcome import rejections_among
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads import pipeline
from podlaw.workloads.answer import Answer
from podlaw.workloads.double_counting import DOUBLE_COUNTING_ADVICE
from podlaw.workloads.namespace_findings import APPLY, is_shortage
from podlaw.workloads.outcomes import input_warnings
from podlaw.workloads.saved_failures import DIED, SAVED_FAILURE, SAVED_RESIZE, SAVED_SHORTAGE
from podlaw.workloads.trimmed_pods import find_running_trimmed_pods

_ORDINAL: Final = re.compile(r"-\d+$")


class _Parts(NamedTuple):
    """An answer, divided into what it says about the Pod or claim alone, and the findings of the later steps."""

    whole: Answer
    alone: Answer
    shared: list[pb.Finding]


def count_manifests(sides: Sides, documents: Documents, cluster: str, running_pods: Sequence[Any] = ()) -> Tally:
    """Return the rows about some manifests. Each unit of a repository counts as a cluster of that name.

    Under proposed LimitRanges, the quotas count what would replace ``running_pods``, and those among the manifests.
    """

    def evaluate_sides(*, with_trace: bool) -> tuple[list[Documents], list[list[_Parts]]]:
        copies, by_side = [], []
        for side in sides.question.sides:
            copies.append(_copy_for_side(sides, side, documents, cluster, running_pods))
            by_side.append(_evaluate(sides, side, copies[-1], sides.options(side, cluster, with_trace=with_trace)))
        return copies, [[objects[key] for objects in by_side if key in objects] for key in by_side[-1]]

    evaluated, objects = evaluate_sides(with_trace=False)
    if any(needs_trace([parts.alone for parts in by_side]) for by_side in objects):
        evaluated, objects = evaluate_sides(with_trace=True)

    is_comparison = len(sides.question.sides) > 1
    tally = input_rows(evaluated[-1], cluster)
    if is_comparison:
        tally -= Counter({row: n for row, n in input_rows(evaluated[0], cluster).items() if row[0] == RowKind.FAILURE})
    owners = {text_at(subject.owner.value, "metadata", "uid") for subject in documents.subjects if subject.owner} - {""}
    _relabel_skipped(tally, documents, owners)
    trials = {doubt.name for unit in evaluated[-1].units for doubt in unit.doubtful_constraints}
    last_answers = [by_side[-1].alone for by_side in objects]
    represented = _find_represented(last_answers, owners)
    for position, by_side in enumerate(objects):
        answers = [parts.alone for parts in by_side]
        subject = answers[-1].subject
        kind, _, _ = subject.object_key
        label = _label(subject, answers[-1].unit or cluster)
        if position in represented:
            tally.update([(RowKind.SKIPPED, kind + OF_WORKLOAD)] if subject.kind in (POD, kind) else [])
        elif not is_existing_pod(_manifest_of(subject), kind):
            tally.update(_count_alone(label, answers, sides))
        elif answers[-1].doubt in trials:  # `counting` has the other rows about that Pod
            tally.update(doubt_rows(label, answers))
        tally.update(_new_shared_rows(by_side, label.cluster, is_comparison=is_comparison))
    return tally


def _evaluate(sides: Sides, side: Side, documents: Documents, options: pb.EvaluateRequest) -> dict[Hashable, _Parts]:
    """Return the answers of one side, under keys that hold for all sides."""
    names_alone: dict[Hashable, set[str]] = {}

    def note_names(answers: Iterable[Answer]) -> Iterator[Answer]:
        for answer in answers:
            names_alone[_identify(answer)] = {finding.name for finding in answer.findings}
            yield answer

    has_house_rules = sides.policy(side).has_rejecting_house_rules
    answers = pipeline.answers(
        documents, options, sides.ask(side), has_house_rules=has_house_rules, observe=note_names, places_pods=False
    )
    return {_identify(answer): _divide(answer, names_alone.get(_identify(answer), ())) for answer in answers}


def _divide(answer: Answer, names_alone: Container[str]) -> _Parts:
    shared = [finding for finding in answer.findings if finding.name not in names_alone]
    if answer.verdict is None or not shared:
        return _Parts(answer, answer, [])
    verdict = deepcopy(answer.verdict)
    verdict.ClearField("findings")
    verdict.findings.extend(finding for finding in answer.findings if finding.name in names_alone)
    return _Parts(answer, replace(answer, verdict=verdict), shared)


def _copy_for_side(sides: Sides, side: Side, documents: Documents, cluster: str, running: Sequence[Any]) -> Documents:
    """Return the documents with the LimitRanges of a side, in a copy that the pipeline may add to."""
    copy = documents_as_applied(documents, lambda subject: subject)
    copy.skipped, copy.warnings, copy.remarks = copy.skipped.copy(), copy.warnings.copy(), copy.remarks.copy()
    for unit in copy.units:
        unit.ignored = {**unit.ignored, NEAREST_VERSION: "", DIED: ""}  # the command says each of them once
        unit.doubtful_constraints = list(list_doubts(unit, side, sides.question.states[cluster]))
        if side.limit_ranges:
            _propose_ranges(sides, side, unit, unit.name or cluster, running)
    return copy


def _propose_ranges(sides: Sides, side: Side, unit: Documents, cluster: str, running: Sequence[Any]) -> None:
    """Give a unit the LimitRanges of a side, and note what its running Pods would take of the quotas under them."""
    options, ask = sides.options(side, cluster), sides.ask(side)
    if unit.state.quotas:
        trimmed = [pod.value for pod in find_running_trimmed_pods(unit, options, ask)]
        pods = [item.value for item in unit.state.objects if item.kind == POD]
        running = [*running, *(pod for pod in pods if is_exported_pod(pod) or pod in trimmed)]

    left_out = {notice.identity[1] for notice in unit.unchecked if notice.identity}
    unit.state = with_proposed_ranges(unit.state, side, {item.namespace for item in unit.subjects} | left_out)
    if running and unit.state.quotas:
        replacements = preview_replacements(unit, running, cluster, options, ask, policy=sides.policy(side))
        add_quota_usage(replacements, unit.state)


def _relabel_skipped(tally: Tally, documents: Documents, owners: Container[str]) -> None:
    """Say which of the objects that reading has skipped belong to workloads."""
    for unit in documents.units:
        evaluated = {subject.object_key for subject in unit.subjects}
        for item in unit.state.objects:
            is_skipped = item.object_key not in evaluated and tally[RowKind.SKIPPED, item.kind]
            if is_skipped and _is_made_from_template(item.value, item.kind, owners):
                tally -= Counter([(RowKind.SKIPPED, item.kind)])
                tally[RowKind.SKIPPED, item.kind + OF_WORKLOAD] += 1


def _identify(answer: Answer) -> Hashable:
    subject = answer.subject
    return answer.unit, subject.place, subject.path, subject.kind, subject.title


def input_rows(documents: Documents, cluster: str) -> Tally:
    """Return the rows about what was not read, not checked or skipped, and about mistakes in manifests."""
    tally: Tally = Counter({(RowKind.SKIPPED, reason): count for reason, count in documents.skipped.items()})
    tally.update((RowKind.ERROR, error.place, "", error.reason) for error in map(ReadError.of, documents.errors))
    for notice in documents.unchecked:
        tally[RowKind.NOT_CHECKED, in_cluster(notice.label, cluster), notice.text] += 1
        if notice.fails:
            tally[RowKind.FAILURE, in_cluster(notice.label, cluster), notice.text] += 1
    for notice in input_warnings(documents):
        tally[RowKind.WARNING, notice.place, f"{notice.title}: {notice.text}"] += 1
    if DOUBLE_COUNTING_ADVICE in documents.remarks:
        tally[RowKind.NOTE, DOUBLE_COUNTING_ADVICE] = 1
    return tally


def _label(subject: Subject, cluster: str) -> Label:
    """Return a label that replicas share. The claims ``data-db-0`` and ``data-db-1`` are both ``data-db-N``."""
    owner, title = subject.owner, subject.title
    if owner is not None and "ephemeral" in subject.path:
        title = f"{owner.kind} {subject.namespace}/{owner.name}"
    elif subject.kind == CLAIM and (owner is None or "volumeClaimTemplates" in subject.path):
        title = f"{CLAIM} {subject.namespace}/{_ORDINAL.sub('-N', subject.name)}"
    elif subject.kind == POD and owner is None:
        title = workload_title(subject.value, POD)
    return Label(PLANNED if owner else RUNNING, title, subject.namespace, cluster)


def _count_alone(label: Label, answers: Sequence[Answer], sides: Sides) -> Tally:
    """Return the rows about a Pod or claim alone, for all its replicas. Without any, it counts once."""
    subject = answers[-1].subject
    if subject.kind not in (POD, CLAIM):
        return Counter()
    if error := find_error(answers):
        return Counter([(RowKind.ERROR, subject.place, label.title, error)])

    rows = count_rows(label, answers, sides.last_policy)
    if not answers[-1].reason:
        rows[RowKind.IN_NAMESPACE, label.cluster, label.namespace, PLANNED] = 1
    replicas = subject.owner.wanted if subject.owner else 1
    if not replicas:
        return Counter({row: amount for row, amount in rows.items() if row[0] != RowKind.REQUESTS})
    return Counter({row: amount * replicas for row, amount in rows.items()})


def _manifest_of(subject: Subject) -> Any:
    return subject.owner.value if subject.owner else subject.value


def _find_represented(answers: Sequence[Answer], owners: Container[str]) -> set[int]:
    """Return the positions of the objects, such as ReplicaSets, that add nothing to the answer about their owner.

    ``owners`` are the uids of all workloads.
    """
    keys = [(answer.unit, *answer.subject.object_key) for answer in answers]
    present = set(keys)
    failing = {key for key, answer in zip(keys, answers, strict=True) if answer.fails}
    # The running Pod that owns the claim of an ephemeral volume is not among the answers, but its template is.
    volumes = [answer for answer in answers if "ephemeral" in answer.subject.path]
    with_failing_volumes = {(volume.unit, volume.subject.namespace) for volume in volumes if volume.fails}

    represented = find_old_revisions([_manifest_of(answer.subject) for answer in answers])
    for position, answer in enumerate(answers):
        subject = answer.subject
        kind, namespace, _ = subject.object_key
        if not _is_made_from_template(_manifest_of(subject), kind, owners):
            continue
        references = items_at(_manifest_of(subject), "metadata", "ownerReferences")
        makers = {(answer.unit, text_at(owner, "kind"), namespace, text_at(owner, "name")) for owner in references}
        is_idle = subject.owner is not None and not subject.owner.wanted
        is_harmless = not answer.fails and not answer.has_error
        is_failing_volume = subject.kind == CLAIM and (answer.unit, namespace) in with_failing_volumes
        if is_harmless or is_failing_volume or makers & failing or (is_idle and makers & present):
            represented.add(position)
    return represented


def _is_made_from_template(manifest: Any, kind: str, owners: Container[str]) -> bool:
    """Whether the owner of an object says what will be created: a workload, or a Pod for an ephemeral volume."""
    for owner in items_at(manifest, "metadata", "ownerReferences") if kind != POD else ():
        is_volume = text_at(manifest, "metadata", "name").startswith(f"{text_at(owner, 'name')}-")
        if shipped_kinds().is_built_in_workload(owner) or (text_at(owner, "kind") == POD and is_volume):
            return True
        if kind not in KINDS and text_at(owner, "uid") in owners:
            return True
    return False


def _new_shared_rows(by_side: Sequence[_Parts], cluster: str, *, is_comparison: bool) -> list[Row]:
    """Return the rows about a whole object; of two sides, those that only the second has."""
    *earlier, last = by_side
    known = {_identify_problem(row) for parts in earlier for row in _shared_rows(parts, cluster)}
    rows = list(_shared_rows(last, cluster))
    new_failures = {row[-1] for row in rows if row[0] == RowKind.FAILURE and _identify_problem(row) not in known}
    rows = [row for row in rows if _identify_problem(row) not in known or not new_failures.isdisjoint(row)]
    return [row for row in rows if not (is_comparison and row[0] == RowKind.SAVED)]


def _identify_problem(row: Row) -> Row:
    """Return a row without its text, in which amounts differ. A failure with other amounts is a new one."""
    if isinstance(row, FindingRow):
        return row.kind.removeprefix("also "), row.rule
    return row if row[0] == RowKind.FAILURE else row[:2]


def _shared_rows(parts: _Parts, cluster: str) -> Iterator[Row]:
    """Yield the rows about a whole object. For a LimitRange, a quota or a Service, these are all that it has."""
    answer = parts.whole
    subject = answer.subject
    kind, namespace, name = subject.object_key
    label = Label(PLANNED, f"{kind} {namespace}/{name}", namespace, cluster)
    if subject.kind in LIMITING and (error := find_error([answer])):
        yield RowKind.ERROR, subject.place, label.title, error
    elif subject.kind not in (POD, CLAIM) and not answer.has_error:
        yield from doubt_rows(label, [answer])

    for number, finding in enumerate(_select_rejections(parts)):
        row = label.row(RowKind.ALSO_REJECTED if number else RowKind.REJECTED, finding.name, labelled(finding))
        if subject.kind in LIMITING or finding.stage == APPLY:
            row = row._replace(workload=ObjectTitle(label.title))
        yield row
    if subject.kind in LIMITING and not answer.refused:
        yield from ((RowKind.WARNING, label.title, labelled(finding)) for finding in parts.alone.warnings)
    for finding in parts.shared:
        if finding.severity == pb.SEVERITY_WARNING:
            yield from _warning_rows(finding, answer, label)


def _select_rejections(parts: _Parts) -> list[pb.Finding]:
    """Return the rejections of a whole object. If its Pod or claim is rejected alone, that says more."""
    if parts.whole.subject.kind in LIMITING:
        return parts.whole.refusals
    return [finding for finding in rejections_among(parts.shared) if finding.rule.house or not parts.alone.refused]


def _warning_rows(finding: pb.Finding, answer: Answer, label: Label) -> Iterator[Row]:
    owner, text = answer.subject.owner, labelled(finding)
    if finding.name == SAVED_FAILURE and owner:  # a ReplicaSet has the title of its Deployment
        is_owned = _is_made_from_template(owner.value, owner.kind, ())
        title = in_cluster(workload_title(owner.value, owner.kind), label.cluster) if is_owned else label.title
        yield RowKind.SAVED, title, finding.summary
    elif finding.name in (SAVED_SHORTAGE, SAVED_RESIZE):
        yield RowKind.SAVED, _label(answer.subject, label.cluster).title, finding.summary
    elif is_note(finding):
        yield RowKind.NOTE, f"Namespace {in_cluster(label.namespace, label.cluster)}: {text}."
    else:
        yield label.row(RowKind.NAMESPACE_WARNING, finding.name, text)
        if answer.fails_for_quota and is_shortage(finding):
            yield RowKind.FAILURE, label.title, text

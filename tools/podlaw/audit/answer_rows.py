"""Turns the answers about one Pod or claim into the :mod:`.rows` of an audit.

Each Pod gives an ``ANSWERED`` row, and an admitted one a ``REQUESTS`` row for each resource. One that exceeds two
maximums of a LimitRange gives a ``REJECTED`` row for the first, and an ``ALSO_REJECTED`` row for the second.

A ``Change`` has the old and the new answer, and only findings that differ between them give rows. In an audit that
compares nothing, the old answer is empty, so all findings are new.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from podlaw.audit.question import Question
from podlaw.audit.rows import ClassRow, FindingRow, RemarkRow, RequestsRow, Row, RowKind, Tally, TextRow, in_cluster
from podlaw.engine.values.quantity import parse
from podlaw.messages.responses.findings import labelled
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.changes import Change
from podlaw.workloads.saved_failures import SAVED_FAILURE, SAVED_RESIZE, SAVED_SHORTAGE

STATUS_FINDINGS: Final = (SAVED_FAILURE, SAVED_SHORTAGE, SAVED_RESIZE)


class Label(NamedTuple):
    """What the rows call an object."""

    source: str
    """``RUNNING`` or ``PLANNED``."""
    workload: str
    namespace: str
    cluster: str

    @property
    def title(self) -> str:
        """The workload with its cluster."""
        return in_cluster(self.workload, self.cluster)

    def row(self, kind: RowKind, rule: str, reason: str) -> FindingRow:
        """Return the row about a finding."""
        return FindingRow(kind, self.source, self.title, rule, reason, in_cluster(self.namespace, self.cluster))

    def rows(self, kind: RowKind, findings: Iterable[pb.Finding], cause: str = "") -> Iterator[FindingRow]:
        """Yield a row for each distinct finding. Only the first counts the object, under the rule ``cause`` if any."""
        distinct = dict.fromkeys((finding.name, labelled(finding)) for finding in findings)
        for number, (rule, text) in enumerate(distinct):
            yield self.row(kind, cause or rule, text) if number == 0 else self.row(kind.further, rule, text)


def count_rows(label: Label, change: Change, question: Question) -> Tally:
    """Return the rows about an object that has no error."""
    tally: Tally = Counter([TextRow(RowKind.ANSWERED, change.new.subject.kind), *doubt_rows(label, change)])
    _add_requests(tally, label, question.answers_in(change))
    if question.is_comparison:
        tally.update(_difference_rows(label, change, question))
    else:
        tally.update(_warning_rows(label, change.new))
        tally.update(_rejection_rows(label, change))
    return tally


def doubt_rows(label: Label, change: Change) -> Iterator[Row]:
    """Yield why an object is not checked, and repeat that as a failure if it fails only the new answer."""
    if change.new.why_not_checked and change.new.reason:
        yield RemarkRow(RowKind.NOT_CHECKED, label.title, change.new.reason)
    if change.has_new_doubt:
        yield RemarkRow(RowKind.FAILURE, label.title, change.new.reason)


def is_per_replica(name: str, answer: Answer) -> bool:
    """Whether a finding of this name is about the Pod or claim alone, and not about its whole object or namespace."""
    return name not in answer.shared_findings and name not in STATUS_FINDINGS


def find_error(change: Change, question: Question) -> str:
    """Return why some side has no answer; "" if all have one."""
    for answer in question.answers_in(change):
        if errors := answer.error_texts or answer.undecided_errors(uses_details=question.is_comparison):
            return "; ".join(errors)
    return ""


def _add_requests(tally: Tally, label: Label, by_side: Iterable[Answer]) -> None:
    """Add what a Pod requests of each resource on each side; nothing for a claim."""
    namespace = in_cluster(label.namespace, label.cluster)
    for side, answer in enumerate(by_side):
        if answer.verdict is not None and answer.verdict.conclusions.qos_class:
            for resource, amount in (("pods", "1"), *answer.verdict.conclusions.pod_requests.items()):
                tally[RequestsRow(RowKind.REQUESTS, label.source, namespace, resource, str(side))] = parse(amount).milli


def _warning_rows(label: Label, answer: Answer) -> Iterator[Row]:
    """Yield the warnings about an object. Of a rejected one, only those of house rules count."""
    warnings = [warning for warning in answer.warnings if is_per_replica(warning.name, answer)]
    if not answer.refused:
        yield from (RemarkRow(RowKind.WARNING, label.title, labelled(warning)) for warning in warnings)
    yield from label.rows(RowKind.HOUSE_WARNING, (warning for warning in warnings if warning.rule.house))


def _rejection_rows(label: Label, change: Change, cause: str = "") -> Iterator[Row]:
    """Yield the new rejections. If Kubernetes reports some of them, the others are left out."""
    own = [finding for finding in change.new_rejections if is_per_replica(finding.name, change.new)]
    reported = [finding for finding in own if finding.reported]
    return label.rows(RowKind.REJECTED, reported or own, cause)


def _difference_rows(label: Label, change: Change, question: Question) -> Iterator[Row]:
    """Yield what differs between two sides. If the outcome differs, the details are left out."""
    detail = _describe_detail(label, change)
    cause = _find_cause(change, detail, question) if detail else ""
    if change.new_rejections:
        yield from _rejection_rows(label, change, cause)
        return
    if change.new.refused:
        yield TextRow(RowKind.STILL_REJECTED, label.title)
    elif change.old.refused:
        yield from label.rows(RowKind.NEWLY_ADMITTED, change.old.refusals[:1], cause)
        return

    declared = question.last_policy.outline.fact_schema.conclusions
    for changed in change.differences:
        is_class = changed.kind == "conclusion" and changed.name in declared and declared[changed.name].words
        if is_class and changed.before and changed.after:  # one of a few words, such as the QoS class
            yield ClassRow(RowKind.QOS_CHANGE, changed.before, changed.after)
    if detail:
        yield detail._replace(rule=cause or detail.rule)


def _describe_detail(label: Label, change: Change) -> FindingRow | None:
    """Return one row for all that differs in a Pod or claim besides its outcome, preferably one that names a rule."""
    details = [item for item in change.differences if item.kind != "outcome"]
    added = sorted((item.new.rule_name, item.new.summary) for item in details if item.new)
    lost = sorted((item.old.rule_name, f"no longer {item.old.summary}") for item in details if item.old)
    rows = [label.row(RowKind.CHANGED, rule, text) for rule, text in added + lost]
    own = [row for row in rows if is_per_replica(row.rule, change.old) and is_per_replica(row.rule, change.new)]
    return max(own, key=lambda row: bool(row.rule), default=None)


def _find_cause(change: Change, detail: FindingRow, question: Question) -> str:
    """Return the rule that makes two sides differ; "" if none is found, or the rule of each row will do."""
    old_side, new_side = question.sides
    if detail.rule and old_side.kubernetes == new_side.kubernetes:  # this saves a slow search
        return ""
    return change.cause.finding if change.cause else ""

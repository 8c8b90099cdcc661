"""Turns the answers about one Pod or claim into rows.

An admitted Pod gives an ``ANSWERED`` row, and a ``REQUESTS`` row for each resource. Its findings add further rows. If
two sides are compared, only what differs between them adds any.

An audit of one side uses ``Change.first``, which has the same findings, all of them new.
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

SAVED: Final = (SAVED_FAILURE, SAVED_SHORTAGE, SAVED_RESIZE)
"""The findings that quote a status."""


class Label(NamedTuple):
    """What the rows call an object."""

    source: str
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
            yield self.row(kind.further, rule, text) if number else self.row(kind, cause or rule, text)


class _Difference(NamedTuple):
    rule: str
    """Empty if it is not known."""
    text: str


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
    """Yield why the last side leaves an object unchecked, and repeat that as a failure if it is a new one."""
    if change.new.why_not_checked and change.new.reason:
        yield RemarkRow(RowKind.NOT_CHECKED, label.title, change.new.reason)
    if change.has_new_doubt:
        yield RemarkRow(RowKind.FAILURE, label.title, change.new.reason)


def is_own(finding: str, answer: Answer) -> bool:
    """Whether a finding of this name is about the Pod or claim alone, and not about its whole object or namespace."""
    return finding not in answer.shared_findings and finding not in SAVED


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
    warnings = [warning for warning in answer.warnings if is_own(warning.name, answer)]
    if not answer.refused:
        yield from (RemarkRow(RowKind.WARNING, label.title, labelled(warning)) for warning in warnings)
    yield from label.rows(RowKind.HOUSE_WARNING, (warning for warning in warnings if warning.rule.house))


def _rejection_rows(label: Label, change: Change, cause: str = "") -> Iterator[Row]:
    """Yield the new rejections, preferably those that Kubernetes reports."""
    own = [finding for finding in change.new_rejections if is_own(finding.name, change.new)]
    reported = [finding for finding in own if finding.reported]
    return label.rows(RowKind.REJECTED, reported or own, cause)


def _difference_rows(label: Label, change: Change, question: Question) -> Iterator[Row]:
    """Yield what differs between two sides. Another outcome says enough."""
    old_side, new_side = question.sides
    differences = _list_differences(change)
    # Within one Kubernetes version, a difference that names its rule needs no slow search for the cause.
    names_cause = old_side.kubernetes == new_side.kubernetes and any(difference.rule for difference in differences)
    cause = change.cause.finding if differences and not names_cause and change.cause else ""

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

    # One difference stands for all, preferably one that names its rule.
    if differences:
        shown = next((difference for difference in differences if difference.rule), differences[0])
        yield label.row(RowKind.CHANGED, cause or shown.rule, shown.text)


def _list_differences(change: Change) -> list[_Difference]:
    """Return what is new in the Pod or claim, and then what is gone."""
    changes = [changed for changed in change.differences if changed.kind != "outcome"]
    added = [_Difference(item.new.rule_name, item.new.summary) for item in changes if item.new]
    lost = [_Difference(item.old.rule_name, f"no longer {item.old.summary}") for item in changes if item.old]
    differences = sorted(added) + sorted(lost)
    return [item for item in differences if is_own(item.rule, change.old) and is_own(item.rule, change.new)]

"""Turns the change in one Pod or claim into rows. An audit that compares nothing has only the new answer."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from podlaw.audit.rows import FindingRow, Row, RowKind, Tally, in_cluster
from podlaw.audit.sides import Sides
from podlaw.engine.values.quantity import parse
from podlaw.messages.responses.findings import labelled
from podlaw.workloads.answer import Answer
from podlaw.workloads.changes import Change
from podlaw.workloads.saved_failures import SAVED_FAILURE, SAVED_RESIZE, SAVED_SHORTAGE

SAVED: Final = (SAVED_FAILURE, SAVED_SHORTAGE, SAVED_RESIZE)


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


def change_between(answers: Sequence[Answer]) -> Change:
    """Return the change from the answer of the first side to that of the second, if there is one."""
    return Change(answers[0], answers[1]) if len(answers) > 1 else Change.first(answers[0])


def is_own(finding: str, answer: Answer) -> bool:
    """Whether a finding of this name is about the Pod or claim alone, and not about its whole object or namespace."""
    return finding not in answer.shared_findings and finding not in SAVED


def find_error(change: Change, sides: Sides) -> str:
    """Return why some side has no answer; "" if all have one."""
    for answer in (change.old, change.new):
        if errors := answer.error_texts or answer.undecided_errors(uses_details=sides.is_comparison):
            return "; ".join(errors)
    return ""


def needs_trace(change: Change, sides: Sides) -> bool:
    """Whether two sides differ, and only a trace can tell which rule is the cause. Tracing is slow."""
    descriptions = _describe_changes(change) if sides.is_comparison else []
    has_other_version = sides.question.sides[0].kubernetes != sides.question.sides[-1].kubernetes
    return bool(descriptions) and (has_other_version or not any(rule for rule, _ in descriptions))


def count_rows(label: Label, change: Change, sides: Sides) -> Tally:
    """Return the rows about one object that has no error."""
    new = change.new
    tally: Tally = Counter([(RowKind.ANSWERED, new.subject.kind), *doubt_rows(label, change)])
    namespace = in_cluster(label.namespace, label.cluster)
    for side, answer in enumerate((change.old, new) if sides.is_comparison else (new,)):
        for resource, amount in _list_requests(answer):
            tally[RowKind.REQUESTS, label.source, namespace, resource, str(side)] = parse(amount).milli

    if sides.is_comparison:
        tally.update(_change_rows(label, change, sides))
    else:
        tally.update(_warning_rows(label, new))
        tally.update(_rejection_rows(label, change))
    return tally


def doubt_rows(label: Label, change: Change) -> Iterator[Row]:
    """Yield why the last side leaves an object unchecked, and repeat that as a failure if it is a new one."""
    new = change.new
    if new.why_not_checked and new.reason:
        yield RowKind.NOT_CHECKED, label.title, new.reason
    if change.has_new_doubt:
        yield RowKind.FAILURE, label.title, new.reason


def _list_requests(answer: Answer) -> list[tuple[str, str]]:
    """Return what a Pod requests of each resource; nothing for a claim."""
    if answer.verdict is None or not answer.verdict.conclusions.qos_class:
        return []
    return [("pods", "1"), *answer.verdict.conclusions.pod_requests.items()]


def _warning_rows(label: Label, answer: Answer) -> Iterator[Row]:
    """Yield the warnings about an object. Of a rejected one, only those of house rules count."""
    warnings = [warning for warning in answer.warnings if is_own(warning.name, answer)]
    if not answer.refused:
        yield from ((RowKind.WARNING, label.title, labelled(warning)) for warning in warnings)
    by_house = dict.fromkeys((warning.name, labelled(warning)) for warning in warnings if warning.rule.house)
    for number, (rule, text) in enumerate(by_house):
        yield label.row(RowKind.ALSO_HOUSE_WARNING if number else RowKind.HOUSE_WARNING, rule, text)


def _rejection_rows(label: Label, change: Change, cause: str = "") -> Iterator[Row]:
    """Yield a row for each new rejection that Kubernetes reports. Only the first counts the object as rejected."""
    own = [finding for finding in change.new_rejections if is_own(finding.name, change.new)]
    reported = [finding for finding in own if finding.reported] or own
    rejections = dict.fromkeys((finding.name, labelled(finding)) for finding in reported)
    for number, (rule, text) in enumerate(rejections):
        yield (
            label.row(RowKind.ALSO_REJECTED, rule, text) if number else label.row(RowKind.REJECTED, cause or rule, text)
        )


def _change_rows(label: Label, change: Change, sides: Sides) -> Iterator[Row]:
    """Yield what differs between two sides."""
    traced = change.comparison.cause if needs_trace(change, sides) else None
    cause = traced.finding if traced else ""

    if change.new_rejections:
        yield from _rejection_rows(label, change, cause)
        return
    if change.new.refused:
        yield RowKind.STILL_REJECTED, label.title
    elif change.old.refused:
        rejection = change.old.refusals[0]
        yield label.row(RowKind.NEWLY_ADMITTED, cause or rejection.name, labelled(rejection))
        return

    declared = sides.last_policy.outline.fact_schema.conclusions
    for changed in change.comparison.changes:
        is_class = changed.kind == "conclusion" and changed.name in declared and declared[changed.name].words
        if is_class and changed.before and changed.after:  # one of a few words, such as the QoS class
            yield RowKind.QOS_CHANGE, changed.before, changed.after

    # One change stands for all, preferably one that names its rule.
    if descriptions := _describe_changes(change):
        rule, text = min(descriptions, key=lambda description: not description[0])
        yield label.row(RowKind.CHANGED, cause or rule, text)


def _describe_changes(change: Change) -> list[tuple[str, str]]:
    """Return what is new in the Pod or claim and then what is gone, as pairs of a rule ("" if unknown) and a text."""
    changes = [changed for changed in change.comparison.changes if changed.kind != "outcome"]
    added = [(changed.new.rule_name, changed.new.summary) for changed in changes if changed.new]
    lost = [(changed.old.rule_name, f"no longer {changed.old.summary}") for changed in changes if changed.old]
    descriptions = sorted(added) + sorted(lost)
    return [(rule, text) for rule, text in descriptions if is_own(rule, change.old) and is_own(rule, change.new)]

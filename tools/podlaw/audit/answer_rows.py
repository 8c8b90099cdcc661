"""Turns the answers about one Pod or claim into rows. There is one answer for each side of the audit."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from podlaw.analysis.comparison import compare, exclusive
from podlaw.analysis.policy_differences import noticeable
from podlaw.audit.rows import FindingRow, Row, RowKind, Tally, in_cluster
from podlaw.engine import Policy
from podlaw.engine.values.quantity import parse
from podlaw.engine.verdict import Outcome
from podlaw.messages.responses.findings import labelled
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.versions import compare_messages, read_value, read_verdict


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


def find_error(answers: Sequence[Answer]) -> str:
    """Return why some side has no answer; "" if all have one."""
    for answer in answers:
        if errors := answer.error_texts or answer.undecided_errors(uses_details=len(answers) > 1):
            return "; ".join(errors)
    return ""


def needs_trace(answers: Sequence[Answer]) -> bool:
    """Whether two sides differ, and only a trace can tell which rule is the cause. Tracing is slow."""
    old, new = answers[0].verdict, answers[-1].verdict
    if old is None or new is None or old is new or not compare_messages(old, new).changes:
        return False
    names_a_rule = any(rule for rule, _ in _list_noticeable(old) ^ _list_noticeable(new))
    return old.kubernetes != new.kubernetes or not names_a_rule


def count_rows(label: Label, answers: Sequence[Answer], policy: Policy) -> Tally:
    """Return the rows about one object that has no error. ``policy`` has the rules of the last side."""
    old, new = answers[0], answers[-1]
    tally: Tally = Counter([(RowKind.ANSWERED, new.subject.kind), *doubt_rows(label, answers)])
    namespace = in_cluster(label.namespace, label.cluster)
    for side, answer in enumerate(answers):
        for resource, amount in _list_requests(answer):
            tally[RowKind.REQUESTS, label.source, namespace, resource, str(side)] = parse(amount).milli

    if old is new:
        tally.update(_warning_rows(label, new))
        tally.update(_rejection_rows(label, new))
    else:
        tally.update(_change_rows(label, old, new, policy))
    return tally


def doubt_rows(label: Label, answers: Sequence[Answer]) -> Iterator[Row]:
    """Yield why the last side leaves an object unchecked, and repeat that as a failure if it is a new one."""
    old, new = answers[0], answers[-1]
    if new.why_not_checked and new.reason:
        yield RowKind.NOT_CHECKED, label.title, new.reason
    failed_before = old.outcome is Outcome.REJECTED or (old.fails_for_doubt and old.doubt == new.doubt)
    if new.fails_for_doubt and (old is new or not failed_before):
        yield RowKind.FAILURE, label.title, new.reason


def _list_requests(answer: Answer) -> list[tuple[str, str]]:
    """Return what a Pod requests of each resource; nothing for a claim."""
    if answer.verdict is None or not answer.verdict.conclusions.qos_class:
        return []
    return [("pods", "1"), *answer.verdict.conclusions.pod_requests.items()]


def _warning_rows(label: Label, answer: Answer) -> Iterator[Row]:
    """Yield the warnings about an object. Of a rejected one, only those of house rules count."""
    warnings = answer.warnings
    if not answer.refused:
        yield from ((RowKind.WARNING, label.title, labelled(warning)) for warning in warnings)
    by_house = dict.fromkeys((warning.name, labelled(warning)) for warning in warnings if warning.rule.house)
    for number, (rule, text) in enumerate(by_house):
        yield label.row(RowKind.ALSO_HOUSE_WARNING if number else RowKind.HOUSE_WARNING, rule, text)


def _rejection_rows(label: Label, answer: Answer, cause: str = "") -> Iterator[Row]:
    """Yield a row for each rejection that Kubernetes reports. Only the first counts the object as rejected."""
    reported = [finding for finding in answer.refusals if finding.reported] or answer.refusals
    rejections = dict.fromkeys((finding.name, labelled(finding)) for finding in reported)
    for number, (rule, text) in enumerate(rejections):
        yield (
            label.row(RowKind.ALSO_REJECTED, rule, text) if number else label.row(RowKind.REJECTED, cause or rule, text)
        )


def _change_rows(label: Label, old: Answer, new: Answer, policy: Policy) -> Iterator[Row]:
    """Yield what differs between two sides."""
    before, after = old.verdict or pb.Verdict(), new.verdict or pb.Verdict()
    traced = (
        compare(read_verdict(before), read_verdict(after)).cause if after.trace and needs_trace([old, new]) else None
    )
    cause = traced.finding if traced else ""

    if new.refused and old.refused:
        yield RowKind.STILL_REJECTED, label.title
    elif new.refused:
        yield from _rejection_rows(label, new, cause)
        return
    elif old.refused:
        rejection = old.refusals[0]
        yield label.row(RowKind.NEWLY_ADMITTED, cause or rejection.name, labelled(rejection))
        return

    if before.kubernetes == after.kubernetes or compare_messages(before, after).changes:
        yield from _class_changes(before, after, policy)
        yield from _other_change(label, before, after, cause)


def _class_changes(before: pb.Verdict, after: pb.Verdict, policy: Policy) -> Iterator[Row]:
    """Yield the changes of the conclusions that are one of a few words, such as the QoS class."""
    old, new = read_verdict(before).conclusions, read_verdict(after).conclusions
    for name, declared in policy.outline.fact_schema.conclusions.items():
        if declared.words and old.get(name) and new.get(name) and old[name] != new[name]:
            yield RowKind.QOS_CHANGE, str(old[name]), str(new[name])


def _other_change(label: Label, before: pb.Verdict, after: pb.Verdict, cause: str) -> Iterator[Row]:
    """Yield one change that stands for all, preferably one that names its rule."""
    lost, added = exclusive(_list_noticeable(before), _list_noticeable(after))
    changes = sorted(added) + sorted((rule, f"no longer {text}") for rule, text in lost)
    if changes:
        with_rule = [(rule, text) for rule, text in changes if rule]
        rule, text = (with_rule or changes)[0]
        yield label.row(RowKind.CHANGED, cause or rule, text)


def _list_noticeable(verdict: pb.Verdict) -> frozenset[tuple[str, str]]:
    """Return all that users can notice, as pairs of a rule ("" if unknown) and a text."""
    values = tuple(map(read_value, verdict.values))
    return frozenset(noticeable(replace(read_verdict(verdict), values=values)))

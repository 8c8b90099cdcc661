"""Compares the answers of two Kubernetes versions.

Their verdicts are protobuf messages, and may come from a server. They are converted for ``analysis/comparison.py``.
"""

import json
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.analysis.comparison import VerdictComparison, compare
from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.engine.verdict import DECLARED, REFUSED, WARNING, Finding, Firing, Origin, Value, Verdict
from podlaw.manifests.units.contents import Documents
from podlaw.messages.responses.findings import read_rule, rule_message
from podlaw.messages.responses.outcome import is_rejected
from podlaw.messages.responses.verdict import conclusions_json
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.single_objects import single_answers

_REPORTED_TOTALS: Final = frozenset(("podLimits", "limitRangerPodRequests", "limitRangerPodLimits"))
"""Fields of ``pb.Conclusions``. Where one matters to admission, a finding or the room in a quota differs too."""


def comparable_request(kubernetes: str) -> pb.EvaluateRequest:
    """Return a request without objects that asks for all that a comparison needs."""
    return pb.EvaluateRequest(kubernetes=kubernetes, trace=pb.TRACE_LEVEL_FIRINGS)


class OtherVersion:
    """Notes how the answers differ in another Kubernetes version; for the version "", it does nothing.

    Evaluate the manifests with ``request``, which is ``options`` plus the trace that a comparison needs. Pass the
    answers through :meth:`compare`, and then read ``comparisons``.
    """

    def __init__(self, documents: Documents, options: pb.EvaluateRequest, ask: Ask, kubernetes: str) -> None:
        self._other_answers = single_answers(documents, comparable_request(kubernetes), ask)
        self._kubernetes = kubernetes
        self._requested_trace = options.trace

        self.request = pb.EvaluateRequest()
        self.request.CopyFrom(options)
        if kubernetes:
            self.request.trace = max(options.trace, pb.TRACE_LEVEL_FIRINGS)
        self.comparisons: list[pb.VersionComparison] = []

    def compare(self, answers: Iterable[Answer]) -> Iterator[Answer]:
        """Record a comparison for each answer, and pass it on without the trace that only the comparison needed."""
        for answer in answers:
            if self._kubernetes:
                self.comparisons.append(comparison_message(answer, next(self._other_answers), self._kubernetes))
                if answer.verdict is not None and self._requested_trace < pb.TRACE_LEVEL_FIRINGS:
                    answer.verdict.ClearField("trace")
                if answer.verdict is not None and self._requested_trace < pb.TRACE_LEVEL_CHECKS:
                    answer.verdict.ClearField("checks")
            yield answer


def compare_messages(before: pb.Verdict, after: pb.Verdict) -> VerdictComparison:
    """Return how two verdicts differ, and why. Reported totals are listed only beside another change."""
    old, new = read_verdict(before), read_verdict(after)
    if _are_treated_alike(old, new):
        return VerdictComparison(changes=(), cause=None)
    return compare(old, new)


def _are_treated_alike(before: Verdict, after: Verdict) -> bool:
    """Whether two verdicts differ in nothing but totals that are only reported."""
    return not compare(_without_reported_totals(before), _without_reported_totals(after)).changes


def _without_reported_totals(verdict: Verdict) -> Verdict:
    conclusions = {name: value for name, value in verdict.conclusions.items() if name not in _REPORTED_TOTALS}
    return replace(verdict, conclusions=conclusions)


def comparison_message(before: Answer, after: Answer, kubernetes: str) -> pb.VersionComparison:
    """Return how the answer of another Kubernetes version differs."""
    if before.verdict is None or after.verdict is None:
        return pb.VersionComparison(kubernetes=kubernetes, errors=after.error_texts or before.error_texts)
    if after.reason:
        return pb.VersionComparison(kubernetes=after.verdict.kubernetes, errors=[after.reason])
    changes, cause = compare_messages(before.verdict, after.verdict)
    return pb.VersionComparison(
        kubernetes=after.verdict.kubernetes,
        allowed=not is_rejected(after.verdict),
        differences=[pb.VerdictDifference(**change._asdict()) for change in changes],
        cause=rule_message(cause) if cause else None,
    )


def read_verdict(message: pb.Verdict) -> Verdict:
    """Return the parts of a verdict that are compared; advice is not among them."""
    return Verdict(
        allowed=not is_rejected(message),
        stage=message.stage,
        code=message.code,
        findings=tuple(read_finding(finding) for finding in message.findings if finding.name != RANDOM_ORDER.finding),
        values=tuple(
            Value(value.path, value.subject, value.list, value.resource, value.value, DECLARED)
            for value in message.values
        ),
        conclusions=conclusions_json(message.conclusions),
        kubernetes=message.kubernetes,
        policy_version=message.policy_version,
        policy_digest=message.policy_digest,
        objects={},
        trace=tuple(
            Firing(
                firing.stage,
                rule=read_rule(firing.rule),
                bindings=firing.bindings,
                effect=firing.effect,
                comparisons=(),
                target=firing.target,
                value=firing.value,
            )
            for firing in message.trace
        ),
        patches={"": json.loads(message.json_patch or "[]")},
    )


def read_value(message: pb.Value) -> Value:
    """Return a value with the rule that has set it. :func:`read_verdict` leaves that out."""
    kind = pb.OriginKind.Name(message.origin.kind).removeprefix("ORIGIN_KIND_").lower()
    rule = read_rule(message.origin.rule) if message.origin.HasField("rule") else None
    return Value(message.path, message.subject, message.list, message.resource, message.value, Origin(kind, rule=rule))


def read_finding(message: pb.Finding) -> Finding:
    """Return the parts of a finding that are compared."""
    severity = REFUSED if message.severity == pb.SEVERITY_REFUSED else WARNING
    texts = message.summary, message.stage, message.message, message.field, message.type
    about = {"resource": message.explanation.resource, "at": message.explanation.at}
    explanation = {key: text for key, text in (*about.items(), *message.explanation.more.items()) if text}
    return Finding(severity, *texts, read_rule(message.rule), explanation, (), message.reported)

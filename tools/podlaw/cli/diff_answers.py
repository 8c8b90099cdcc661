"""Compares the answers that the service gives to a request under two policies."""

import json
from dataclasses import replace
from functools import partial

from podlaw.analysis.policy_differences import Difference, are_alike, difference, result_of
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.service_calls import ServiceCalls
from podlaw.engine import Policy, Request
from podlaw.engine.verdict import REFUSED, WARNING, Finding, Origin, Value, Verdict
from podlaw.messages.responses.findings import read_rule
from podlaw.messages.responses.outcome import is_rejected
from podlaw.messages.responses.verdict import conclusions_json
from podlaw.v1 import policy_pb2 as pb


class AnswerComparison:
    """Asks both policies. A decision log has many equal requests, which are answered only once."""

    def __init__(self, old: Policy, new: Policy) -> None:
        self._old = old
        self._new = new
        self._known: dict[str, Difference] = {}

    def compare(self, request: Request, case: Case | None) -> Difference:
        """Return both answers to a request; ``case`` is the line of a log that it comes from."""
        key = repr((request, case and case.typed))
        if key in self._known:
            return self._known[key]

        old_calls, new_calls = ServiceCalls(self._old, case), ServiceCalls(self._new, case)
        before = result_of(partial(old_calls.verdict, request, _read_verdict))
        after = result_of(partial(new_calls.verdict, request, _read_verdict))
        if time := old_calls.supplied_time or new_calls.supplied_time:
            request = replace(request, inputs={**request.inputs, "time": time})

        if are_alike(before, after):
            result = Difference(before, after, ())
        else:
            result = difference(self._old, self._new, request, (before, after))
        if not time:
            self._known[key] = result
        return result


def _read_verdict(message: pb.Verdict) -> Verdict:
    """Return the parts of a verdict that are compared."""
    subject = "pod" if message.HasField("pod") else "persistentVolumeClaim"
    return Verdict(
        allowed=not is_rejected(message),
        stage=message.stage,
        code=message.code,
        findings=tuple(map(_read_finding, message.findings)),
        values=tuple(map(_read_value, message.values)),
        removed=tuple(map(_read_value, message.removed)),
        conclusions=conclusions_json(message.conclusions),
        kubernetes=message.kubernetes,
        policy_version=message.policy_version,
        policy_digest=message.policy_digest,
        objects={},
        patches={subject: json.loads(message.json_patch or "[]")},
    )


def _read_finding(message: pb.Finding) -> Finding:
    rule_set, _, rule = message.name.partition("/")  # the service's own findings have a name, but no rule
    return Finding(
        severity=REFUSED if message.severity == pb.SEVERITY_REFUSED else WARNING,
        summary=message.summary,
        stage=message.stage,
        message=message.message,
        field=message.field,
        type=message.type,
        rule=replace(read_rule(message.rule), ruleset=rule_set, rule=rule, named_in_full=True),
        explanation=dict(message.explanation.more),
        comparisons=(),
        reported=message.reported,
    )


def _read_value(message: pb.Value) -> Value:
    kind = pb.OriginKind.Name(message.origin.kind).removeprefix("ORIGIN_KIND_").lower()
    rule = read_rule(message.origin.rule) if message.origin.HasField("rule") else None
    return Value(message.path, message.subject, message.list, message.resource, message.value, Origin(kind, rule=rule))

"""Compares two verdicts that are protobuf messages, and may come from a server.

They are converted for ``analysis/comparison.py``.
"""

import json
from dataclasses import replace
from typing import Final

from podlaw.analysis.comparison import VerdictComparison, compare
from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.engine.verdict import REFUSED, WARNING, Finding, Firing, Origin, Value, Verdict
from podlaw.messages.responses.findings import read_rule
from podlaw.messages.responses.outcome import is_rejected, rejections_among
from podlaw.messages.responses.verdict import conclusions_json
from podlaw.v1 import policy_pb2 as pb

_REPORTED_TOTALS: Final = frozenset(("podLimits", "limitRangerPodRequests", "limitRangerPodLimits"))
"""Fields of ``pb.Conclusions``. Where one matters to admission, a finding or the room in a quota differs too."""


def compare_messages(before: pb.Verdict, after: pb.Verdict) -> VerdictComparison:
    """Return how two verdicts differ, and why. Between versions, reported totals count only beside other changes."""
    comparison = compare(read_verdict(before), read_verdict(after))
    has_only_totals = all(change.name in _REPORTED_TOTALS for change in comparison.changes)
    if has_only_totals and before.kubernetes != after.kubernetes:
        return VerdictComparison(changes=(), cause=None)
    return comparison


def read_verdict(message: pb.Verdict) -> Verdict:
    """Return the parts of a verdict that are compared; advice, with its warning of the order, is not among them."""
    # If admission has let the object pass, the check of its namespace may still reject it.
    later_rejections = [] if message.stage else rejections_among(message.findings)
    findings = (finding for finding in message.findings if finding.name != RANDOM_ORDER.finding)
    return Verdict(
        allowed=not is_rejected(message),
        stage=later_rejections[0].stage if later_rejections else message.stage,
        code=message.code,
        findings=tuple(_read_finding(finding, finding in later_rejections) for finding in findings),
        values=tuple(map(_read_value, message.values)),
        removed=tuple(map(_read_value, message.removed)),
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


def _read_value(message: pb.Value) -> Value:
    kind = pb.OriginKind.Name(message.origin.kind).removeprefix("ORIGIN_KIND_").lower()
    rule = read_rule(message.origin.rule) if message.origin.HasField("rule") else None
    return Value(message.path, message.subject, message.list, message.resource, message.value, Origin(kind, rule=rule))


def _read_finding(message: pb.Finding, is_later_rejection: bool) -> Finding:
    rule = read_rule(message.rule)
    if rule.finding != message.name:  # the service's own findings have a name, but no rule
        rule_set, _, name = message.name.partition("/")
        rule = replace(rule, ruleset=rule_set, rule=name, named_in_full=True)
    severity = REFUSED if message.severity == pb.SEVERITY_REFUSED else WARNING
    texts = message.summary, message.stage, message.message, message.field, message.type
    about = {"resource": message.explanation.resource, "at": message.explanation.at}
    explanation = {key: text for key, text in (*about.items(), *message.explanation.more.items()) if text}
    return Finding(severity, *texts, rule, explanation, (), message.reported or is_later_rejection)

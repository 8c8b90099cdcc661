"""Converts the engine's answers to messages."""

import json
from collections.abc import Iterable, Mapping
from itertools import repeat
from typing import TYPE_CHECKING, Any

from podlaw.analysis.orders import OrderResult, Orders
from podlaw.engine import RequestError
from podlaw.engine.runtime.json_patch import uncopied
from podlaw.engine.values.quantity import to_float
from podlaw.engine.verdict import Check, Firing, Origin, Value, Verdict
from podlaw.manifests.decoding import plain_json
from podlaw.messages.requests.facets import Wanted, wanted
from podlaw.messages.requests.objects import encode_like, patch_of
from podlaw.messages.requests.request import OBJECTS, to_proto_fields
from podlaw.messages.responses.findings import comparisons, explanation, finding_message, rule_message
from podlaw.messages.responses.verdict_digest import MAX_FINDINGS, digest, shown
from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:
    from google.protobuf.internal.containers import RepeatedCompositeFieldContainer

    from podlaw.analysis.node_report import QuestionResult

MAX_COUNT = 2**63 - 1
"""The largest int64. The number of possible orders can exceed it."""

_NESTED = (dict, list, tuple)

_ORIGINS: dict[str, Any] = {name.removeprefix("ORIGIN_KIND_").lower(): number for name, number in pb.OriginKind.items()}
_NUMBER_FIELDS = {"podRequests": "pod_request_numbers", "podLimits": "pod_limit_numbers"}
"""The fields that repeat a conclusion as numbers."""
_CONCLUSIONS = {
    field.json_name: field
    for field in pb.Conclusions.DESCRIPTOR.fields
    if field.name not in ("more", *_NUMBER_FIELDS.values())
}
"""The conclusions that have a field of their own, by their names in the rules."""


def write_verdict(verdict: Verdict, asked_message: pb.EvaluateRequest, into: pb.Verdict) -> None:
    """Fill an empty message with the parts of a verdict that the request asks for, and with its digest."""
    fill_verdict(into, verdict, asked_message)
    add_digest(into, verdict)


def fill_verdict(message: pb.Verdict, verdict: Verdict, asked_message: pb.EvaluateRequest) -> None:
    """Fill an empty message with the parts of a verdict that the request asks for, but not yet with its digest."""
    wants = wanted(asked_message.facets[:])
    _add_decision(message, verdict, wants)
    if asked_message.objects:  # an object whose finding is left out would count as admitted
        message.findings.extend(map(finding_message, verdict.findings[MAX_FINDINGS:]))
        message.findings_left_out = 0
    message.order.extend(next(iter(verdict.order.values()), ()))
    if wants("values"):
        _add_values(message.values, verdict.values)
        _add_values(message.removed, verdict.removed)
    if verdict.checks:
        message.checks.extend(map(_check_message, verdict.checks))
    if verdict.trace and asked_message.trace == pb.TRACE_LEVEL_FIRINGS:
        message.trace.extend(map(_firing_message, verdict.trace))
    _add_objects(message, verdict, asked_message, wants)


def add_digest(message: pb.Verdict, verdict: Verdict, *, has_doubts: bool = False) -> None:
    """Complete the message of a verdict. If doubts have added findings, these count too, also towards the limit."""
    if has_doubts:
        message.findings_left_out += len(message.findings[MAX_FINDINGS:])
        del message.findings[MAX_FINDINGS:]
    if not verdict.decision_only:
        message.digest = digest(verdict, message if has_doubts else None)


def answer_message(answer: QuestionResult, asked_message: pb.EvaluateRequest) -> pb.Answer:
    """Return the message with the answer to one question about a node."""
    refused = str(to_proto_fields(RequestError(list(answer.refused)))) if answer.refused else ""
    message = pb.Answer(question=answer.question, about=answer.about, refused=refused)
    if answer.verdict is not None:
        _add_decision(message.verdict, answer.verdict, wanted(asked_message.facets))
        add_digest(message.verdict, answer.verdict)
    return message


def _add_decision(message: pb.Verdict, verdict: Verdict, wants: Wanted) -> None:
    """Add the findings and conclusions."""
    message.allowed, message.stage, message.code = verdict.allowed, verdict.stage, verdict.code
    message.kubernetes, message.policy_version = verdict.kubernetes, verdict.policy_version
    message.policy_digest = verdict.policy_digest
    for finding in verdict.findings[:MAX_FINDINGS]:
        finding_message(finding, message.findings.add())
    if len(verdict.findings) > MAX_FINDINGS:
        message.findings_left_out = len(verdict.findings) - MAX_FINDINGS
    for name in filter(wants, verdict.conclusions):
        _set_conclusion(message.conclusions, name, verdict.conclusions[name])


def _add_values(entries: RepeatedCompositeFieldContainer[pb.Value], values: Iterable[Value]) -> None:
    """Add amounts with their origins to a field of a message."""
    for path, subject, requirement, resource, value, origin in values:
        entry = entries.add(path=path, subject=subject, list=requirement, resource=resource, value=value)
        _set_origin(entry.origin, origin)


def _set_origin(message: pb.Origin, origin: Origin) -> None:
    message.kind = _ORIGINS[origin.kind]
    if origin.rule:
        message.source, message.source_name = origin.source, origin.source_name
        message.rule.CopyFrom(rule_message(origin.rule))
    if origin.earlier:
        _set_origin(message.earlier, origin.earlier)


def orders_message(orders: Orders) -> pb.Orders:
    """Return the message with the outcomes for the orders in which the LimitRanges can apply."""
    return pb.Orders(
        tried=orders.tried,
        possible=min(orders.possible, MAX_COUNT),
        depends=orders.depends,
        outcomes=map(_outcome_message, orders.outcomes),
    )


def _outcome_message(outcome: OrderResult) -> pb.Outcome:
    message = pb.Outcome(
        order=outcome.order,
        allowed=outcome.verdict.allowed,
        stage=outcome.verdict.stage,
        findings=map(finding_message, outcome.refusals[:MAX_FINDINGS]),
        findings_left_out=max(0, len(outcome.refusals) - MAX_FINDINGS),
        other_first=outcome.first,
        orders=outcome.orders,
    )
    _add_values(message.values, outcome.verdict.values)
    for name, value in outcome.verdict.conclusions.items():
        _set_conclusion(message.conclusions, name, value)
    return message


def _add_objects(message: pb.Verdict, verdict: Verdict, asked_message: pb.EvaluateRequest, wants: Wanted) -> None:
    """Add the objects as the policy changed them, and the JSON Patch."""
    for name, (path, _) in OBJECTS.items():
        if not asked_message.HasField(name):
            continue
        if wants("object"):
            getattr(message, name).CopyFrom(encode_like(getattr(asked_message, name), uncopied(verdict.objects, path)))
        if wants("jsonPatch"):
            message.json_patch = patch_of(getattr(asked_message, name), uncopied(verdict.patches, path))
        return

    # Without a Pod or claim, the LimitRanges themselves are returned, if the rules have seen them.
    if asked_message.limit_ranges and wants("object") and "limitRanges" in verdict.objects:
        pairs = zip(asked_message.limit_ranges, verdict.objects["limitRanges"], strict=True)
        message.limit_ranges.extend(encode_like(sent, value) for sent, value in pairs)


def conclusions_json(message: pb.Conclusions) -> dict[str, Any]:
    """Return the conclusions in a message as JSON values, by their names in the rules."""
    conclusions: dict[str, Any] = {}
    for field, value in message.ListFields():
        if isinstance(value, str):
            conclusions[field.json_name] = value
        elif field.json_name in _CONCLUSIONS:
            conclusions[field.json_name] = dict(sorted(value.items()))
    for name in sorted(message.more):
        conclusions[name] = json.loads(message.more[name].json)
    return conclusions


def _set_conclusion(message: pb.Conclusions, name: str, value: Any) -> None:
    """Put a conclusion into the field of its name if that has the right type, and otherwise into ``more``."""
    field = _CONCLUSIONS.get(name)
    if field is None or not isinstance(value, str if field.message_type is None else (dict, Mapping)):
        _set_other_conclusion(message.more[name], value)
    elif isinstance(value, str):
        setattr(message, field.name, value)
    else:
        message.SetInParent()
        entries = getattr(message, field.name)
        for key, text in value.items():
            entries[key] = text
        if name in _NUMBER_FIELDS:
            numbers = getattr(message, _NUMBER_FIELDS[name])
            for key, text in value.items():
                numbers[key] = to_float(text)


def _set_other_conclusion(entry: pb.OtherConclusion, value: Any) -> None:
    """Fill in a conclusion that has no field of its own: as JSON, and as text, texts or entries if possible."""
    entry.json = plain_json.encode_like_python(value).decode()
    if not isinstance(value, _NESTED):
        entry.text = shown(value)
        return

    members = value.values() if isinstance(value, dict) else value
    if any(map(isinstance, members, repeat(_NESTED))):
        return
    if isinstance(value, dict):
        entries = entry.entries
        for key, member in value.items():
            entries[key] = shown(member)
    else:
        entry.items.extend(map(shown, value))


def _firing_message(firing: Firing) -> pb.Firing:
    return pb.Firing(
        stage=firing.stage,
        rule=rule_message(firing.rule),
        bindings=firing.bindings,
        effect=firing.effect,
        comparisons=comparisons(firing.comparisons),
        target=firing.target,
        value=firing.value,
    )


def _check_message(check: Check) -> pb.Check:
    return pb.Check(
        stage=check.stage,
        rule=rule_message(check.rule),
        explanation=explanation(check.explanation),
        comparisons=comparisons(check.comparisons),
    )

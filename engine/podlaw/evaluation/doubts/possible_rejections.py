"""Finds out whether a cluster could reject an object that the rules have admitted.

The rules take a request as it is. A cluster applies the LimitRanges in another order, writes the status of a new quota
within moments, gives a PVC the default class, and lets an injector add a sidecar. Each such possibility becomes a
finding that leaves the object "not checked". Its explanation names the warning that it stands for, by which settings
can ignore it.
"""

from collections.abc import Container, Iterable, Iterator
from dataclasses import replace
from itertools import chain
from typing import Any, NamedTuple

from podlaw.analysis.orders import RANDOM_ORDER, find_failing_order, judged_input
from podlaw.engine import Policy, Request
from podlaw.engine.input_adapter import NOT_CHECKED
from podlaw.engine.verdict import Finding, Verdict, new_warning
from podlaw.evaluation.doubts.injected_sidecars import may_reject_sidecar, sidecar_warnings
from podlaw.evaluation.doubts.suspect_constraints import WITHOUT_STATUS, lacks_status
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.evaluation.state import Call
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.units.classes import limited_storage_classes
from podlaw.manifests.units.subjects import OLD_INPUTS, without_usage
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import CAUSE, settle_outcome
from podlaw.messages.responses.topics import TOPIC, FindingTopic
from podlaw.v1 import policy_pb2 as pb


class _Reason(NamedTuple):
    """Why an object is not checked, and the name of the warning that this stands for."""

    cause: str
    text: str


def check_admission(call: Call, _: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Yield the reasons why a cluster could reject an object that no rule rejects, and the warnings about sidecars."""
    if call.admission is None:
        return
    request, verdict = call.admission
    policy, signs = call.policy, call.injector_signs
    if not (verdict.findings or signs or "resourceQuotas" in request.inputs) or verdict.is_rejected:  # as in most calls
        return
    reasons = [*_describe_invalid_types(verdict.findings, request), *_describe_doubts(verdict.findings)]

    # The other checks assume that each quota has its status by now.
    enforced_request = _with_quota_statuses(policy, request)
    enforced = verdict if enforced_request is request else policy.evaluate(enforced_request, call.is_cancelled)
    if verdict.allowed and not enforced.allowed:
        reasons.append(_describe_new_quota(enforced))
    if enforced.allowed and (failing := find_failing_order(policy, enforced_request, enforced, call.is_cancelled)):
        reasons.append(_describe_order(failing))
    if enforced.allowed and (name := _find_failing_class(policy, enforced_request)):
        reasons.append(_Reason(NOT_CHECKED.finding, describe_failing_class(name)))
    sidecars = sidecar_warnings(signs, enforced_request, enforced, policy) if signs else []
    for warning in sidecars:
        yield Doubt(finding_message(warning))
        if may_reject_sidecar(warning):
            reasons.append(_Reason(warning.name, warning.summary))

    for cause, text in dict.fromkeys(reasons):
        finding = new_warning(text, NOT_CHECKED, {CAUSE: cause}, root=judged_input(policy, request))
        yield Doubt(finding_message(finding), Claim.ADMISSION)


def _describe_doubts(warnings: Iterable[Finding]) -> Iterator[_Reason]:
    """Yield a reason for each warning whose rule says that a cluster may reject the object."""
    for warning in warnings:
        if warning.explanation.get(TOPIC) == FindingTopic.DOUBT:
            remedy = warning.explanation.get("remedy")
            yield _Reason(warning.name, f"{warning.summary}. {remedy}" if remedy else warning.summary)


def _describe_invalid_types(warnings: Iterable[Finding], request: Request) -> Iterator[_Reason]:
    """Yield a reason for each item of a LimitRange that was meant for something, but applies to nothing."""
    for warning in warnings:
        if warning.type == "FieldValueInvalid" and warning.field.endswith(".type"):
            limit_range = at(request.inputs, steps_of(warning.root))
            name = text_at(limit_range, "metadata", "name") or warning.root
            item_type = text_at(limit_range, *steps_of(warning.field))
            text = f'LimitRange {name} has the invalid type "{item_type}", so its bounds were not applied'
            yield _Reason(warning.name, f"{text}: correct {warning.field}")


def _with_quota_statuses(policy: Policy, request: Request) -> Request:
    """Return a request in which new quotas are enforced; the same request if it has none."""
    quotas = request.inputs.get("resourceQuotas", ())
    if not any(map(lacks_status, quotas)):
        return request
    enforced = [_with_least_usage(policy, request, quota) if lacks_status(quota) else quota for quota in quotas]
    return replace(request, inputs={**request.inputs, "resourceQuotas": enforced})


def _with_least_usage(policy: Policy, request: Request, quota: Any) -> Any:
    """Return a new quota with a status that counts nothing but the old object of an update."""
    unused = without_usage(quota)
    stored = {name: request.inputs[old] for name, old in OLD_INPUTS.items() if old in request.inputs}
    if not stored:
        return unused
    counted = policy.evaluate(Request({**stored, "limitRanges": [], "resourceQuotas": [unused]}, request.kubernetes))
    amounts: Any = counted.conclusions.get("quotaAmounts", ())
    used = {amount["resource"]: str(amount["requested"]) for amount in amounts}
    return changed(unused, ("status", "used"), unused["status"]["used"] | used)


def _find_failing_class(policy: Policy, request: Request) -> str:
    """Return a StorageClass whose quota would reject a PVC if it were the unknown default; "" if there is none."""
    inputs = request.inputs
    if "persistentVolumeClaim" not in inputs or "defaultStorageClass" in inputs or request.operation != "CREATE":
        return ""
    for name in sorted({name for quota in inputs.get("resourceQuotas", ()) for name in limited_storage_classes(quota)}):
        with_default = {**inputs, "defaultStorageClass": {"metadata": {"name": name}}}
        if policy.evaluate(replace(request, inputs=with_default)).is_rejected:
            return name
    return ""


def describe_failing_class(name: str) -> str:
    """Say why a PVC is not checked that would be rejected with this default class."""
    return (
        f"it names no StorageClass, and if the default is {name}, the quota of that class is too small: "
        "set storageClassName, or add the default StorageClass to the input"
    )


def _describe_new_quota(failing: Verdict) -> _Reason:
    cause = f"a ResourceQuota has no status yet, and once it has one, {failing.findings[0].summary}"
    return _Reason(WITHOUT_STATUS, f"{cause}. Send it with the status that the cluster gives it")


def _describe_order(failing: Verdict) -> _Reason:
    order = ", ".join(chain.from_iterable(failing.order.values()))
    effect = "rejects" if failing.is_rejected else "may reject"
    cause = f"Kubernetes applies the LimitRanges in random order, and {effect} this in the order {order}"
    advice = "Make their defaults equal, or set the value in the container"
    return _Reason(RANDOM_ORDER.finding, f"{cause}: {failing.findings[0].summary}. {advice}")


def drop_doubts(response: pb.EvaluateResponse, causes: Container[str]) -> None:
    """Remove the doubts that stand for the warnings with these names, and decide the outcome again."""
    if response.outcome != pb.ADMISSION_NOT_CHECKED:
        return
    for finding in response.verdict.findings[:]:
        if finding.explanation.more.get(CAUSE, "") in causes:
            response.verdict.findings.remove(finding)
    settle_outcome(response)

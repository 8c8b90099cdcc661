"""Evaluates an ``EvaluateRequest``, for the server and the command line."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from podlaw.analysis.binding import BIND, bind, stored_request, unstarted
from podlaw.analysis.handover import Arrival, for_question, hand_over
from podlaw.analysis.orders import order_finding, try_orders
from podlaw.engine import FieldViolation, Policy, Request, RequestError
from podlaw.engine.verdict import Verdict
from podlaw.manifests.json_path import text_at
from podlaw.manifests.state import NOT_CHECKED
from podlaw.messages.facets import NODE_REPORT, ON_NODE, is_about_pod_only
from podlaw.messages.findings import add_changes, finding_message, name_objects
from podlaw.messages.misspelt_limits import misspelt_limits
from podlaw.messages.namespace_inputs import answering, has_namespace_rules
from podlaw.messages.nearest_version import add_notice, version_for
from podlaw.messages.node_objects import NodeObjects
from podlaw.messages.outcome import is_rejected, outcome_of
from podlaw.messages.request import admission_inputs, engine_request, to_proto_fields
from podlaw.messages.response_cache import Memory
from podlaw.messages.short_answer import shorten
from podlaw.messages.verdict import orders_message, verdict_message
from podlaw.v1 import policy_pb2 as pb

IsCancelled = Callable[[], bool]


def evaluate(
    message: pb.EvaluateRequest,
    policy: Policy,
    is_cancelled: IsCancelled | None = None,
    memory: Memory | None = None,
) -> pb.EvaluateResponse:
    """Return the response to a request, from the memory if it knows it.

    :func:`podlaw.messages.status.status_of` converts the errors that this raises.
    """
    policy = answering(policy, message.question)
    is_short, has_node = ON_NODE in message.facets[:], message.HasField("node")
    if has_node:
        kept = NodeObjects(memory)
        try:
            request = engine_request(message, policy, kept)
            response = _evaluated(message, policy, is_cancelled, request)
        finally:
            kept.give_back()
    else:
        request = engine_request(message, policy)
        if memory is None or "objects" in request.inputs:
            response = _evaluated(message, policy, is_cancelled, request)
        else:
            response = memory.response(message, request, policy, partial(_evaluated, message, policy, is_cancelled))
    verdict = response.verdict
    if "namespace" in request.inputs:
        _check_namespace(request.inputs)  # outside the cache, whose keys lack the names
    name_objects(response, request.inputs)
    if not request.question and response.HasField("verdict"):
        if (text := misspelt_limits(request.inputs)) and not is_rejected(verdict):  # keys lack unknown fields
            verdict.findings.add(name=NOT_CHECKED, severity=pb.SEVERITY_WARNING, summary=text, message=text)
        response.outcome, response.reason = outcome_of(verdict)
    if (has_node or is_short) and verdict.HasField("on_node"):
        verdict.findings.extend(verdict.on_node.findings)
    may_be_nearest = has_node or message.allow_nearest_kubernetes
    if may_be_nearest and (notice := version_for(message, policy.minors, request.inputs.get("node"))[1]):
        add_notice(response, notice)
    if is_short:
        shorten(verdict, keeps_details=bool(message.trace))
    return response


def _check_namespace(inputs: Mapping[str, Any]) -> None:
    """Raise an error if the Namespace is that of other objects: its labels say nothing about this one."""
    if name := text_at(inputs.get("namespace"), "metadata", "name"):
        for subject in ("pod", "persistentVolumeClaim"):
            if (own := text_at(inputs.get(subject), "metadata", "namespace")) not in ("", name):
                text = f"is {name}, but the object is in {own}: send that Namespace"
                raise RequestError([FieldViolation("namespace.metadata.name", text)])


def _evaluated(
    message: pb.EvaluateRequest, policy: Policy, is_cancelled: IsCancelled | None, request: Request
) -> pb.EvaluateResponse:
    try:
        return _response(message, request, policy, is_cancelled)
    except RequestError as error:
        raise to_proto_fields(error) from None


def _response(
    message: pb.EvaluateRequest, request: Request, policy: Policy, is_cancelled: IsCancelled | None
) -> pb.EvaluateResponse:
    """Return the response, still without the names of the objects that findings are about."""
    if message.question and not message.node.stored:
        request, arrival = for_question(policy, request, is_cancelled)
        verdict = arrival.evaluate(policy, request, is_cancelled)
        if message.limit_ranges and "limitRanges" not in request.inputs:
            return _after_admission(message, verdict, arrival)
    elif "nodePods" in request.inputs and not message.question:
        return _with_node(message, request, policy, is_cancelled)
    else:
        verdict = policy.evaluate(request, is_cancelled)
    return _with_verdict(message, request, verdict, policy, is_cancelled)


def _with_verdict(
    message: pb.EvaluateRequest,
    request: Request,
    verdict: Verdict | None,
    policy: Policy,
    is_cancelled: IsCancelled | None,
) -> pb.EvaluateResponse:
    """Return a response with a verdict, and with the advice and the orders that the request asks for."""
    response = pb.EvaluateResponse()
    orders = try_orders(policy, request, is_cancelled) if message.orders else None
    if verdict is not None:
        findings = verdict_message(verdict, message, response.verdict).findings
        if message.objects:  # an object whose finding is left out would count as admitted
            findings.extend(map(finding_message, verdict.findings[len(findings) :]))
            response.verdict.findings_left_out = 0
        if not request.question and has_namespace_rules(policy):
            response.verdict.has_namespace_rules = True
        if message.advice and not verdict.allowed:
            from podlaw.analysis.fixes import find_fix

            fix = find_fix(policy, request, verdict, is_cancelled)
            add_changes(findings, fix)
            if message.advice_verdicts and fix.after_changes is not None:
                verdict_message(fix.after_changes, message, response.after_changes)
            if message.advice_verdicts and fix.without_cuts is not None:
                verdict_message(fix.without_cuts, message, response.without_cuts)
        if message.advice and (found := order_finding(policy, request, verdict, orders, is_cancelled)):
            findings.append(finding_message(found))
    if orders is not None:
        response.orders.CopyFrom(orders_message(orders))
    return response


def _after_admission(message: pb.EvaluateRequest, verdict: Verdict, arrival: Arrival) -> pb.EvaluateResponse:
    """Return the answer of rules that do not see the LimitRanges; the rejections of admission become its warnings."""
    asked = pb.EvaluateRequest()
    asked.CopyFrom(message)
    asked.ClearField("limit_ranges")
    return pb.EvaluateResponse(
        verdict=verdict_message(replace(verdict, findings=(*verdict.findings, *arrival.rejections)), asked)
    )


def _with_node(
    message: pb.EvaluateRequest, request: Request, policy: Policy, is_cancelled: IsCancelled | None
) -> pb.EvaluateResponse:
    """Return the verdict of admission, and everything that the state of the node allows."""
    from podlaw.analysis.node_report import survey
    from podlaw.messages.node_report import add_answers, check_assumed_usage, node_messages
    from podlaw.messages.threshold_check import check_thresholds

    if_rejected = unstarted(request) if request.operation == BIND else None
    inputs = admission_inputs(request.inputs)
    admission = replace(request, inputs={name: inputs[name] for name in inputs if name not in message.node.memories})
    if request.operation == BIND:
        admission = stored_request(policy, request)
    verdict = policy.evaluate(admission, is_cancelled) if admission.inputs else None
    response = _with_verdict(message, admission, verdict, policy, is_cancelled)
    if message.node.stored:
        arrival = Arrival(request.inputs, verdict)
    elif request.operation == BIND and verdict is not None:
        request, arrival = bind(policy, request, is_cancelled, verdict)
    else:
        arrival = hand_over(policy, request, is_cancelled, verdict)
    has_answers = NODE_REPORT not in message.facets and not is_about_pod_only(message.facets)
    answers = survey(policy, request.inputs, request.kubernetes, is_cancelled, arrival, skips_covered=not has_answers)
    check_assumed_usage(answers)
    if has_answers:
        add_answers(response, answers, message)
    elif verdict is None:
        response.kubernetes, response.policy_digest = request.kubernetes or policy.default_minor, policy.digest
    pod, report = node_messages(answers)
    # The kubelet rejects a bound Pod that does not fit, unless it is critical: then it preempts others.
    if if_rejected and pod is not None and pod.fit.fits == pb.DECISION_NO and not pod.eviction.is_protected:
        return _with_node(message, if_rejected, policy, is_cancelled)
    if pod is not None and pod.usage_thresholds:
        copies = (other for other in report.pods if other.about == pod.about)
        check_thresholds((pod, *copies), policy, arrival, request.kubernetes, is_cancelled)
    if not is_about_pod_only(message.facets):
        response.node_report.CopyFrom(report)
    if pod is not None:
        pod.findings.extend(report.findings)
        response.verdict.on_node.CopyFrom(pod)
    return response

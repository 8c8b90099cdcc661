"""Answers a call that names one ``question`` of the rules. Its response has no outcome, and no report on the node."""

from dataclasses import replace

from podlaw.analysis.handover import PlacedPod, for_question
from podlaw.analysis.node_aliases import with_aliases
from podlaw.evaluation import checks
from podlaw.evaluation.advice import add_advice
from podlaw.evaluation.doubts.withdrawal import apply_doubts
from podlaw.evaluation.recall import run_or_recall
from podlaw.evaluation.state import Admission, Call
from podlaw.evaluation.steps import read_request
from podlaw.messages.responses.findings import name_objects
from podlaw.messages.responses.verdict import write_verdict
from podlaw.v1 import policy_pb2 as pb


def answer_question(call: Call) -> pb.EvaluateResponse:
    """Return the response to a call that names a question."""
    read_request(call)
    response = run_or_recall(call, _run_rules)
    name_objects(response, call.request.inputs, call.skipped)
    apply_doubts(checks.ABOUT_CLUSTER, call, response)
    return response


def _run_rules(call: Call) -> pb.EvaluateResponse:
    policy, message = call.policy, call.message
    # The control plane admits the Pod, even if the question is for the kubelet.
    admission_request = replace(call.request, kubernetes=call.versions.control_plane.minor)
    if message.node.stored:
        request, placed = call.request, PlacedPod(call.request.inputs)
    else:
        request, placed = for_question(policy, admission_request, call.is_cancelled)
    request = with_aliases(policy, replace(request, kubernetes=call.request.kubernetes))
    verdict = placed.evaluate(policy, request, call.is_cancelled)

    response = pb.EvaluateResponse()
    if message.limit_ranges and "limitRanges" not in request.inputs:
        # These rules do not see the LimitRanges, so the rejections of admission become their warnings.
        write_verdict(replace(verdict, findings=(*verdict.findings, *placed.rejections)), message, response.verdict)
    else:
        write_verdict(verdict, message, response.verdict)
        add_advice(call, request, verdict, response)

    if placed.admission is not None:
        call.admission = Admission(admission_request, placed.admission)
    apply_doubts(checks.ABOUT_ANSWER, call, response)
    return response

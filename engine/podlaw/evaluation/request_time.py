"""Gives a request of a service the current time, if it has none and the rules read it."""

from podlaw.engine import Policy, RequestError
from podlaw.engine.inspection import reads_time
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.steps import IsCancelled, evaluate
from podlaw.messages.requests.request_builder import now
from podlaw.v1 import policy_pb2 as pb


def evaluate_now(
    message: pb.EvaluateRequest, policy: Policy, is_cancelled: IsCancelled | None, memory: ResponseCache | None
) -> pb.EvaluateResponse:
    """Return the response to a request, with the time that it was given."""
    if message.time or not _needs_time(message, policy):
        return evaluate(message, policy, is_cancelled, memory)
    message.time = now()
    response = evaluate(message, policy, is_cancelled, memory)
    response.time = message.time
    return response


def _needs_time(message: pb.EvaluateRequest, policy: Policy) -> bool:
    operation = "UPDATE" if message.operation == pb.OPERATION_UPDATE else "CREATE"
    if message.subresource:
        operation += f"/{message.subresource}"
    try:
        return reads_time(policy, message.kubernetes or message.control_plane, operation, message.question)
    except RequestError:
        return True  # the evaluation reports the error, or finds the nearest version

"""The call ``Evaluate``. The service, the library, the commands, replays and audits all enter here."""

from collections.abc import Iterator
from functools import partial

from podlaw.engine import Policy, RequestError
from podlaw.engine.inspection import reads_time
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.steps import IsCancelled, take_steps
from podlaw.evaluation.updates.as_new import add_objections, checks_as_new, find_objections
from podlaw.messages.requests.request_builder import now
from podlaw.v1 import policy_pb2 as pb


def evaluate(
    message: pb.EvaluateRequest,
    policy: Policy,
    is_cancelled: IsCancelled | None = None,
    cache: ResponseCache | None = None,
    *,
    silenced_rules: tuple[str, ...] = (),
) -> pb.EvaluateResponse:
    """Return the response to a request. If the rules read the time and the request has none, it gets the current one.

    The findings of ``silenced_rules`` are left out, for a caller who knows that the request lacks what they read.
    :func:`podlaw.messages.requests.status.status_of` converts the errors that this raises.
    """
    lacks_time = not message.time and _reads_time(message, policy)
    if lacks_time:
        message.time = now()

    response = take_steps(message, policy, is_cancelled, cache, silenced_rules)
    if _has_rules_for_new_objects(message, policy) and response.outcome != pb.ADMISSION_REJECTED:
        ask = partial(evaluate, policy=policy, is_cancelled=is_cancelled, cache=cache)
        if objections := find_objections(message, response.verdict.kubernetes, policy, ask, is_cancelled):
            add_objections(response, objections, message, policy)

    if lacks_time:
        response.time = message.time
    return response


def _has_rules_for_new_objects(message: pb.EvaluateRequest, policy: Policy) -> bool:
    """Whether the request is about an update that must also pass house rules for new objects."""
    return checks_as_new(message) and policy.outline.has_house_rules


def _reads_time(message: pb.EvaluateRequest, policy: Policy) -> bool:
    version = message.kubernetes or message.control_plane
    try:
        return any(reads_time(policy, version, name, message.question) for name in _operations(message, policy))
    except RequestError:
        return True  # the steps report the error, or find the nearest version


def _operations(message: pb.EvaluateRequest, policy: Policy) -> Iterator[str]:
    """Yield the operations whose rules answer a request."""
    operation = "UPDATE" if message.operation == pb.OPERATION_UPDATE else "CREATE"
    yield f"{operation}/{message.subresource}" if message.subresource else operation
    if _has_rules_for_new_objects(message, policy):
        yield "CREATE"

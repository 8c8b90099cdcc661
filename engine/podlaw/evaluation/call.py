"""The call ``Evaluate``. The service, the library, the commands, replays and audits all enter here."""

from typing import TYPE_CHECKING

from podlaw.analysis.handover import IsCancelled
from podlaw.engine import Policy, RequestError
from podlaw.engine.inspection import reads_time
from podlaw.evaluation.question import answer_question
from podlaw.evaluation.state import Call
from podlaw.evaluation.steps import take_steps
from podlaw.evaluation.updates.as_new import checks_as_new
from podlaw.messages.requests.node_objects import NodeObjects
from podlaw.messages.requests.request_builder import now
from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:  # a command that has no cache does not load it
    from podlaw.evaluation.caching.response_cache import ResponseCache


def evaluate(
    message: pb.EvaluateRequest,
    policy: Policy,
    is_cancelled: IsCancelled = None,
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

    # Each state of a node is new, so only its objects are cached. The call borrows them.
    node_objects = NodeObjects(cache) if message.HasField("node") else None

    def evaluate_another(other: pb.EvaluateRequest) -> pb.EvaluateResponse:
        return evaluate(other, policy, is_cancelled, cache)

    recall = cache.response if cache else None
    call = Call(message, policy, is_cancelled, silenced_rules, node_objects, evaluate_another, recall=recall)
    try:
        response = answer_question(call) if message.question else take_steps(call)
    finally:
        if node_objects is not None:
            node_objects.give_back()

    if lacks_time:
        response.time = message.time
    return response


def _reads_time(message: pb.EvaluateRequest, policy: Policy) -> bool:
    version = message.kubernetes or message.control_plane
    operation = "UPDATE" if message.operation == pb.OPERATION_UPDATE else "CREATE"
    if message.subresource:
        operation += f"/{message.subresource}"
    try:
        if reads_time(policy, version, operation, message.question):
            return True
        return policy.outline.has_house_rules and checks_as_new(message) and reads_time(policy, version, "CREATE", "")
    except RequestError:
        return True  # the steps report the error, or find the nearest version

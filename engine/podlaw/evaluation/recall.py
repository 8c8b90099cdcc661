"""Runs the rules for a call, unless the response cache has their result."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from podlaw.engine import RequestError
from podlaw.evaluation.state import Call
from podlaw.messages.requests.request import to_proto_fields
from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:  # a command that has no cache does not load it
    from podlaw.evaluation.caching.response_cache import ResponseCache


def run_or_recall(
    call: Call, run_rules: Callable[[Call], pb.EvaluateResponse], cache: ResponseCache | None
) -> pb.EvaluateResponse:
    """Return the result of ``run_rules``, from the cache if its key has all that decides the answer."""

    def run(asked: Call) -> pb.EvaluateResponse:
        try:
            return run_rules(asked)
        except RequestError as error:
            raise to_proto_fields(error, asked.skipped) from None

    call.run_rules = run_rules
    lacks_key = call.node_objects or call.unread or "objects" in call.request.inputs or call.request.has_variables
    return run(call) if cache is None or lacks_key else cache.response(call, run)

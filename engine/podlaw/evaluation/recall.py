"""Runs the rules for a call, unless the response cache has their result."""

from podlaw.engine import RequestError
from podlaw.evaluation.state import Call, RunRules
from podlaw.messages.requests.request import to_proto_fields
from podlaw.v1 import policy_pb2 as pb


def run_or_recall(call: Call, run_rules: RunRules) -> pb.EvaluateResponse:
    """Return the result of ``run_rules``, from the cache if its key has all that decides the answer."""

    def run(asked: Call) -> pb.EvaluateResponse:
        try:
            return run_rules(asked)
        except RequestError as error:
            raise to_proto_fields(error, asked.skipped) from None

    call.run_rules = run_rules
    lacks_key = call.node_objects or call.unread or "objects" in call.request.inputs or call.request.has_variables
    return run(call) if call.recall is None or lacks_key else call.recall(call, run)

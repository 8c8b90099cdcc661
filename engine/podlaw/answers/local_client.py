"""Evaluates in this process; a server gives the same answers (:mod:`podlaw.cli.remote_client`)."""

from podlaw.answers.pipeline import RefusedQuestion
from podlaw.engine import Policy
from podlaw.messages.evaluation import evaluate
from podlaw.v1 import policy_pb2 as pb


class LocalClient:
    """Evaluates in this process."""

    def __init__(self, policy: Policy) -> None:
        """Take the policy."""
        self._policy = policy

    def ask(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        """Return the answer, or raise :class:`RefusedQuestion`."""
        try:
            return evaluate(request, self._policy)
        except Exception as error:
            from podlaw.messages.status import status_of

            raise RefusedQuestion(status_of(error, "(none: evaluated here)")) from error

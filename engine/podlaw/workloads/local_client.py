"""Evaluates in this process; a server gives the same answers (:mod:`podlaw.cli.remote_client`)."""

from collections.abc import Callable

from podlaw.engine import Policy, PolicyError
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion


class LocalClient:
    """Evaluates in this process. ``errors`` are the exceptions that concern one object; others end the whole task."""

    def __init__(
        self,
        policy: Policy,
        is_cancelled: Callable[[], bool] | None = None,
        errors: tuple[type[Exception], ...] = (Exception,),
    ) -> None:
        self.policy, self._is_cancelled, self._errors = policy, is_cancelled, errors

    def minors(self) -> list[str]:
        """Return the Kubernetes versions of the rules, the default first."""
        return list(self.policy.minors)

    def has_rejecting_house_rules(self) -> bool:
        """Whether a house rule may reject a Pod or claim."""
        return self.policy.has_rejecting_house_rules()

    def is_simulation(self) -> bool:
        """Whether the rules change what Kubernetes does."""
        return bool(self.policy.rules.simulations)

    def ask(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        """Return the answer, or raise :class:`RefusedQuestion`."""
        try:
            return evaluate(request, self.policy, self._is_cancelled)
        except PolicyError:  # the shipped rules are checked on first use, and may have been edited
            raise
        except self._errors as error:
            from podlaw.messages.requests.status import status_of

            raise RefusedQuestion(status_of(error, "(none: evaluated here)")) from error

"""podlaw's own answers to the shipped cases, with which those of a server are compared."""

from collections.abc import Callable
from functools import cached_property
from typing import Final

from podlaw.conformance.call_forms import Form, Service
from podlaw.conformance.format import Case
from podlaw.conformance.objections import Objections
from podlaw.conformance.replaying import replay_on_service
from podlaw.conformance.whole_call import local_call
from podlaw.engine import EvaluationFault, Policy, PolicyError, RequestError, UnsupportedRequest
from podlaw.engine.syntax.rule_files import shipped_folder
from podlaw.v1 import policy_pb2 as pb

_NO_REFERENCE: Final = {
    "the comparison with podlaw": "podlaw's own rules do not pass this case; if you have edited them, undo that"
}


def load_built_in_rules() -> Policy | None:
    """Return the rules of this installation, whatever ``PODLAW_RULES`` says; None if they are missing or broken."""
    folder = shipped_folder()
    try:
        return Policy.load(folder) if folder else None
    except PolicyError:
        return None


class Reference:
    """Asks the built-in rules. They are loaded when a case first needs them, which many profiles never do."""

    def __init__(self, load: Callable[[], Policy | None] = load_built_in_rules) -> None:
        self._load = load

    @cached_property
    def _policy(self) -> Policy | None:
        return self._load()

    def compare(self, case: Case, check: Callable[[Service], Objections]) -> Objections:
        """Return the objections of a check that takes its expected values from podlaw, if podlaw can be trusted."""
        objections = self._run(check)
        if objections is None or (objections and not self._passes(case)):
            return Objections(doubts=dict(_NO_REFERENCE))
        return objections

    def discount(
        self, case: Case, form: Form, objections: Objections, check: Callable[[Service], Objections]
    ) -> Objections:
        """Return a server's objections from a check, or none if the form changes podlaw's own answer to the case."""
        if not objections or not form.may_change_answer:
            return objections
        own = self._run(check)
        if own is None or (own and not self._passes(case)):
            return Objections(doubts=dict(_NO_REFERENCE))
        return Objections() if own else objections

    def _run(self, check: Callable[[Service], Objections]) -> Objections | None:
        if self._policy is None:
            return None
        try:
            return check(Service(local_call(self._policy), _reject_batch))
        except (EvaluationFault, PolicyError, RequestError, UnsupportedRequest):
            return None

    def _passes(self, case: Case) -> bool:
        return self._policy is not None and replay_on_service(case, sorted(case.expect), self._policy).agrees


def _reject_batch(_: pb.BatchEvaluateRequest) -> pb.BatchEvaluateResponse:
    raise UnsupportedRequest("BatchEvaluate")

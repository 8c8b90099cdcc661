"""podlaw's own answers to the shipped cases, with which those of a server are compared."""

from collections.abc import Callable
from dataclasses import replace
from functools import cached_property
from typing import Final

from podlaw.cases.answering.whole_call import local_call
from podlaw.conformance.call_forms import Form, Service
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.objections import Objections
from podlaw.conformance.replaying import replay_on_service
from podlaw.engine import EvaluationFault, Policy, PolicyError, RequestError, UnsupportedRequest
from podlaw.engine.syntax.rule_files import shipped_folder
from podlaw.v1 import policy_pb2 as pb

_NO_REFERENCE: Final = (
    "podlaw's own rules do not pass this case, so they are no measure; if you have edited them, undo that"
)


def load_built_in_rules() -> Policy | None:
    """Return the rules of this installation, whatever ``PODLAW_RULES`` says; None if they are missing or broken."""
    try:
        return Policy.load(shipped_folder())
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
        objections = self._run(case, check)
        return Objections.of(min(case.expect), [_NO_REFERENCE]) if objections is None else objections

    def discount(
        self, case: Case, form: Form, objections: Objections, check: Callable[[Service], Objections]
    ) -> Objections:
        """Return a server's objections from a check. If the form changes podlaw's own answer, no answer is judged."""
        if not objections or not form.may_change_answer:
            return objections
        is_form_lossy = bool(self._run(case, check))
        return replace(objections, contradictions=dict(objections.errors)) if is_form_lossy else objections

    def _run(self, case: Case, check: Callable[[Service], Objections]) -> Objections | None:
        """Return the objections of a check that calls podlaw; None if they may be due to a fault of its rules."""
        if self._policy is None:
            return None
        try:
            objections = check(Service(local_call(self._policy), _reject_batch))
        except EvaluationFault, PolicyError, RequestError, UnsupportedRequest:
            return None
        is_trusted = not objections or replay_on_service(case, sorted(case.expect), self._policy).agrees
        return objections if is_trusted else None


def _reject_batch(_: pb.BatchEvaluateRequest) -> pb.BatchEvaluateResponse:
    raise UnsupportedRequest("BatchEvaluate")

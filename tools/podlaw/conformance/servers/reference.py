"""podlaw's own answers to the shipped cases, with which those of a server are compared."""

from collections.abc import Callable, Iterable
from functools import cache
from typing import Final

from podlaw.cases.answering.whole_call import Call, local_call
from podlaw.conformance.call_forms import Form
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.objections import Objection
from podlaw.conformance.replaying import replay_on_service
from podlaw.engine import EvaluationFault, Policy, PolicyError, RequestError, UnsupportedRequest
from podlaw.engine.syntax.rule_files import shipped_folder

Check = Callable[[Call], Iterable[Objection]]
"""Finds objections with the help of the service that it is given."""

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
        self._load = cache(load)

    def compare(self, case: Case, check: Check) -> list[Objection]:
        """Return the objections of a check that takes its expected values from podlaw, if podlaw can be trusted."""
        objections = self._run(case, check)
        return [Objection(_NO_REFERENCE, min(case.expect))] if objections is None else objections

    def discount(self, case: Case, form: Form, objections: list[Objection], check: Check) -> list[Objection]:
        """Return a server's objections from a check. If the form changes podlaw's own answer, no answer is judged."""
        if not objections or not form.may_change_answer:
            return objections
        is_form_lossy = bool(self._run(case, check))
        return [found for found in objections if found.is_error or found.is_optional] if is_form_lossy else objections

    def _run(self, case: Case, check: Check) -> list[Objection] | None:
        """Return the objections of a check that calls podlaw; None if they may be due to a fault of its rules."""
        policy = self._load()
        if policy is None:
            return None
        try:
            objections = list(check(local_call(policy)))
        except EvaluationFault, PolicyError, RequestError, UnsupportedRequest:
            return None
        is_trusted = not objections or replay_on_service(case, sorted(case.expect), policy).agrees
        return objections if is_trusted else None

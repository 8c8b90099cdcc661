"""Replays cases: evaluates each facet and compares the answer with the recorded one."""

import hashlib
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final

from podlaw.cases.answering.facets import CaseError, CaseEvaluator
from podlaw.cases.answering.own_facets import OUTCOME
from podlaw.cases.answering.whole_call import Call
from podlaw.conformance.call_forms import is_refusal, name_status
from podlaw.conformance.case_files.field_selectors import DECISION_PARTS, decides_any, overlaps_any, overlay_selected
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.case_files.tags import MAY_BE_UNCHECKED, outline_of
from podlaw.conformance.comparison import Difference, differences
from podlaw.conformance.objections import Objection
from podlaw.conformance.service_calls import Exchange, ServiceCalls
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.engine.verdict import Outcome
from podlaw.manifests.decoding.decoder import encode
from podlaw.workloads.answer import RefusedQuestion

_MAX_REMEMBERED: Final = 4096


@dataclass(slots=True)
class CaseResult:
    """The result of replaying some facets of one case."""

    case: Case
    facets: list[str]
    differing: dict[str, list[Difference]] = field(default_factory=dict)
    answered: dict[str, Any] = field(default_factory=dict)
    """The answers to the facets that differ."""
    unanswered: dict[str, str] = field(default_factory=dict)
    """For each facet without an answer, the reason."""
    expected: bool = False
    """Whether the case is listed as an expected failure."""
    skipped: str = ""
    """Why the target cannot answer such a case; it then neither passes nor fails."""
    unchecked: str = ""
    """Why the case fails as "not checked": the ``reason``, or else that a log has masked what the rules read."""
    is_pinned: bool = False
    """Whether a server answered with the version that the case names, in place of its default."""
    reason: str = ""
    """Why the service leaves the object unchecked, if it does. The case may expect that."""
    depends_on_time: bool = False
    """Whether the rules have read the time of the call, so that an equal call can get another answer."""
    contradictions: dict[str, str] = field(default_factory=dict)
    """What else is wrong with a server's responses: sentences, each with the facet that it concerns."""
    lacks: Collection[str] = ()
    """The optional features that a server has rejected openly, such as batches."""

    @property
    def is_checked(self) -> bool:
        """Whether the target has decided the case. One that is not checked passes if it expects that."""
        return not (self.unchecked or self.reason)

    @property
    def is_masked(self) -> bool:
        """Whether the case was not evaluated, because its log lacks a value that the rules read."""
        return bool(self.unchecked) and not self.reason

    @property
    def agrees(self) -> bool:
        """Whether every facet was answered as recorded."""
        return not (self.differing or self.unanswered or self.unchecked or self.contradictions)

    @property
    def failure(self) -> str:
        """Return why the case fails, "" if it does not; an expected failure that passes is a failure."""
        if self.expected and not self.skipped:
            return "passes, though it is listed as an expected failure" if self.agrees else ""
        if self.unchecked:
            return f"not checked: {self.unchecked}"
        lines = [f"{facet} differs" for facet in self.differing]
        lines += [f"{facet}: {why}" for facet, why in self.unanswered.items()]
        if self.contradictions:
            lines.append("another field or call is answered wrongly")
        return "; ".join(lines)


Target = Callable[[Case, list[str]], CaseResult]
"""Answers some facets of a case, and compares them."""


class TargetError(Exception):
    """A program or server that cannot be used any more; the text is for the user."""


def replay_against(
    chosen: Iterable[tuple[Case, list[str]]], expected_failures: Collection[str], target: Target
) -> Iterator[CaseResult]:
    """Yield the result of each case; equal cases, which decision logs have many of, are answered once."""
    known: dict[bytes, CaseResult] = {}
    for case, facets in chosen:
        identity: list[object] = [case.kubernetes, case.policy, list(case.typed), case.input, case.expect, facets]
        identity.append(MAY_BE_UNCHECKED in case.tags)
        identity.append(case.id if case.is_shipped else "")  # the id says whether a profile has the case
        key = hashlib.sha256(encode(identity)).digest()
        if key not in known or known[key].depends_on_time:
            if len(known) >= _MAX_REMEMBERED:
                known.clear()
            known[key] = without_objects(target(case, facets))
        yield replace(known[key], case=case, expected=case.id in expected_failures)


def without_objects(result: CaseResult) -> CaseResult:
    """Return a result that can still be counted, without the input and the answers that take most of its memory."""
    return replace(result, case=replace(result.case, input={}, expect=outline_of(result.case.expect)))


def loosen(target: Target, selectors: Collection[str], *, by_value: bool) -> Target:
    """Return a target that compares only the selected facets and fields, and amounts by value if so asked."""
    compares_decision = any(overlaps_any(part, selectors) for part in DECISION_PARTS)

    def replay(case: Case, facets: list[str]) -> CaseResult:
        result = target(case, facets)
        expect = result.case.expect  # a cluster shows less than the case has
        shown = [facet for facet in result.facets if decides_any(facet, expect[facet], selectors)]
        if result.facets and not shown:
            return CaseResult(case, [], skipped="the target shows none of the parts")

        loose = replace(result, facets=shown, differing={}, answered={})
        if result.reason and not compares_decision:
            loose.unchecked = ""
        for facet, whole in result.answered.items():
            answered = overlay_selected((facet,), selectors, expect[facet], whole)
            _compare(loose, facet, answered, by_value=by_value)
        return loose

    return replay


def compare_answers(case: Case, facets: list[str], answers: Mapping[str, Any], error: str = "") -> CaseResult:
    """Return the result of a case with answers by facet; ``error`` says why some are missing."""
    result = CaseResult(case, facets)
    for facet in facets:
        if facet in answers:
            _compare(result, facet, answers[facet])
        else:
            result.unanswered[facet] = f"not answered: {error}"
    if answers.get(OUTCOME) == Outcome.NOT_CHECKED:
        _leave_unchecked(result, "the program has answered with that outcome")
    return result


def replay_on_service(case: Case, facets: list[str], service: Policy | Call) -> CaseResult:
    """Answer the facets of a case as the service does, in this process or on a server, and compare them."""
    return _replay_calls(case, facets, ServiceCalls(service, case))


def replay_on_server(
    case: Case,
    facets: list[str],
    server: Call,
    cross_check: Callable[[CaseResult, Sequence[Exchange]], list[Objection]],
) -> CaseResult:
    """Like :func:`replay_on_service`, but also judge the other fields and calls that belong to the facets."""
    calls = ServiceCalls(server, case)
    try:
        result = _replay_calls(case, facets, calls)
        objections = cross_check(result, calls.exchanges)
    except (RefusedQuestion, UnsupportedRequest) as error:  # a check has asked the server again
        return compare_answers(case, facets, {}, str(error))
    except (AttributeError, LookupError, RecursionError, TypeError, ValueError) as error:  # a server can send anything
        return compare_answers(case, facets, {}, f"the response has malformed JSON in a field: {error}")
    result.contradictions = {objection.text: objection.facet for objection in objections if not objection.is_optional}
    result.lacks = {objection.text for objection in objections if objection.is_optional}
    return result


def _replay_calls(case: Case, facets: list[str], calls: ServiceCalls) -> CaseResult:
    result = CaseResult(case, facets)
    evaluator = CaseEvaluator(case.input, case.kubernetes, calls.ask, calls.call)
    for facet in facets:
        _answer(result, facet, evaluator)

    result.depends_on_time = bool(calls.supplied_time)
    if calls.reason:
        _leave_unchecked(result, calls.reason)
    return result


def _leave_unchecked(result: CaseResult, reason: str) -> None:
    """Note that the target has answered "not checked". That fails the case, unless the case allows it."""
    case = result.case
    if OUTCOME in result.facets:
        is_allowed = OUTCOME not in result.differing
    else:
        is_allowed = case.expect.get(OUTCOME) == Outcome.NOT_CHECKED or MAY_BE_UNCHECKED in case.tags
    result.reason = reason
    result.unchecked = "" if is_allowed else reason


def _answer(result: CaseResult, facet: str, evaluator: CaseEvaluator) -> None:
    try:
        answered = evaluator.answer(facet)
    except UnsupportedRequest as error:
        result.unanswered[facet] = f"not answered: {error}"
    except (CaseError, RequestError) as error:
        result.unanswered[facet] = f"rejected: {error}"
    except RefusedQuestion as error:
        cause = "rejected" if is_refusal(error) else f"the call ends with {name_status(error)}"
        result.unanswered[facet] = f"{cause}: {error}"
    except EvaluationFault as error:
        result.unanswered[facet] = f"fault: {error}"
    else:
        _compare(result, facet, answered)


def _compare(result: CaseResult, facet: str, answered: Any, *, by_value: bool = False) -> None:
    expect = result.case.expect
    if differing := differences(facet, expect[facet], answered, expect, by_value=by_value):
        result.differing[facet] = differing
        result.answered[facet] = answered

"""Compares the answers of two policies to one request, and names the rules that act differently."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeGuard

from podlaw.analysis.comparison import Statement, by_stage, differing, differing_rules, statements
from podlaw.engine.errors import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.engine.policy import Policy
from podlaw.engine.values.finding_names import NOT_CHECKED
from podlaw.engine.verdict import Finding, Request, Verdict

ADMITTED = "admitted"
REJECTED = "rejected"
UNCHECKED = "not checked"
NOT_ANSWERED = "not answered"


@dataclass(frozen=True, slots=True)
class PolicyResult:
    """What one policy says about a request: the outcome, and texts with the reasons and results.

    Each text comes with the name of the rule that it is from, "" if that is not known. ``findings`` names all findings,
    and the rule that could not be decided.
    """

    outcome: str
    texts: tuple[tuple[str, str], ...]
    findings: frozenset[str] = frozenset()
    statements: Mapping[Statement, str] = field(default_factory=dict, compare=False)
    """What is compared, each with its text; "" for the outcome."""
    lists: Mapping[str, Sequence[str]] = field(default_factory=dict, compare=False)
    """The conclusions that are lists of names, such as a ranking."""
    rejected_by: str = field(default="", compare=False)
    """The stage and the status code of a rejection."""


@dataclass(frozen=True, slots=True)
class Difference:
    """Two answers that differ: each with the texts that the other lacks.

    ``rules`` are the rules that act differently, by the names of their findings, in the order in which they act.
    """

    old: PolicyResult
    new: PolicyResult
    rules: tuple[str, ...]

    @property
    def reordered(self) -> list[str]:
        """The conclusions that have the same names in another order."""
        pairs = ((name, names, self.new.lists.get(name, [])) for name, names in self.old.lists.items())
        return [name for name, before, now in pairs if before != now and sorted(before) == sorted(now)]


def answer(policy: Policy, request: Request) -> PolicyResult:
    """Return what a policy says about a request; without a verdict, the error."""
    try:
        verdict = policy.evaluate(request)
    except (EvaluationFault, RequestError, UnsupportedRequest) as error:
        return PolicyResult(NOT_ANSWERED, (("", str(error)),))
    findings = frozenset(one.name for one in (*verdict.refusals, *verdict.warnings))
    shown = _shown(verdict)
    lists = {name: list(value) for name, value in verdict.conclusions.items() if _is_list_of_names(value)}
    gaps = [one for one in verdict.warnings if one.name == NOT_CHECKED]
    findings |= {rule for one in gaps if (rule := one.explanation.get("undecidedRule"))}
    by = "" if verdict.allowed else by_stage(verdict.stage, verdict.code)
    outcome = UNCHECKED if gaps else ADMITTED
    if by:
        outcome = REJECTED
    return PolicyResult(outcome, tuple(_texts(shown)), findings, shown, lists, by)


def _is_list_of_names(value: object) -> TypeGuard[list[str]]:
    return isinstance(value, list) and all(isinstance(name, str) and name for name in value)


def are_alike(before: PolicyResult, after: PolicyResult) -> bool:
    """Whether nothing that users can notice differs."""
    return before == after and not any(differing(before.statements, after.statements, by_rule=True))


def difference(old: Policy, new: Policy, request: Request, answers: tuple[PolicyResult, PolicyResult]) -> Difference:
    """Return how two answers to a request differ, and why; it is evaluated again to see which rules act."""
    before, after = answers
    if not (before.statements and after.statements):
        return Difference(before, after, ())
    lost, added = differing(before.statements, after.statements, by_rule=True)
    only = [{key: side.statements[key] for key in keys} for side, keys in ((before, lost), (after, added))]
    if set(_texts(only[0])) == set(_texts(only[1])):  # the short texts hide a stage, a status code or a type of error
        only = [{key: _long_text(key, side) for key in own} for side, own in zip(answers, only, strict=True)]
    orders = Difference(before, after, ()).reordered
    only = [dict(sorted(side.items(), key=lambda pair: pair[0].name not in orders)) for side in only]
    before, after = (replace(side, texts=tuple(_texts(own))) for side, own in zip(answers, only, strict=True))
    return Difference(before, after, _rules(old, new, request))


def _long_text(statement: Statement, result: PolicyResult) -> str:
    return result.rejected_by if statement.kind == "outcome" and result.rejected_by else statement.text


def noticeable(verdict: Verdict) -> Iterator[tuple[str, str]]:
    """Yield everything in a verdict that a user can notice, except for the outcome."""
    return _texts(_shown(verdict))


def _shown(verdict: Verdict) -> dict[Statement, str]:
    """Return the statements of a verdict, each with its short text."""
    messages, shown = map(_message, verdict.refusals), {}
    for statement in statements(verdict):
        kind, name, text, _ = statement
        if kind == "rejection":
            shown[statement] = next(messages)  # the statements have the order of the refusals
        elif kind == "outcome":
            shown[statement] = ""
        else:
            shown[statement] = f"{kind if kind == 'warning' else name}: {text}"
    return shown


def _texts(shown: Mapping[Statement, str]) -> Iterator[tuple[str, str]]:
    return ((statement.rule.finding if statement.rule else "", text) for statement, text in shown.items() if text)


def _message(refusal: Finding) -> str:
    return f"{refusal.field}: {refusal.message}" if refusal.field else refusal.message


def _rules(old: Policy, new: Policy, request: Request) -> tuple[str, ...]:
    """Return the rules with an effect that only one of the policies has."""
    try:
        before, now = (policy.evaluate(replace(request, trace=True)) for policy in (old, new))
    except (EvaluationFault, RequestError, UnsupportedRequest):
        return ()
    return tuple(dict.fromkeys(rule.finding for rule in differing_rules(before, now)))

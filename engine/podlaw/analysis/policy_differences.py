"""Compares the answers of two policies to one request, and names the rules that act differently."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, Literal, TypeGuard

from podlaw.analysis.comparison import Statement, by_stage, differing, differing_rules, statements
from podlaw.engine.errors import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.engine.policy import Policy
from podlaw.engine.values.finding_names import NOT_CHECKED
from podlaw.engine.verdict import Finding, Outcome, Request, Verdict

NOT_ANSWERED: Final = "not answered"


@dataclass(frozen=True, slots=True)
class PolicyResult:
    """What one policy says about a request: the outcome, and texts with the reasons and results.

    Each text comes with the name of the rule that it is from, "" if that is not known. ``findings`` names all findings,
    and the rule that could not be decided.
    """

    outcome: Outcome | Literal["not answered"]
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
        reordered = []
        for name, old_list in self.old.lists.items():
            new_list = self.new.lists.get(name, [])
            if old_list != new_list and sorted(old_list) == sorted(new_list):
                reordered.append(name)
        return reordered


def answer(policy: Policy, request: Request) -> PolicyResult:
    """Return what a policy says about a request; without a verdict, the error."""
    return result_of(lambda: policy.evaluate(request))


def result_of(evaluate: Callable[[], Verdict]) -> PolicyResult:
    """Return what the verdict of a function says, or the error that it raises."""
    try:
        verdict = evaluate()
    except (EvaluationFault, RequestError, UnsupportedRequest) as error:
        return PolicyResult(NOT_ANSWERED, texts=(("", str(error)),))
    if errors := verdict.undecided_errors(uses_details=True):
        return PolicyResult(NOT_ANSWERED, texts=tuple(("", text) for text in errors))

    texts = _short_texts(verdict)
    return PolicyResult(
        outcome=verdict.outcome,
        texts=tuple(_with_rule_names(texts)),
        findings=_finding_names(verdict),
        statements=texts,
        lists={name: list(value) for name, value in verdict.conclusions.items() if _is_list_of_names(value)},
        rejected_by=by_stage(verdict.stage, verdict.code) if verdict.is_rejected else "",
    )


def _finding_names(verdict: Verdict) -> frozenset[str]:
    """Return the names of all findings, and of the rules that could not be decided."""
    names = {finding.name for finding in (*verdict.refusals, *verdict.warnings)}
    for warning in verdict.warnings:
        if warning.name == NOT_CHECKED and warning.explanation.get("undecidedRule"):
            names.add(warning.explanation["undecidedRule"])
    return frozenset(names)


def _is_list_of_names(value: object) -> TypeGuard[list[str]]:
    return isinstance(value, list) and all(isinstance(name, str) and name for name in value)


def are_alike(before: PolicyResult, after: PolicyResult) -> bool:
    """Whether nothing that users can notice differs."""
    if before != after:
        return False
    lost, added = differing(before.statements, after.statements, by_rule=True)
    return not lost and not added


def difference(old: Policy, new: Policy, request: Request, answers: tuple[PolicyResult, PolicyResult]) -> Difference:
    """Return how two answers to a request differ, and why; it is evaluated again to see which rules act."""
    before, after = answers
    if not (before.statements and after.statements):  # one policy gave an error instead of a verdict
        return Difference(before, after, rules=())

    lost, added = differing(before.statements, after.statements, by_rule=True)
    lost_texts = {statement: before.statements[statement] for statement in lost}
    added_texts = {statement: after.statements[statement] for statement in added}
    if set(_with_rule_names(lost_texts)) == set(_with_rule_names(added_texts)):
        # The short texts hide what differs: a stage, a status code or a type of error.
        lost_texts = {statement: _long_text(statement, before) for statement in lost}
        added_texts = {statement: _long_text(statement, after) for statement in added}

    reordered = Difference(before, after, rules=()).reordered
    return Difference(
        old=_replace_texts(before, lost_texts, first=reordered),
        new=_replace_texts(after, added_texts, first=reordered),
        rules=_trace_differing_rules(old, new, request),
    )


def _replace_texts(result: PolicyResult, texts: Mapping[Statement, str], first: Sequence[str]) -> PolicyResult:
    """Return a result that shows only these texts, beginning with the statements that ``first`` names."""
    order = sorted(texts, key=lambda statement: statement.name not in first)
    sorted_texts = {statement: texts[statement] for statement in order}
    return replace(result, texts=tuple(_with_rule_names(sorted_texts)))


def _long_text(statement: Statement, result: PolicyResult) -> str:
    if statement.kind == "outcome" and result.rejected_by:
        return result.rejected_by
    return statement.text


def noticeable(verdict: Verdict) -> Iterator[tuple[str, str]]:
    """Yield everything in a verdict that a user can notice, except for the outcome."""
    return _with_rule_names(_short_texts(verdict))


def _short_texts(verdict: Verdict) -> dict[Statement, str]:
    """Return the statements of a verdict, each with a text that leaves out the stage, status code and error type."""
    refusals = iter(verdict.refusals)
    texts = {}
    for statement in statements(verdict):
        if statement.kind == "rejection":
            texts[statement] = _message(next(refusals))  # the statements have the order of the refusals
        elif statement.kind == "outcome":
            texts[statement] = ""
        elif statement.kind == "warning":
            texts[statement] = f"warning: {statement.text}"
        else:
            texts[statement] = f"{statement.name}: {statement.text}"
    return texts


def _with_rule_names(texts: Mapping[Statement, str]) -> Iterator[tuple[str, str]]:
    """Yield pairs of a rule's name ("" if unknown) and a text, skipping empty texts."""
    for statement, text in texts.items():
        if text:
            rule_name = statement.rule.finding if statement.rule else ""
            yield rule_name, text


def _message(refusal: Finding) -> str:
    return f"{refusal.field}: {refusal.message}" if refusal.field else refusal.message


def _trace_differing_rules(old: Policy, new: Policy, request: Request) -> tuple[str, ...]:
    """Return the rules with an effect that only one of the policies has."""
    traced = replace(request, trace=True)
    try:
        before = old.evaluate(traced)
        after = new.evaluate(traced)
    except (EvaluationFault, RequestError, UnsupportedRequest):
        return ()
    return tuple(dict.fromkeys(rule.finding for rule in differing_rules(before, after)))

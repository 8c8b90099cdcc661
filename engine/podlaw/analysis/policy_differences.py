"""Compares the answers of two policies to one request, and names the rules that act differently."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from typing import Final, Literal, TypeGuard

from podlaw.analysis.comparison import Statement, compare, differing_rules, statements
from podlaw.engine.errors import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.engine.policy import Policy
from podlaw.engine.values.finding_names import NOT_CHECKED
from podlaw.engine.verdict import Outcome, Request, RuleReference, Verdict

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
    verdict: Verdict | None = field(default=None, compare=False)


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
        if self.old.verdict is None or self.new.verdict is None:
            return []
        old, new = self.old.verdict.conclusions, self.new.verdict.conclusions
        lists = [name for name in old if _is_list_of_names(old[name]) and _is_list_of_names(new.get(name))]
        return [name for name in lists if old[name] != new[name] and sorted(old[name]) == sorted(new[name])]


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
    return PolicyResult(verdict.outcome, _summarize(statements(verdict)), _finding_names(verdict), verdict)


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
    return before.verdict is None or after.verdict is None or not compare(before.verdict, after.verdict).changes


def difference(old: Policy, new: Policy, request: Request, answers: tuple[PolicyResult, PolicyResult]) -> Difference:
    """Return how two answers to a request differ, and why; it is evaluated again to see which rules act."""
    traced = replace(request, trace=True)
    try:
        rules = differing_rules(old.evaluate(traced), new.evaluate(traced))
    except EvaluationFault, RequestError, UnsupportedRequest:
        rules = []
    return describe_difference(*answers, rules)


def describe_difference(before: PolicyResult, after: PolicyResult, rules: Iterable[RuleReference]) -> Difference:
    """Reduce two answers to the texts that differ. ``rules`` are those that act differently."""
    if before.verdict is None or after.verdict is None:
        return Difference(before, after, rules=())

    reordered = Difference(before, after, rules=()).reordered
    changes = sorted(compare(before.verdict, after.verdict).changes, key=lambda change: change.name not in reordered)
    lost = [change.old for change in changes if change.old]
    added = [change.new for change in changes if change.new]
    old_texts, new_texts = _summarize(lost), _summarize(added)
    if set(old_texts) == set(new_texts) and before.outcome == after.outcome:
        # The summaries hide what differs: a stage, a status code or a type of error.
        old_texts = tuple((statement.rule_name, statement.text) for statement in lost)
        new_texts = tuple((statement.rule_name, statement.text) for statement in added)

    names = tuple(dict.fromkeys(rule.finding for rule in rules))
    return Difference(replace(before, texts=old_texts), replace(after, texts=new_texts), names)


def _summarize(found: Iterable[Statement]) -> tuple[tuple[str, str], ...]:
    return tuple((statement.rule_name, statement.summary) for statement in found if statement.summary)

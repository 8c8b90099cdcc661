"""Chooses and runs the recorded cases that could *kill* a mutant: show that it answers differently than Kubernetes.

To spare each mutant the whole corpus, :func:`evidence` first notes which cases involve which rule. A mutant of a rule
about LimitRanges, for example, then gets only the cases in which that rule had a LimitRange to check.
"""

import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Final

from podlaw.analysis.node_aliases import with_aliases
from podlaw.authoring.mutating.cross_references import RuleName
from podlaw.authoring.mutating.mutants import Mutant
from podlaw.authoring.mutating.mutation import Mutation
from podlaw.cases.answering.facets import CaseError, CaseEvaluator
from podlaw.cases.answering.whole_call import local_call
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.comparison import differences
from podlaw.engine import Cancelled, EvaluationFault, Policy, Request, RequestError, UnsupportedRequest, Verdict
from podlaw.engine.values.grouping import grouped
from podlaw.v1 import policy_pb2 as pb

MAX_SECONDS: Final = 20.0
"""The limit for one answer, in seconds of CPU time, so that a busy machine kills no mutant."""


@dataclass
class Evidence:
    """The cases that the unchanged policy answers as recorded. The *number* of a case is its index in ``cases``."""

    cases: list[Case] = field(default_factory=list)
    facets: list[list[str]] = field(default_factory=list)
    """By case number, the facets of the answer that are as recorded. Only these can kill a mutant."""
    judged: dict[RuleName, list[int]] = field(default_factory=dict)
    """For each rule, the numbers of the cases in which it had facts to check.

    The likeliest killers come first: those that last killed a mutant of the rule, then those in which the rule fired.
    """
    by_value: bool = False
    """Whether amounts are compared by value, so that another spelling kills no mutant."""

    def find_killing_case(self, policy: Policy, mutant: Mutant, *, was_active: bool) -> str:
        """Return the id of the first case that a mutant answers differently than recorded, "" if there is none.

        :raises PolicyError: if the checker rejects the mutant.
        """
        for number in self.list_candidates(mutant, was_active=was_active):
            case = self.cases[number]
            evaluator = _make_evaluator(case, policy)
            facets = self.facets[number]
            if not all(_answers_as_recorded(evaluator, case, facet, by_value=self.by_value) for facet in facets):
                self._move_to_front(number, mutant.concerns)
                return case.id
        return ""

    def _move_to_front(self, number: int, rules: Iterable[RuleName]) -> None:
        """Let the next mutant of these rules try a case first."""
        for rule in rules:
            others = (other for other in self.judged.get(rule, ()) if other != number)
            self.judged[rule] = [number, *others]

    def list_candidates(self, mutant: Mutant, *, was_active: bool) -> list[int]:
        """Return the numbers of the cases that could kill a mutant, grouped by Kubernetes version and operation."""
        if was_active:
            candidates = [number for rule in sorted(mutant.concerns) for number in self.judged.get(rule, ())]
        else:
            # No cases are listed for a rule that was inactive before the change, so any of them could.
            candidates = list(range(len(self.cases)))

        relevant = (number for number in dict.fromkeys(candidates) if self.cases[number].kubernetes in mutant.minors)
        groups = grouped(relevant, key=lambda number: (self.cases[number].kubernetes, self.cases[number].operation))
        return [number for group in groups.values() for number in group]


def evidence(mutation: Mutation, cases: Iterable[Case]) -> Evidence:
    """Evaluate all cases and observe which rules they involve."""
    result = Evidence()
    observer = mutation.observer
    with_effect: dict[RuleName, list[int]] = defaultdict(list)
    without_effect: dict[RuleName, list[int]] = defaultdict(list)
    for case in cases:
        observer.evaluated.clear()
        observer.fired.clear()
        evaluator = _make_evaluator(case, mutation.policy)
        facets = [facet for facet in sorted(case.expect) if _answers_as_recorded(evaluator, case, facet)]
        if not facets:
            continue  # a case that already fails says nothing about a mutant

        number = len(result.cases)
        result.cases.append(case)
        result.facets.append(facets)

        fired_rules = {(rule.ruleset, rule.rule) for rule, _ in observer.fired}
        for name in {(rule.ruleset, rule.rule) for rule in observer.evaluated}:
            numbers_by_rule = with_effect if name in fired_rules else without_effect
            numbers_by_rule[name].append(number)

    result.judged = {name: with_effect[name] + without_effect[name] for name in with_effect | without_effect}
    return result


def ask_all(policy: Policy, cases: Iterable[Case]) -> None:
    """Evaluate every facet of the cases and ignore the answers: the observer of the policy records what was used."""
    for case in cases:
        evaluator = _make_evaluator(case, policy)
        for facet in case.expect:
            _answers_as_recorded(evaluator, case, facet)


def _make_evaluator(case: Case, policy: Policy) -> CaseEvaluator:
    """Return the evaluator of a case, with a time limit for each answer."""

    def ask(request: Request) -> Verdict:
        return policy.evaluate(with_aliases(policy, request), _start_timer())

    def call(message: pb.EvaluateRequest) -> pb.EvaluateResponse:
        return local_call(policy, _start_timer())(message)

    return CaseEvaluator(case.input, case.kubernetes, ask, call)


def _start_timer() -> Callable[[], bool]:
    deadline = time.process_time() + MAX_SECONDS
    return lambda: time.process_time() > deadline


def _answers_as_recorded(evaluator: CaseEvaluator, case: Case, facet: str, *, by_value: bool = False) -> bool:
    try:
        answered = evaluator.answer(facet)
    except UnsupportedRequest, CaseError, RequestError, EvaluationFault, Cancelled:
        return False
    return not differences(facet, case.expect[facet], answered, case.expect, by_value=by_value)

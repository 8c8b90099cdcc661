"""Test coverage of a policy: which rules and cases applied, and how each comparison turned out."""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import astuple

from podlaw.authoring.mutating.observer import Observer, RuleKey, site_of
from podlaw.authoring.testing.measured_rules import find_measured_rules
from podlaw.engine.checker.checked_rules import CheckedRule, used_lets
from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.checker.rule_digests import RuleDigests
from podlaw.engine.checker.terms import Term
from podlaw.engine.compiler import lower_policy
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.exceptions import build_time_condition
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.values.records import Record


class Uncovered(Record, frozen=True):
    """Something that no test covered: its place, its type (``rule``, ``case``, ``comparison``), and what is missing."""

    place: Place
    what: str
    description: str


class Coverage(Record, frozen=True):
    """The covered and total numbers of rules, cases and comparison outcomes, and everything uncovered."""

    rules: tuple[int, int]
    cases: tuple[int, int]
    sides: tuple[int, int]
    uncovered: tuple[Uncovered, ...]

    @property
    def percent(self) -> float:
        """Return the covered share of everything counted, from 0 to 100."""
        counts = self.rules, self.cases, self.sides
        covered = sum(count for count, _ in counts)
        total = sum(count for _, count in counts)
        return 100.0 * covered / total if total else 100.0


def coverage(policy: Policy, observer: Observer) -> Coverage:
    """Return the coverage of a policy and its subpolicies; it was loaded with the observer."""
    checks: list[tuple[bool, Uncovered]] = []
    for tree in (policy.rules.tree, *policy.rules.tree.parts.values()):
        if not tree.is_untouched:
            checks += (*_check_cases(tree, observer), *_check_comparisons(tree, observer))

    uncovered = [item for is_covered, item in checks if not is_covered]
    covered = Counter(item.what for is_covered, item in checks if is_covered)
    total = Counter(item.what for _, item in checks)
    return Coverage(
        rules=(covered["rule"], total["rule"]),
        cases=(covered["case"], total["case"]),
        sides=(covered["comparison"], total["comparison"]),
        uncovered=tuple(sorted(uncovered, key=astuple)),
    )


def _check_cases(tree: PolicyTree, observer: Observer) -> Iterator[tuple[bool, Uncovered]]:
    """Yield for each rule and case whether it was covered, and what to report if it was not."""
    for rule_set in tree.own_rule_sets:
        for rule in tree.own_rules(rule_set):
            key = RuleKey(rule_set.name, rule.name, rule.place.line)
            yield key in observer.evaluated, Uncovered(rule.place, "rule", f"`{rule.name}` had no facts to judge")
            for case in rule.cases:
                label = f"case {case.number} of `{rule.name}`" if len(rule.cases) > 1 else f"`{rule.name}`"
                yield (key, case.number) in observer.fired, Uncovered(case.place, "case", f"{label} never spoke")


def _check_comparisons(tree: PolicyTree, observer: Observer) -> Iterator[tuple[bool, Uncovered]]:
    """Yield for both outcomes of each comparison and test whether it occurred, and what to report if it did not."""
    measured = tree.with_rules(find_measured_rules(RuleDigests(tree)))
    used_words = words_in(*((source.rule, source.rule_set.explain) for source in measured.sources()))
    roots: list[Term] = []
    for minor in tree.policy.minors:
        own_names = {name for name, definition in tree.definitions(minor).items() if tree.is_own(definition.place.file)}
        lowered = lower_policy(measured, minor, definitions=sorted(used_words | own_names))
        roots += _list_deciding_terms(lowered.rules)
        roots += [definition.body for definition in lowered.checker.definitions.values()]
    comparisons = (term for root in roots for term in root.all() if _is_written_comparison(term))

    # The author of an exception writes only its last day, and podlaw adds the comparisons with the time.
    expiries = (build_time_condition(exception) for rule in measured.rules() for exception in rule.exceptions)
    generated = {part.written for expiry in expiries for part in expiry.walk()}

    for site in dict.fromkeys(map(site_of, comparisons)):
        if not tree.is_own(site.place.file) or site.text in generated:
            continue
        yield (site, True) in observer.outcomes, Uncovered(site.place, "comparison", f"`{site.text}` never held")
        yield (site, False) in observer.outcomes, Uncovered(site.place, "comparison", f"`{site.text}` never failed")


def _is_written_comparison(term: Term) -> bool:
    """Whether a term is a comparison or test, but none of those that give a path its default."""
    return term.operation in ("compare", "test") and not term.tree.api_field


def _list_deciding_terms(rules: Iterable[CheckedRule]) -> Iterator[Term]:
    """Yield the terms that affect what rules do; ``explain`` only adds details to a message."""
    for rule in rules:
        terms = expressions((rule.shape.bindings, rule.cases), Term, ("explain",))
        yield from (*terms, *(let.term for let in used_lets(terms, rule.lets)))

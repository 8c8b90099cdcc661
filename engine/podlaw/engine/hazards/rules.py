"""Finds the hazards of a whole rule, and follows amounts through notes and conclusions to later rules.

A change can bring a denial about in four ways. With `limit` for a memory limit, a rising one does so in each of these:

    when: limit > 8Gi                                         it raises the condition
    for each: {c: pod.containers where limit > 8Gi}           it selects a further row
    first: [{when: limit <= 8Gi, warn: ...}, {deny: ...}]     it ends an exemption
    each: {name: list of c.name for ... where limit > 8Gi}    it adds a message

A finding shows the numbers only in the first way.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.functions import conjuncts
from podlaw.engine.hazards.influences import Influences, Link, both_ways, for_resource, hide_tests, negate
from podlaw.engine.hazards.interpreter import Interpreter, Variables
from podlaw.engine.hazards.values import Value, element_of, merge, opaque
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Conclude, Deny, fact_left, names_left
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.outline import ANY_RESOURCE, Hazard
from podlaw.engine.syntax.rule_tree import Case
from podlaw.engine.syntax.types import innermost


class _Rows(NamedTuple):
    """The variables of a rule, and the influences on how many rows it has."""

    variables: Variables
    length: Influences


class RuleAnalysis:
    """Analyses rules in the order of the policy."""

    def __init__(self, tree: PolicyTree, checker: Checker) -> None:
        self._interpreter = Interpreter(tree, checker)
        self._kinds = checker.fact_schema.kinds

    def list_hazards(self, rule: CheckedRule) -> Iterator[Hazard]:
        """Yield the changes that raise the conditions under which a rule denies."""
        rows = self._bind_variables(rule, names_rows=True)
        # A finding shows none of the conditions for its row, but a row that is new is seen as such.
        of_selection = {
            influence for influence in rows.length if influence.link is Link.TESTED and not influence.change.is_switch
        }

        for case in filter(_is_denial, rule.cases):
            shown = self._interpreter.of_condition(case.when, rows.variables)
            hidden = set(of_selection)
            for exemption in _list_exemptions(rule, case):
                hidden |= negate(self._interpreter.of_condition(exemption, rows.variables))
            if isinstance(case.effect, Deny) and case.effect.each:
                _, elements = case.effect.each
                hidden |= self._interpreter.of(elements, rows.variables).length

            for influence in for_resource(shown | hide_tests(hidden), ANY_RESOURCE):
                if influence.raises:
                    yield replace(influence.change, case=case.number)

    def record_outputs(self, rule: CheckedRule) -> None:
        """Keep what is known about the notes and conclusions of a rule, for later rules."""
        if not any(names_left(case.effect) for case in rule.cases):
            return
        rows = self._bind_variables(rule, names_rows=False)
        reaches_case = rows.length
        for case in rule.cases:
            condition = self._interpreter.of_condition(case.when, rows.variables)
            applies = hide_tests(reaches_case | condition)
            for name in names_left(case.effect):
                self._interpreter.add_output(name, self._evaluate_output(case, name, applies, rows.variables))
            reaches_case |= negate(condition)
        self._interpreter.end_rule()

    def _evaluate_output(self, case: Case[Term], name: str, applies: Influences, variables: Variables) -> Value:
        """Return what a case writes under a name, given the influences on whether it ``applies``."""
        if fact := fact_left(case.effect):
            fields = frozenset((field.name, self._interpreter.of(field.value, variables)) for field in fact.fields)
            return Value(length=applies, fields=fields)

        if isinstance(case.effect, Conclude):
            assignments = [conclusion for conclusion in case.effect.conclusions if conclusion.name == name]
            if len(assignments) == 1 and assignments[0].key is None:
                value = self._interpreter.of(assignments[0].value, variables)
                return merge(value, Value(both_ways(applies)))
        operands = [self._interpreter.of(term, variables) for term in expressions(case.effect, Term)]
        return opaque(*operands, Value(applies))

    def _bind_variables(self, rule: CheckedRule, *, names_rows: bool) -> _Rows:
        """Evaluate `for each` and `let`. With ``names_rows``, the amounts of a loop's variable get it as ``row``."""
        variables: dict[str, Value] = {}
        length: Influences = frozenset()
        for binding in rule.shape.bindings:
            source = self._interpreter.of(binding.source, variables)
            element = element_of(source, binding.source)
            if names_rows and self._has_names(binding.source):
                facts = frozenset(fact._replace(row=binding.name) for fact in source.facts)
                element = element._replace(facts=facts)
            variables[binding.slot] = element
            length |= source.length | self._interpreter.of_condition(binding.where, variables)
        for let in rule.lets:
            variables[let.slot] = self._interpreter.of(let.term, variables)
        return _Rows(variables, length)

    def _has_names(self, source: Term) -> bool:
        """Whether the elements of a list are facts with a key ``name``."""
        element = innermost(source.type)
        name = self._kinds[element.name].fields.get("name") if element.kind else None
        return name is not None and name.path == ("name",)


def _is_denial(case: Case[Term]) -> bool:
    return case.effect.kind == "deny"


def _list_exemptions(rule: CheckedRule, denial: Case[Term]) -> list[Term]:
    """Return the conditions of the earlier cases that do not deny, such as those of `except`.

    Such a case can repeat the condition of a denial, which is not what exempts from it.
    """
    repeated = [condition.tree for condition in _list_conditions(filter(_is_denial, rule.cases))]
    earlier_cases = [case for case in rule.cases if case.number < denial.number and not _is_denial(case)]
    return [condition for condition in _list_conditions(earlier_cases) if condition.tree not in repeated]


def _list_conditions(cases: Iterable[Case[Term]]) -> list[Term]:
    return [condition for case in cases if case.when for condition in conjuncts(case.when)]

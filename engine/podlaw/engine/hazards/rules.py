"""Finds the hazards of a whole rule, and follows amounts through notes and conclusions to later rules.

A *hazard* is a change of an object that can bring a denial about, or make it worse. A *row* is one iteration of
`for each`. With `limit` for a memory limit, a rising one is a hazard in four ways:

    when: limit > 8Gi                                         it *raises* the condition: moves it towards true
    for each: {c: pod.containers where limit > 8Gi}           it selects a further row
    first: [{when: limit <= 8Gi, warn: ...}, {deny: ...}]     it ends an exemption
    each: {name: list of c.name for ... where limit > 8Gi}    it adds a message

The interpreter finds the *influences* on an expression X, here named ``on_X``: the changes that raise or lower it.
The hazards are the changes that raise a denial.

A rule's *outputs* are the notes and conclusions that it writes. An amount can reach a denial through them:

    first rule     when: limit > 8Gi         note: {large: {name: c.name}}
    second rule    when: size(large) > 2     deny: ...

``record_outputs`` stores that a rising limit lengthens `large`. The second rule reads that, and gets the same hazard.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.terms import Term, conjuncts
from podlaw.engine.hazards.influences import (
    Dependence,
    Influence,
    Influences,
    both_ways,
    for_resource,
    hidden_from_finding,
    negate,
)
from podlaw.engine.hazards.interpreter import Interpreter, Variables
from podlaw.engine.hazards.values import Value, element_of, opaque
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Conclude, Deny, fact_left, names_left
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.outline import ANY_RESOURCE, Hazard
from podlaw.engine.syntax.rule_tree import Case
from podlaw.engine.syntax.types import innermost


class _Rows(NamedTuple):
    """The variables of a rule, and the influences on how many rows it has."""

    variables: Variables
    on_count: Influences


class RuleAnalysis:
    """Analyses rules in the order of the policy."""

    def __init__(self, tree: PolicyTree, checker: Checker) -> None:
        self._interpreter = Interpreter(tree, checker)
        self._kinds = checker.fact_schema.kinds

    def list_hazards(self, rule: CheckedRule) -> Iterator[Hazard]:
        """Yield the changes that raise the conditions under which a rule denies."""
        rows = self._bind_variables(rule, track_rows=True)
        for denial in filter(_is_denial, rule.cases):
            on_condition = self._interpreter.of_condition(denial.when, rows.variables)
            on_context = hidden_from_finding(self._find_context_influences(rule, denial, rows))
            for influence in for_resource(on_condition | on_context, ANY_RESOURCE):
                if influence.raises:
                    yield replace(influence.change, case=denial.number)

    def _find_context_influences(self, rule: CheckedRule, denial: Case[Term], rows: _Rows) -> Influences:
        """Return what acts outside the `when` of a denial: it selects a row, ends an exemption, or adds a message."""
        influences = frozenset(filter(_selects_row_by_amount, rows.on_count))
        for exemption in _list_exemptions(rule, denial):
            influences |= negate(self._interpreter.of_condition(exemption, rows.variables))
        if isinstance(denial.effect, Deny) and denial.effect.each:
            _, elements = denial.effect.each
            influences |= self._interpreter.of(elements, rows.variables).length_influences
        return influences

    def record_outputs(self, rule: CheckedRule) -> None:
        """Keep what is known about the notes and conclusions of a rule, for later rules."""
        outputs_by_case = [names_left(case.effect) for case in rule.cases]  # such as {"large"}
        if not any(outputs_by_case):
            return
        rows = self._bind_variables(rule, track_rows=False)
        on_reaching_case = rows.on_count
        for case, names in zip(rule.cases, outputs_by_case, strict=True):
            on_condition = self._interpreter.of_condition(case.when, rows.variables)
            on_taking_effect = hidden_from_finding(on_reaching_case | on_condition)
            for name in names:
                output = self._evaluate_output(case, name, on_taking_effect, rows.variables)
                self._interpreter.add_output(name, output)
            on_reaching_case |= negate(on_condition)  # a later case applies only if this one does not
        self._interpreter.end_rule()

    def _evaluate_output(
        self, case: Case[Term], name: str, on_taking_effect: Influences, variables: Variables
    ) -> Value:
        """Return what a case writes under a name, given the influences on whether it takes effect."""
        if note := fact_left(case.effect):  # each time, the list of notes gets longer by this fact
            fields = frozenset((field.name, self._interpreter.of(field.value, variables)) for field in note.fields)
            return Value(length_influences=on_taking_effect, fields=fields)

        if isinstance(case.effect, Conclude):
            assignments = [conclusion for conclusion in case.effect.conclusions if conclusion.name == name]
            if len(assignments) == 1 and assignments[0].key is None:  # the whole value, not an entry of a map
                value = self._interpreter.of(assignments[0].value, variables)
                return value.influenced_by(both_ways(on_taking_effect))

        # Any other effect, such as a ranking, can depend on its terms in any way.
        operands = [self._interpreter.of(term, variables) for term in expressions(case.effect, Term)]
        return opaque(*operands, Value(influences=on_taking_effect))

    def _bind_variables(self, rule: CheckedRule, *, track_rows: bool) -> _Rows:
        """Evaluate `for each` and `let`.

        :param track_rows: record which variable an amount belongs to. Under `for each: {c: pod.containers}`, a change
            of `c.limits` then concerns only the finding about that container.
        """
        variables: dict[str, Value] = {}
        on_count: Influences = frozenset()
        for binding in rule.shape.bindings:
            source = self._interpreter.of(binding.source, variables)
            element = element_of(source, binding.source)
            if track_rows and self._has_names(binding.source):
                facts = frozenset(fact._replace(row=binding.name) for fact in source.facts)
                element = element._replace(facts=facts)
            variables[binding.slot] = element
            on_count |= source.length_influences | self._interpreter.of_condition(binding.where, variables)
        for let in rule.lets:
            variables[let.slot] = self._interpreter.of(let.term, variables)
        return _Rows(variables, on_count)

    def _has_names(self, source: Term) -> bool:
        """Whether the elements of a list are facts with a key ``name``."""
        element = innermost(source.type)
        name = self._kinds[element.name].fields.get("name") if element.kind else None
        return name is not None and name.path == ("name",)


def _selects_row_by_amount(influence: Influence) -> bool:
    """Whether a change selects a row by the size of an amount, as under `where limit > 8Gi`.

    A finding shows none of the conditions for its row. Other changes, such as an added container or a removed limit
    under `where limit is absent`, only make a new row, which is seen as such.
    """
    return influence.dependence is Dependence.CONDITIONAL and not influence.change.only_tests_presence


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
    return [condition for case in cases for condition in conjuncts(case.when)]

"""Generates the loops and conditions of a rule as separate functions; ``runtime/undecided_rules.py`` says why.

    for each: {container: pod.containers}
    when: container.name = "app" and container.cacheSize > 1Gi
    deny: the cache is too large

If ``cacheSize`` can be unreadable, this rule becomes roughly the following. Each function takes the environment ``e``
and the facts of a row, ``t0``, so ``t0[0]`` is the container.

    IsolatedRule(
        0, rows_of_0,                                  # its number in the pass, and its ordinary function
        ((lambda e, t0: e.inputs["pod"].f_containers,  # for each loop: its list,
          lambda e, t0: True),),                       #   and its `where`
        ((1, lambda e, t0: CONDITION),),               # for each case: its number and its condition
        {},                                            # for each case that sets a value: its target
        False,                                         # whether the decision can do without the rule
    )

Python's ``and`` would stop at the first unreadable value. Here, `a and b` must be false if either part is, even if the
other one cannot be read. ``holds_for_any`` goes on after such a value, so the CONDITION is "no part fails":

    not holds_for_any((lambda: not a, lambda: not b), operator.call)
"""

from collections.abc import Iterable
from dataclasses import replace

from podlaw.engine.checker.checked_rules import CheckedLet, CheckedRule, list_effect_terms
from podlaw.engine.checker.terms import Term, conjuncts
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.writer import format_call, format_dict, format_tuple
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.rule_tree import Case


def format_isolated_rule(rule: CheckedRule, number: int, row_maker: str | None, code: ExpressionCode) -> str:
    """Return the code of the ``IsolatedRule`` for a rule, given its number in the pass and its ordinary function.

    A rule that checks for variables has no such function.
    """
    variables = {binding.slot: f"t0[{index}]" for index, binding in enumerate(rule.shape.bindings)}
    code = with_lazy_lets(replace(code, variables=variables), rule.lets)

    loops = []
    for binding in rule.shape.bindings:
        source = code.of(binding.source)
        if binding.backwards:
            source = f"reversed({source})"
        loops.append(f"(lambda e, t0: {source}, lambda e, t0: {format_condition(binding.where, code)})")
    cases = [
        f"({case.number}, lambda e, t0: {_format_case(rule, index, code)})" for index, case in enumerate(rule.cases)
    ]
    targets = format_dict(
        (case.number, f"lambda e, t0: {format_tuple(map(code.of, case.effect.target.parts))}")
        for case in rule.cases
        if isinstance(case.effect, Fill)
    )

    is_detail = bool(rule.shape.section)
    arguments = [number, row_maker, format_tuple(loops), format_tuple(cases), targets, is_detail]
    if row_maker is None:
        values = ((case.number, f"lambda e, t0: {_format_effect_values(case, code)}") for case in rule.cases)
        arguments.append(format_dict(values))
    return f"IsolatedRule({', '.join(map(str, arguments))})"


def with_lazy_lets(code: ExpressionCode, lets: Iterable[CheckedLet]) -> ExpressionCode:
    """Return a generator whose code computes each named value only where it is used."""
    for let in lets:
        helper = code.module.add_helper(f"    return {code.of(let.term)}")
        code = replace(code, variables={**code.variables, let.slot: format_call(helper.name, helper.parameters)})
    return code


def _format_effect_values(case: Case[Term], code: ExpressionCode) -> str:
    """Return the code of the values that a case sets or passes on. A message is not among them."""
    terms: list[Term] = []
    for term in list_effect_terms(case):
        terms += term.parts if term.operation == "target" else (term,)
    return format_tuple(map(code.of, terms))


def _format_case(rule: CheckedRule, index: int, code: ExpressionCode) -> str:
    """Return the condition of a case. If the rule has exceptions, it also says that no earlier case applies.

    An exception is a case of its own, before the denial:

        as the rule has it             as it is generated
        tooLarge and isExcepted        tooLarge and isExcepted        warns
        tooLarge                       tooLarge and not isExcepted    denies

    So the denial is ruled out for an excepted object, even if ``tooLarge`` cannot be read. The parts that two cases
    share are recognized by their syntax trees. That does not work for a doubt (see ``missing_inputs/doubts.py``), whose
    tests are rewritten but keep the original trees, so its conditions stay as they are.
    """
    parts = conjuncts(rule.cases[index].when)
    tests = [format_condition(part, code) for part in parts]
    if not rule.rule.exceptions or rule.missing_inputs:
        return _format_all(tests)

    own_trees = [part.tree for part in parts]
    for earlier in rule.cases[:index]:
        extra_tests = [format_condition(part, code) for part in conjuncts(earlier.when) if part.tree not in own_trees]
        tests.append(f"(not {_format_all(extra_tests)})")
    return _format_all(tests)


def _format_any(tests: list[str]) -> str:
    functions = format_tuple(f"lambda: {test}" for test in tests)
    return f"holds_for_any({functions}, operator.call)"


def _format_all(tests: list[str]) -> str:
    failures = [f"not {test}" for test in tests]
    return f"(not {_format_any(failures)})"


def has_own_logic(term: Term) -> bool:
    """Whether a condition can have a result although that of one of its parts is unknown."""
    if term.operation == "quantifier":
        return term.data in ("any", "every", "no") and not any(loop.running for loop in term.loops)
    return term.operation in ("not", "and", "or")


def format_condition(term: Term | None, code: ExpressionCode) -> str:
    """Return the code of a condition, in which `and`, `or`, `any`, `every` and `no` go on after an unreadable value."""
    if term is None:
        return "True"
    if not has_own_logic(term):
        return code.of(term)
    if term.operation == "not":
        return f"(not {format_condition(term.parts[0], code)})"
    if term.operation in ("and", "or"):
        tests = [format_condition(part, code) for part in term.parts]
        return _format_all(tests) if term.operation == "and" else _format_any(tests)

    test = format_condition(term.where, code)
    if term.data == "every":
        test = f"not {test}"  # `every` holds if no element fails
    for loop in reversed(term.loops):
        test = f"holds_for_any({code.of(loop.source)}, lambda {loop.name}: {test})"
    return test if term.data == "any" else f"(not {test})"

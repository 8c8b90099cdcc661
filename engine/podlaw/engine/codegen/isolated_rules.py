"""Generates the loops and conditions of a rule as separate functions; ``runtime/undecided_rules.py`` says why.

Each function takes the environment and the facts of a row, ``t0``. In its code, ``a and b`` is false if either part is,
even if the other one cannot be read.
"""

from dataclasses import replace

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term, conjuncts
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.writer import format_call, format_tuple
from podlaw.engine.syntax.effects import Fill


def format_isolated_rule(rule: CheckedRule, number: int, row_maker: str, code: ExpressionCode) -> str:
    """Return the code of the ``IsolatedRule`` for a rule, given its number in the pass and its ordinary function."""
    variables = {binding.slot: f"t0[{index}]" for index, binding in enumerate(rule.shape.bindings)}
    code = replace(code, variables=variables)
    for let in rule.lets:  # a named value is computed only where it is used
        helper = code.module.add_helper(f"    return {code.of(let.term)}")
        code = replace(code, variables={**code.variables, let.slot: format_call(helper.name, helper.parameters)})

    loops = []
    for binding in rule.shape.bindings:
        source = code.of(binding.source)
        if binding.backwards:
            source = f"reversed({source})"
        loops.append(f"(lambda e, t0: {source}, lambda e, t0: {_format_condition(binding.where, code)})")
    cases = [
        f"({case.number}, lambda e, t0: {_format_case(rule, index, code)})" for index, case in enumerate(rule.cases)
    ]
    targets = [
        f"{case.number}: lambda e, t0: {format_tuple(map(code.of, case.effect.target.parts))}"
        for case in rule.cases
        if isinstance(case.effect, Fill)
    ]

    is_detail = bool(rule.shape.section)
    functions = f"{row_maker}, {format_tuple(loops)}, {format_tuple(cases)}, {{{', '.join(targets)}}}"
    return f"IsolatedRule({number}, {functions}, {is_detail})"


def _format_case(rule: CheckedRule, index: int, code: ExpressionCode) -> str:
    """Return the condition of a case. After a case ``a and b``, such as an exception, ``a`` means ``a and not b``.

    So a denial is ruled out for an excepted object, even if ``a`` cannot be read.
    """
    parts = conjuncts(rule.cases[index].when)
    trees = [part.tree for part in parts]
    tests = [_format_condition(part, code) for part in parts]
    if not rule.rule.exceptions or rule.missing_inputs:  # the terms of a doubt no longer say what their trees say
        return _format_all(tests)

    for earlier in rule.cases[:index]:
        others = [_format_condition(part, code) for part in conjuncts(earlier.when) if part.tree not in trees]
        tests.append(f"(not {_format_all(others)})")
    return _format_all(tests)


def _format_any(tests: list[str]) -> str:
    functions = format_tuple(f"lambda: {test}" for test in tests)
    return f"holds_for_any({functions}, operator.call)"


def _format_all(tests: list[str]) -> str:
    failures = [f"not {test}" for test in tests]
    return f"(not {_format_any(failures)})"


def _format_condition(term: Term | None, code: ExpressionCode) -> str:
    if term is None:
        return "True"
    if term.operation == "not":
        return f"(not {_format_condition(term.parts[0], code)})"
    if term.operation in ("and", "or"):
        tests = [_format_condition(part, code) for part in term.parts]
        return _format_all(tests) if term.operation == "and" else _format_any(tests)

    is_quantified = term.operation == "quantifier" and term.data in ("any", "every", "no")
    if not is_quantified or any(loop.running for loop in term.loops):
        return code.of(term)
    test = _format_condition(term.where, code)
    if term.data == "every":
        test = f"not {test}"
    for loop in reversed(term.loops):
        test = f"holds_for_any({code.of(loop.source)}, lambda {loop.name}: {test})"
    return test if term.data == "any" else f"(not {test})"

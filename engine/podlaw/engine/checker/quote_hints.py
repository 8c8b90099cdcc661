"""Recognizes a text that lacks its quotes in a comparison, as in ``pod.namespace != kube-system``."""

import re
from dataclasses import replace
from typing import Final

from podlaw.engine.checker.base import CheckerBase
from podlaw.engine.checker.scope import Scope
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import ExpressionError, Tree
from podlaw.engine.syntax.types import TEXT, innermost

_JOINED_WORDS: Final = re.compile(r"[A-Za-z][\w.]*(?:[-/][\w.]+)+")
"""Such a text is parsed as a subtraction or division, but neither can result in a text."""


def explain_missing_quotes(
    checker: CheckerBase, comparison: Tree, scope: Scope, error: ExpressionError
) -> ExpressionError:
    """Return the error of a comparison's operands, with advice about quotes where a text was probably meant."""
    problems = list(error.problems)
    left, right = comparison.parts
    for side, other in ((left, right), (right, left)):
        values = side.parts if side.form == "list" else (side,)
        suspects = [value for value in values if _may_be_text(value, checker, scope)]
        if suspects and _holds_texts(other, checker, scope):
            for suspect in suspects:
                problems = [_advise(problem, suspect) for problem in problems]
    return ExpressionError(*problems)


def _may_be_text(value: Tree, checker: CheckerBase, scope: Scope) -> bool:
    if value.form == "name":  # the name of a resource gets this advice anyway
        return value.word not in scope.variables and value.word not in checker.fact_schema.unit_of
    return bool(_JOINED_WORDS.fullmatch(value.written))


def _holds_texts(tree: Tree, checker: CheckerBase, scope: Scope) -> bool:
    try:
        return innermost(checker.term(tree, scope).type) == TEXT
    except ExpressionError:
        return False


def _advise(problem: Problem, suspect: Tree) -> Problem:
    """Return a problem with the advice if it lies within the suspected text, and otherwise as it is."""
    places = [place for node in suspect.walk() for place in (node.place, node.named) if place]
    if (problem.file, problem.line, problem.column) not in {(place.file, place.line, place.column) for place in places}:
        return problem
    if suspect.form == "name":  # it may also be a misspelt name
        return replace(problem, hint=f'for a text, write `"{suspect}"`; otherwise, {problem.hint}')
    return suspect.place.problem(f"`{suspect}` is a text without quotes", f'write `"{suspect}"`', written=suspect)

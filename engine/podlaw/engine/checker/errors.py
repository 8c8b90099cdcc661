"""Builds and collects the errors of expressions."""

from collections.abc import Callable, Iterable
from typing import Any

from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import ExpressionError, Tree
from podlaw.engine.syntax.types import Type


def fail(tree: Tree, message: str, hint: str = "", at_name: bool = False, written: object = "") -> ExpressionError:
    """Return an error at a tree or, with ``at_name``, at its field name or operator.

    ``written`` is the wrong text or expression.
    """
    place = tree.named if at_name and tree.named is not None else tree.place
    return ExpressionError(place.problem(message, hint, written))


def article(type_: Type) -> str:
    """Return the name of a type with its article."""
    name = str(type_)
    if name in ("quantities", "nothing"):
        return f"a set of {name}" if name == "quantities" else name
    return f"an {name}" if name[0] in "aeioAEIO" else f"a {name}"


def all_of(check: Callable[[Any], Any], items: Iterable[Any]) -> list[Any]:
    """Check the items one by one and return the results.

    :raises ExpressionError: with the errors of all items.
    """
    checked: list[Any] = []
    problems: list[Problem] = []
    for item in items:
        try:
            checked.append(check(item))
        except ExpressionError as error:
            problems += error.problems
    if problems:
        raise ExpressionError(*problems)
    return checked

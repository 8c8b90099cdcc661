"""Generates the functions for expressions with loops: `any`, `first`, `sum`, `list` and the like.

Python calls a function with plain loops several times as fast as it runs a generator.
"""

from typing import NamedTuple

from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.types import INT64, NUMBER, QUANTITIES, QUANTITY


class Fold(NamedTuple):
    """The code of a loop: ``start`` comes before it, ``step`` is its body, and ``result`` is returned after it."""

    start: str
    step: str
    result: str
    empty: str = ""
    """The result without elements, if it is simple; it saves the call."""


_FOLDS = {
    "any": Fold("", "return True", "False", "False"),
    "every": Fold("", "if not {condition}: return False", "True", "True"),
    "first": Fold("", "return {element}", "None"),
    "last": Fold("last = None", "last = {element}", "last"),
    "count": Fold("count = 0", "count += 1", "count"),
    "map": Fold("entries = {}", "entries[{key}] = {element}", "entries"),
}
_FOLD_OF_NO = Fold("", "return False", "True", "True")
"""For `no x in xs where ...`."""
_RESULTS = {"list": "tuple(items)", "max": "largest(items)", "min": "min(items, default=None)"}
_SUMS_OF_ITEMS = {QUANTITY: ("sum_quantities(items)", ""), QUANTITIES: ("sum_by_resource(items)", "{}")}


def fold_of(term: Term) -> Fold:
    """Return how an aggregate or quantifier combines its elements."""
    if term.data in _FOLDS or term.operation == "quantifier":
        return _FOLDS.get(term.data, _FOLD_OF_NO)
    if term.data == "sum" and term.type in _SUMS_OF_ITEMS:
        return Fold("items = []", "items.append({element})", *_SUMS_OF_ITEMS[term.type])
    if term.data == "sum":
        return Fold("total = 0", "total += {element}", "wrapped(total)" if term.type in (INT64, NUMBER) else "total")
    if term.type == QUANTITIES:  # `max of` resource lists
        return Fold("total = {}", "total = combined(total, {element}, larger)", "total", "{}")
    return Fold("items = []", "items.append({element})", _RESULTS[term.data], "()" if term.data == "list" else "")

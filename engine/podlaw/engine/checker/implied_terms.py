"""Makes and recognises the fallbacks and tests that the checker adds to a rule. Their trees have the form "implied"."""

from dataclasses import replace
from fractions import Fraction
from typing import Final

from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.types import BOOL, EXACT, FLOAT64, INT64, QUANTITY, TEXT
from podlaw.engine.values.quantity import parse as parse_quantity

_EMPTY_VALUES: Final = {
    QUANTITY: parse_quantity("0"),
    EXACT: Fraction(0),
    INT64: 0,
    FLOAT64: 0.0,
    TEXT: "",
    BOOL: False,
}


def with_fallback(term: Term, text: str | None = None) -> Term:
    """Return `term otherwise TEXT`. Without a text, the fallback is 0, false or empty. An object has no such value."""
    tree = _make_tree(term, term.tree.written)
    if term.type in _EMPTY_VALUES:
        value = _EMPTY_VALUES[term.type] if text is None else text
        fallback = Term("constant", term.type, optional=False, tree=tree, data=value)
    else:
        fallback = Term("list" if term.type.of else "nothing", term.type, optional=False, tree=tree)
    return Term("otherwise", term.type, optional=False, tree=replace(term.tree, api_field=""), parts=(term, fallback))


def imply_test(term: Term, word: str) -> Term:
    """Return `term is present` or `term is absent`."""
    tree = _make_tree(term, f"{term.tree} is {word}")
    return Term("test", BOOL, optional=False, tree=tree, parts=(term,), data=word)


def find_completed_value(term: Term) -> Term | None:
    """Return the value that a term gives an implied fallback or test; None for any other term."""
    if _has_implied_fallback(term) or (term.operation == "test" and _is_implied(term)):
        return term.parts[0]
    return None


def as_written(term: Term) -> Term:
    """Return a value without its implied fallback."""
    return term.parts[0] if _has_implied_fallback(term) else term


def is_guarded_comparison(term: Term) -> bool:
    """Whether an `and` or `or` is a single comparison as its author wrote it, with an implied test before it."""
    # A doubt has parts with the same trees, but with other operations.
    return [part.operation for part in term.parts] == ["test", "compare"] and _is_implied(term.parts[0])


def has_implied(term: Term) -> bool:
    """Whether the checker has added anything to a term."""
    return any(map(_is_implied, term.all()))


def find_implied_places(term: Term) -> set[Place]:
    """Return the places of the values to which the checker has added something."""
    return {subterm.tree.place for subterm in term.all() if _is_implied(subterm)}


def _has_implied_fallback(term: Term) -> bool:
    return term.operation == "otherwise" and _is_implied(term.parts[1])


def _is_implied(term: Term) -> bool:
    return term.tree.form == "implied"


def _make_tree(term: Term, written: str) -> Tree:
    return Tree("implied", "", (), term.tree.place, written=written)

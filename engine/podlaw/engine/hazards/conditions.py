"""Finds the influences on a comparison or test from the values of its operands.

For example:

    limit > 8Gi            rises if the limit goes up, and ends above 8Gi
    limit > request        rises if the limit goes up, or the request goes down
    limit = request        can rise or fall with any change of either
    request is absent      rises if the request is removed, which is a switch
"""

from fractions import Fraction
from typing import Final

from podlaw.engine.checker.reachability import OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import Influence, Influences, Link, as_switches, both_ways, for_resource, negate
from podlaw.engine.hazards.values import Value, opaque, presence_of
from podlaw.engine.syntax.outline import ANY_RESOURCE, Move
from podlaw.engine.syntax.types import QUANTITIES

_MIRRORED: Final = {"<": ">", "<=": ">=", ">": "<", ">=": "<=", "=": "=", "!=": "!="}


def of_comparison(term: Term, left: Value, right: Value) -> Influences:
    """Return the influences on `left OPERATOR right`."""
    operator = term.data
    left_term, right_term = term.parts
    if operator == "in" and right_term.type == QUANTITIES:
        presence = [for_resource(presence_of(right), resource) for resource in left.resources]
        return both_ways(left.influences).union(*presence)
    if operator == "in" or not left_term.type.numeric:
        return opaque(left, right).influences

    influences = _of_left_side(left, operator, right) | _of_left_side(right, _MIRRORED[operator], left)
    comparison = str(left_term.tree), operator, str(right_term.tree)
    return frozenset(_with_comparison(influence, comparison) for influence in influences)


def _of_left_side(value: Value, operator: str, other: Value) -> Influences:
    """Return the influences on ``value OPERATOR other`` that come from its left side."""
    influences = value.influences
    if other.number == 0 and not value.may_be_negative and operator in (">", "!=", "=", "<="):
        # Nothing lies below 0, so an amount that falls matters only once it gets there.
        influences = frozenset(
            influence
            for influence in influences
            if influence.raises or influence.link is Link.TESTED or influence.adds_or_removes
        )
        return influences if operator in (">", "!=") else negate(influences)
    if operator in ("=", "!="):
        return both_ways(influences)

    if operator in ("<", "<="):
        influences = negate(influences)
    if other.number is None:
        return influences
    return frozenset(_with_bound(influence, operator, other.number) for influence in influences)


def _with_bound(influence: Influence, operator: str, number: Fraction) -> Influence:
    """Limit an influence on a comparison to the amounts that end on the side of the bound that it favours."""
    if influence.link is not Link.DIRECT or influence.change.move == Move.REMOVED:
        return influence
    side = operator if influence.raises else OPPOSITES[operator]
    return influence.with_change(bound=(side, str(number)))


def _with_comparison(influence: Influence, comparison: tuple[str, ...]) -> Influence:
    """Name the comparison that measures an influence, unless its two sides can stay as they are despite the change."""
    if influence.is_masked or influence.link is Link.TESTED:
        return influence
    return influence.with_change(comparison=comparison)


def of_test(term: Term, value: Value) -> Influences:
    """Return the influences on `value is present`, `is absent` or `is empty`."""
    (operand,) = term.parts
    influences = for_resource(presence_of(value), ANY_RESOURCE) | value.length
    # A number can be an amount although it is computed, as a total is.
    links_of_amount = {Link.DIRECT, Link.COMPUTED} if operand.type.numeric else {Link.DIRECT}
    is_amount = all(influence.link in links_of_amount and not influence.is_masked for influence in influences)
    if is_amount and term.data != "empty":
        influences = as_switches(influences)
    return influences if term.data == "present" else negate(influences)


def has_upper_bounds(condition: Influences, conjunction: Influences) -> bool:
    """Whether a condition needs some amounts to be high, and the `and` around it needs each of them to be low."""
    must_be_high = _find_raising_amounts(condition, Move.UP)
    return bool(must_be_high) and must_be_high <= _find_raising_amounts(conjunction, Move.DOWN)


def _find_raising_amounts(influences: Influences, move: str) -> set[tuple[object, ...]]:
    """Return the amounts that raise a condition if they make this move."""
    changes = [influence.change for influence in influences if influence.raises]
    return {(change.kind, change.path, change.resource) for change in changes if change.move == move}

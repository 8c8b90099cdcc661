"""Finds the influences on a comparison or test from the values of its operands.

A condition *rises* if it becomes true, or holds by a wider margin. A *switch* is a change that only turns it on or off,
without a margin. For example:

    limit > 8Gi            rises if the limit goes up, and ends above 8Gi
    limit > request        rises if the limit goes up, or the request goes down
    limit = request        can rise or fall with any change of either
    request is absent      rises if the request is removed, which is a switch
"""

from fractions import Fraction
from typing import Final, NamedTuple

from podlaw.engine.checker.reachability import OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import Influence, Influences, Link, as_switches, both_ways, for_resource, negate
from podlaw.engine.hazards.values import Value, opaque, presence_of
from podlaw.engine.syntax.outline import ANY_RESOURCE, Move
from podlaw.engine.syntax.types import QUANTITIES

_MIRRORED: Final = {"<": ">", "<=": ">=", ">": "<", ">=": "<=", "=": "=", "!=": "!="}


class _Amount(NamedTuple):
    """An amount in an object, such as the memory limit of a Pod's containers."""

    kind: str
    path: tuple[str, ...]
    resource: str


def of_comparison(term: Term, left: Value, right: Value) -> Influences:
    """Return the influences on `left OPERATOR right`."""
    operator = term.data
    left_term, right_term = term.parts
    if operator == "in" and right_term.type == QUANTITIES:  # "cpu" in limits
        presence = [for_resource(presence_of(right), resource) for resource in left.resources]
        return both_ways(left.influences).union(*presence)
    if operator == "in" or not left_term.type.numeric:
        return opaque(left, right).influences  # without an order, each change counts in both directions

    influences = _of_left_side(left, operator, right) | _of_left_side(right, _MIRRORED[operator], left)
    comparison = str(left_term.tree), operator, str(right_term.tree)
    return frozenset(_with_comparison(influence, comparison) for influence in influences)


def _of_left_side(value: Value, operator: str, other: Value) -> Influences:
    """Return the influences on ``value OPERATOR other`` that come from its left side."""
    influences = value.influences
    asks_whether_zero = other.number == 0 and not value.may_be_negative and operator in (">", "!=", "=", "<=")
    if asks_whether_zero:
        influences = frozenset(filter(_matters_at_zero, influences))
        return influences if operator in (">", "!=") else negate(influences)
    if operator in ("=", "!="):
        return both_ways(influences)

    if operator in ("<", "<="):
        influences = negate(influences)
    if other.number is None:
        return influences
    return frozenset(_with_bound(influence, operator, other.number) for influence in influences)


def _matters_at_zero(influence: Influence) -> bool:
    """Whether a change matters to `limit = 0`. Nothing lies below 0, so a falling amount does only once it is gone."""
    return influence.raises or influence.adds_or_removes or _comes_through_condition(influence)


def _comes_through_condition(influence: Influence) -> bool:
    """Whether the amount only selects the value, as the limit does in `if limit > 8Gi then 1 else 0`."""
    return influence.link is Link.TESTED


def _with_bound(influence: Influence, operator: str, number: Fraction) -> Influence:
    """Limit an influence on a comparison to the amounts that end on the side of the bound that it favours.

    A rising limit raises `limit > 8Gi` only if it ends `> 8Gi`, and a falling one lowers it only if it ends `<= 8Gi`.
    """
    if influence.link is not Link.DIRECT or influence.change.move == Move.REMOVED:
        return influence
    side = operator if influence.raises else OPPOSITES[operator]
    return influence.with_change(bound=(side, str(number)))


def _with_comparison(influence: Influence, comparison: tuple[str, ...]) -> Influence:
    """Name the comparison that measures an influence: its left side, operator and right side as they are written.

    It measures nothing if its sides can stay as they are despite the change. A maximum *masks* a change in this way.
    """
    if influence.is_masked or _comes_through_condition(influence):
        return influence
    return influence.with_change(comparison=comparison)


def of_test(term: Term, value: Value) -> Influences:
    """Return the influences on `value is present`, `is absent` or `is empty`."""
    test = term.data
    (operand,) = term.parts
    on_presence = for_resource(presence_of(value), ANY_RESOURCE) | value.length_influences
    if test != "empty" and is_plain_amount(on_presence, may_be_computed=operand.type.numeric):
        on_presence = as_switches(on_presence)
    return on_presence if test == "present" else negate(on_presence)


def is_plain_amount(influences: Influences, *, may_be_computed: bool = False) -> bool:
    """Whether a value is an amount, such as `limit`, or a computed one, such as a total. A maximum is neither."""
    links = {Link.DIRECT, Link.COMPUTED} if may_be_computed else {Link.DIRECT}
    return all(influence.link in links and not influence.is_masked for influence in influences)


def as_presence_test(influences: Influences) -> Influences:
    """Return the influences on `amount > 0` where that only means `amount is present`."""
    return as_switches(influence for influence in influences if influence.adds_or_removes)


def has_upper_bounds(condition: Influences, conjunction: Influences) -> bool:
    """Whether a condition needs some amounts to be high, and the `and` around it needs each of them to be low.

    That is so for `request > 0` within `request > 0 and request < 100m`.
    """
    must_be_high = _find_raising_amounts(condition, Move.UP)
    return bool(must_be_high) and must_be_high <= _find_raising_amounts(conjunction, Move.DOWN)


def _find_raising_amounts(influences: Influences, move: str) -> set[_Amount]:
    """Return the amounts that raise a condition if they make this move."""
    changes = [influence.change for influence in influences if influence.raises]
    return {_Amount(change.kind, change.path, change.resource) for change in changes if change.move == move}

"""Finds the influences on a condition from the values of its operands.

An *influence* is a change of an amount that raises or lowers a value. A condition *rises* if it becomes true, or holds
by a wider margin. This is what each change of a limit does, where an absent limit counts as 0 in comparisons:

    condition           goes up             goes down             is added            is removed
    limit > request     raises              lowers                raises              lowers
    limit < request     lowers              raises                lowers              raises
    limit = request     either              either                either              either
    limit > 8Gi         raises if > 8Gi     lowers if <= 8Gi      raises if > 8Gi     lowers
    limit > 0           raises              -                     raises              lowers
    limit is absent     -                   -                     lowers              raises

The webhook uses this to decide whether an update makes an existing violation worse. For that, an influence records:

- ``bound``: the "if > 8Gi" above. A limit that goes from 2Gi to 4Gi cannot violate `limit > 8Gi`.
- ``comparison``: which numbers of a finding to look at. From 9Gi to 10Gi, they show that `limit > 8Gi` got worse.
- ``is_switch``: that the condition is only on or off. If `limit is absent` held before too, nothing got worse.
"""

from fractions import Fraction
from typing import Final, NamedTuple

from podlaw.engine.checker.reachability import OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import (
    Influence,
    Influences,
    Link,
    as_switches,
    both_ways,
    for_resource,
    negate,
    without_switches,
)
from podlaw.engine.hazards.values import Value, merge, opaque, presence_of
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
    return frozenset(_with_comparison(influence, left_term, operator, right_term) for influence in influences)


def _of_left_side(value: Value, operator: str, other: Value) -> Influences:
    """Return the influences on ``value OPERATOR other`` that come from its left side."""
    influences = value.influences
    if other.number == 0 and not value.may_be_negative:
        # Such a value is either 0 or above it, so `!= 0` means `> 0`, and `= 0` and `<= 0` mean the opposite.
        on_above_zero = frozenset(filter(_matters_at_zero, influences))
        if operator in (">", "!="):
            return on_above_zero
        if operator in ("=", "<="):
            return negate(on_above_zero)
    if operator in ("=", "!="):
        return both_ways(influences)

    if operator in ("<", "<="):
        influences = negate(influences)
    if other.number is None:
        return influences
    return frozenset(_with_bound(influence, operator, other.number) for influence in influences)


def _matters_at_zero(influence: Influence) -> bool:
    """Whether a change matters to `limit > 0`. From 2Gi to 1Gi does not; from 2Gi to 0 does, as a removal."""
    only_shrinks = not influence.raises and not influence.adds_or_removes
    return not only_shrinks or _comes_through_condition(influence)


def _comes_through_condition(influence: Influence) -> bool:
    """Whether the amount only selects the value, as the limit does in `if limit > 8Gi then 1 else 0`."""
    return influence.link is Link.TESTED


def _with_bound(influence: Influence, operator: str, number: Fraction) -> Influence:
    """Limit an influence on a comparison to the amounts that end on the side of the bound that it favours.

    A rising limit raises `limit > 8Gi` only if it ends `> 8Gi`, and a falling one lowers it only if it ends `<= 8Gi`.
    """
    is_the_amount_itself = influence.link is Link.DIRECT  # `limit + request > 8Gi` sets no bound on the limit
    if not is_the_amount_itself or influence.change.move == Move.REMOVED:
        return influence
    side = operator if influence.raises else OPPOSITES[operator]
    return influence.with_change(bound=(side, str(number)))  # such as (">", "8589934592")


def _with_comparison(influence: Influence, left: Term, operator: str, right: Term) -> Influence:
    """Record the text of a comparison, such as ("limit", ">", "8Gi"), to look up its two numbers in a finding.

    That is of no use if the numbers can hide the change. Beside a limit of 12Gi, another one can go from 9Gi to 10Gi
    while their maximum stays the same: the change ``is_masked``.
    """
    if influence.is_masked or _comes_through_condition(influence):
        return influence
    return influence.with_change(comparison=(str(left.tree), operator, str(right.tree)))


def of_test(term: Term, value: Value) -> Influences:
    """Return the influences on `value is present`, `is absent` or `is empty`.

    `limit is present` is about one amount, so adding that limit is a switch. A maximum of limits is already present
    with one of them, yet adding a second one must still count, so that is no switch. `is empty` never has switches.
    """
    test = term.data
    (operand,) = term.parts
    on_presence = for_resource(presence_of(value), ANY_RESOURCE) | value.length_influences
    is_about_one_amount = test != "empty" and is_plain_amount(on_presence, may_be_computed=operand.type.numeric)
    if is_about_one_amount:
        on_presence = as_switches(on_presence)
    return on_presence if test == "present" else negate(on_presence)


def of_alternatives(alternatives: list[Value]) -> Influences:
    """Return the influences on `a or b`. None is a switch, because it may have held before for another alternative."""
    return without_switches(merge(*alternatives).influences)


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

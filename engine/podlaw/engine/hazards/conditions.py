"""Finds the influences on a comparison or an `or` from the values of its operands.

An *influence* is a change of an amount that raises or lowers a value. A condition *rises* if it becomes true, or holds
by a wider margin. This is what each change of a limit does, where an absent limit counts as 0 in comparisons:

    condition           goes up             goes down             is added            is removed
    limit > request     raises              lowers                raises              lowers
    limit < request     lowers              raises                lowers              raises
    limit = request     either              either                either              either
    limit > 8Gi         raises if > 8Gi     lowers if <= 8Gi      raises if > 8Gi     lowers
    limit > 0           raises              -                     raises              lowers
"""

from fractions import Fraction

from podlaw.engine.checker.reachability import MIRRORED, OPPOSITES
from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import Dependence, Influence, Influences, both_ways, for_resource, negate
from podlaw.engine.hazards.presence import presence_of
from podlaw.engine.hazards.values import Value, merge, opaque
from podlaw.engine.syntax.outline import Move
from podlaw.engine.syntax.types import QUANTITIES


def of_comparison(term: Term, left: Value, right: Value) -> Influences:
    """Return the influences on `left OPERATOR right`."""
    operator = term.data
    left_term, right_term = term.parts
    if operator == "in" and right_term.type == QUANTITIES:  # "cpu" in limits
        presence = [for_resource(presence_of(right), resource) for resource in left.resources]
        return both_ways(left.influences).union(*presence)
    if operator == "in" or not left_term.type.numeric:
        return opaque(left, right).influences  # without an order, each change counts in both directions

    influences = _of_left_side(left, operator, right) | _of_left_side(right, MIRRORED[operator], left)
    return frozenset(_with_comparison(influence, term) for influence in influences)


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
    selects_value = influence.dependence is Dependence.CONDITIONAL  # as in `if limit > 8Gi then 1 else 0`
    return influence.raises or influence.adds_or_removes or selects_value


def _with_bound(influence: Influence, operator: str, number: Fraction) -> Influence:
    """Limit an influence on a comparison to the amounts that end on the side of the bound that it favours.

    A rising limit raises `limit > 8Gi` only if it ends `> 8Gi`, and a falling one lowers it only if it ends `<= 8Gi`.
    """
    is_the_amount_itself = influence.dependence is Dependence.DIRECT  # `limit + request > 8Gi` bounds neither
    if not is_the_amount_itself or influence.change.move == Move.REMOVED:
        return influence
    side = operator if influence.raises else OPPOSITES[operator]
    return influence.with_change(bound=(side, str(number)))  # such as (">", "8589934592")


def _with_comparison(influence: Influence, term: Term) -> Influence:
    """Record which two numbers of a finding measure a change: from 9Gi to 10Gi, `limit > 8Gi` visibly gets worse."""
    numbers_may_stay_equal = influence.via_max_or_min or influence.dependence is Dependence.CONDITIONAL
    if numbers_may_stay_equal:
        return influence
    left, right = term.parts
    return influence.with_change(comparison=(str(left.tree), term.data, str(right.tree)))  # ("limit", ">", "8Gi")


def of_alternatives(alternatives: list[Value]) -> Influences:
    """Return the influences on `a or b`. Even a test of presence can worsen it, if it held for another alternative."""
    return frozenset(influence.with_change(only_tests_presence=False) for influence in merge(*alternatives).influences)

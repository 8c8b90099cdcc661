"""Divides a bound on a total among the amounts that make up the total.

Three containers have cpu limits of 1, 4 and 6, and the Pod may have 7. The first keeps its limit, and the other two get
a *share* of 3 each.

Only the rules know which amounts a total adds up. This module therefore proposes each likely choice, and the search
finds out which is right.
"""

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from math import ceil, floor
from operator import gt, lt
from typing import Final

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues
from podlaw.analysis.fixes.bounds import Bound
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity.quantity import Quantity
from podlaw.engine.values.scaling import THREE_DIGITS

_UNITS: Final = {
    **{f"{prefix}i": Fraction(1024**power) for power, prefix in reversed(list(enumerate("KMGTPE", 1)))},
    "": Fraction(1),
    "m": Fraction(1, 1000),
}
"""An amount that is not a whole number of any of these is written in one that leaves three digits, if there is one."""


def divide_total(current: AmountValues, bound: Bound) -> Iterator[tuple[list[AmountPath], str]]:
    """Yield ways to meet a bound on a total, each as the amounts to change, and the share that all of them get."""
    total = quantity_of(bound.text)
    if total is None:
        return
    quantities = {amount: quantity_of(text) for amount, text in current.items()}
    present = {amount: quantity for amount, quantity in quantities.items() if quantity is not None}
    absent = [amount for amount in quantities if amount not in present]
    is_beyond = gt if bound.is_upper else lt

    for requirement in dict.fromkeys(amount.requirement for amount in current):
        for summands in _likely_summands(quantities, requirement):
            share_text = level(summands, total, is_upper=bound.is_upper)
            share = quantity_of(share_text)
            if share is None:
                continue
            # Move requests and limits alike; then set the absent ones too; then only those that are added up.
            beyond = [amount for amount, summand in present.items() if is_beyond(summand, share)]
            yield beyond, share_text
            yield beyond + absent, share_text
            yield [amount for amount in beyond + absent if amount.requirement == requirement], share_text


def _likely_summands(
    quantities: Mapping[AmountPath, Quantity | None], requirement: str
) -> Iterator[list[Quantity | None]]:
    """Yield the requests, or the limits, that a total may add up. None stands for an absent one."""
    amounts = [amount for amount in quantities if amount.requirement == requirement]
    yield [quantities[amount] for amount in amounts]

    # Only those of `containers`, only those of `initContainers`, and so on.
    for spec_field in dict.fromkeys(amount.spec_field for amount in amounts):
        yield [quantities[amount] for amount in amounts if amount.spec_field == spec_field]

    # One amount alone, whose share is the whole total.
    yield [None]


def level(amounts: Sequence[Quantity | None], total: Quantity, *, is_upper: bool) -> str:
    """Return the level that brings the sum of amounts to a total, "" if there is none.

    Amounts above it are cut to it or, without ``is_upper``, those below it are raised; an absent amount becomes the
    level. To bring 1, 4 and 6 down to a total of 7, the level is 3: they become 1, 3 and 3.
    """
    present = sorted((amount.exact for amount in amounts if amount is not None), reverse=not is_upper)
    remainder = total.exact
    sharers = len(amounts)

    # An amount that is within its share stays as it is, and the others share the remainder.
    for amount in present:
        share = remainder / sharers
        must_move = amount > share if is_upper else amount < share
        if must_move:
            break
        remainder -= amount
        sharers -= 1

    if not sharers or remainder <= 0:
        return ""
    return _format_rounded(remainder / sharers, is_upper=is_upper)


def _format_rounded(amount: Fraction, *, is_upper: bool) -> str:
    """Return a short text for roughly an amount: rounded down with ``is_upper``, else up; "" if nothing is left."""
    rounded = floor if is_upper else ceil
    for suffix, unit in _UNITS.items():
        number = amount / unit
        if number.denominator == 1 or number >= THREE_DIGITS:
            return f"{rounded(number)}{suffix}"
    thousandths = rounded(amount * 1000)
    return f"{thousandths}m" if thousandths else ""

"""Divides a bound on a total among the amounts that make up the total.

Three containers have cpu limits of 1, 4 and 6, and the Pod may have 7. The first keeps its limit, and the other two get
a *share* of 3 each.

Only the rules know which amounts a total adds up. This module therefore proposes each likely choice, and the search
finds out which is right.
"""

from collections.abc import Iterator, Mapping

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues
from podlaw.analysis.fixes.bounds import Bound
from podlaw.analysis.fixes.levelling import level
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity.quantity import Quantity


def divide_total(current: AmountValues, bound: Bound) -> Iterator[tuple[list[AmountPath], str]]:
    """Yield ways to meet a bound on a total, each as the amounts to change, and the share that all of them get."""
    total = quantity_of(bound.text)
    if total is None:
        return
    quantities = {amount: quantity_of(text) for amount, text in current.items()}
    present = {amount: quantity for amount, quantity in quantities.items() if quantity is not None}
    absent = [amount for amount in quantities if amount not in present]

    for requirement in dict.fromkeys(amount.requirement for amount in current):
        for summands in _likely_summands(quantities, requirement):
            share_text = level(summands, total, is_upper=bound.is_upper)
            share = quantity_of(share_text)
            if share is None:
                continue
            # Move requests and limits alike; then set the absent ones too; then only those that are added up.
            beyond = _beyond_share(present, share, is_upper=bound.is_upper)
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


def _beyond_share(summands: Mapping[AmountPath, Quantity], share: Quantity, *, is_upper: bool) -> list[AmountPath]:
    """Return the amounts that are above their share of an upper bound, or below their share of a lower one."""
    if is_upper:
        return [amount for amount, summand in summands.items() if summand > share]
    return [amount for amount, summand in summands.items() if summand < share]

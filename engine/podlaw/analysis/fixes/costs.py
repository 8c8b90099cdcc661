"""Ranks the changes that a search could try.

The *size* of a change is the logarithm of its factor, so halving an amount is as large as doubling it. Its *harm* is
the size times a weight from the rules, which is 0 for a harmless change, such as raising a limit.
"""

import math
from collections.abc import Container
from functools import cache
from typing import Final, NamedTuple

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, direction
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.values.functions import quantity_of

_CUT_TO_ZERO: Final = 100.0
"""The size of a cut to zero, which has no logarithm."""

_SCARCE_WEIGHT: Final = 100.0
"""The weight of raising a scarce resource. It is so high that a cut is preferred."""


class Cost(NamedTuple):
    """What makes changes better or worse, the most important thing first."""

    harm: float = 0
    changed_amounts: int = 0
    outside_rejected_holders: int = 0
    size: float = 0


class CostModel:
    """Computes the costs of changes to one object. The ``scarce`` resources are those that a quota is short of."""

    def __init__(self, trials: Trials, scarce: Container[str]) -> None:
        self._trials = trials
        self._scarce = scarce
        self._rejected_holders = {trials.group_of(finding).holder for finding in trials.rejections(trials.baseline)}
        self._measure = cache(self._measure_change)

    def cost(self, changes: AmountValues) -> Cost:
        """Return the cost of all these changes together; the lower, the better."""
        measures = [self._measure(amount, text) for amount, text in changes.items()]
        return Cost(
            harm=round(sum(harm for harm, _ in measures), 9),  # so that rounding errors do not break a tie
            changed_amounts=len(changes),
            outside_rejected_holders=sum(amount.holder not in self._rejected_holders for amount in changes),
            size=sum(size for _, size in measures),
        )

    def _measure_change(self, amount: AmountPath, text: str) -> tuple[float, float]:
        """Return the harm and the size of setting one amount."""
        before = self._trials.effective(amount)
        move = direction(before, text)
        size = abs(_log(text) - _log(before))

        harm = self._trials.harm(amount, text)
        weight: float = harm.weight
        if move == "raise" and amount.resource in self._scarce:
            weight = _SCARCE_WEIGHT
        if harm.is_new:  # the higher a new limit is, the less it restricts
            return weight * (1 / max(size, 1)), size
        return weight * size, size


def _log(text: str) -> float:
    """Return the logarithm of an amount; a very low number if it is absent or not positive."""
    quantity = quantity_of(text)
    if quantity is None or quantity.sign <= 0:
        return -_CUT_TO_ZERO
    return math.log(quantity.exact.numerator) - math.log(quantity.exact.denominator)

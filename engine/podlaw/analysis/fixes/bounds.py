"""Reads the bounds of a rejection, and rules out the changes that cannot meet them.

A finding's explanation names the rejected field or total, its value, and the bounds within which it passes::

    {"at": "spec.containers[0].resources.limits[cpu]", "observed": "4", "atMost": "2"}
"""

from collections.abc import Mapping
from math import ceil, floor
from typing import NamedTuple

from podlaw.analysis.fixes.amounts import AmountValues, direction
from podlaw.analysis.fixes.notation import Rounding
from podlaw.analysis.fixes.rejections import Rejection
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.verdict import Finding


class Bound(NamedTuple):
    """The highest or the lowest value that passes."""

    text: str
    is_upper: bool

    @property
    def rounding(self) -> Rounding:
        """How to round an amount so that it stays within the bound."""
        return floor if self.is_upper else ceil


def all_bounds(explanation: Mapping[str, str]) -> list[Bound]:
    """Return the bounds that an explanation has, the lower one first."""
    return [Bound(explanation[key], is_upper=key == "atMost") for key in ("atLeast", "atMost") if key in explanation]


def main_bound(explanation: Mapping[str, str]) -> Bound | None:
    """Return the upper bound of an explanation, or else its lower bound."""
    bounds = all_bounds(explanation)
    return bounds[-1] if bounds else None


def has_fixed_bound(trials: Trials, finding: Finding) -> bool:
    """Whether only a change of the rejected amount itself solves a finding.

    A LimitRange's ``max`` is fixed. The bound that a ratio puts on a limit is not, because it moves with the request.
    """
    return trials.rules.remedy(finding) == "amount"


class BoundFilter:
    """Saves evaluations: if a limit is too high, for example, raising it cannot help.

    ``current`` has the values of the amounts that may change.
    """

    def __init__(self, trials: Trials, rejection: Rejection, current: AmountValues) -> None:
        explanation = rejection.finding.explanation
        self._current = current
        self._bound = main_bound(explanation)
        self._is_fixed = has_fixed_bound(trials, rejection.finding)
        self._is_about_all_holders = rejection.group.holder is None
        self._is_amount_missing = "observed" not in explanation
        # The bound is on the requests or on the limits, whichever the rejected path names.
        self._bounded = {amount for amount in current if amount.requirement in explanation.get("at", "")}

    def may_help(self, changes: AmountValues) -> bool:
        """Whether changes are worth an evaluation, as far as the bound tells."""
        bound = self._bound
        if bound is None:
            return True

        wrong_way = "raise" if bound.is_upper else "lower"
        moves = {amount: direction(self._current[amount], text) for amount, text in changes.items()}
        bounded_moves = {move for amount, move in moves.items() if move and amount in self._bounded}
        useful_moves = bounded_moves - {wrong_way}

        if not self._is_fixed or not self._bounded:  # a change of another amount may move the bound
            moves_others = any(move for amount, move in moves.items() if amount not in self._bounded)
            return moves_others or bool(useful_moves)
        if bound.is_upper and self._is_about_all_holders and self._has_summand_above(bound, changes):
            return False
        if bound.is_upper and not self._is_amount_missing:  # a further amount cannot lower what is too high
            useful_moves.discard("add")
        return bool(useful_moves)

    def _has_summand_above(self, bound: Bound, changes: AmountValues) -> bool:
        """Whether a total stays too high, because one of its amounts exceeds the bound alone."""
        after = self._current | changes
        return any(direction(bound.text, after[amount]) == "raise" for amount in self._bounded)

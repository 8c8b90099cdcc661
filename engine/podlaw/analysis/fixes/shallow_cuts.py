"""Takes back as much of a cut as possible, for rules that do not say which amount passes."""

from collections import defaultdict
from collections.abc import Callable
from fractions import Fraction
from math import ceil, floor
from typing import Final

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, direction, values_by_path
from podlaw.analysis.fixes.notation import in_units_of
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import Quantity, parse
from podlaw.engine.values.resource_lists import product
from podlaw.engine.values.scaling import THREE_DIGITS, scaled, units_of

MAX_SINGLE: Final = 8
"""The most cuts that are also tried one by one."""
_MAX_HALVINGS: Final = 20
_MAX_BISECTIONS: Final = 40


def shallowest(trials: Trials, changes: AmountValues) -> AmountValues | None:
    """Return the changes with each cut as small as it can be; None if there are too many to find that out.

    Equal cuts move together, as a request and its limit must; then each moves alone. The search is a bisection, so it
    assumes that the amounts that pass have no gaps.
    """
    groups: dict[object, list[AmountPath]] = defaultdict(list)
    for amount, text in changes.items():
        if direction(trials.effective(amount), text) in ("lower", "remove"):
            groups[amount.resource, quantity_of(text)].append(amount)
    if len(groups) > MAX_SINGLE:
        return None

    rounds = list(groups.values())
    singles = [[amount] for group in rounds for amount in group]
    if 1 < len(singles) <= MAX_SINGLE:
        rounds += singles
    for group in rounds:
        changes = _take_back_cut(trials, changes, [amount for amount in group if amount in changes])
    return changes


def _take_back_cut(trials: Trials, changes: AmountValues, group: list[AmountPath]) -> AmountValues:
    """Return the changes with some amounts at the highest common value that passes; none exceeds its old value."""
    if not group:
        return changes
    before = {amount: parse(trials.effective(amount)) for amount in group}

    def cut_to(level: Quantity) -> AmountValues:
        kept = {amount: text for amount, text in changes.items() if amount not in before}
        cut = (amount for amount in group if level < before[amount])
        return kept | {amount: in_units_of(level.text, [trials.effective(amount)]) for amount in cut}

    def passes(level: Quantity) -> bool:
        return not trials.rejections(trials.verdict(cut_to(level)))

    top = max(before.values())
    if passes(top):
        return cut_to(top)

    values = values_by_path(trials.verdict(changes))
    after_cut = quantity_of(changes[group[0]] or values.get(group[0].path, ""))
    low = after_cut
    if low is None:  # the cut removes the amount, but the bisection needs a value that passes
        halves = (scaled(top, Fraction(1, 2**times)) for times in range(1, _MAX_HALVINGS))
        low = next(filter(passes, halves), None)
    if low is None or low >= top:
        return changes
    best = _find_highest_passing(low, top, passes)
    return changes if best == after_cut else cut_to(best)


def _find_highest_passing(low: Quantity, top: Quantity, passes: Callable[[Quantity], bool]) -> Quantity:
    """Return the highest amount below ``top`` that passes, in its units; ``low`` passes, and ``top`` does not."""
    high = top.exact
    # Bisect in ever smaller units, until the result has three digits.
    for unit in units_of(top):
        passing = floor(low.exact / unit.exact)
        failing = ceil(high / unit.exact)
        for _ in range(_MAX_BISECTIONS):
            if failing - passing <= 1:
                break
            middle = (passing + failing) // 2
            level = product(unit, middle)
            if passes(level):
                passing, low = middle, level
            else:
                failing, high = middle, level.exact
        if passing >= THREE_DIGITS:
            break
    return low

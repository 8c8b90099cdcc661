"""Searches for the least harmful change of amounts that solves all rejections of an object.

A best-first search finds most solutions. If it fails, brute force is tried. The solution is then made smaller.
For rules that do not say which amount passes, as much of each cut as possible is taken back.

The number of trials is limited. If a bound applies to the sum of several containers, the search can therefore miss a
fix, or propose a larger change than is needed. It can also miss a fix if several rules restrict one value.

For a house rule without ``atMost``, it lowers only resources that ``explain`` or a LimitRange names. It can give up if
more than eight amounts must fall, and miss the best value if the rule allows only some, such as multiples of 256Mi.
"""

from collections.abc import Callable, Container, Iterator
from fractions import Fraction
from itertools import product
from math import ceil, floor
from typing import Final, NamedTuple

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, direction, values_by_path
from podlaw.analysis.fixes.best_first import BestFirstSearch
from podlaw.analysis.fixes.candidates import MAX_HOLDERS
from podlaw.analysis.fixes.costs import CostModel
from podlaw.analysis.fixes.notation import in_units_of
from podlaw.analysis.fixes.rejections import RejectionLog
from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.fixes.whole_amounts import in_whole_amounts
from podlaw.engine.values import resource_lists
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.quantity import Quantity, parse
from podlaw.engine.values.scaling import THREE_DIGITS, scaled, units_of
from podlaw.engine.verdict import Finding
from podlaw.manifests.json_path import at

MAX_EVALUATIONS: Final = 400
"""The most changes that are tried for one object."""

MAX_READ: Final = 50_000
"""The most lists of amounts that all tries may read together. A Pod of 1000 containers has 2000, so gets 25 tries."""

MAX_COMBINATIONS: Final = 2500
"""The most combinations of amounts of one resource that are tried if nothing else helps."""

_MAX_SINGLE: Final = 8
"""The most cuts that are also tried one by one."""
_MAX_HALVINGS: Final = 20
_MAX_BISECTIONS: Final = 40


class SearchResult(NamedTuple):
    """The changes that solve all rejections, or None; and two findings that contradict each other, if any are known."""

    changes: AmountValues | None
    conflict: tuple[Finding, ...]


def find_changes(trials: Trials, scarce: Container[str] = ()) -> SearchResult:
    """Search for the best changes. Amounts of ``scarce`` resources are raised only if no cut helps."""
    log = RejectionLog(trials)
    costs = CostModel(trials, scarce)
    max_tries = min(MAX_EVALUATIONS, MAX_READ // max(len(trials.resource_lists), 1))
    search = BestFirstSearch(trials, log, costs, max_tries)

    changes = search.run()
    if changes is None and not search.conflict:
        changes = _search_by_brute_force(trials, log, costs)
    if changes is not None:
        changes = _minimize(trials, log, changes)
    if changes is not None:
        changes = in_whole_amounts(trials, changes)
    return SearchResult(changes, search.conflict)


def _search_by_brute_force(trials: Trials, log: RejectionLog, costs: CostModel) -> AmountValues | None:
    """Solve one resource after another with values that occur in the request; return None if that fails."""
    resources = dict.fromkeys(rejection.group.resource for rejection in log.try_changes({}))
    if "" in resources:  # a rejection names no resource
        return None
    lists = [resource_list for resource_list in trials.resource_lists if at(trials.object, resource_list.holder)]

    changes: AmountValues = {}
    for resource in resources:
        amounts = [resource_list.amount(resource) for resource_list in lists]
        cheapest_first = sorted(_list_combinations(trials, resource, amounts), key=costs.cost)
        for combination in cheapest_first:
            if all(rejection.group.resource != resource for rejection in log.try_changes(changes | combination)):
                changes |= combination
                break
        else:
            return None
    return None if log.try_changes(changes) else changes


def _list_combinations(trials: Trials, resource: str, amounts: list[AmountPath]) -> Iterator[AmountValues]:
    """Yield each way to give the amounts a known value, or to remove them; nothing if there are too many ways."""
    known = trials.values_of_other_objects.get(resource, ())
    texts = dict.fromkeys((*known, *map(trials.manifest_value, amounts), ""))
    if len(texts) ** len(amounts) <= MAX_COMBINATIONS:
        for choice in product(texts, repeat=len(amounts)):
            yield trials.without_unchanged(dict(zip(amounts, choice, strict=True)))


def _minimize(trials: Trials, log: RejectionLog, changes: AmountValues) -> AmountValues | None:
    """Return a solution that changes no more than it must; None if it has too many cuts to find that out."""
    needed = _drop_redundant(log, changes)
    if any(map(_hides_bound, log.findings)):  # the search had to guess, so it may have cut too deep
        return _make_cuts_shallow(trials, needed)
    return needed


def _drop_redundant(log: RejectionLog, changes: AmountValues) -> AmountValues:
    """Return the changes without those that others have made redundant."""
    if len(changes) > 2 * MAX_HOLDERS:  # each test takes an evaluation
        return changes
    for amount in tuple(changes):
        rest = {other: text for other, text in changes.items() if other != amount}
        shares_resource = any(other.resource == amount.resource for other in rest)
        if shares_resource and not log.try_changes(rest):
            changes = rest
    return changes


def _hides_bound(finding: Finding) -> bool:
    """Whether a house rule, or a rule that explains nothing, rejects without naming the highest amount that passes."""
    if finding.rule.house:
        return "atMost" not in finding.explanation
    return not (finding.field or finding.explanation)


def _make_cuts_shallow(trials: Trials, changes: AmountValues) -> AmountValues | None:
    """Return the changes with each cut as small as it can be; None if there are too many to find that out.

    Equal cuts move together, as a request and its limit must; then each moves alone. The search is a bisection, so it
    assumes that the amounts that pass have no gaps.
    """
    cuts = [amount for amount in changes if direction(trials.effective(amount), changes[amount]) in ("lower", "remove")]
    groups = grouped(cuts, lambda amount: (amount.resource, quantity_of(changes[amount])))
    if len(groups) > _MAX_SINGLE:
        return None

    rounds = list(groups.values())
    singles = [[amount] for group in rounds for amount in group]
    if 1 < len(singles) <= _MAX_SINGLE:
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
            level = resource_lists.product(unit, middle)
            if passes(level):
                passing, low = middle, level
            else:
                failing, high = middle, level.exact
        if passing >= THREE_DIGITS:
            break
    return low

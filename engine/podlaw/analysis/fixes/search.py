"""Searches for the least harmful change of amounts that solves all rejections of an object.

It tries the cheapest change first, and extends a change that solves one rejection but leaves or causes another.
``candidates.py`` proposes the changes. ``trials.py`` evaluates them.

A ``FindingGroup`` has the findings about one holder and resource. A *total* is a finding about a resource but no single
holder, such as the sum of all cpu limits.

The number of trials is limited. If a bound applies to the sum of several containers, the search can therefore miss a
fix, or propose a larger change than is needed. It can also miss a fix if several rules restrict one value.

For a house rule without ``atMost``, it lowers only resources that ``explain`` or a LimitRange names. It can give up if
more than eight amounts must fall, and miss the best value if the rule allows only some, such as multiples of 256Mi.
"""

import math
from collections.abc import Container
from dataclasses import dataclass
from itertools import product
from operator import attrgetter
from typing import Final, NamedTuple

from podlaw.analysis.fixes.candidates import MAX_OWNERS, dictated, options
from podlaw.analysis.fixes.shallow_cuts import shallowest
from podlaw.analysis.fixes.trials import (
    Amount,
    Amounts,
    FindingGroup,
    Trials,
    direction,
    holder_of,
    requirement_of,
    resource_of,
)
from podlaw.analysis.fixes.whole_amounts import in_whole_amounts
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import parse
from podlaw.engine.verdict import Finding
from podlaw.manifests.json_path import at

MAX_EVALUATIONS: Final = 400
"""The most changes that are tried for one object."""

MAX_READ: Final = 50_000
"""The most lists of amounts that all tries may read together. A Pod of 1000 containers has 2000, so gets 25 tries."""

MAX_COMBINATIONS: Final = 2500
"""The most combinations of amounts of one resource that are tried if nothing else helps."""

_PATIENCE: Final = 30
"""How many changes are tried for a finding in the order of their cost. After that, those near a solution come first."""

_CUT_TO_ZERO: Final = 100.0
"""The size of a cut to zero. Other changes are measured by the logarithm of their factor.

It also serves as a very high weight for raising a scarce resource.
"""


class _Cost(NamedTuple):
    """What makes changes better or worse, the most important thing first."""

    harm: float = 0
    changed_amounts: int = 0
    outside_rejected_holders: int = 0
    size: float = 0


@dataclass(frozen=True, slots=True, eq=False)
class _Candidate:
    """Changes that wait to be tried."""

    changes: Amounts
    cost: _Cost
    aims: frozenset[object] = frozenset()
    """The keys of the findings that the changes are meant to solve."""
    distance: tuple[int, ...] = ()
    """How many findings were unsolved before the last change: in the group that is being solved, and in all."""


class Search:
    """Solves the findings of one container and resource after another, and then those about totals.

    ``conflict`` contains two findings that contradict each other, once they are known.
    """

    def __init__(self, trials: Trials, scarce: Container[str] = ()) -> None:
        """Prepare a search in which amounts of ``scarce`` resources are raised only if no cut helps."""
        self.conflict: tuple[Finding, ...] = ()
        self._trials = trials
        self._scarce = scarce
        self._lacks_bound = False  # whether a house rule has rejected an amount without saying which one passes
        self._tries_left = min(MAX_EVALUATIONS, MAX_READ // max(len(trials.lists), 1))
        self._rejected_holders = {trials.group(finding).holder for finding in self._rejections({})}
        self._bounds: dict[object, dict[str, Finding]] = {}
        self._harms_and_sizes: dict[tuple[Amount, str], tuple[float, float]] = {}

    def run(self) -> Amounts | None:
        """Return the changes that solve all rejections, None if there are none."""
        self._note_conflicts(self._rejections({}))
        changes = self._solve_group_by_group()
        if changes is None and not self.conflict:
            changes = self._try_all_combinations()
        if changes is None:
            return None

        changes = self._drop_redundant(changes)
        if self._lacks_bound:
            changes = shallowest(self._trials, changes)
        return None if changes is None else in_whole_amounts(self._trials, changes)

    def _solve_group_by_group(self) -> Amounts | None:
        changes = dictated(self._trials)
        while rejections := self._rejections(changes):
            finding = min(rejections, key=self._is_total)  # totals come last
            solution = self._solve_group(finding, changes)
            if solution is None:
                return None
            changes = solution
        return changes

    def _solve_group(self, target: Finding, start: Amounts) -> Amounts | None:
        """Return the cheapest changes that solve the findings of a container and resource, and cause no others."""
        group = self._trials.group(target)
        postponed = {self._key(other) for other in self._rejections(start) if self._trials.group(other) != group}
        queue = [_Candidate(start, _Cost())]
        seen = {frozenset(start.items())}
        hurry_at = self._tries_left - _PATIENCE

        while queue and self._tries_left > 0 and not self.conflict:
            candidate = _pop_best(queue, in_hurry=self._tries_left <= hurry_at)
            self._tries_left -= 1

            rejections = {self._key(finding): finding for finding in self._rejections(candidate.changes)}
            due = (finding for key, finding in rejections.items() if key not in postponed)
            unsolved = [finding for finding in due if self._are_related(target, finding)]
            if self._tries_left <= hurry_at and not self._is_total(target):
                # Totals get their own turn later.
                unsolved = [finding for finding in unsolved if not self._is_total(finding)]
            if not unsolved:
                return self._repeat_for_twins(target, candidate.changes)

            self._note_conflicts(unsolved)
            has_met_aims = candidate.aims.isdisjoint(rejections)
            if has_met_aims:
                queue += self._extend(candidate, unsolved, group, seen)
        return None

    def _extend(
        self,
        candidate: _Candidate,
        unsolved: list[Finding],
        group: FindingGroup,
        seen: set[frozenset[tuple[Amount, str]]],
    ) -> list[_Candidate]:
        """Return the new candidates that may also solve the next finding, and add their changes to ``seen``."""
        next_finding = min(unsolved, key=self._priority)
        aims = candidate.aims | {self._key(next_finding)}
        unsolved_in_group = sum(self._trials.group(finding) == group for finding in unsolved)
        distance = unsolved_in_group, len(unsolved)

        successors = []
        for option in options(self._trials, next_finding, candidate.changes):
            changes = self._without_unchanged(candidate.changes | option)
            identity = frozenset(changes.items())
            if identity not in seen:
                seen.add(identity)
                successors.append(_Candidate(changes, self._cost(changes), aims, distance))
        return successors

    def _priority(self, finding: Finding) -> tuple[bool, bool]:
        """Return a sort key that puts totals last, and otherwise absolute bounds first."""
        return self._is_total(finding), not self._is_absolute(finding)

    def _note_conflicts(self, findings: list[Finding]) -> None:
        """Remember the bounds of findings, and set ``conflict`` if a lower bound exceeds an upper one."""
        for finding in filter(self._is_absolute, findings):
            bounds = self._bounds.setdefault(self._trials.group(finding), {})
            for role in ("atLeast", "atMost"):
                if role in finding.explanation:
                    bounds[role] = finding

            lower = bounds.get("atLeast")
            upper = bounds.get("atMost")
            if lower and upper and parse(lower.explanation["atLeast"]) > parse(upper.explanation["atMost"]):
                self.conflict = lower, upper

    def _repeat_for_twins(self, solved: Finding, changes: Amounts) -> Amounts:
        """Return the changes, repeated for other containers with the same finding and amounts if that helps them."""
        trials = self._trials
        rejections = self._rejections(changes)
        holder, resource = trials.group(solved)
        amounts = [(steps, resource) for steps in trials.lists if steps[:-1] == holder]
        similar = [finding for finding in rejections if _kind(finding) == _kind(solved)]

        repeated = dict(changes)
        for finding in similar:
            other_holder = trials.group(finding).holder
            if not other_holder:
                continue
            twins = {amount: ((*other_holder, requirement_of(amount)), resource) for amount in amounts}
            if all(trials.written(amount) == trials.written(twin) for amount, twin in twins.items()):
                repeated.update({twin: changes[amount] for amount, twin in twins.items() if amount in changes})

        remaining = set(map(self._key, self._rejections(repeated)))
        helps = remaining < set(map(self._key, rejections))
        return repeated if helps else changes

    def _try_all_combinations(self) -> Amounts | None:
        """Try all combinations of the known amounts, one resource after another; nothing if there are too many."""
        trials = self._trials
        resources = dict.fromkeys(trials.group(finding).resource for finding in self._rejections({}))
        if "" in resources:  # a rejection names no resource
            return None
        lists = [steps for steps in trials.lists if at(trials.object, steps[:-1])]

        changes: Amounts = {}
        for resource in resources:
            amounts = [(steps, resource) for steps in lists]
            combination = self._find_combination(resource, amounts, changes)
            if combination is None:
                return None
            changes |= combination
        return None if self._rejections(changes) else changes

    def _find_combination(self, resource: str, amounts: list[Amount], changes: Amounts) -> Amounts | None:
        """Return the cheapest values for the amounts that, on top of ``changes``, solve the resource's rejections."""
        trials = self._trials
        known = trials.known.get(resource, ())
        texts = dict.fromkeys((*known, *map(trials.written, amounts), ""))
        if len(texts) ** len(amounts) > MAX_COMBINATIONS:
            return None

        combinations = []
        for choice in product(texts, repeat=len(amounts)):
            combination = dict(zip(amounts, choice, strict=True))
            combinations.append(self._without_unchanged(combination))

        for combination in sorted(combinations, key=self._cost):
            rejections = self._rejections(changes | combination)
            if all(trials.group(finding).resource != resource for finding in rejections):
                return combination
        return None

    def _drop_redundant(self, changes: Amounts) -> Amounts:
        """Return the changes without those that others have made redundant."""
        if len(changes) > 2 * MAX_OWNERS:  # each test takes an evaluation
            return changes
        for amount in tuple(changes):
            rest = {other: text for other, text in changes.items() if other != amount}
            shares_resource = resource_of(amount) in map(resource_of, rest)
            if shares_resource and not self._rejections(rest):
                changes = rest
        return changes

    def _cost(self, changes: Amounts) -> _Cost:
        for amount, text in changes.items() - self._harms_and_sizes.keys():
            self._harms_and_sizes[amount, text] = self._measure(amount, text)
        measures = [self._harms_and_sizes[change] for change in changes.items()]
        return _Cost(
            harm=round(sum(harm for harm, _ in measures), 9),  # so that rounding errors do not break a tie
            changed_amounts=len(changes),
            outside_rejected_holders=sum(holder_of(amount) not in self._rejected_holders for amount in changes),
            size=sum(size for _, size in measures),
        )

    def _measure(self, amount: Amount, text: str) -> tuple[float, float]:
        """Return the harm and the size of setting one amount."""
        resource = resource_of(amount)
        before = self._trials.effective(amount)
        move = direction(before, text)
        size = abs(_log(text) - _log(before))
        if not move:
            return 0.0, size

        harm = self._trials.harm(amount, text)
        weight: float = harm.weight
        if move == "raise" and resource in self._scarce:
            weight = _CUT_TO_ZERO
        if harm.is_new:  # the higher a new limit is, the less it restricts
            return weight * (1 / max(size, 1)), size
        return weight * size, size

    def _without_unchanged(self, changes: Amounts) -> Amounts:
        return {amount: text for amount, text in changes.items() if text != self._trials.written(amount)}

    def _rejections(self, changes: Amounts) -> list[Finding]:
        """Return the rejections that remain after changes, and remember if one of them names no bound."""
        rejections = self._trials.rejections(self._trials.verdict(changes))
        if any(map(_hides_bound, rejections)):
            self._lacks_bound = True
        return rejections

    def _are_related(self, first: Finding, second: Finding) -> bool:
        """Whether solving one finding can cause another: not if they are about different containers or resources."""
        holder, resource = self._trials.group(first)
        other_holder, other_resource = self._trials.group(second)
        # The paths of all containers are equally long; that of the Pod's own resources is shorter.
        if holder and other_holder and holder != other_holder and len(holder) == len(other_holder):
            return False
        return resource == other_resource or "" in (resource, other_resource)

    def _is_absolute(self, finding: Finding) -> bool:
        """Whether only a change of the rejected amount itself solves a finding."""
        return self._trials.rules.remedy(finding) == "amount"

    def _is_total(self, finding: Finding) -> bool:
        holder, resource = self._trials.group(finding)
        return holder is None and bool(resource)

    def _key(self, finding: Finding) -> tuple[object, ...]:
        """Return a key that is equal for the same finding before and after a change."""
        return (*self._trials.group(finding), *_kind(finding), *map(finding.explanation.get, ("at", "subject")))


def _pop_best(queue: list[_Candidate], *, in_hurry: bool) -> _Candidate:
    """Remove and return the cheapest candidate or, in a hurry, the one that is nearest to a solution."""
    if in_hurry:
        best = min(queue, key=attrgetter("distance", "cost"))
    else:
        best = min(queue, key=attrgetter("cost"))
    queue.remove(best)
    return best


def _hides_bound(finding: Finding) -> bool:
    """Whether a house rule, or a rule that explains nothing, rejects without naming the highest amount that passes."""
    if finding.rule.house:
        return "atMost" not in finding.explanation
    return not (finding.field or finding.explanation)


def _kind(finding: Finding) -> tuple[object, ...]:
    """Return a key that is equal for the same finding about different containers."""
    return finding.name, finding.rule.case, *map(finding.explanation.get, ("limitRange", "item", "resource"))


def _log(text: str) -> float:
    """Return the logarithm of an amount; a very low number if it is absent or not positive."""
    quantity = quantity_of(text)
    if quantity is None or quantity.sign <= 0:
        return -_CUT_TO_ZERO
    return math.log(quantity.exact.numerator) - math.log(quantity.exact.denominator)

"""A best-first search for changes that solve all rejections of an object.

A container has a cpu request of 100m and a limit of 4. A LimitRange has a ``max`` of 2, and a ``maxLimitRequestRatio``
of 4:

1. The maximum leaves no choice, so the search starts with a limit of 2. The ratio is then 20, and still rejected.
2. ``candidates.py`` proposes further changes, such as a request of 500m, or a limit of 400m. They join a queue.
3. The cheapest candidate is tried first. The request of 500m does no harm and leaves no rejection, so the search ends.

A candidate that solves its rejection, but leaves or causes another, is extended as in step 2. To keep the queue short,
each *group* of rejections gets its own search. A group is about one container and resource, or about one total.
"""

from collections.abc import Hashable, Iterator
from operator import attrgetter
from typing import Final, NamedTuple

from podlaw.analysis.fixes.amounts import AmountValues
from podlaw.analysis.fixes.bounds import has_fixed_bound
from podlaw.analysis.fixes.candidates import forced_changes, propose_changes
from podlaw.analysis.fixes.costs import Cost, CostModel
from podlaw.analysis.fixes.rejections import Rejection, RejectionLog
from podlaw.analysis.fixes.trials import FindingGroup, Trials
from podlaw.engine.values.quantity import parse
from podlaw.engine.verdict import Finding

_PATIENCE: Final = 30
"""How many candidates are tried for a group in the order of their cost. After that, the search turns greedy."""


class _Candidate(NamedTuple):
    """Changes that wait to be tried."""

    changes: AmountValues
    cost: Cost = Cost()
    must_solve: frozenset[Hashable] = frozenset()
    """The keys of the rejections that the changes were proposed for. If one remains, the candidate is a dead end."""
    unsolved_in_group: int = 0
    """How many rejections of the group were left before the latest change."""
    unsolved: int = 0
    """The same number, plus that of the rejections which the earlier changes have caused outside the group."""


class _Queue:
    """The candidates that wait to be tried. The same changes enter it only once."""

    def __init__(self, start: AmountValues, costs: CostModel) -> None:
        self._costs = costs
        self._waiting = [_Candidate(start)]
        self._seen = {frozenset(start.items())}

    def __len__(self) -> int:
        return len(self._waiting)

    def add(self, candidate: _Candidate) -> None:
        """Add a candidate with its cost, if it is new."""
        identity = frozenset(candidate.changes.items())
        if identity not in self._seen:
            self._seen.add(identity)
            self._waiting.append(candidate._replace(cost=self._costs.cost(candidate.changes)))

    def pop(self, *, is_greedy: bool) -> _Candidate:
        """Remove and return the cheapest candidate or, in a greedy search, the one that is nearest to a solution."""
        order = ("unsolved_in_group", "unsolved", "cost") if is_greedy else ("cost",)
        ranks = list(map(attrgetter(*order), self._waiting))
        return self._waiting.pop(ranks.index(min(ranks)))


class BestFirstSearch:
    """Solves one group of rejections after another, with at most ``max_tries`` candidates in all.

    It gives up once it has met a minimum that exceeds a maximum. ``conflict`` then contains these two findings.
    """

    def __init__(self, trials: Trials, log: RejectionLog, costs: CostModel, max_tries: int) -> None:
        self.conflict: tuple[Finding, ...] = ()
        self._trials = trials
        self._log = log
        self._costs = costs
        self._tries_left = max_tries
        self._minimums: dict[FindingGroup, Finding] = {}
        self._maximums: dict[FindingGroup, Finding] = {}

    def run(self) -> AmountValues | None:
        """Return changes that solve all rejections, None if none are found."""
        self._record_bounds(self._log.try_changes({}))
        changes = forced_changes(self._trials)
        while rejections := self._log.try_changes(changes):
            target = min(rejections, key=attrgetter("is_about_total"))  # totals come last
            other_groups = {rejection.key for rejection in rejections if rejection.group != target.group}
            solution = self._solve_group(target, changes, ignored=other_groups)
            if solution is None:
                return None
            changes = self._copy_to_identical_containers(target, solution)
        return changes

    def _solve_group(self, target: Rejection, start: AmountValues, ignored: set[Hashable]) -> AmountValues | None:
        """Return the cheapest changes that solve the target's group. Rejections with ``ignored`` keys may remain."""
        queue = _Queue(start, self._costs)
        tries = 0
        while queue and self._tries_left > 0 and not self.conflict:
            candidate = queue.pop(is_greedy=tries >= _PATIENCE)
            rejections = {rejection.key: rejection for rejection in self._log.try_changes(candidate.changes)}
            tries += 1
            self._tries_left -= 1

            remaining = [rejection for key, rejection in rejections.items() if key not in ignored]
            unsolved = _select_relevant(remaining, target, is_greedy=tries >= _PATIENCE)
            if not unsolved:
                return candidate.changes

            self._record_bounds(unsolved)
            if candidate.must_solve.isdisjoint(rejections):
                for successor in self._extend(candidate, unsolved, target.group):
                    queue.add(successor)
        return None

    def _extend(self, candidate: _Candidate, unsolved: list[Rejection], group: FindingGroup) -> Iterator[_Candidate]:
        """Yield the candidate with each further change that may solve the next rejection."""
        next_rejection = min(unsolved, key=self._priority)
        must_solve = candidate.must_solve | {next_rejection.key}
        in_group = sum(rejection.group == group for rejection in unsolved)
        for further in propose_changes(self._trials, next_rejection, candidate.changes):
            changes = self._trials.without_unchanged(candidate.changes | further)
            yield _Candidate(changes, must_solve=must_solve, unsolved_in_group=in_group, unsolved=len(unsolved))

    def _priority(self, rejection: Rejection) -> tuple[bool, bool]:
        """Return a sort key that puts totals last, and otherwise fixed bounds first."""
        return rejection.is_about_total, not has_fixed_bound(self._trials, rejection.finding)

    def _record_bounds(self, rejections: list[Rejection]) -> None:
        """Remember the fixed bounds of rejections, and set ``conflict`` if a minimum exceeds a maximum."""
        for finding, group in rejections:
            if not has_fixed_bound(self._trials, finding):
                continue
            if "atLeast" in finding.explanation:
                self._minimums[group] = finding
            if "atMost" in finding.explanation:
                self._maximums[group] = finding

            minimum = self._minimums.get(group)
            maximum = self._maximums.get(group)
            if minimum and maximum and parse(minimum.explanation["atLeast"]) > parse(maximum.explanation["atMost"]):
                self.conflict = minimum, maximum

    def _copy_to_identical_containers(self, solved: Rejection, changes: AmountValues) -> AmountValues:
        """Return the changes, repeated for other containers with the same rejection and amounts if that helps them."""
        trials = self._trials
        holder, resource = solved.group
        amounts = [
            resource_list.amount(resource) for resource_list in trials.resource_lists if resource_list.holder == holder
        ]
        rejections = self._log.try_changes(changes)

        repeated = dict(changes)
        for rejection in rejections:
            if not rejection.group.holder or rejection.check != solved.check:
                continue
            copies = {amount: amount._replace(holder=rejection.group.holder) for amount in amounts}
            if all(trials.manifest_value(amount) == trials.manifest_value(copy) for amount, copy in copies.items()):
                repeated.update({copy: changes[amount] for amount, copy in copies.items() if amount in changes})

        keys_before = {rejection.key for rejection in rejections}
        keys_after = {rejection.key for rejection in self._log.try_changes(repeated)}
        return repeated if keys_after < keys_before else changes


def _select_relevant(rejections: list[Rejection], target: Rejection, *, is_greedy: bool) -> list[Rejection]:
    """Return the rejections that have to be solved together with the target."""
    related = [rejection for rejection in rejections if rejection.is_related_to(target)]
    if is_greedy and not target.is_about_total:  # totals get their own turn later
        return [rejection for rejection in related if not rejection.is_about_total]
    return related

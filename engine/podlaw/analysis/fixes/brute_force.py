"""The last resort of the search for a fix: it tries every combination of the values that occur in the request."""

from itertools import product

from podlaw.analysis.fixes.amounts import Amount, Amounts
from podlaw.analysis.fixes.costs import CostModel
from podlaw.analysis.fixes.rejections import RejectionLog
from podlaw.analysis.fixes.trials import Trials
from podlaw.manifests.json_path import at


class BruteForceSearch:
    """Solves one resource after another, unless one has more than ``max_combinations``."""

    def __init__(self, trials: Trials, log: RejectionLog, costs: CostModel, max_combinations: int) -> None:
        self._trials = trials
        self._log = log
        self._costs = costs
        self._max_combinations = max_combinations

    def run(self) -> Amounts | None:
        """Return changes that solve all rejections, None if none are found."""
        trials = self._trials
        resources = dict.fromkeys(rejection.group.resource for rejection in self._log.try_changes({}))
        if "" in resources:  # a rejection names no resource
            return None
        lists = [resource_list for resource_list in trials.lists if at(trials.object, resource_list.holder)]

        changes: Amounts = {}
        for resource in resources:
            amounts = [resource_list.amount(resource) for resource_list in lists]
            combination = self._find_combination(resource, amounts, changes)
            if combination is None:
                return None
            changes |= combination
        return None if self._log.try_changes(changes) else changes

    def _find_combination(self, resource: str, amounts: list[Amount], changes: Amounts) -> Amounts | None:
        """Return the cheapest values for the amounts that, on top of ``changes``, solve the resource's rejections."""
        trials = self._trials
        known = trials.known.get(resource, ())
        texts = dict.fromkeys((*known, *map(trials.written, amounts), ""))
        if len(texts) ** len(amounts) > self._max_combinations:
            return None

        combinations = []
        for choice in product(texts, repeat=len(amounts)):
            combination = dict(zip(amounts, choice, strict=True))
            combinations.append(trials.without_unchanged(combination))

        for combination in sorted(combinations, key=self._costs.cost):
            rejections = self._log.try_changes(changes | combination)
            if all(rejection.group.resource != resource for rejection in rejections):
                return combination
        return None

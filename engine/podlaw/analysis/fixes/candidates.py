"""Proposes changes of amounts that may solve a rejection. The search then finds out which of them do.

Two containers have cpu limits of 3 and 4, and a LimitRange allows the Pod 5. These are some of the proposals:

- One amount makes up the difference: 1 and 4, or 3 and 2.
- The amounts share the total: 2500m each.
- All amounts take a value that a LimitRange names, or are removed so that the defaults apply.
- In an update, all amounts go back to their stored values.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from podlaw.analysis.exact_sizes import exact_size
from podlaw.analysis.fixes.amounts import Amount, Amounts, Holder, are_different_containers, is_in_container
from podlaw.analysis.fixes.bounds import Bound, BoundFilter, all_bounds, has_fixed_bound, main_bound
from podlaw.analysis.fixes.notation import Rounding, in_units_of, shows_unit
from podlaw.analysis.fixes.rejections import Rejection
from podlaw.analysis.fixes.shares import divide_total
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.values.functions import quantity_of
from podlaw.manifests.json_path import at

MAX_OWNERS: Final = 8
"""The most holders that are changed one by one. The search looks for redundant changes among twice as many."""


def forced_changes(trials: Trials) -> Amounts:
    """Return the changes that leave no choice: a limit of 4 under a maximum of 2 becomes 2."""
    changes: Amounts = {}
    requirements = dict.fromkeys(resource_list.requirement for resource_list in trials.lists)
    for finding in trials.rejections(trials.start):
        holder, resource = trials.group(finding)
        if holder is None or not has_fixed_bound(trials, finding):
            continue

        explanation = finding.explanation
        request_and_limit = [Amount(holder, requirement, resource) for requirement in requirements]
        bound = explanation.get("atMost") or explanation.get("atLeast", "")
        bound = in_units_of(bound, map(trials.written, request_and_limit))
        for amount in request_and_limit:
            if bound and amount.path == explanation.get("at"):
                changes[amount] = bound
    return changes


def propose_changes(trials: Trials, rejection: Rejection, changes: Amounts) -> Iterator[Amounts]:
    """Yield further changes that may solve a rejection which remains after ``changes``."""
    group = rejection.group
    lists = [resource_list for resource_list in trials.lists if _may_matter(trials, group.holder, resource_list.holder)]
    if not lists:
        return

    resources = [group.resource] if group.resource else list(trials.known)
    for resource in resources:
        current = trials.effective_after(changes, [resource_list.amount(resource) for resource_list in lists])
        targets = trials.rules.targets(rejection.finding, trials.verdict(changes))
        proposer = _Proposer(trials, rejection, resource, current, targets)
        bound_filter = BoundFilter(trials, rejection, current)
        yield from filter(bound_filter.may_help, proposer.propose())


def _may_matter(trials: Trials, rejected: Holder | None, other: Holder) -> bool:
    """Whether a rejection of one holder can depend on the amounts of another, as a container depends on its Pod."""
    if other == rejected:
        return True
    if not is_in_container(other) and at(trials.object, other) is None:  # the Pod has no resources of its own
        return False
    return not are_different_containers(rejected, other)


class _Proposer:
    """Proposes changes to the amounts of one resource, for one rejection.

    ``current`` has the values of these amounts. ``targets`` are explanations with bounds to aim at: that of the
    rejection, and those that the rules derive from it, such as the lowest request that meets a ratio.
    """

    def __init__(
        self,
        trials: Trials,
        rejection: Rejection,
        resource: str,
        current: Amounts,
        targets: Sequence[Mapping[str, str]],
    ) -> None:
        self._trials = trials
        self._rejection = rejection
        self._current = current
        self._targets = targets
        self._known = trials.known.get(resource, [])
        self._by_holder: dict[Holder, list[Amount]] = {}
        for amount in current:
            self._by_holder.setdefault(amount.holder, []).append(amount)

    def propose(self) -> Iterator[Amounts]:
        """Yield changes of a single amount, of a request and its limit, or of all."""
        finding = self._rejection.finding
        rejected = [amount for amount in self._current if amount.path == finding.explanation.get("at")]
        if rejected and has_fixed_bound(self._trials, finding):
            yield from self._move_to_bounds(rejected[0])
            return

        texts = self._texts_to_try()
        if len(self._by_holder) <= MAX_OWNERS:
            for amounts in self._by_holder.values():
                yield from self._change_holder(amounts, texts)
        else:
            yield from self._change_holder(rejected, texts)
        yield from self._change_all()

    def _texts_to_try(self) -> list[str]:
        """Return the existing values that a single holder may take over; "" stands for removing an amount."""
        is_total = len(self._by_holder) > 1 and self._rejection.group.holder is None
        if is_total and "observed" in self._rejection.finding.explanation:
            return []  # only a computed amount is likely to meet the bound
        texts = [*self._known, ""]
        if len(self._by_holder) <= MAX_OWNERS:
            texts = [*self._current.values(), *texts]
        return list(dict.fromkeys(texts))

    def _change_holder(self, amounts: list[Amount], texts: list[str]) -> Iterator[Amounts]:
        """Yield changes of a request and its limit: of each alone, and then of both."""
        for amount in amounts:
            yield from self._move_to_bounds(amount)
            for text in texts:
                yield self._set([amount], text)
        for text in texts:
            yield self._set(amounts, text)

    def _change_all(self) -> Iterator[Amounts]:
        """Yield changes across all holders: to one known value, to the stored values, or to shares of a total."""
        for text in (*self._known, ""):
            yield self._set(list(self._current), text)
        if self._trials.stored is not None:  # undo the update
            yield {amount: amount.text_in(self._trials.stored) for amount in self._current}
        for target in self._targets:
            if bound := main_bound(target):
                for amounts, share in divide_total(self._current, bound):
                    yield self._set(amounts, share, bound.rounding)

    def _move_to_bounds(self, amount: Amount) -> Iterator[Amounts]:
        """Yield the changes that bring an amount, or the total that it is a part of, to a bound."""
        for target in self._targets:
            bounds = all_bounds(target)
            for bound in bounds:
                # With two bounds, rounding away from one could cross the other.
                rounding = bound.rounding if len(bounds) == 1 else None
                yield self._set([amount], bound.text, rounding)
                if text := self._make_up_difference(amount, target.get("observed", ""), bound):
                    yield self._set([amount], text, rounding)

    def _make_up_difference(self, amount: Amount, observed_total: str, bound: Bound) -> str:
        """Return the value with which one of several amounts brings their total to a bound; "" if it cannot."""
        summand = quantity_of(self._current[amount])
        total = quantity_of(observed_total)
        allowed = quantity_of(bound.text)
        if len(self._by_holder) == 1 or summand is None or total is None or allowed is None:
            return ""
        new_summand = summand.add(allowed).subtract(total)
        return new_summand.text if new_summand.sign > 0 else ""

    def _set(self, amounts: list[Amount], text: str, rounding: Rounding | None = None) -> Amounts:
        """Return the change that gives all these amounts one value."""
        return {amount: self._spell(amount, text, rounding) for amount in amounts}

    def _spell(self, amount: Amount, text: str, rounding: Rounding | None) -> str:
        """Write the new value of an amount in its author's units. A value that somebody wrote is not rounded."""
        request_and_limit = self._by_holder[amount.holder]
        written = [sample for sample in map(self._trials.written, request_and_limit) if sample]
        current = [self._current[other] for other in request_and_limit]

        quantity = quantity_of(text)
        existing = (*written, *self._known, *current)
        equal_text = next((other for other in existing if quantity_of(other) == quantity), "")
        if equal_text in written:
            return exact_size(equal_text)

        samples = list(filter(shows_unit, written)) or [*current, *self._known]
        if equal_text:
            return in_units_of(equal_text, samples)
        return in_units_of(text, samples, rounding)

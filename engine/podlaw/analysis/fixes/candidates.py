"""Proposes changes of amounts that may solve a rejection. The search then finds out which of them do.

Two containers have cpu limits of 3 and 4, and a LimitRange allows the Pod 5. These are some of the proposals:

- One amount makes up the difference: 1 and 4, or 3 and 2.
- The amounts share the total: 2500m each.
- All amounts take a value that a LimitRange names, or are removed so that the defaults apply.
- In an update, all amounts go back to their old values.

The ``explanation`` of a rejection gives the bounds to aim at:

    {"at": "spec.containers[0].resources.limits[cpu]", "observed": "4", "atMost": "2"}
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, Holder, are_different_containers, is_in_container
from podlaw.analysis.fixes.bounds import Bound, BoundFilter, all_bounds, has_fixed_bound, main_bound
from podlaw.analysis.fixes.notation import Rounding, in_authors_units, in_units_of
from podlaw.analysis.fixes.rejections import Rejection
from podlaw.analysis.fixes.shares import divide_total
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.json_path import at

MAX_HOLDERS: Final = 8
"""The most holders that are changed one by one. The search looks for redundant changes among twice as many."""

_REMOVE: Final = ""
"""As the new value of an amount, this removes it."""


def forced_changes(trials: Trials) -> AmountValues:
    """Return the changes that leave no choice: a limit of 4 under a maximum of 2 becomes 2.

    A limit of 0 says nothing about what a container needs, so the search starts without it.
    """
    changes: AmountValues = {}
    zero_limits: AmountValues = {}
    for finding in trials.rejections(trials.baseline):
        holder, resource = trials.group_of(finding)
        amounts = [one.amount(resource) for one in trials.resource_lists if holder in (None, one.holder)]
        zero_limits |= {amount: _REMOVE for amount in amounts if _is_zero_limit(trials, amount)}
        if holder is None or not has_fixed_bound(trials, finding):
            continue

        explanation = finding.explanation
        bound = explanation.get("atMost") or explanation.get("atLeast", "")
        bound = in_units_of(bound, map(trials.manifest_value, amounts))
        for amount in amounts:
            if bound and amount.path == explanation.get("at"):
                changes[amount] = bound
    return changes | zero_limits


def _is_zero_limit(trials: Trials, amount: AmountPath) -> bool:
    """Whether the manifest has an amount, although the rules would call any other value a new limit."""
    return bool(trials.manifest_value(amount)) and trials.harm(amount, "1").is_new


def propose_changes(trials: Trials, rejection: Rejection, changes: AmountValues) -> Iterator[AmountValues]:
    """Yield further changes that may solve a rejection which remains after ``changes``."""
    holder, rejected_resource = rejection.group
    lists = [
        resource_list for resource_list in trials.resource_lists if _may_matter(trials, holder, resource_list.holder)
    ]
    if not lists:
        return

    resources = [rejected_resource] if rejected_resource else list(trials.values_of_other_objects)
    for resource in resources:
        effective = trials.effective_after(changes, [resource_list.amount(resource) for resource_list in lists])
        explanations = trials.rules.explain_bounds(rejection.finding, trials.verdict(changes))
        proposer = _Proposer(trials, rejection, resource, effective, explanations)
        bound_filter = BoundFilter(trials, rejection, effective)
        yield from filter(bound_filter.may_help, proposer.propose())


def _may_matter(trials: Trials, rejected: Holder | None, other: Holder) -> bool:
    """Whether a rejection of one holder can depend on the amounts of another, as a container depends on its Pod."""
    if other == rejected:
        return True
    if not is_in_container(other) and at(trials.object, other) is None:  # the Pod has no resources of its own
        return False
    return not are_different_containers(rejected, other)


class _Proposer:
    """Proposes changes to the amounts of one resource, for one rejection."""

    def __init__(
        self,
        trials: Trials,
        rejection: Rejection,
        resource: str,
        effective: AmountValues,
        explanations: Sequence[Mapping[str, str]],
    ) -> None:
        self._trials = trials
        self._rejection = rejection
        self._effective = effective
        """The values after defaults and earlier changes."""
        self._explanations = explanations
        """That of the rejection, and those that the rules derive from it, such as the request that meets a ratio."""
        self._values_of_other_objects = trials.values_of_other_objects.get(resource, [])
        self._by_holder = grouped(effective, lambda amount: amount.holder)

    def propose(self) -> Iterator[AmountValues]:
        """Yield changes of a single amount, of a request and its limit, or of all."""
        finding = self._rejection.finding
        rejected = [amount for amount in self._effective if amount.path == finding.explanation.get("at")]
        if rejected and has_fixed_bound(self._trials, finding):
            yield from self._move_to_bounds(rejected[0])
            return

        if len(self._by_holder) <= MAX_HOLDERS:
            values = self._values_to_try([*self._effective.values(), *self._values_of_other_objects])
            for amounts in self._by_holder.values():
                yield from self._change_holder(amounts, values)
        else:
            yield from self._change_holder(rejected, self._values_to_try(self._values_of_other_objects))
        yield from self._change_all()

    def _values_to_try(self, existing: list[str]) -> list[str]:
        """Return what to try in a single holder besides the bounds: each existing value, and removal."""
        is_about_one_holder = len(self._by_holder) == 1 or self._rejection.group.holder is not None
        has_observed_value = "observed" in self._rejection.finding.explanation
        if has_observed_value and not is_about_one_holder:
            return []  # only a computed value is likely to bring a total to its bound
        return list(dict.fromkeys([*existing, _REMOVE]))

    def _change_holder(self, amounts: list[AmountPath], values: list[str]) -> Iterator[AmountValues]:
        """Yield changes of a request and its limit: of each alone, and then of both."""
        for amount in amounts:
            yield from self._move_to_bounds(amount)
            for value in values:
                yield self._set([amount], value)
        for value in values:
            yield self._set(amounts, value)

    def _change_all(self) -> Iterator[AmountValues]:
        """Yield changes across all holders: to another object's value, to the old values, or to shares of a total."""
        for value in (*self._values_of_other_objects, _REMOVE):
            yield self._set(list(self._effective), value)
        if self._trials.old_object is not None:  # undo the update
            yield {amount: amount.text_in(self._trials.old_object) for amount in self._effective}
        for explanation in self._explanations:
            if bound := main_bound(explanation):
                for amounts, share in divide_total(self._effective, bound):
                    yield self._set(amounts, share, bound.rounding)

    def _move_to_bounds(self, amount: AmountPath) -> Iterator[AmountValues]:
        """Yield the changes that bring an amount, or the total that it is a part of, to a bound."""
        for explanation in self._explanations:
            bounds = all_bounds(explanation)
            for bound in bounds:
                # With two bounds, rounding away from one could cross the other.
                rounding = bound.rounding if len(bounds) == 1 else None
                yield self._set([amount], bound.text, rounding)
                if value := self._make_up_difference(amount, explanation.get("observed", ""), bound):
                    yield self._set([amount], value, rounding)

    def _make_up_difference(self, amount: AmountPath, observed_total: str, bound: Bound) -> str:
        """Return the value with which one of several amounts brings their total to a bound; "" if it cannot."""
        summand = quantity_of(self._effective[amount])
        total = quantity_of(observed_total)
        allowed = quantity_of(bound.text)
        if len(self._by_holder) == 1 or summand is None or total is None or allowed is None:
            return ""
        new_summand = summand.add(allowed).subtract(total)
        return new_summand.text if new_summand.sign > 0 else ""

    def _set(self, amounts: list[AmountPath], value: str, rounding: Rounding | None = None) -> AmountValues:
        """Return the change that gives all these amounts one value."""
        changes = {}
        for amount in amounts:
            request_and_limit = self._by_holder[amount.holder]
            changes[amount] = in_authors_units(
                value,
                rounding,
                in_manifest=[text for text in map(self._trials.manifest_value, request_and_limit) if text],
                effective=[self._effective[other] for other in request_and_limit],
                in_other_objects=self._values_of_other_objects,
            )
        return changes

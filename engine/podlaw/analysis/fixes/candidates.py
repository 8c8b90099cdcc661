"""The changes of amounts that may solve a rejection.

A finding's explanation guides the choice. ``at`` is the rejected field or total, ``observed`` its value, and
``atLeast`` and ``atMost`` are the bounds within which it passes. A *target* is a mapping with these keys: the
explanation itself, or one that the rules about fixes derive from it.
"""

from collections.abc import Iterator, Mapping
from math import ceil, floor
from typing import Final

from podlaw.analysis.exact_sizes import exact_size
from podlaw.analysis.fixes.levelling import level
from podlaw.analysis.fixes.notation import Rounding, in_units_of, shows_unit
from podlaw.analysis.fixes.trials import (
    Amount,
    Amounts,
    Trials,
    direction,
    holder_of,
    path_of,
    requirement_of,
    resource_of,
    text_at,
)
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import Quantity
from podlaw.engine.verdict import Finding
from podlaw.manifests.json_path import Steps, at

MAX_OWNERS: Final = 8
"""The most holders that are changed one by one. The search looks for redundant changes among twice as many."""

_ROUNDINGS: Final[Mapping[str, Rounding]] = {"atLeast": ceil, "atMost": floor}
"""How to round an amount so that it stays within each kind of bound."""


def options(trials: Trials, finding: Finding, changes: Amounts) -> Iterator[Amounts]:
    """Yield further changes that may solve a finding which remains after ``changes``."""
    holder, resource = trials.group(finding)
    resources = [resource] if resource else list(trials.known)
    for name in resources:
        amounts = [(steps, name) for steps in trials.lists if _may_matter(trials, holder, steps[:-1])]
        if amounts:
            proposer = _Proposer(trials, finding, changes, amounts)
            yield from filter(proposer.may_help, proposer.propose())


def dictated(trials: Trials) -> Amounts:
    """Return the changes for all rejections that leave no choice: their amounts move to their bounds."""
    changes: Amounts = {}
    requirements = dict.fromkeys(steps[-1] for steps in trials.lists)
    for finding in trials.rejections(trials.start):
        holder, resource = trials.group(finding)
        if holder is None or trials.rules.remedy(finding) != "amount":
            continue

        explanation = finding.explanation
        request_and_limit = [((*holder, requirement), resource) for requirement in requirements]
        bound = explanation.get("atMost") or explanation.get("atLeast", "")
        bound = in_units_of(bound, map(trials.written, request_and_limit))
        for amount in request_and_limit:
            if bound and path_of(amount) == explanation.get("at"):
                changes[amount] = bound
    return changes


def _may_matter(trials: Trials, holder: Steps | None, other: Steps) -> bool:
    """Whether a finding about one holder can depend on the amounts of another."""
    if other == holder:
        return True
    is_container = isinstance(other[-2], int)
    if not is_container and at(trials.object, other) is None:
        return False
    # A container depends on its Pod and the other way round, but not on other containers, whose paths are as long.
    return holder is None or len(holder) != len(other)


def _summands(quantities: Mapping[Amount, Quantity | None]) -> Iterator[tuple[object, list[Quantity | None]]]:
    """Yield the amounts of each requirement that a total may add up: all, one list of containers, or one alone."""
    for requirement in dict.fromkeys(map(requirement_of, quantities)):
        of_requirement = {steps: quantity for (steps, _), quantity in quantities.items() if steps[-1] == requirement}
        yield requirement, list(of_requirement.values())

        # The second step of a path is a field of the spec, such as `initContainers`.
        for spec_field in dict.fromkeys(steps[1] for steps in of_requirement):
            yield requirement, [quantity for steps, quantity in of_requirement.items() if steps[1] == spec_field]
        # A single absent amount gets the whole total as its share.
        yield requirement, [None]


class _Proposer:
    """Proposes changes to the amounts of one resource, for one finding."""

    def __init__(self, trials: Trials, finding: Finding, changes: Amounts, amounts: list[Amount]) -> None:
        self._trials = trials
        self._explanation = finding.explanation
        self._targets = trials.rules.targets(finding, trials.verdict(changes))
        self._is_absolute = trials.rules.remedy(finding) == "amount"  # changing another amount does not help
        self._is_about_all = trials.group(finding).holder is None

        self._known = trials.known.get(resource_of(amounts[0]), [])
        self._current = trials.effective_after(changes, amounts)
        self._by_holder: dict[Steps, list[Amount]] = {}
        for amount in amounts:
            self._by_holder.setdefault(holder_of(amount), []).append(amount)

    def propose(self) -> Iterator[Amounts]:
        """Yield changes of a single amount, of a request and its limit, or of all."""
        rejected = [amount for amount in self._current if path_of(amount) == self._explanation.get("at")]
        if rejected and self._is_absolute:
            yield from self._move_to_bounds(rejected[0])
            return

        texts = self._texts_to_try()
        if len(self._by_holder) <= MAX_OWNERS:
            for amounts in self._by_holder.values():
                yield from self._change_holder(amounts, texts)
        else:
            yield from self._change_holder(rejected, texts)

        for text in (*self._known, ""):
            yield self._set(list(self._current), text)
        if self._trials.stored is not None:  # undo the update
            yield {amount: text_at(self._trials.stored, amount) for amount in self._current}
        yield from self._share_totals()

    def may_help(self, option: Amounts) -> bool:
        """Whether a change is worth an evaluation, as far as the bound of the finding tells."""
        explanation = self._explanation
        is_upper = "atMost" in explanation
        if not is_upper and "atLeast" not in explanation:
            return True

        wrong_way = "raise" if is_upper else "lower"
        moves = {amount: direction(self._current[amount], text) for amount, text in option.items()}
        moves = {amount: move for amount, move in moves.items() if move}
        bounded = [amount for amount in self._current if requirement_of(amount) in explanation.get("at", "")]
        if not self._is_absolute or not bounded:
            # Any change may help, except for moving the rejected requirement further beyond its bound.
            return any(amount not in bounded or move != wrong_way for amount, move in moves.items())

        if is_upper and self._is_about_all:
            # A total stays too high while one of its parts exceeds the bound alone.
            after = self._current | option
            if any(direction(explanation["atMost"], after[amount]) == "raise" for amount in bounded):
                return False

        useless_moves = {wrong_way}
        if is_upper and "observed" in explanation:  # the amount is too high, rather than missing
            useless_moves.add("add")
        return any(amount in moves and moves[amount] not in useless_moves for amount in bounded)

    def _texts_to_try(self) -> list[str]:
        """Return the existing values that a single holder may take over; "" stands for removing an amount."""
        is_total = len(self._by_holder) > 1 and self._is_about_all
        if is_total and "observed" in self._explanation:  # only a computed amount is likely to meet it
            return []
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

    def _move_to_bounds(self, amount: Amount) -> Iterator[Amounts]:
        """Yield the changes that bring an amount, or the total that it is a part of, to a bound."""
        summand = quantity_of(self._current[amount])
        for target in self._targets:
            roles = [role for role in _ROUNDINGS if role in target]
            for role in roles:
                # With two bounds, rounding away from one could cross the other.
                rounding = _ROUNDINGS[role] if len(roles) == 1 else None
                yield self._set([amount], target[role], rounding)

                total = quantity_of(target.get("observed", ""))
                bound = quantity_of(target[role])
                if len(self._by_holder) == 1 or summand is None or total is None or bound is None:
                    continue
                # This amount alone makes up the difference between the total and its bound.
                new_summand = summand.add(bound).subtract(total)
                if new_summand.sign > 0:
                    yield self._set([amount], new_summand.text, rounding)
                else:
                    yield {}

    def _share_totals(self) -> Iterator[Amounts]:
        """Yield ways in which the amounts of one or several lists can share a total."""
        quantities = {amount: quantity_of(text) for amount, text in self._current.items()}
        present = {amount: quantity for amount, quantity in quantities.items() if quantity is not None}
        absent = [amount for amount in quantities if amount not in present]

        for target in self._targets:
            is_upper = "atMost" in target
            role = "atMost" if is_upper else "atLeast"
            total = quantity_of(target.get(role, ""))
            if total is None:
                continue

            for requirement, summands in _summands(quantities):
                share_text = level(summands, total, is_upper=is_upper)
                share = quantity_of(share_text)
                if share is None:
                    continue
                beyond = _beyond_share(present, share, is_upper=is_upper)
                of_requirement = [amount for amount in beyond + absent if requirement_of(amount) == requirement]
                for amounts in (beyond, beyond + absent, of_requirement):
                    yield self._set(amounts, share_text, _ROUNDINGS[role])

    def _set(self, amounts: list[Amount], text: str, rounding: Rounding | None = None) -> Amounts:
        """Return the change that gives all these amounts one value."""
        return {amount: self._spell(amount, text, rounding) for amount in amounts}

    def _spell(self, amount: Amount, text: str, rounding: Rounding | None) -> str:
        """Write the new value of an amount in its author's units. A value that somebody wrote is not rounded."""
        request_and_limit = self._by_holder[holder_of(amount)]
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


def _beyond_share(summands: Mapping[Amount, Quantity], share: Quantity, *, is_upper: bool) -> list[Amount]:
    """Return the amounts that are above their share of an upper bound, or below their share of a lower one."""
    if is_upper:
        return [amount for amount, summand in summands.items() if summand > share]
    return [amount for amount, summand in summands.items() if summand < share]

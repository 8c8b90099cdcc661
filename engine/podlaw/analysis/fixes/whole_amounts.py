"""Rounds the amounts of a fix that Kubernetes would warn about, such as the ``1.1Gi`` of a LimitRange's maximum."""

from collections import defaultdict
from itertools import product

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import Quantity


def in_whole_amounts(trials: Trials, changes: AmountValues) -> AmountValues:
    """Return the changes with each such amount rounded in a direction that is admitted too, if there is one.

    Equal amounts are rounded together, as a request and its limit must be. If that is not enough, so is an equal
    amount that the fix had left alone.
    """
    groups: dict[tuple[str, Quantity], list[AmountPath]] = defaultdict(list)
    for amount, text in trials.edits(changes).items():
        quantity = quantity_of(text)
        if quantity is not None and not quantity.is_whole():
            groups[amount.resource, quantity].append(amount)

    for (resource, quantity), amounts in groups.items():
        texts = trials.rules.whole_amounts(resource, quantity.text)
        if not texts:
            continue
        with_unchanged = _add_equal_amounts(trials, changes, amounts, quantity)
        for group, text in product((amounts, with_unchanged), texts):
            rounded = {**changes, **dict.fromkeys(group, text)}
            if not trials.rejections(trials.verdict(rounded)):
                changes = rounded
                break
    return changes


def _add_equal_amounts(
    trials: Trials, changes: AmountValues, amounts: list[AmountPath], quantity: Quantity
) -> list[AmountPath]:
    """Return the amounts, and the requests and limits beside them that have the same value."""
    holders = {amount.holder for amount in amounts}
    resource = amounts[0].resource
    beside = [
        AmountPath(holder, requirement, resource) for holder, requirement in trials.resource_lists if holder in holders
    ]
    return [amount for amount, text in trials.effective_after(changes, beside).items() if quantity_of(text) == quantity]


def round_up(trials: Trials, amount: AmountPath, text: str) -> str:
    """Return a text, or the next whole amount if Kubernetes would warn about it."""
    resource = amount.resource
    if not trials.rules.is_fraction_of_byte(resource, text):
        return text
    return next(iter(trials.rules.whole_amounts(resource, text)), text)


def has_fraction_of_byte(trials: Trials, changes: AmountValues) -> bool:
    """Whether the changes write an amount of memory or storage that is no whole number of bytes."""
    edits = trials.edits(changes)
    return any(trials.rules.is_fraction_of_byte(amount.resource, text) for amount, text in edits.items())

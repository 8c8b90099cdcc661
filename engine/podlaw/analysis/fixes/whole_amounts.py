"""Rounds the amounts of a fix that Kubernetes would warn about, such as the ``1.1Gi`` of a LimitRange's maximum."""

from collections import defaultdict

from podlaw.analysis.fixes.trials import Amount, Amounts, Trials, resource_of
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import Quantity


def in_whole_amounts(trials: Trials, changes: Amounts) -> Amounts:
    """Return the changes with each such amount rounded in a direction that is admitted too, if there is one.

    Equal amounts are rounded together, as a request and its limit must be.
    """
    groups: dict[tuple[str, Quantity], list[Amount]] = defaultdict(list)
    for amount, text in trials.edits(changes).items():
        quantity = quantity_of(text)
        if quantity is not None and not quantity.is_whole():
            groups[resource_of(amount), quantity].append(amount)

    for (resource, quantity), amounts in groups.items():
        for text in trials.rules.whole_amounts(resource, quantity.text):
            rounded = {**changes, **dict.fromkeys(amounts, text)}
            if not trials.rejections(trials.verdict(rounded)):
                changes = rounded
                break
    return changes

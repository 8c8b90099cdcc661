"""Finds out whether an update is rejected only because it was not sent to a subresource, such as ``resize``."""

from collections.abc import Callable
from dataclasses import replace

from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.orders import decisive_orders, judged_input
from podlaw.engine.verdict import Verdict


def advise_subresource(trials: Trials, verdict: Verdict, is_cancelled: Callable[[], bool] | None) -> str:
    """Return the advice to send the unchanged object to a subresource; "" if that does not solve its rejections."""
    subresource = next(filter(None, map(trials.rules.subresource, verdict.refusals)), None)
    if subresource is None:
        return ""

    policy = trials.policy
    update = replace(trials.request, trace=False)
    redirected = replace(update, subresource=subresource.name)
    result = policy.evaluate(redirected, is_cancelled)
    other_orders = decisive_orders(policy, redirected, result, is_cancelled)
    if result.is_rejected or any(other.is_rejected for other in other_orders):
        return ""

    # A subresource ignores changes of other fields, so the rest of the update must be admitted after it.
    stored = result.objects[judged_input(policy, update)]
    rest = replace(update, inputs={**update.inputs, trials.old_input_name: stored})
    return "" if policy.evaluate(rest, is_cancelled).is_rejected else subresource.advice

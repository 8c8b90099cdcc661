"""Finds what the changes of a fix can cause.

The rules judge raises and *cuts*, which are changes that can harm the workload, such as a lower memory limit. This
module adds the risks of likely typos, such as a memory limit of 512m for 512Mi.
"""

from collections.abc import Hashable
from typing import Any, Final

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, direction
from podlaw.analysis.fixes.preferences import FixAdvice
from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.fixes.whole_amounts import round_up
from podlaw.engine.values.functions import quantity_of

_TYPO_TOPIC: Final = "slip"


def ask_for_advice(trials: Trials, changes: AmountValues) -> FixAdvice:
    """Return what the rules say about the effect of changes, which includes that on defaults."""
    verdict = trials.verdict(changes)
    effects = _list_effects(trials, changes)
    harmless = without_cuts(trials, changes)
    reasons_for_cuts = trials.rejections(trials.verdict(harmless))
    return trials.rules.advice(trials.request, reasons_for_cuts, effects, verdict)


def _list_effects(trials: Trials, changes: AmountValues) -> list[dict[str, Any]]:
    """Return how the amounts move, as facts for the rules. The same move in several containers counts once."""
    resources = dict.fromkeys(amount.resource for amount in changes)
    amounts = [resource_list.amount(resource) for resource in resources for resource_list in trials.resource_lists]

    effects = {}
    for amount, new in trials.effective_after(changes, amounts).items():
        old = trials.effective(amount)
        if move := direction(old, new):
            effects[amount.requirement, amount.resource, old, new] = {
                "side": amount.requirement,
                "resource": amount.resource,
                "direction": move,
                "old": old or None,
                "new": new or None,
            }
    return list(effects.values())


def without_cuts(trials: Trials, changes: AmountValues) -> AmountValues:
    """Return the changes without the cuts.

    Suppose that a request of 4 and a limit of 1 both change to 2. Without the cut the request stays 4, so the limit has
    to rise to 4 instead.
    """
    harmless = {}
    before_cut = {}
    for amount, text in changes.items():
        is_cut = bool(trials.harm(amount, text).weight)
        if is_cut:
            before_cut[_new_value(amount, text)] = round_up(trials, amount, trials.effective(amount))
        else:
            harmless[amount] = text

    for amount, text in harmless.items():
        if original := before_cut.get(_new_value(amount, text)):
            harmless[amount] = original
    return harmless


def _new_value(amount: AmountPath, text: str) -> Hashable:
    """Return what a request and its limit have in common if both change to the same quantity."""
    return amount.holder, amount.resource, quantity_of(text)


def risks_of_corrected_typos(trials: Trials, edits: AmountValues) -> list[str]:
    """Return a risk for each edit of an amount that is valid, but was taken for a typo."""
    risks = []
    for amount, after in edits.items():
        if amount in trials.guessed:
            before = amount.text_in(trials.object)
            risks.append(f"{amount.resource}: {before} looks like a typo for {after}; check that this is enough")
    return list(dict.fromkeys(risks))


def risks_of_uncorrected_typos(trials: Trials, edits: AmountValues) -> list[str]:
    """Return a risk for each resource whose edits build on a typo, or hide it, instead of writing what was meant."""
    edited_resources = {amount.resource for amount in edits}
    corrected_paths = {amount.path for amount, text in edits.items() if text == trials.corrections.get(amount)}
    explanations = (finding.explanation for finding in trials.original_verdict.findings)
    typos = [explanation for explanation in explanations if explanation.get("topic") == _TYPO_TOPIC]

    risks = {}
    for typo in typos:
        resource = typo.get("resource")
        if resource in edited_resources and typo.get("at") not in corrected_paths:
            risks[resource] = f"the {resource} amount {typo.get('observed')} looks like a typo: correct it first"
    return list(risks.values())

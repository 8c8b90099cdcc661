"""Finds what the changes of a fix can cause: the rules judge cuts and raises, and this module adds likely typos."""

from typing import Any

from podlaw.analysis.fixes.amounts import Amount, Amounts, direction
from podlaw.analysis.fixes.preferences import FixAdvice
from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.fixes.whole_amounts import round_up
from podlaw.engine.values.functions import quantity_of


def ask_for_advice(trials: Trials, changes: Amounts) -> FixAdvice:
    """Return what the rules say about the effect of changes, which includes that on defaults."""
    verdict = trials.verdict(changes)
    effects = _list_effects(trials, changes)
    harmless = without_cuts(trials, changes)
    reasons_for_cuts = trials.rejections(trials.verdict(harmless))
    return trials.rules.advice(trials.request, reasons_for_cuts, effects, verdict)


def _list_effects(trials: Trials, changes: Amounts) -> list[dict[str, Any]]:
    """Return how the amounts move, as facts for the rules. The same move in several containers counts once."""
    resources = dict.fromkeys(amount.resource for amount in changes)
    amounts = [resource_list.amount(resource) for resource in resources for resource_list in trials.lists]

    effects = {}
    for amount, new in trials.effective_after(changes, amounts).items():
        old = trials.effective(amount)
        if move := direction(old, new):
            effect = {
                "side": amount.requirement,
                "resource": amount.resource,
                "direction": move,
                "old": old or None,
                "new": new or None,
            }
            effects[repr(effect)] = effect
    return list(effects.values())


def without_cuts(trials: Trials, changes: Amounts) -> Amounts:
    """Return the changes without the cuts, which are those that the rules count as harmful.

    If a request was cut and its limit raised to the same value, the limit now rises to the original request.
    """

    def destination(amount: Amount) -> object:
        """Return a key that is equal for a request and its limit if both change to the same value."""
        return amount.holder, amount.resource, quantity_of(changes[amount])

    harmless = {}
    uncut_values = {}
    for amount, text in changes.items():
        if trials.harm(amount, text).weight:
            uncut_values[destination(amount)] = round_up(trials, amount, trials.effective(amount))
        else:
            harmless[amount] = text
    return {amount: uncut_values.get(destination(amount)) or text for amount, text in harmless.items()}


def risks_of_guesses(trials: Trials, edits: Amounts) -> list[str]:
    """Return a risk for each edit of an amount that is valid, but was taken for a typo."""
    risks = []
    for amount, after in edits.items():
        if amount in trials.guessed:
            before = amount.text_in(trials.object)
            risks.append(f"{amount.resource}: {before} looks like a typo for {after}; check that this is enough")
    return list(dict.fromkeys(risks))


def risks_of_typos(trials: Trials, edits: Amounts) -> list[str]:
    """Return a risk for each resource whose edits build on a typo, or hide it, instead of writing what was meant."""
    edited_resources = {amount.resource for amount in edits}
    corrected_paths = {amount.path for amount, text in edits.items() if text == trials.corrections.get(amount)}
    explanations = (finding.explanation for finding in trials.original_verdict.findings)
    typos = [explanation for explanation in explanations if explanation.get("topic") == "slip"]

    risks = {}
    for typo in typos:
        resource = typo.get("resource")
        if resource in edited_resources and typo.get("at") not in corrected_paths:
            risks[resource] = f"the {resource} amount {typo.get('observed')} looks like a typo: correct it first"
    return list(risks.values())

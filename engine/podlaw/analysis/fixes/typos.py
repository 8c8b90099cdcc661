"""Finds what the author meant by a misspelt amount, such as ``512Mi`` by ``512mi``."""

from typing import Any, NamedTuple

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, ResourceList
from podlaw.analysis.fixes.preferences import FixRules
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.verdict import Verdict


class Corrections(NamedTuple):
    """The texts that were meant. The ``guessed`` amounts are valid as written, and only look like a typo."""

    texts: AmountValues
    guessed: set[AmountPath]


def find_corrections(rules: FixRules, manifest: Any, lists: list[ResourceList], verdict: Verdict) -> Corrections:
    """Return what was meant by each amount that is invalid, or whose resource the verdict rejects."""
    rejected_resources = {finding.explanation.get("resource") for finding in verdict.refusals + verdict.unreported}
    guesses_by_path = {
        finding.explanation.get("at"): finding.explanation["meant"]
        for finding in verdict.findings
        if "meant" in finding.explanation
    }

    texts = {}
    guessed = set()
    for resource_list in lists:
        for amount, text in resource_list.texts_in(manifest).items():
            if amount.resource not in rejected_resources and quantity_of(text) is not None:
                continue
            if guess := guesses_by_path.get(amount.path):
                guessed.add(amount)
                texts[amount] = guess
            else:
                texts[amount] = rules.meant(amount.resource, text)
    return Corrections(texts, guessed)

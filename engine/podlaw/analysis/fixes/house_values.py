"""Finds the rejections that are due to an amount which a house rule has set or removed.

The manifest does not show such an amount, and editing the manifest does not help if the rule overwrites it.
"""

from collections.abc import Iterator

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, direction, values_by_path
from podlaw.analysis.fixes.trials import Trials
from podlaw.engine.verdict import Finding, Value, Verdict


def house_causes(trials: Trials) -> tuple[str, ...]:
    """Return a sentence for each amount that a house rule has set or removed, and that a rejection can be about."""
    causes = []
    for finding in trials.rejections(trials.baseline):
        for amount, value in _house_values(trials, trials.baseline, finding):
            if rule := value.origin.rule:
                causes.append(f"house rule {rule.finding} {_describe_effect(trials, amount, value)} ({rule.place})")
    return tuple(dict.fromkeys(causes))


def _describe_effect(trials: Trials, amount: AmountPath, value: Value) -> str:
    label = f"{value.list}.{value.resource} of {value.subject}"
    if value in trials.baseline.removed:
        return f"removes {label}"
    if written := trials.manifest_value(amount):
        return f"changes {label} from {written} to {value.value}"
    return f"sets {label} to {value.value}"


def is_overruled(trials: Trials, changes: AmountValues) -> bool:
    """Whether a rejection remains that is about an amount which a house rule sets whatever the manifest says."""
    verdict = trials.verdict(changes)
    for finding in trials.rejections(verdict):
        observed = finding.explanation.get("observed", "")
        if not observed:
            continue
        for amount, _ in _house_values(trials, verdict, finding):
            # Write the observed value into the manifest, and see whether admission leaves it there.
            after = values_by_path(trials.verdict(changes | {amount: observed}))
            if direction(observed, after.get(amount.path, "")):
                return True
    return False


def _house_values(trials: Trials, verdict: Verdict, finding: Finding) -> Iterator[tuple[AmountPath, Value]]:
    """Yield the amounts that a finding can be about, if a house rule has set or removed them."""
    values = (*verdict.values, *verdict.removed)
    by_path = {value.path: value for value in values if value.origin.rule and value.origin.rule.house}
    if not by_path:
        return
    holder, resource = trials.group_of(finding)
    if not resource:
        return

    for resource_list in trials.resource_lists:
        amount = resource_list.amount(resource)
        if holder in (None, amount.holder) and amount.path in by_path:
            yield amount, by_path[amount.path]

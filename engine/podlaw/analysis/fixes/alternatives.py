"""Finds a way to get an object admitted without the cuts of its fix.

A *cut* is a change that can harm the workload. If a container has a cpu limit of 4 and a LimitRange allows 2, the fix
cuts the limit to 2. The alternative keeps the 4, and has two kinds of steps:

- *Widenings* relax what forces a cut, as in "raise max.cpu in LimitRange bounds to 4". The rules propose them. One that
  edits a field of a LimitRange is tried out. Any other is only text, which the user has to act on.
- The harmless changes of the fix are still needed, as in "set requests.cpu to 500m".
"""

from collections.abc import Mapping
from typing import Any

from podlaw.analysis.fixes.amounts import AmountValues
from podlaw.analysis.fixes.house_values import is_overruled
from podlaw.analysis.fixes.implied_requests import find_implied_requests
from podlaw.analysis.fixes.preferences import FixAdvice
from podlaw.analysis.fixes.results import NO_ALTERNATIVE, Alternative, Step
from podlaw.analysis.fixes.risks import ask_for_advice, without_cuts
from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.fixes.whole_amounts import has_fraction_of_byte
from podlaw.engine.verdict import Finding, Request
from podlaw.manifests.json_path import at, changed, steps_of


def find_alternative(trials: Trials, changes: AmountValues, advice: FixAdvice) -> Alternative:
    """Return the way around the cuts among these changes; it has no steps if the rules know none that works."""
    widenings = _read_widenings(trials, advice)
    if not widenings or advice.is_unavoidable:
        return NO_ALTERNATIVE
    harmless = without_cuts(trials, changes)
    if _would_fail(trials, harmless, widenings):
        return NO_ALTERNATIVE

    has_quotas = bool(trials.request.inputs.get("resourceQuotas"))
    quota_needs = ask_for_advice(trials, harmless).quota_needs if has_quotas else ()
    return build_alternative(trials, harmless, quota_needs, widenings)


def build_alternative(
    trials: Trials, harmless: AmountValues, quota_needs: tuple[str, ...], widenings: tuple[Step, ...] = ()
) -> Alternative:
    """Return the alternative that consists of widenings, and harmless changes of the object."""
    # A request that moves with these changes gets a step too, so that it does not change unnoticed.
    implied = {request: text for request, text in find_implied_requests(trials, harmless).items() if text}
    steps = (*widenings, *_describe_as_steps(trials, harmless | implied))
    return Alternative(steps, quota_needs=quota_needs, verdict=trials.verdict(harmless))


def _read_widenings(trials: Trials, advice: FixAdvice) -> tuple[Step, ...]:
    """Return the widenings that the rules propose, with the fields of LimitRanges that they change."""
    roots_by_name = {}
    for index, limit_range in enumerate(trials.request.inputs.get("limitRanges") or ()):
        name = str(at(limit_range, ("metadata", "name")))
        roots_by_name[name] = f"limitRanges[{index}]"

    steps_by_text = {}
    for change in advice.limit_changes:
        if root := roots_by_name.get(change.limit_range):
            steps_by_text[change.advice] = Step(change.advice, root, change.field, change.amount)
    return tuple(steps_by_text.get(text) or Step(text) for text in advice.alternatives)


def _would_fail(trials: Trials, harmless: AmountValues, widenings: tuple[Step, ...]) -> bool:
    """Whether an alternative is known not to work."""
    limit_range_edits = [step for step in widenings if step.root]
    has_text_only_steps = len(limit_range_edits) < len(widenings)

    if has_fraction_of_byte(trials, harmless):
        return True
    if has_text_only_steps and is_overruled(trials, harmless):  # a house rule overwrites whatever the user writes
        return True
    if not limit_range_edits:  # there is nothing to try out
        return False

    inputs = _apply_steps(trials.request.inputs, limit_range_edits)
    if _breaks_limit_range(trials, inputs):
        return True
    rejections = trials.rejections(trials.evaluate(trials.edits(harmless), inputs))
    if has_text_only_steps:  # these were not applied, such as a limit above the peak usage, so their rejections remain
        return any(map(_is_beyond_limit_range, rejections))
    return bool(rejections)


def _apply_steps(inputs: Mapping[str, Any], steps: list[Step]) -> Mapping[str, Any]:
    for step in steps:
        inputs = changed(inputs, steps_of(f"{step.root}.{step.path}"), step.after or None)
    return inputs


def _breaks_limit_range(trials: Trials, new_inputs: Mapping[str, Any]) -> bool:
    """Whether a LimitRange that was valid is invalid in the new inputs."""

    def is_valid(limit_range: Any) -> bool:
        request = Request({"limitRanges": [limit_range]}, trials.request.kubernetes)
        return not trials.policy.evaluate(request).is_rejected

    pairs = zip(trials.request.inputs["limitRanges"], new_inputs["limitRanges"], strict=True)
    return any(new is not old and not is_valid(new) and is_valid(old) for old, new in pairs)


def _is_beyond_limit_range(rejection: Finding) -> bool:
    return "limitRange" in rejection.explanation and "observed" in rejection.explanation


def _describe_as_steps(trials: Trials, changes: AmountValues) -> list[Step]:
    """Return an instruction for each edit, such as ``set limits.cpu of app to 2``."""
    container_names = {}  # by holder, which is a path such as spec.containers[0].resources
    for holder, _ in trials.resource_lists:
        container_path = holder[:-1]
        if name := at(trials.object, (*container_path, "name")):
            container_names[holder] = name

    steps = []
    for amount, text in trials.edits(changes).items():
        name = container_names.get(amount.holder)
        if not name:
            label = ".".join(map(str, amount.steps))
        elif len(container_names) > 1:
            label = f"{amount.requirement}.{amount.resource} of {name}"
        else:
            label = f"{amount.requirement}.{amount.resource}"
        steps.append(Step(f"set {label} to {text}", path=amount.path, after=text))
    return steps

"""Finds a way to get an object admitted without the cuts of its fix.

An alternative has two kinds of steps:

- *Widenings* relax what forces a cut, as in "raise max.cpu in LimitRange bounds to 4". The rules propose them.
- The harmless changes of the fix are still needed, as in "set requests.cpu to 500m".
"""

from typing import Any

from podlaw.analysis.fixes.amounts import Amounts
from podlaw.analysis.fixes.house_values import is_overruled
from podlaw.analysis.fixes.preferences import FixAdvice
from podlaw.analysis.fixes.results import NO_ALTERNATIVE, Alternative, Step
from podlaw.analysis.fixes.risks import ask_for_advice, without_cuts
from podlaw.analysis.fixes.trials import Trials
from podlaw.analysis.fixes.whole_amounts import has_fraction_of_byte
from podlaw.engine.verdict import Request
from podlaw.manifests.json_path import at, changed, steps_of


def find_alternative(trials: Trials, changes: Amounts, advice: FixAdvice) -> Alternative:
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
    trials: Trials, harmless: Amounts, quota_needs: tuple[str, ...], widenings: tuple[Step, ...] = ()
) -> Alternative:
    """Return the alternative that consists of widenings, and harmless changes of the object."""
    steps = (*widenings, *_describe_as_steps(trials, harmless))
    return Alternative(steps, quota_needs=quota_needs, verdict=trials.verdict(harmless))


def _read_widenings(trials: Trials, advice: FixAdvice) -> tuple[Step, ...]:
    """Return the alternatives that the rules name, with the fields of LimitRanges that they change."""
    roots_by_name = {}
    for index, limit_range in enumerate(trials.request.inputs.get("limitRanges") or ()):
        name = str(at(limit_range, ("metadata", "name")))
        roots_by_name[name] = f"limitRanges[{index}]"

    steps_by_text = {}
    for change in advice.limit_changes:
        if root := roots_by_name.get(change.limit_range):
            steps_by_text[change.advice] = Step(change.advice, root, change.field, change.amount)
    return tuple(steps_by_text.get(text) or Step(text) for text in advice.alternatives)


def _would_fail(trials: Trials, harmless: Amounts, widenings: tuple[Step, ...]) -> bool:
    """Whether an alternative is known not to work. Only the widenings that name a field can be tried out."""
    if has_fraction_of_byte(trials, harmless):
        return True
    names_field = [bool(step.root) for step in widenings]
    if not all(names_field) and is_overruled(trials, harmless):
        return True
    return any(names_field) and not _is_solved_by(trials, harmless, widenings)


def _is_solved_by(trials: Trials, harmless: Amounts, widenings: tuple[Step, ...]) -> bool:
    """Whether the wider LimitRanges stay valid, and admit the object after its harmless changes."""
    inputs = trials.request.inputs
    for step in widenings:
        if not step.root:
            continue
        inputs = changed(inputs, steps_of(f"{step.root}.{step.path}"), step.after or None)

    def is_valid(limit_range: Any) -> bool:
        return trials.policy.evaluate(Request({"limitRanges": [limit_range]}, trials.request.kubernetes)).allowed

    for old, new in zip(trials.request.inputs["limitRanges"], inputs["limitRanges"], strict=True):
        if new is not old and not is_valid(new) and is_valid(old):
            return False

    rejections = trials.rejections(trials.evaluate(trials.edits(harmless), inputs))
    if all(step.root for step in widenings):
        return not rejections
    # The other steps are left to the reader, such as a limit above the peak usage, so their rejections remain.
    return not any("limitRange" in finding.explanation and "observed" in finding.explanation for finding in rejections)


def _describe_as_steps(trials: Trials, changes: Amounts) -> list[Step]:
    """Return an instruction for each edit, such as ``set limits.cpu of app to 2``."""
    container_names = {}
    for holder, _ in trials.lists:
        container_path = holder[:-1]
        if name := at(trials.object, (*container_path, "name")):
            container_names[container_path] = name

    steps = []
    for amount, text in trials.edits(changes).items():
        name = container_names.get(amount.holder[:-1])
        if not name:
            label = ".".join(map(str, amount.steps))
        elif len(container_names) > 1:
            label = f"{amount.requirement}.{amount.resource} of {name}"
        else:
            label = f"{amount.requirement}.{amount.resource}"
        steps.append(Step(f"set {label} to {text}", path=amount.path, after=text))
    return steps

"""Fixes: the least harmful change of an object's own requests and limits that solves its rejections.

The policy judges each change that is tried. The rules in ``rules/fixes`` say which to prefer, and what it risks.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from podlaw.analysis.fixes.house_values import house_causes, is_overruled
from podlaw.analysis.fixes.search import Search
from podlaw.analysis.fixes.trials import Amount, Amounts, Trials, direction, path_of, text_at
from podlaw.engine.policy import Policy
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.verdict import Finding, Request, Verdict
from podlaw.manifests.json_path import at, changed, steps_of


@dataclass(frozen=True, slots=True)
class Change:
    """One amount of the object: its path, and its text before and after ("" if it is absent)."""

    path: str
    before: str
    after: str


@dataclass(frozen=True, slots=True)
class Step:
    """One of the alternatives. If it is about one field: the input ("" for the object), the path and the new text."""

    text: str
    root: str = ""
    path: str = ""
    after: str = ""


@dataclass(frozen=True, slots=True)
class Fix:
    """The changes that solve the rejections of an object; without any, ``conflict`` contains what prevents it.

    ``risks`` say what its cuts and large raises can cause; ``alternatives`` together make the cuts unnecessary.
    ``quota_needs`` are the changes of ResourceQuotas without which not all replicas are admitted;
    ``alternative_quota_needs`` are those for the alternatives. ``after_changes`` and ``without_cuts`` are the verdicts
    on the object that each way leads to.
    """

    changes: tuple[Change, ...] = ()
    conflict: tuple[Finding, ...] = ()
    risks: tuple[str, ...] = ()
    alternatives: tuple[str, ...] = ()
    quota_needs: tuple[str, ...] = ()
    alternative_quota_needs: tuple[str, ...] = ()
    after_changes: Verdict | None = field(default=None, repr=False, compare=False)
    without_cuts: Verdict | None = field(default=None, repr=False, compare=False)
    steps: tuple[Step, ...] = field(default=(), repr=False, compare=False)
    """The alternatives as data."""
    causes: tuple[str, ...] = ()
    """The house rules that have set or removed the amounts that the rejections are about, each as a sentence."""
    alternative_risks: tuple[str, ...] = ()
    """The risks of the large raises that the alternatives need, too."""


def find_fix(policy: Policy, request: Request, verdict: Verdict, is_cancelled: Callable[[], bool] | None = None) -> Fix:
    """Return a change of requests and limits that solves the rejections of an object in every order.

    It has the least harm, and then the fewest changes; for several containers, a better one may exist.
    ``verdict`` is the answer to the request.

    :raises Cancelled: if ``is_cancelled`` returns true.
    """
    inputs = policy.outline.fact_schema.inputs
    judged = next(
        (name for name, declared in inputs.items() if declared.can_be_judged and request.inputs.get(name)), ""
    )
    no_fix = Fix(conflict=verdict.refusals[:1])
    if not judged or verdict.allowed:
        return no_fix
    trials = Trials(policy, request, judged, verdict, is_cancelled)
    if any(text and quantity_of(text) is None for text in trials.mended.values()):
        return no_fix
    if any(trials.rules.remedy(finding) == "name" for finding in trials.rejections(trials.start)):
        return no_fix
    return replace(_found(trials, no_fix), causes=house_causes(trials))


def _found(trials: Trials, no_fix: Fix) -> Fix:
    search = Search(trials)
    changes = search.run()
    if changes is None:
        return Fix(conflict=search.conflict or no_fix.conflict)
    advice = _advice(trials, changes)
    fix = _fix(trials, changes, advice)
    if not fix.changes:
        return replace(fix, conflict=no_fix.conflict)
    if fix.quota_needs and (smaller := _within_quota(trials, changes, fix)):
        return smaller
    # Added last: until here, a risk means that there is a cut or a guess.
    raises = _texts(advice, "largeRaises")
    risks = *_followed_slips(trials, changes), *fix.risks, *raises
    uncut = _advice(trials, _without_cuts(trials, changes)) if raises and fix.alternatives else {}
    return replace(fix, risks=risks, alternative_risks=_texts(uncut, "largeRaises"))


def _followed_slips(trials: Trials, changes: Amounts) -> list[str]:
    """Return a risk for each resource whose changes build on a slip, or hide it, instead of writing what was meant."""
    edits = trials.edits(changes)
    mended = {path_of(amount) for amount, text in edits.items() if text == trials.mended.get(amount)}
    slips = (slip for slip in trials.slips({resource for _, resource in edits}) if slip.get("at") not in mended)
    observed = {slip["resource"]: slip.get("observed") for slip in slips}
    return [
        f"the {resource} amount {amount} looks like a typo: correct it first" for resource, amount in observed.items()
    ]


def _within_quota(trials: Trials, changes: Amounts, safest: Fix) -> Fix | None:
    """Return a moderate cut in place of a raise for which the quota has no room; None if there is none."""
    raised = sorted(
        {amount[1] for amount, text in changes.items() if direction(trials.effective(amount), text) == "raise"}
    )
    tried = [changes]
    for scarce in dict.fromkeys((*((resource,) for resource in raised), tuple(raised))) if raised else ():
        cut = Search(trials, scarce).run()
        if cut is None or cut in tried:
            continue
        tried.append(cut)
        advice = _advice(trials, cut)
        if not advice.get("quotaNeeds") and not advice.get("isDrastic"):
            fix = _changing(trials, cut, advice)
            if not fix.risks:
                return fix
            if safest.risks:
                return replace(
                    safest, changes=fix.changes, risks=fix.risks, quota_needs=(), after_changes=fix.after_changes
                )
            return _with_alternative(fix, trials, changes, (), safest.quota_needs)
    return None


def _without_cuts(trials: Trials, changes: Amounts) -> Amounts:
    """Return the harmless changes. An amount that was raised to meet a cut one rises to the uncut value."""
    cuts = {
        amount: text
        for amount, text in changes.items()
        if (word := direction(trials.effective(amount), text))
        and trials.rules.harm(str(amount[0][-1]), amount[1], word)
    }

    def level(amount: Amount) -> object:
        return amount[0][:-1], amount[1], quantity_of(changes[amount])

    uncut = {level(amount): trials.effective(amount) for amount in cuts}
    return {amount: uncut.get(level(amount)) or text for amount, text in changes.items() if amount not in cuts}


def _advice(trials: Trials, changes: Amounts) -> Mapping[str, Any]:
    """Return what the rules say about the effect of changes, which includes that on defaults."""
    verdict = trials.verdict(changes)
    values = {value.path: value.value for value in verdict.values}
    effects = {}
    for resource in dict.fromkeys(resource for _, resource in changes):
        for steps in trials.lists:
            amount = steps, resource
            old = trials.effective(amount)
            new = changes.get(amount, trials.written(amount)) or values.get(path_of(amount), "")
            if word := direction(old, new):
                effect = {
                    "side": steps[-1],
                    "resource": resource,
                    "direction": word,
                    "old": old or None,
                    "new": new or None,
                }
                effects[repr(effect)] = effect
    unsolved = trials.rejections(trials.verdict(_without_cuts(trials, changes)))
    return trials.rules.advice(trials.request, unsolved, list(effects.values()), verdict)


def _fix(trials: Trials, changes: Amounts, advice: Mapping[str, Any]) -> Fix:
    """Return the fix with these changes, and the way around its cuts if the rules know one."""
    fix, widenings = _changing(trials, changes, advice), _widenings(trials, advice)
    if not widenings or advice.get("isUnavoidable"):
        return fix
    harmless = _without_cuts(trials, changes)
    if not all(step.root for step in widenings) and is_overruled(trials, harmless):
        return fix
    if any(step.root for step in widenings) and not _is_solved_by(trials, harmless, widenings):
        return fix
    has_quotas = trials.request.inputs.get("resourceQuotas")
    needs = _texts(_advice(trials, harmless), "quotaNeeds") if has_quotas else ()
    return _with_alternative(fix, trials, harmless, widenings, needs)


def _widenings(trials: Trials, advice: Mapping[str, Any]) -> tuple[Step, ...]:
    """Return the alternatives that the rules name, with the fields of LimitRanges that they change."""
    ranges = enumerate(trials.request.inputs.get("limitRanges") or ())
    roots = {str(at(value, ("metadata", "name"))): f"limitRanges[{number}]" for number, value in ranges}
    steps = {
        change["advice"]: Step(change["advice"], roots[change["limitRange"]], change["field"], change["amount"])
        for change in advice.get("limitChanges", ())
        if change["limitRange"] in roots
    }
    return tuple(steps.get(text) or Step(text) for text in _texts(advice, "alternatives"))


def _is_solved_by(trials: Trials, harmless: Amounts, widenings: tuple[Step, ...]) -> bool:
    """Whether the wider LimitRanges stay valid, and admit the object after its harmless changes."""
    inputs = trials.request.inputs
    for step in (step for step in widenings if step.root):
        inputs = changed(inputs, steps_of(f"{step.root}.{step.path}"), step.after or None)

    def is_valid(limit_range: Any) -> bool:
        return trials.policy.evaluate(Request({"limitRanges": [limit_range]}, trials.request.kubernetes)).allowed

    ranges = zip(trials.request.inputs["limitRanges"], inputs["limitRanges"], strict=True)
    if any(new is not old and not is_valid(new) and is_valid(old) for old, new in ranges):
        return False
    rejections = trials.rejections(trials.evaluate(trials.edits(harmless), inputs))
    if all(step.root for step in widenings):
        return not rejections
    # The other steps are left to the reader, such as a limit above the peak usage, so their rejections remain.
    return not any("limitRange" in finding.explanation and "observed" in finding.explanation for finding in rejections)


def _changing(trials: Trials, changes: Amounts, advice: Mapping[str, Any]) -> Fix:
    edits = trials.edits(changes).items()
    guesses = (
        f"{amount[1]}: {text_at(trials.object, amount)} looks like a typo for {text}; check that this is enough"
        for amount, text in edits
        if amount in trials.guessed
    )
    return Fix(
        tuple(Change(path_of(amount), text_at(trials.object, amount), text) for amount, text in edits),
        risks=(*_texts(advice, "risks"), *dict.fromkeys(guesses)),
        quota_needs=_texts(advice, "quotaNeeds"),
        after_changes=trials.verdict(changes) if edits else None,
    )


def _with_alternative(
    fix: Fix, trials: Trials, harmless: Amounts, widenings: tuple[Step, ...], needs: tuple[str, ...]
) -> Fix:
    """Return a fix with its alternative: wider limits, and harmless changes of the object."""
    holders = {steps[:-2] for steps in trials.lists}
    names = {holder: name for holder in holders if (name := at(trials.object, (*holder, "name")))}
    together = list(widenings)
    for (steps, resource), text in trials.edits(harmless).items():
        name = names.get(steps[:-2])
        amount = ".".join(map(str, (*(steps[-1:] if name else steps), resource)))
        setting = f"set {amount}{f' of {name}' if name and len(names) > 1 else ''} to {text}"
        together.append(Step(setting, "", path_of((steps, resource)), text))
    return replace(
        fix,
        alternatives=tuple(step.text for step in together),
        steps=tuple(together),
        alternative_quota_needs=needs,
        without_cuts=trials.verdict(harmless),
    )


def _texts(advice: Mapping[str, Any], name: str) -> tuple[str, ...]:
    return tuple(dict.fromkeys(advice.get(name, ())))

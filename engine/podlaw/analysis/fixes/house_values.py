"""The values of house rules behind a rejection: the manifest does not show them, and may be unable to change them."""

from collections.abc import Iterator

from podlaw.analysis.fixes.trials import Amount, Amounts, Trials, direction, path_of
from podlaw.engine.verdict import Finding, Value, Verdict


def house_causes(trials: Trials) -> tuple[str, ...]:
    """Return a sentence for each amount that a house rule has set or removed, and that a rejection can be about."""
    causes = []
    for finding in trials.rejections(trials.start):
        for amount, value in _house_values(trials, trials.start, finding):
            rule, written = value.origin.rule, trials.written(amount)
            what = f"{value.list}.{value.resource} of {value.subject}"
            if value in trials.start.removed:
                change = f"removes {what}"
            else:
                change = (
                    f"changes {what} from {written} to {value.value}" if written else f"sets {what} to {value.value}"
                )
            causes += [f"house rule {rule.finding} {change} ({rule.place})"] if rule else []
    return tuple(dict.fromkeys(causes))


def is_overruled(trials: Trials, changes: Amounts) -> bool:
    """Whether a rejection remains that is about an amount which a house rule sets whatever the manifest says."""
    verdict = trials.verdict(changes)
    for finding in trials.rejections(verdict):
        wanted = finding.explanation.get("observed", "")
        for amount, _ in _house_values(trials, verdict, finding) if wanted else ():
            after = {value.path: value.value for value in trials.verdict(changes | {amount: wanted}).values}
            if direction(wanted, after.get(path_of(amount), "")):
                return True
    return False


def _house_values(trials: Trials, verdict: Verdict, finding: Finding) -> Iterator[tuple[Amount, Value]]:
    own = [value for value in (*verdict.values, *verdict.removed) if value.origin.rule and value.origin.rule.house]
    if not own:
        return
    holder, resource = trials.group(finding)
    by_path = {value.path: value for value in own}
    for steps in (steps for steps in trials.lists if holder in (None, steps[:-1])):
        if resource and (value := by_path.get(path_of((steps, resource)))):
            yield (steps, resource), value

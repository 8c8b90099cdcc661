"""Decides whether an update makes an object worse under the house rules. It is not blamed for old violations.

Suppose that a rule denies ``container.limits.memory > 8Gi``, and the stored Pod has a container ``app`` with 12Gi:

- A new image, or 10Gi for ``app``, is no regression. The violation is an old one, and has not grown.
- A second container with 9Gi is a regression, because its violation is new.
- 16Gi for ``app`` is a regression, because the two numbers that the rule compares have moved apart.

Not every rule shows its numbers in the trace. Then any change that could make the violation worse counts as a
regression; :mod:`podlaw.evaluation.updates.risky_changes` finds those.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from copy import deepcopy
from typing import NamedTuple, Protocol

from podlaw.engine.syntax.outline import Hazard
from podlaw.engine.values.grouping import grouped
from podlaw.evaluation.updates.changes import Change
from podlaw.evaluation.updates.risky_changes import ObjectDiff, RiskyChanges
from podlaw.evaluation.updates.violations import (
    INEQUALITIES,
    Comparison,
    Operands,
    Revision,
    Violation,
    house_findings,
    read_violations,
)
from podlaw.messages.responses.outcome import identity_of
from podlaw.v1 import policy_pb2 as pb


class Regression(NamedTuple):
    """A finding that is new or may be worse. If the stored object has it too, ``change`` may be the reason."""

    finding: pb.Finding
    change: Change | None = None


class Tracer(Protocol):
    """Tells how the rules came to their findings."""

    async def send_all(self, requests: Sequence[pb.EvaluateRequest]) -> list[pb.EvaluateResponse]:
        """Return the response to each request."""

    async def look_up_hazards(self, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
        """Return the changes that can make some findings of house rules worse, by the name of the finding."""


async def find_regressions(evaluation: Tracer, kind: str, before: Revision, after: Revision) -> list[Regression]:
    """Return the findings of house rules that an update adds, or may have made worse."""
    findings = house_findings(after.verdict, kind)
    if not findings:
        return []
    if added := _find_added(house_findings(before.verdict, kind), findings):
        return [Regression(finding) for finding in added]

    # Only a trace says what exactly a finding is about, such as which container and resource.
    old_traced, new_traced = await evaluation.send_all([_with_trace(before.request), _with_trace(after.request)])
    hazards_by_name = await evaluation.look_up_hazards(sorted({finding.name for finding in findings}))
    diff = ObjectDiff(kind, before, after)
    risks_by_name = {name: RiskyChanges(diff, hazards) for name, hazards in hazards_by_name.items()}

    old_violations = grouped(read_violations(old_traced.verdict, kind), key=lambda old: old.identity)

    regressions = []
    for new in read_violations(new_traced.verdict, kind):
        counterparts = old_violations[new.identity]
        risks = risks_by_name.get(new.finding.name)  # None if the rules have just been reloaded
        if not counterparts or risks is None:
            regressions.append(Regression(new.finding))
        elif regression := _compare(counterparts.pop(0), new, risks):
            regressions.append(regression)
    return regressions


def _with_trace(request: pb.EvaluateRequest) -> pb.EvaluateRequest:
    """Return a copy of a request that asks for a trace of the rules that took effect."""
    traced = deepcopy(request)
    traced.trace, traced.orders = pb.TRACE_LEVEL_FIRINGS, False
    return traced


def _find_added(before: Sequence[pb.Finding], after: Sequence[pb.Finding]) -> list[pb.Finding]:
    """Pair new findings with old ones of the same name, subject and resource, and return those that are left over."""
    # Findings with an unchanged message are paired first, so that the one left over has the new message.
    old_summaries = {finding.summary for finding in before}
    unchanged_first = sorted(after, key=lambda finding: finding.summary not in old_summaries)

    unpaired = Counter(map(identity_of, before))
    added = []
    for finding in unchanged_first:
        if unpaired[identity_of(finding)]:
            unpaired[identity_of(finding)] -= 1
        else:
            added.append(finding)
    return added


def _compare(old: Violation, new: Violation, risks: RiskyChanges) -> Regression | None:
    """Return why a violation may have become worse; None if it has not."""
    risky_changes = risks.affecting(new)
    for hazard, change in risky_changes:
        if _may_have_hidden_effect(hazard, old, new):
            return Regression(new.finding, change)

    comparison = _find_worse_comparison(old, new, risks.hazards)
    if comparison is None:
        return None
    causes = [change for hazard, change in risky_changes if hazard.comparison == comparison]
    return Regression(new.finding, _choose_cause(causes, new))


def _may_have_hidden_effect(hazard: Hazard, old: Violation, new: Violation) -> bool:
    """Whether a risky change could have made a violation worse without the trace showing it."""
    # Of the cases of a rule, the first that applies gives the finding. So an earlier case is known not to apply.
    if hazard.case < new.finding.rule.case:
        return False

    if hazard.only_tests_presence:  # the change can only turn its case on, which is harmless if it was on before
        stays_in_case = hazard.case == old.finding.rule.case == new.finding.rule.case
        return not stays_in_case
    return hazard.comparison not in old.comparisons or hazard.comparison not in new.comparisons


def _find_worse_comparison(old: Violation, new: Violation, hazards: Iterable[Hazard]) -> Comparison | None:
    """Return a comparison whose numbers have moved apart, except those that only decide whether a case applies."""
    ignored = {hazard.comparison for hazard in hazards if hazard.only_tests_presence}
    for comparison, operands in new.comparisons.items():
        old_operands = old.comparisons.get(comparison)
        if old_operands and comparison not in ignored and _have_moved_apart(comparison, old_operands, operands):
            return comparison
    return None


def _have_moved_apart(comparison: Comparison, old: Operands, new: Operands) -> bool:
    """Whether the difference has grown or, in an inequality, the ratio: 3 > 1 is worse than 8 > 4."""
    if new.high - new.low > old.high - old.low:
        return True
    if comparison.operator not in INEQUALITIES or old.low < 0 or new.low < 0:
        return False
    # This is new.high / new.low > old.high / old.low, without a division by zero.
    return new.high * old.low > old.high * new.low


def _choose_cause(changes: Sequence[Change], violation: Violation) -> Change | None:
    """Return a change, if possible one of the resource that a violation is about."""
    resources = {violation.finding.explanation.resource, *violation.bindings.values()}
    return max(changes, key=lambda change: change.amount.resource in resources, default=None)

"""Compares the violations of house rules by a changed object with those by the stored one.

A *violation* is a rule that denies for one row of its ``for each``, such as one container and resource. It is excused
if the stored object has it too, if no comparison that it shows is further from its bound, and if the update has no
hazard (see ``engine/hazards/``) whose effect these comparisons could hide.
"""

import operator
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from functools import cache
from typing import Any, Final, NamedTuple

from podlaw.engine.house_defaults import ASSUMED
from podlaw.engine.syntax.outline import ANY_RESOURCE, Hazard, Move
from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import changed, steps_of
from podlaw.manifests.subjects import LIMITING
from podlaw.messages.outcome import findings_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.changes import Change, find_changes
from podlaw.webhook.evaluation import Evaluation

_ORDERS: Final = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}

_Comparisons = Mapping[tuple[str, ...], tuple[Fraction, Fraction]]
"""The two numbers of each comparison, by its left side, operator and right side."""

_Row = tuple[str, str]
"""A variable of ``for each``, and the name of its fact."""

_ALL_ROWS: Final[_Row] = "", ""

_Threats = Mapping[_Row, Sequence[tuple[Hazard, Change]]]
"""The hazards of a rule that an update has, each with the change, by the rows that they affect."""


class Judged(NamedTuple):
    """An object before or after an update, with its evaluation."""

    value: Any
    request: pb.EvaluateRequest
    verdict: pb.Verdict


class Aggravation(NamedTuple):
    """A finding that is new or may be worse. If the stored object has it too, ``change`` may be the reason."""

    finding: pb.Finding
    change: Change | None = None


class _Violation(NamedTuple):
    """``row`` names the fact or text of each variable of ``for each``."""

    finding: pb.Finding
    row: Mapping[str, str]
    comparisons: _Comparisons

    @property
    def identity(self) -> tuple[object, ...]:
        return self.finding.name, *sorted(self.row.items())


def house_findings(verdict: pb.Verdict, kind: str, severity: "pb.Severity" = pb.SEVERITY_REFUSED) -> list[pb.Finding]:
    """Return what house rules find in an object of some kind."""
    findings = findings_of(verdict, severity, is_limit=kind in LIMITING)
    return [finding for finding in findings if finding.rule.house and finding.name != ASSUMED.finding]


async def find_aggravations(evaluation: Evaluation, kind: str, before: Judged, after: Judged) -> list[Aggravation]:
    """Return the findings of house rules that an update adds, or of which it is not certain that they are no worse."""
    stored = house_findings(before.verdict, kind)
    findings = house_findings(after.verdict, kind)
    if added := _find_added(stored, findings):
        return [Aggravation(finding) for finding in added]
    if not findings:
        return []

    # Only a trace says which row a finding is about.
    old_verdict, new_verdict = await evaluation.traced([before.request, after.request])
    hazards = await evaluation.hazards(sorted({finding.name for finding in findings}))
    list_changes = cache(_change_finder(kind, before, after))
    threats = {name: _find_threats(of_rule, kind, list_changes) for name, of_rule in hazards.items()}

    excuses = defaultdict(list)
    for violation in _list_violations(old_verdict, kind):
        excuses[violation.identity].append(violation)

    aggravations = []
    for violation in _list_violations(new_verdict, kind):
        name = violation.finding.name
        candidates = excuses[violation.identity]
        if not candidates or name not in hazards:  # the rules may have been reloaded
            aggravations.append(Aggravation(violation.finding))
        elif aggravation := _compare(candidates.pop(0), violation, hazards[name], threats[name]):
            aggravations.append(aggravation)
    return aggravations


async def changes_judged_amounts(evaluation: Evaluation, kind: str, before: Judged, after: Judged) -> bool:
    """Whether an update changes or removes an amount that a broken house rule reads, such as the size of a volume."""
    names = sorted({finding.name for finding in house_findings(after.verdict, kind)})
    hazards = await evaluation.hazards(names) if names else {}
    paths = {hazard.path for of_rule in hazards.values() for hazard in of_rule if hazard.kind == kind}
    return any(change.move != Move.ADDED for path in paths for change in find_changes(before.value, after.value, path))


def _find_added(before: Iterable[pb.Finding], after: Iterable[pb.Finding]) -> list[pb.Finding]:
    """Return the findings that no earlier one of the same name, subject and resource excuses."""

    def identity(finding: pb.Finding) -> tuple[str, ...]:
        return finding.name, finding.explanation.subject, finding.explanation.resource

    # A message that is there already is not the new one.
    summaries = {finding.summary for finding in before}
    excuses = Counter(map(identity, before))
    added = []
    for finding in sorted(after, key=lambda finding: finding.summary not in summaries):
        excuses[identity(finding)] -= 1
        if excuses[identity(finding)] < 0:
            added.append(finding)
    return added


def _compare(old: _Violation, new: _Violation, hazards: Iterable[Hazard], threats: _Threats) -> Aggravation | None:
    """Return why a violation may have become worse; None if it has not."""
    own_threats = [threat for row in (*new.row.items(), _ALL_ROWS) for threat in threats.get(row, ())]
    for hazard, change in own_threats:
        is_ruled_out = hazard.case < new.finding.rule.case  # an earlier case does not apply
        if not is_ruled_out and not _is_measured(hazard, old, new):
            return Aggravation(new.finding, change)

    switches = {hazard.comparison for hazard in hazards if hazard.is_switch}
    for comparison, numbers in new.comparisons.items():
        old_numbers = old.comparisons.get(comparison)
        if old_numbers and comparison not in switches and _is_further(comparison, old_numbers, numbers):
            causes = (change for hazard, change in own_threats if hazard.comparison == comparison)
            return Aggravation(new.finding, _choose_cause(causes, new))
    return None


def _is_measured(hazard: Hazard, old: _Violation, new: _Violation) -> bool:
    """Whether a violation shows all that a hazard does to it."""
    if hazard.is_switch:
        return hazard.case == old.finding.rule.case == new.finding.rule.case
    return hazard.comparison in old.comparisons and hazard.comparison in new.comparisons


def _is_further(comparison: tuple[str, ...], old: Iterable[Fraction], new: Iterable[Fraction]) -> bool:
    """Whether two numbers have moved apart. If one must not exceed the other, their ratio counts too."""
    (old_low, old_high), (low, high) = sorted(old), sorted(new)
    if high - low > old_high - old_low:
        return True
    return comparison[1] in _ORDERS and min(low, old_low) >= 0 and high * old_low > old_high * low


def _choose_cause(changes: Iterable[Change], violation: _Violation) -> Change | None:
    """Return a change, if possible one of the resource that a violation is about."""
    resources = {violation.finding.explanation.resource, *violation.row.values()}
    return min(changes, key=lambda change: change.amount.resource not in resources, default=None)


def _change_finder(kind: str, before: Judged, after: Judged) -> Callable[[tuple[str, ...]], list[Change]]:
    """Return a function that lists the changes at a path: of the amounts as written, and of those with defaults."""
    versions = [(before.value, after.value)]
    if kind not in LIMITING:  # these come with their defaults
        versions.append((_with_defaults(before), _with_defaults(after)))
    return lambda path: list(dict.fromkeys(change for old, new in versions for change in find_changes(old, new, path)))


def _with_defaults(judged: Judged) -> Any:
    value = judged.value
    for amount in judged.verdict.values:
        if amount.origin.kind != pb.ORIGIN_KIND_DECLARED:
            value = changed(value, steps_of(amount.path), amount.value)
    return value


def _find_threats(
    hazards: Iterable[Hazard], kind: str, list_changes: Callable[[tuple[str, ...]], list[Change]]
) -> _Threats:
    """Return the hazards that an update has. For each row, one change of a resource stands for all."""
    changes: dict[tuple[_Row, Hazard, str], Change] = {}
    for hazard in hazards:
        for change in list_changes(hazard.path) if hazard.kind == kind else ():
            _, owner, resource = change.amount
            is_same_change = hazard.move == change.move and hazard.resource in (resource, ANY_RESOURCE)
            if is_same_change and _is_beyond(change.value, hazard.bound):
                row = (hazard.row, owner) if hazard.row and owner else _ALL_ROWS
                changes.setdefault((row, hazard, resource), change)

    threats = defaultdict(list)
    for (row, hazard, _), change in changes.items():
        threats[row].append((hazard, change))
    return threats


def _is_beyond(value: Fraction, bound: Sequence[str]) -> bool:
    if not bound:
        return True
    order, number = bound
    return bool(_ORDERS[order](value, Fraction(number)))


def _list_violations(verdict: pb.Verdict, kind: str) -> Iterator[_Violation]:
    """Yield the violations in a verdict with a trace."""
    findings_by_case = defaultdict(list)
    for finding in house_findings(verdict, kind):
        findings_by_case[_case_of(finding.rule)].append(finding)

    for firing in verdict.trace:
        if findings := findings_by_case.get(_case_of(firing.rule)):
            # Findings are in the order of the rows, but a rule with `each` can have more or fewer of them.
            finding = findings.pop(0) if len(findings) > 1 else findings[0]
            yield _Violation(finding, firing.bindings, _read_comparisons(firing.comparisons))


def _case_of(rule: pb.RuleReference) -> tuple[str, str, int]:
    return rule.ruleset, rule.rule, rule.case


def _read_comparisons(comparisons: Iterable[pb.Comparison]) -> _Comparisons:
    numbers: dict[tuple[str, ...], tuple[Fraction, Fraction]] = {}
    for comparison in comparisons:
        with suppress(QuantityError):
            sides = _read_number(comparison.left_value), _read_number(comparison.right_value)
            numbers[comparison.left, comparison.operator, comparison.right] = sides
    return numbers


def _read_number(text: str) -> Fraction:
    """Read a quantity, or a fraction such as 64/3."""
    numerator, is_fraction, denominator = text.partition("/")
    divisor = parse(denominator).exact if is_fraction else 1
    if not divisor:
        raise QuantityError(text)
    return parse(numerator).exact / divisor

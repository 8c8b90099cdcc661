"""Reads from a verdict which house rules an object violates, and by how much.

A rule with ``for each: container`` that denies ``container.limits.memory > 8Gi`` is violated once by each container
with a higher limit. The trace of the verdict says which container it was, and which numbers the rule compared.
"""

import operator
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from fractions import Fraction
from typing import Any, Final, NamedTuple

from podlaw.engine.house_defaults import ASSUMED
from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.units.subjects import LIMITING
from podlaw.messages.responses.outcome import findings_of
from podlaw.v1 import policy_pb2 as pb

INEQUALITIES: Final = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}


class Revision(NamedTuple):
    """An object as it is before or after an update, with its evaluation."""

    value: Any
    request: pb.EvaluateRequest
    verdict: pb.Verdict


class Comparison(NamedTuple):
    """A comparison as a rule spells it, such as ``container.limits.memory``, ``>`` and ``8Gi``."""

    left: str
    operator: str
    right: str


class Operands(NamedTuple):
    """The two numbers that a rule has compared, sorted by size."""

    low: Fraction
    high: Fraction


class Violation(NamedTuple):
    """One occasion on which a house rule denies an object."""

    finding: pb.Finding
    bindings: Mapping[str, str]
    """What each variable of ``for each`` stands for, such as ``{"container": "app"}``."""
    comparisons: Mapping[Comparison, Operands]

    @property
    def identity(self) -> tuple[object, ...]:
        """A key that is equal for the same violation before and after an update."""
        return self.finding.name, *sorted(self.bindings.items())


def house_findings(verdict: pb.Verdict, kind: str, severity: pb.Severity = pb.SEVERITY_REFUSED) -> list[pb.Finding]:
    """Return what house rules find in an object of some kind."""
    findings = findings_of(verdict, severity, is_limit=kind in LIMITING)
    return [finding for finding in findings if finding.rule.house and finding.name != ASSUMED.finding]


def read_violations(verdict: pb.Verdict, kind: str) -> Iterator[Violation]:
    """Yield the violations in a verdict that has a trace."""
    findings_by_case = grouped(house_findings(verdict, kind), key=lambda finding: _case_of(finding.rule))

    for firing in verdict.trace:
        if findings := findings_by_case.get(_case_of(firing.rule)):
            # Findings are in the order of the firings. A rule with `each` can have more or fewer of them,
            # so the last finding serves all remaining firings.
            finding = findings.pop(0) if len(findings) > 1 else findings[0]
            yield Violation(finding, firing.bindings, _read_comparisons(firing.comparisons))


def _case_of(rule: pb.RuleReference) -> tuple[str, str, int]:
    return rule.ruleset, rule.rule, rule.case


def _read_comparisons(traced: Iterable[pb.Comparison]) -> dict[Comparison, Operands]:
    """Return the comparisons of numbers, and skip those of texts and other values."""
    comparisons = {}
    for entry in traced:
        with suppress(QuantityError):
            low, high = sorted([_read_number(entry.left_value), _read_number(entry.right_value)])
            comparisons[Comparison(entry.left, entry.operator, entry.right)] = Operands(low, high)
    return comparisons


def _read_number(text: str) -> Fraction:
    """Read a quantity, or a fraction such as 64/3."""
    numerator, is_fraction, denominator = text.partition("/")
    divisor = parse(denominator).exact if is_fraction else 1
    if not divisor:
        raise QuantityError(text)
    return parse(numerator).exact / divisor

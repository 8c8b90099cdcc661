"""Keeps an audit from judging a logged call by values that the log does not have.

A log masks what the rules that answered cannot read, and a typed message never had some fields. A rule that needs such
a value is *blind*. Its findings mean nothing, and neither do those that depend on a default which it sets.
"""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from podlaw.audit.objects import Found
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.masked_reads import MaskedReads, describe_masked, may_lack_values
from podlaw.engine import Policy, Verdict
from podlaw.engine.dependent_findings import DependentFindings
from podlaw.engine.input_adapter import NOT_CHECKED
from podlaw.engine.verdict import REFUSED, UNDECIDED_RULE, UNREADABLE_FIELD, WARNING, Finding
from podlaw.evaluation.doubts.field_reads import field_reads_by_rule
from podlaw.evaluation.doubts.lost_reads import find_logged_lost_reads


class BlindRules(NamedTuple):
    """The rules that need a value which a logged call lacks, and why the call is therefore not checked."""

    names: tuple[str, ...]
    reason: str


class LoggedCalls:
    """Compares the logged creations of objects with what one policy reads in one Kubernetes version."""

    def __init__(self, policy: Policy, minor: str) -> None:
        self._policy = policy
        self._minor = minor
        self._masked_reads = MaskedReads.for_policy(policy, ())
        self._reads_by_rule = field_reads_by_rule(policy, minor)
        self._dependent_findings = DependentFindings(policy, minor)

    def find_blind_rules(self, found: Found, inputs: dict[str, Any]) -> BlindRules | None:
        """Return the blind rules for the inputs of a logged object; None if the log has all that the rules read."""
        lost_reads = find_logged_lost_reads(self._policy, inputs, found.typed)
        names = [read.rule for read in lost_reads]

        case = Case("", self._minor, inputs, expect={}, file="", line=0)
        masked_paths = []
        if self._reads_by_rule and found.logged_by != self._policy.digest and may_lack_values(case):
            for name, reads in self._reads_by_rule:
                if paths := self._masked_reads.find_used_paths(case, reads):
                    names.append(name)
                    masked_paths += paths
        if not names:
            return None
        return BlindRules(tuple(dict.fromkeys(names)), describe_masked(masked_paths) or lost_reads[0].description)

    def keep_certain(self, verdict: Verdict, blind: BlindRules, inputs: Mapping[str, Any]) -> Verdict:
        """Return a verdict with only the findings that hold whatever the blind rules do; it never admits."""
        independent = self._dependent_findings.drop(verdict.findings, blind.names, inputs)
        certain = [finding for finding in independent if not _may_be_about_mask(finding, blind)]
        rejections = [finding for finding in certain if finding.severity == REFUSED]
        warnings = [finding for finding in certain if finding.severity == WARNING]
        if not rejections:
            findings = _build_not_checked(blind.reason), *warnings
            return replace(verdict, allowed=False, stage="", code=0, findings=findings)

        # Kubernetes may have stopped at a rejection that is gone now.
        first, *others = rejections
        return replace(verdict, stage=first.stage, findings=(replace(first, reported=True), *others, *warnings))


def _may_be_about_mask(finding: Finding, blind: BlindRules) -> bool:
    """Whether a finding calls a value unreadable, and names no rule that has seen the real values."""
    return UNREADABLE_FIELD in finding.explanation and finding.explanation.get(UNDECIDED_RULE) in (None, *blind.names)


def _build_not_checked(reason: str) -> Finding:
    return Finding(
        severity=WARNING,
        summary=reason,
        stage="",
        message=reason,
        field="",
        type="",
        rule=NOT_CHECKED,
        explanation={},
        comparisons=(),
        reported=False,
    )

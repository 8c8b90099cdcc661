"""Keeps an object from getting past a house rule by a value that the rule cannot read."""

from podlaw.engine.verdict import MISSING_VALUE, UNREADABLE_FIELD, is_undecided_check
from podlaw.v1 import policy_pb2 as pb


def is_about_unreadable_field(finding: pb.Finding) -> bool:
    """Whether a finding says that a rule is undecided because of a declared field."""
    return UNREADABLE_FIELD in finding.explanation.more


def find_undecided_checks(verdict: pb.Verdict) -> list[pb.Finding]:
    """Return the findings about such rules that could change the decision. Rules that only warn are not among them."""
    return [finding for finding in verdict.findings if is_undecided_check(finding.explanation.more)]


def find_unreadable_values(verdict: pb.Verdict) -> list[pb.Finding]:
    """Return the undecided checks whose field has a value."""
    return [finding for finding in find_undecided_checks(verdict) if MISSING_VALUE not in finding.explanation.more]

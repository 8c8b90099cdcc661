"""Decides whether an object is admitted, rejected or not checked. Every way to ask reads the result."""

from collections.abc import Iterable
from typing import Final, NamedTuple

from podlaw.engine.verdict import Verdict
from podlaw.manifests.state import NOT_CHECKED
from podlaw.v1 import policy_pb2 as pb

CONDITIONS: Final = "node.node.status.conditions"
"""The input that ``unknown`` names if a Pod has room, but pressure may keep it away."""


class Outcome(NamedTuple):
    """Whether an object is admitted, rejected or not checked, and why it is not checked."""

    outcome: "pb.Admission"
    reason: str = ""


_ADMITTED, _REJECTED = Outcome(pb.ADMISSION_ADMITTED), Outcome(pb.ADMISSION_REJECTED)


def is_rejected(verdict: pb.Verdict | Verdict) -> bool:
    """Whether a rule rejects the object. An empty message counts as a rejection, so that it never passes."""
    if isinstance(verdict, Verdict):
        return not verdict.allowed
    if verdict.stage or pb.SEVERITY_REFUSED in [finding.severity for finding in verdict.findings[:]]:
        return True
    return not (verdict.kubernetes or verdict.ListFields())


def rejections_among(findings: Iterable[pb.Finding]) -> list[pb.Finding]:
    """Return the findings that reject their object."""
    return [finding for finding in findings if finding.severity == pb.SEVERITY_REFUSED]


def outcome_of(verdict: pb.Verdict | Verdict) -> Outcome:
    """Return the outcome of a verdict."""
    if is_rejected(verdict):
        return _REJECTED
    reason = "; ".join([finding.summary for finding in verdict.findings[:] if finding.name == NOT_CHECKED])
    return Outcome(pb.ADMISSION_NOT_CHECKED, reason) if reason else _ADMITTED


def is_own(name: str, root: str) -> bool:
    """Whether a finding is about the object itself: not about its limits, nor the reason why it is not checked."""
    return name != NOT_CHECKED and not root.startswith(("limitRanges", "resourceQuotas"))

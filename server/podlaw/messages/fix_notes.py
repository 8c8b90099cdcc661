"""What people must know before they apply a fix: its risks, an alternative, and the quota that it needs."""

from collections.abc import Iterable
from typing import Final

from podlaw.analysis.fixes import Fix
from podlaw.v1 import policy_pb2 as pb

QUOTA_NEEDED: Final = "quotaNeeded"
_LABELS: Final = {"risk": "Risk", "alternative": "Instead of the cut", QUOTA_NEEDED: "Quota"}
"""The keys of the notes in ``Explanation.more``, and how they are shown."""


def add_notes(finding: pb.Finding, fix: Fix) -> None:
    """Add the notes on a fix to a finding."""
    texts = "; ".join(fix.risks), ", and ".join(fix.alternatives), ", and ".join(fix.quota_needs)
    finding.explanation.more.update({key: text for key, text in zip(_LABELS, texts, strict=True) if text})


def fix_notes(findings: Iterable[pb.Finding]) -> list[str]:
    """Return the notes of findings as they are shown, such as ``Risk: ...``."""
    notes = [finding.explanation.more for finding in findings]
    return [f"{label}: {more[key]}" for more in notes for key, label in _LABELS.items() if key in more]

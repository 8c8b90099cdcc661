"""A *note* is a warning that changes no exit status, even with `--strict`. A rule sets ``isNote`` under ``explain``."""

from typing import Final

from podlaw.engine.verdict import WARNING, Finding
from podlaw.v1 import policy_pb2 as pb

_IS_NOTE: Final = "isNote"


def is_note(finding: pb.Finding | Finding) -> bool:
    """Whether a finding is a warning that `--strict` lets pass."""
    if isinstance(finding, Finding):
        return finding.severity == WARNING and finding.explanation.get(_IS_NOTE) == "true"
    return finding.severity == pb.SEVERITY_WARNING and finding.explanation.more.get(_IS_NOTE) == "true"

"""Decides how prominently a report shows a warning.

A rule can set ``shownAs`` in its ``explain``: a "minor" warning is hidden without `-v` or `--strict`, and an "open" one
only says what podlaw cannot check.
"""

from collections.abc import Iterable
from dataclasses import replace

from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import SHOWN_AS


def is_open(finding: pb.Finding) -> bool:
    """Whether a warning only says what podlaw cannot see of an object."""
    return finding.explanation.more.get(SHOWN_AS) == "open"


def sign_of(warnings: Iterable[pb.Finding]) -> str:
    """Return the sign of an admitted object or unit: "error", the question mark, if all its warnings are open."""
    are_open = set(map(is_open, warnings))
    if not are_open:
        return "admitted"
    return "error" if all(are_open) else "warning"


def without_minor_warnings(answer: Answer) -> Answer:
    """Return an answer without the warnings that most people have reason to leave as they are."""
    minor = [finding for finding in answer.warnings if finding.explanation.more.get(SHOWN_AS) == "minor"]
    if not minor:
        return answer
    verdict = pb.Verdict()
    verdict.CopyFrom(answer.verdict or verdict)
    for finding in minor:
        verdict.findings.remove(finding)
    return replace(answer, verdict=verdict)

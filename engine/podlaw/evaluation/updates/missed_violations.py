"""Finds out why the check of an update may have missed a violation, which leaves the update "not checked".

The webhook knows all that the rules read. A caller of the service can leave some of it out, such as the Namespace.
"""

from dataclasses import replace
from typing import Final

from podlaw.evaluation.doubts.lost_reads import LOST_FIELD
from podlaw.evaluation.state import Call
from podlaw.evaluation.updates.house_check import find_doubt
from podlaw.evaluation.updates.violations import Revision
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.request import engine_request
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import CAUSE, rejections_among, warning_message
from podlaw.messages.responses.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb

_MISSING_INPUTS: Final = "missingInputs"


def find_doubts(after: Revision, kind: str, call: Call) -> list[pb.Finding]:
    """Return the reasons to doubt the verdict on a changed object, in which no new violation was found."""
    findings = [finding for finding in after.verdict.findings if not _is_about_missing_input(finding)]
    if doubts := [mark_not_checked(finding) for finding in findings if _casts_doubt_on_update(finding)]:
        return doubts
    if doubt := find_doubt(pb.Verdict(findings=findings, findings_left_out=after.verdict.findings_left_out)):
        return [warning_message(NOT_CHECKED, f"the {kind} cannot be checked against the house rules: {doubt.text}")]
    if missing_input := _find_missing_input(after, call):
        return [missing_input]
    return []


def mark_not_checked(finding: pb.Finding) -> pb.Finding:
    """Give a finding the name that decides the outcome. Beside an old violation, it has another one."""
    finding.name = NOT_CHECKED
    return finding


def _casts_doubt_on_update(finding: pb.Finding) -> bool:
    # What a cluster could do to a new object, such as injecting a sidecar, does not concern an update.
    if CAUSE in finding.explanation.more or is_about_unreadable_field(finding):
        return False
    return finding.name in (NOT_CHECKED, LOST_FIELD)


def _find_missing_input(after: Revision, call: Call) -> pb.Finding | None:
    """Return why a stored object is not checked without some input; None if the rules need no further one.

    Its verdict does not tell. That of a rejected object names no missing input, and that of a new Pod asks for the
    classes that have yet to set its overhead and its priority. So the object is evaluated again without both.
    """
    findings = after.verdict.findings
    old_violations = tuple(finding.name for finding in rejections_among(findings))
    if not old_violations and not any(map(_is_about_missing_input, findings)):
        return None

    request = engine_request(after.request, call.policy)
    request = replace(request, silenced_rules=old_violations, has_class_values=True)
    known = {finding.summary for finding in findings}
    for finding in call.policy.evaluate(request, call.is_cancelled).findings:
        names = finding.explanation.get(_MISSING_INPUTS)
        if names and old_violations:  # the finding could blame one of them
            text = f"the request has no {names}, which a rule for new objects needs: add that to the request"
            return warning_message(NOT_CHECKED, text)
        if names:
            return finding_message(finding)
        if finding.name == NOT_CHECKED and finding.summary not in known:  # a stand-in led to an unreadable field
            return finding_message(finding)
    return None


def _is_about_missing_input(finding: pb.Finding) -> bool:
    return finding.name == NOT_CHECKED and _MISSING_INPUTS in finding.explanation.more

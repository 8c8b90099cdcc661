"""Applies the house rules, which users add to those of Kubernetes, to the update in an ``Evaluate`` request.

A rule that allows new Pods 8Gi does not run for a resize to 64Gi, so the resized Pod is also evaluated as a new one.
That rejects the update if it adds a violation or makes an old one worse. If none is found, but the request lacks
something that a rule reads, such as the Namespace, a violation may be hidden. The update is then "not checked".
"""

from collections.abc import Coroutine
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.evaluation.doubts.lost_reads import LOST_FIELD
from podlaw.evaluation.state import Call
from podlaw.evaluation.updates.house_check import find_doubt
from podlaw.evaluation.updates.local_check import LocalHouseCheck
from podlaw.evaluation.updates.violations import Revision
from podlaw.manifests.json_path import at
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.objects import read
from podlaw.messages.requests.request import engine_request
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import CAUSE, rejections_among, warning_message
from podlaw.messages.responses.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb

_MISSING_INPUTS: Final = "missingInputs"


class UpdateFindings(NamedTuple):
    """What the house rules say about an update. An *objection* rejects it, or leaves it "not checked"."""

    objections: list[pb.Finding]
    warnings: list[pb.Finding]


def check_as_new(call: Call, minor: str) -> UpdateFindings:
    """Return the findings about an update that Kubernetes ``minor`` has admitted."""
    check = LocalHouseCheck(call, minor)
    old = read(call.message.old_object, "old_object", check.kind, errors=[])  # admission has read it without errors
    new = check.apply_update()
    if call.message.subresource == "status" and _labels_and_annotations(old) == _labels_and_annotations(new):
        return UpdateFindings([], [])  # only the status changes, which a new object does not have

    after = _run(check.evaluate_as_stored(new))
    result = _run(check.check_update(old, after))
    warnings = _run(check.select_relevant(check.select_warnings, old, after))
    rejections = [regression.finding for regression in result.regressions]
    undecided = list(map(_as_not_checked, result.undecided))  # a rule that could reject cannot read a field
    return UpdateFindings(rejections or undecided or _find_doubts(after, check.kind, call), warnings)


def _find_doubts(after: Revision, kind: str, call: Call) -> list[pb.Finding]:
    """Return the reasons to doubt the verdict on a changed object, in which no new violation was found.

    The first of these counts: the verdict is "not checked" itself, as for a field that a typed message cannot carry;
    a rule is undecided, or the list of violations is cut off; or the request lacks an input, such as the Namespace.
    """
    findings = [finding for finding in after.verdict.findings if not _is_about_missing_input(finding)]
    if doubts := [_as_not_checked(finding) for finding in findings if _casts_doubt_on_update(finding)]:
        return doubts
    if doubt := find_doubt(pb.Verdict(findings=findings, findings_left_out=after.verdict.findings_left_out)):
        return [warning_message(NOT_CHECKED, f"the {kind} cannot be checked against the house rules: {doubt.text}")]
    return _find_missing_input(after, call)


def _as_not_checked(finding: pb.Finding) -> pb.Finding:
    """Return a copy with the one name that makes the outcome "not checked". Beside a rejection, it has another."""
    renamed = deepcopy(finding)
    renamed.name = NOT_CHECKED
    return renamed


def _casts_doubt_on_update(finding: pb.Finding) -> bool:
    is_for_new_objects = CAUSE in finding.explanation.more  # such as the doubt about an injected sidecar
    is_judged_already = is_about_unreadable_field(finding)  # by `HouseCheck.check_update`
    return finding.name in (NOT_CHECKED, LOST_FIELD) and not is_for_new_objects and not is_judged_already


def _find_missing_input(after: Revision, call: Call) -> list[pb.Finding]:
    """Return why the changed object is not checked without some input; nothing if the rules need no further one.

    Its verdict as a new object misleads in two ways. If it has an old violation, that verdict names no missing input.
    And a new Pod needs its RuntimeClass and PriorityClass, although an existing Pod has their values already. So the
    object is evaluated again, with the violated rules silenced, and with its overhead and priority as final.
    """
    findings = after.verdict.findings
    violated_rules = tuple(finding.name for finding in rejections_among(findings))
    if not violated_rules and not any(map(_is_about_missing_input, findings)):
        return []

    request = replace(engine_request(after.request, call.policy), silenced_rules=violated_rules, has_class_values=True)
    known = {finding.summary for finding in findings}
    for finding in call.policy.evaluate(request, call.is_cancelled).findings:
        inputs = finding.explanation.get(_MISSING_INPUTS)
        if inputs and violated_rules:  # the text of the finding could name a silenced rule, so it gets another
            text = f"the request has no {inputs}, which a rule for new objects needs: add that to the request"
            return [warning_message(NOT_CHECKED, text)]
        # The engine tries example values for a missing input. With one of them, a rule may meet an unreadable field.
        is_new_doubt = finding.name == NOT_CHECKED and finding.summary not in known
        if inputs or is_new_doubt:
            return [finding_message(finding)]
    return []


def _is_about_missing_input(finding: pb.Finding) -> bool:
    return finding.name == NOT_CHECKED and _MISSING_INPUTS in finding.explanation.more


def _labels_and_annotations(value: Any) -> list[Any]:
    return [at(value, ("metadata", name)) or {} for name in ("labels", "annotations")]


def _run[Result](coroutine: Coroutine[None, None, Result]) -> Result:
    """Run a coroutine that never waits. The check is asynchronous only for the webhook, whose rules run elsewhere."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        result: Result = end.value
        return result
    raise RuntimeError("an evaluation in this process has waited for an event")

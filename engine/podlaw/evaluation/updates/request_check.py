"""Decides whether the update in an ``Evaluate`` request breaks a *house rule*, which is a rule that a user wrote.

Suppose that a house rule allows new Pods 8Gi of memory. It does not run for a resize, so a Pod could grow to 64Gi.
To prevent that, the Pod is evaluated as if it were new, both before and after the update. A resize from 4Gi or 16Gi
to 64Gi is rejected, since it adds a violation or makes one worse. A resize from 16Gi to 12Gi is admitted.

An evaluation gives a *verdict*, which lists *findings*: rejections and warnings. A *doubt* is a warning with the name
``NOT_CHECKED``. It says that a violation may be hidden, so the update is neither admitted nor rejected.
"""

from collections.abc import Coroutine, Sequence
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final, NamedTuple, cast

from podlaw.engine.verdict import Finding
from podlaw.evaluation.doubts.lost_reads import LOST_FIELD
from podlaw.evaluation.state import Call
from podlaw.evaluation.updates.house_check import UpdateCheck, find_doubt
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

_MISSING_INPUTS: Final = "missingInputs"  # the key under which a finding's explanation names what the request lacks


class UpdateFindings(NamedTuple):
    """What the house rules say about an update. The objections are rejections or doubts; with none, it passes."""

    objections: list[pb.Finding]
    warnings: list[pb.Finding]


def check_as_new(call: Call, minor: str) -> UpdateFindings:
    """Apply the house rules for new objects to an update that Kubernetes ``minor``, such as "1.34", has admitted."""
    check = LocalHouseCheck(call, minor)
    old = read(call.message.old_object, "old_object", check.kind, errors=[])  # admission has read it without errors
    new = check.apply_update()
    if call.message.subresource == "status" and _labels_and_annotations(old) == _labels_and_annotations(new):
        return UpdateFindings(objections=[], warnings=[])  # only the status changes, which a new object does not have

    updated = _run_sync(check.evaluate_as_stored(new))
    comparison = _run_sync(check.check_update(old, updated))
    warnings = _run_sync(check.select_relevant(check.select_warnings, old, updated))
    return UpdateFindings(_choose_objections(comparison, updated, check.kind, call), warnings)


def _choose_objections(comparison: UpdateCheck, updated: Revision, kind: str, call: Call) -> list[pb.Finding]:
    """Return the objections of the first step that has any. Only the first step rejects; the others give doubts."""
    # 1. The update adds a violation, or makes one worse.
    if comparison.regressions:
        return [regression.finding for regression in comparison.regressions]

    # 2. A rule that could reject the update cannot read a field.
    if comparison.undecided:
        return [_as_doubt(finding) for finding in comparison.undecided]

    # 3. The verdict on the updated object has doubts of its own. Those about missing inputs are left to step 5.
    findings = [finding for finding in updated.verdict.findings if not _is_about_missing_input(finding)]
    if doubts := [_as_doubt(finding) for finding in findings if _casts_doubt_on_update(finding)]:
        return doubts

    # 4. That verdict is incomplete: a rule is undecided, or the list of violations is cut off.
    if gap := find_doubt(pb.Verdict(findings=findings, findings_left_out=updated.verdict.findings_left_out)):
        return [warning_message(NOT_CHECKED, f"the {kind} cannot be checked against the house rules: {gap.text}")]

    # 5. An input is missing: the request lacks something that a rule reads, such as the Namespace.
    return _report_missing_input(updated.verdict.findings, second_findings=_reevaluate(updated, call))


def _reevaluate(updated: Revision, call: Call) -> Sequence[Finding]:
    """Return the findings of a second evaluation, if the first verdict may be wrong about the missing inputs.

    It can name too few: a verdict with an old violation names none, so the violated rules are now silenced.
    It can name too many: only a new Pod needs its RuntimeClass and PriorityClass. An existing one has their values.
    """
    violated_rules = tuple(finding.name for finding in rejections_among(updated.verdict.findings))
    if not violated_rules and not any(map(_is_about_missing_input, updated.verdict.findings)):
        return []

    request = engine_request(updated.request, call.policy)
    adjusted = replace(request, silenced_rules=violated_rules, has_class_values=True)
    return call.policy.evaluate(adjusted, call.is_cancelled).findings


def _report_missing_input(first_findings: Sequence[pb.Finding], second_findings: Sequence[Finding]) -> list[pb.Finding]:
    """Return the first doubt that a missing input causes in the second evaluation, if there is one."""
    has_silenced_rules = bool(rejections_among(first_findings))
    known_summaries = {finding.summary for finding in first_findings}
    for finding in second_findings:
        missing_inputs = finding.explanation.get(_MISSING_INPUTS)
        if missing_inputs and has_silenced_rules:  # the finding's own text could name a silenced rule
            text = f"the request has no {missing_inputs}, which a rule for new objects needs: add that to the request"
            return [warning_message(NOT_CHECKED, text)]
        # The engine tries example values for a missing input. With one of them, a rule may meet an unreadable field.
        is_new_doubt = finding.name == NOT_CHECKED and finding.summary not in known_summaries
        if missing_inputs or is_new_doubt:
            return [finding_message(finding)]
    return []


def _as_doubt(finding: pb.Finding) -> pb.Finding:
    """Return a copy that is named as a doubt. In a verdict with an old violation, the finding has another name."""
    doubt = deepcopy(finding)
    doubt.name = NOT_CHECKED
    return doubt


def _casts_doubt_on_update(finding: pb.Finding) -> bool:
    is_doubt = finding.name in (NOT_CHECKED, LOST_FIELD)  # a field is lost if the request's protobuf cannot carry it
    is_only_about_creation = CAUSE in finding.explanation.more  # such as the doubt about an injected sidecar
    return is_doubt and not is_only_about_creation and not is_about_unreadable_field(finding)  # step 2 judges those


def _is_about_missing_input(finding: pb.Finding) -> bool:
    return finding.name == NOT_CHECKED and _MISSING_INPUTS in finding.explanation.more


def _labels_and_annotations(manifest: Any) -> list[Any]:
    return [at(manifest, ("metadata", name)) or {} for name in ("labels", "annotations")]


def _run_sync[Result](coroutine: Coroutine[None, None, Result]) -> Result:
    """Run a coroutine that never waits. The check is asynchronous only for the webhook, whose rules run elsewhere."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        return cast("Result", end.value)
    raise RuntimeError("an evaluation in this process has waited for an event")

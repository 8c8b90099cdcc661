"""Applies the house rules, which users add to those of Kubernetes, to the update in an ``Evaluate`` request.

A rule that allows new Pods 8Gi does not run for a resize to 64Gi, so the resized Pod is also evaluated as a new one.
That rejects the update if it adds a violation or makes an old one worse. If none is found, but the request lacks
something that a rule reads, such as the Namespace, a violation may be hidden. The update is then "not checked".
"""

from collections.abc import Coroutine, Mapping, Sequence
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.syntax.outline import Hazard
from podlaw.engine.verdict import UNDECIDED_RULE
from podlaw.evaluation.doubts.lost_reads import LOST_FIELD
from podlaw.evaluation.state import Call
from podlaw.evaluation.updates.house_check import HouseCheck, find_doubt
from podlaw.evaluation.updates.violations import Revision, house_findings
from podlaw.manifests.json_path import at
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.objects import encode_like, read
from podlaw.messages.requests.request import OBJECTS, engine_request
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import CAUSE, rejections_among, warning_message
from podlaw.messages.responses.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb

_BEYOND_DECISION: Final = ("facets", "node", "advice", "orders", "trace")
"""The fields that ask for more than the decision about admission."""
_OF_UPDATE: Final = ("operation", "subresource", "old_object", "check_as_new")

_MISSING_INPUTS: Final = "missingInputs"


def check_as_new(call: Call, minor: str) -> tuple[list[pb.Finding], list[pb.Finding]]:
    """Return what rejects an update or leaves it unchecked, and the warnings. Kubernetes ``minor`` has admitted it."""
    update = _copy_without(call.message, (*_BEYOND_DECISION, "control_plane"))
    update.kubernetes, update.check_as_new = minor, False  # else each evaluation would come back here
    check = _RequestCheck(update, call)

    old, new = read(update.old_object, "old_object", check.kind, []), check.apply_update()
    if update.subresource == "status" and _labels_and_annotations(old) == _labels_and_annotations(new):
        return [], []  # only the status changes, which a new object does not have

    evaluated_new = _run(check.evaluate_as_stored(new))
    regressions, undecided_checks, _ = _run(check.check_update(old, evaluated_new))
    warnings = _run(check.find_current(check.select_warnings, old, evaluated_new))
    if regressions:
        return [regression.finding for regression in regressions], warnings
    if undecided_checks:
        return [_mark_not_checked(finding) for finding in undecided_checks], warnings
    return _find_doubts(evaluated_new, check.kind, call), warnings


class _RequestCheck(HouseCheck):
    """Implements the hooks of ``HouseCheck`` and ``Tracer``: each evaluation gets the other inputs of the update."""

    def __init__(self, update: pb.EvaluateRequest, call: Call) -> None:
        self._field = next(field for field in OBJECTS if update.HasField(field))
        _, kind = OBJECTS[self._field]
        super().__init__(kind, tracer=self)
        self._update = update
        self._policy = call.policy
        self._ask = call.evaluate

    async def send_all(self, requests: Sequence[pb.EvaluateRequest]) -> list[pb.EvaluateResponse]:
        return list(map(self._ask, requests))

    async def look_up_hazards(self, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
        hazards = self._policy.rules.hazards(self._update.kubernetes)
        return {name: hazards[name] for name in findings if name in hazards}

    def apply_update(self) -> Any:
        """Return the object that the update would store. For example, a resize ignores new labels."""
        request = _copy_without(self._update, ["facets"])
        request.facets.append("object")
        stored = getattr(self._ask(request).verdict, self._field)
        return read(stored, self._field, self.kind, [])

    def select_warnings(self, verdict: pb.Verdict) -> list[pb.Finding]:
        """Return the warnings of house rules, including the rejections that warn mode or an exception has softened."""
        warnings = house_findings(verdict, self.kind, pb.SEVERITY_WARNING)
        return [warning for warning in warnings if UNDECIDED_RULE not in warning.explanation.more]

    def _build_creation(self, value: Any, *, without_house_values: bool) -> pb.EvaluateRequest:
        request = _copy_without(self._update, _OF_UPDATE)
        sent = getattr(request, self._field)
        sent.CopyFrom(encode_like(sent, value))
        request.facets.extend(("values", "jsonPatch"))
        request.without_house_values = without_house_values
        return request

    async def _send_creation(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        return self._ask(request)

    async def _ask_about_defaults(self, pod: Any, question: str) -> pb.Verdict | None:
        update = self._update
        if not update.limit_ranges:  # without a LimitRange, no amount of the Pod counts as a default
            return None
        sent = encode_like(update.pod, pod)
        request = pb.EvaluateRequest(pod=sent, question=question, kubernetes=update.kubernetes, time=update.time)
        return self._ask(request).verdict

    def _may_get_house_values(self, _: Any) -> bool:
        return not self._update.without_house_values


def _find_doubts(after: Revision, kind: str, call: Call) -> list[pb.Finding]:
    """Return the reasons to doubt the verdict on a changed object, in which no new violation was found."""
    findings = [finding for finding in after.verdict.findings if not _is_about_missing_input(finding)]
    if doubts := [_mark_not_checked(finding) for finding in findings if _casts_doubt_on_update(finding)]:
        return doubts
    if doubt := find_doubt(pb.Verdict(findings=findings, findings_left_out=after.verdict.findings_left_out)):
        return [warning_message(NOT_CHECKED, f"the {kind} cannot be checked against the house rules: {doubt.text}")]
    if missing_input := _find_missing_input(after, call):
        return [missing_input]
    return []


def _mark_not_checked(finding: pb.Finding) -> pb.Finding:
    """Give a finding the one name that makes the outcome "not checked"; the rules use another if they also reject."""
    finding.name = NOT_CHECKED
    return finding


def _casts_doubt_on_update(finding: pb.Finding) -> bool:
    # A finding with a cause stands for a warning about new objects, such as an injected sidecar. An update gets none.
    if CAUSE in finding.explanation.more or is_about_unreadable_field(finding):
        return False
    return finding.name in (NOT_CHECKED, LOST_FIELD)


def _find_missing_input(after: Revision, call: Call) -> pb.Finding | None:
    """Return why a stored object is not checked without some input; None if the rules need no further one.

    Its verdict as a new object misleads in two ways. If it has an old violation, that verdict names no missing input.
    And a new Pod needs its RuntimeClass and PriorityClass, although a stored Pod has their values already. So the
    object is evaluated again, with the violated rules silenced, and with its overhead and priority as final.
    """
    findings = after.verdict.findings
    violated_rules = tuple(finding.name for finding in rejections_among(findings))
    if not violated_rules and not any(map(_is_about_missing_input, findings)):
        return None

    request = engine_request(after.request, call.policy)
    request = replace(request, silenced_rules=violated_rules, has_class_values=True)
    known = {finding.summary for finding in findings}
    for finding in call.policy.evaluate(request, call.is_cancelled).findings:
        inputs = finding.explanation.get(_MISSING_INPUTS)
        if inputs and violated_rules:  # the text of the finding could name a silenced rule, so it gets another
            text = f"the request has no {inputs}, which a rule for new objects needs: add that to the request"
            return warning_message(NOT_CHECKED, text)
        # The engine tries example values for a missing input. With one of them, a rule may meet an unreadable field.
        is_new_doubt = finding.name == NOT_CHECKED and finding.summary not in known
        if inputs or is_new_doubt:
            return finding_message(finding)
    return None


def _is_about_missing_input(finding: pb.Finding) -> bool:
    return finding.name == NOT_CHECKED and _MISSING_INPUTS in finding.explanation.more


def _labels_and_annotations(value: Any) -> list[Any]:
    return [at(value, ("metadata", name)) or {} for name in ("labels", "annotations")]


def _copy_without(request: pb.EvaluateRequest, fields: Sequence[Any]) -> pb.EvaluateRequest:
    copy = deepcopy(request)
    for field in fields:
        copy.ClearField(field)
    return copy


def _run[Result](coroutine: Coroutine[None, None, Result]) -> Result:
    """Run a coroutine that never waits. The check is asynchronous only for the webhook, whose rules run elsewhere."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        result: Result = end.value
        return result
    raise RuntimeError("an evaluation in this process has waited for an event")

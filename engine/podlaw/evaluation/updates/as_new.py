"""Answers a request to the service: an update must also pass the house rules for new objects.

Suppose that a rule for new Pods allows 8Gi of memory. It does not run for a resize, so the rules alone admit a resize
to 64Gi. :mod:`house_check` finds the new violation, which is then added to the verdict on the resize.
"""

from collections.abc import Coroutine, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Final, TypeVar

from podlaw.engine import Policy, RequestError, UnsupportedRequest
from podlaw.engine.syntax.outline import Hazard
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.doubts.lost_reads import LOST_FIELD
from podlaw.evaluation.request_time import evaluate_now
from podlaw.evaluation.steps import IsCancelled
from podlaw.evaluation.updates.house_check import HouseCheck, find_doubt
from podlaw.evaluation.updates.violations import Revision
from podlaw.manifests.json_path import at
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.facets import ON_NODE, shorten
from podlaw.messages.requests.objects import encode_like, read
from podlaw.messages.requests.request import OBJECTS, engine_request
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import CAUSE, rejections_among, settle_outcome
from podlaw.messages.responses.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb

_Result = TypeVar("_Result")

_BEYOND_DECISION: Final = ("facets", "node", "advice", "orders", "trace")
"""The fields that ask for more than the decision about admission."""
_OF_UPDATE: Final = ("operation", "subresource", "old_object", "check_as_new")
_MISSING_INPUTS: Final = "missingInputs"


def respond(
    message: pb.EvaluateRequest, policy: Policy, is_cancelled: IsCancelled | None, cache: ResponseCache | None
) -> pb.EvaluateResponse:
    """Return the service's response to any request."""
    response = evaluate_now(message, policy, is_cancelled, cache)
    if not checks_as_new(message):
        return response
    if response.outcome == pb.ADMISSION_REJECTED or not policy.outline.has_house_rules:
        return response

    rules = _Rules(policy, is_cancelled, cache, response.verdict.kubernetes, message.time)
    findings = _run(_RequestCheck(message, rules).find_objections())
    if not message.time:
        response.time = rules.time
    if findings:
        _add_objections(response, findings, policy)
    if findings and ON_NODE in message.facets:
        shorten(response.verdict, keeps_details=bool(message.trace))
    return response


def checks_as_new(message: pb.EvaluateRequest) -> bool:
    """Whether a request is about an update to which the house rules for new objects apply."""
    is_turned_off = message.HasField("check_as_new") and not message.check_as_new
    return message.HasField("old_object") and not message.question and not is_turned_off


@dataclass(slots=True)
class _Rules:
    """Evaluates requests in this process, all for one Kubernetes version and at one time."""

    policy: Policy
    is_cancelled: IsCancelled | None
    cache: ResponseCache | None
    minor: str
    time: str
    """It stays empty until a rule reads it."""

    def send(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        request.kubernetes, request.control_plane, request.time = self.minor, "", self.time
        response = evaluate_now(request, self.policy, self.is_cancelled, self.cache)
        self.time = request.time
        return response

    async def trace(self, requests: Sequence[pb.EvaluateRequest]) -> list[pb.Verdict]:
        copies = [_copy_without(request, ()) for request in requests]
        for copy in copies:
            copy.trace = pb.TRACE_LEVEL_FIRINGS
        return [self.send(copy).verdict for copy in copies]

    async def look_up_hazards(self, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
        hazards = self.policy.rules.hazards(self.minor)
        return {name: hazards[name] for name in findings if name in hazards}

    def find_missing_input(self, revision: Revision) -> pb.Finding | None:
        """Return why a stored object is not checked without some input; None if the rules need no further one.

        Its verdict does not tell. That of a rejected object names no missing input, and that of a new Pod asks for
        the classes that have yet to set its overhead and its priority.
        """
        findings = revision.verdict.findings
        rejecting = tuple(finding.name for finding in rejections_among(findings))
        if not rejecting and not any(map(_is_about_missing_input, findings)):
            return None

        request = engine_request(revision.request, self.policy)
        request = replace(request, silenced_rules=rejecting, has_class_values=True)
        known = {finding.summary for finding in findings}
        for finding in self.policy.evaluate(request, self.is_cancelled).findings:
            names = finding.explanation.get(_MISSING_INPUTS)
            if names and rejecting:  # the finding could blame an old violation
                text = f"the request has no {names}, which a rule for new objects needs: add that to the request"
                return _build_not_checked(text)
            if names:
                return finding_message(finding)
            if finding.name == NOT_CHECKED and finding.summary not in known:  # a stand-in led to an unreadable field
                return finding_message(finding)
        return None


class _RequestCheck(HouseCheck):
    """Checks the object of an update, in the circumstances that its request describes."""

    def __init__(self, message: pb.EvaluateRequest, rules: _Rules) -> None:
        self._field = next(field for field in OBJECTS if message.HasField(field))
        _, kind = OBJECTS[self._field]
        super().__init__(kind, rules)
        self._update = _copy_without(message, _BEYOND_DECISION)
        self._rules = rules

    async def find_objections(self) -> list[pb.Finding]:
        """Return the findings that reject the update, or else those that leave it unchecked."""
        old, new = self._read(self._update.old_object), self._apply_update()
        if self._update.subresource == "status" and _labels_and_annotations(old) == _labels_and_annotations(new):
            return []  # only the status changes, which a new object does not have

        after = await self.evaluate_as_stored(new)
        check = await self.check_update(old, after)
        if check.regressions:
            return [regression.finding for regression in check.regressions]
        if check.undecided:
            return [_mark_not_checked(finding) for finding in check.undecided]
        return self._find_doubts(after)

    def _apply_update(self) -> Any:
        """Return the object that the update would store. For example, a resize ignores new labels."""
        request = _copy_without(self._update, ())
        request.facets.append("object")
        return self._read(getattr(self._rules.send(request).verdict, self._field))

    def _find_doubts(self, after: Revision) -> list[pb.Finding]:
        """Return why a violation may have been missed. Unlike the webhook, a caller can leave out what rules read."""
        verdict = _without_missing_inputs(after.verdict)
        findings = [finding for finding in verdict.findings if not is_about_unreadable_field(finding)]
        # What a cluster could do to a new object, such as injecting a sidecar, does not concern an update.
        findings = [finding for finding in findings if CAUSE not in finding.explanation.more]
        if doubts := [finding for finding in findings if finding.name in (NOT_CHECKED, LOST_FIELD)]:
            return [_mark_not_checked(finding) for finding in doubts]

        if doubt := find_doubt(verdict):
            return [_build_not_checked(f"the {self._kind} cannot be checked against the house rules: {doubt.text}")]
        if missing_input := self._rules.find_missing_input(after):
            return [missing_input]
        return []

    def _build_creation(self, value: Any, *, without_house_values: bool) -> pb.EvaluateRequest:
        request = _copy_without(self._update, _OF_UPDATE)
        sent = getattr(request, self._field)
        sent.CopyFrom(encode_like(sent, value))
        request.facets.extend(("values", "jsonPatch"))
        request.without_house_values = without_house_values
        return request

    async def _send_creation(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        return self._rules.send(request)

    async def _ask_about_defaults(self, pod: Any, question: str) -> pb.Verdict | None:
        if not self._update.limit_ranges:
            return None
        request = pb.EvaluateRequest(pod=encode_like(self._update.pod, pod), question=question)
        try:
            return self._rules.send(request).verdict
        except (RequestError, UnsupportedRequest):  # a copy of older rules lacks the question
            return None

    def _may_get_house_values(self, _: Any) -> bool:
        return not self._update.without_house_values

    def _read(self, sent: pb.KubernetesObject) -> Any:
        return read(sent, self._field, self._kind, [])


def _labels_and_annotations(value: Any) -> list[Any]:
    return [at(value, ("metadata", name)) or {} for name in ("labels", "annotations")]


def _copy_without(request: pb.EvaluateRequest, fields: Sequence[Any]) -> pb.EvaluateRequest:
    copy = pb.EvaluateRequest()
    copy.CopyFrom(request)
    for field in fields:
        copy.ClearField(field)
    return copy


def _is_about_missing_input(finding: pb.Finding) -> bool:
    return finding.name == NOT_CHECKED and _MISSING_INPUTS in finding.explanation.more


def _without_missing_inputs(verdict: pb.Verdict) -> pb.Verdict:
    """Return the findings of a verdict, except those that :meth:`_Rules.find_missing_input` decides again."""
    findings = [finding for finding in verdict.findings if not _is_about_missing_input(finding)]
    return pb.Verdict(findings=findings, findings_left_out=verdict.findings_left_out)


def _build_not_checked(text: str) -> pb.Finding:
    return pb.Finding(name=NOT_CHECKED, severity=pb.SEVERITY_WARNING, summary=text, message=text)


def _mark_not_checked(finding: pb.Finding) -> pb.Finding:
    """Give a finding the name that decides the outcome. Beside an old violation, it has another one."""
    finding.name = NOT_CHECKED
    return finding


def _add_objections(response: pb.EvaluateResponse, findings: Sequence[pb.Finding], policy: Policy) -> None:
    """Put findings before the warnings of a verdict that rejects nothing, and decide its outcome again."""
    verdict = response.verdict
    rejections = rejections_among(findings)
    if rejections:
        verdict.stage = rejections[0].stage
        verdict.code = next(stage.code for stage in policy.outline.policy.stages if stage.name == verdict.stage)
    for rejection in rejections:  # the rejections that only a new object gets may have come first
        rejection.reported = rejection.stage == verdict.stage

    known = {finding.summary for finding in verdict.findings if finding.name == NOT_CHECKED}
    for finding in reversed(findings):
        if finding.summary not in known:
            verdict.findings.insert(0, finding)
    verdict.digest = ""
    settle_outcome(response)


def _run(coroutine: Coroutine[None, None, _Result]) -> _Result:
    """Run a coroutine that never waits. The check is asynchronous only for the webhook, whose rules run elsewhere."""
    try:
        coroutine.send(None)
    except StopIteration as end:
        result: _Result = end.value
        return result
    raise RuntimeError("an evaluation in this process has waited for an event")

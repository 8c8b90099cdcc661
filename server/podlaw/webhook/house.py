"""Applies house rules to the object of a review, as Kubernetes knows neither their denials nor their defaults."""

import json
import re
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from typing import Any, Final

from podlaw.engine.house_defaults import ASSUMED
from podlaw.manifests.decoder import encode
from podlaw.manifests.json_path import at, changed, steps_of
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, POD
from podlaw.messages.outcome import findings_of
from podlaw.messages.request_builder import request_with
from podlaw.messages.topics import is_from_house_rule
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook import as_written
from podlaw.webhook.aggravation import new_or_worse
from podlaw.webhook.evaluation import Evaluation, NoAnswerError
from podlaw.webhook.messages import AdmissionResponse
from podlaw.webhook.owners import Ownership, ownership_of
from podlaw.webhook.view import View, missing_classes, state_of
from podlaw.webhook.wording import rejection_text, response_with, unproven_owner_text, warning_text

_DEFAULTS: Final = "defaultsInForce"
_OF_KUBERNETES: Final = ("/status", "/metadata/annotations")
_AMOUNTS: Final = re.compile(r"/spec(/\w*[cC]ontainers/\d+)?/resources(/|$)")


class HouseReview:
    """What the house rules say about the object of a review itself."""

    def __init__(self, evaluation: Evaluation, state: ClusterState, ownership: Ownership) -> None:
        """Use :meth:`of`."""
        self._evaluation, self._review = evaluation, evaluation.review
        self._state, self._ownership = state, ownership
        self._exchanges: list[tuple[pb.EvaluateRequest, pb.EvaluateResponse]] = []

    @classmethod
    async def of(cls, evaluation: Evaluation, view: View) -> "HouseReview":
        """Read what rules may depend on: the workload, and a class that is too new for the view."""
        review = evaluation.review
        limits = view.limits(review.namespace)
        state = state_of(limits, review.namespace)
        missing = missing_classes(Ownership().subject(review, review.value), state, limits)
        if review.old is not None:  # a Pod can outlive its class
            for kind, name in missing:
                state.add_missing_class(kind, name)
        elif missing:
            state = state_of(await view.current_limits(review.namespace), review.namespace)
        return cls(evaluation, state, await ownership_of(review, view))

    async def answer(self, *, can_deny: bool) -> AdmissionResponse:
        """Deny an object that breaks house rules, or warn.

        A changed object is judged as a new one, where only what is new or worse counts, and then as an update.

        :raises NoAnswerError: if it is not certain that the object breaks none.
        """
        review = self._review
        verdict = await self._as_stored(review.value)
        self._record(verdict)
        broken = await self._broken(verdict)
        subject = Ownership().subject(review, review.value)
        rejections = [rejection_text(subject, finding) for finding in broken]
        if not broken and self._ownership.may_be_forged:
            broken = await self._broken_without_owner()
            rejections = [unproven_owner_text(subject, finding, review.user) for finding in broken]
        if broken and can_deny:
            return response_with(rejections, is_denied=True)
        warnings = self._findings(verdict, pb.SEVERITY_WARNING) if review.old is None else []
        if review.is_controlled:  # the workload has had these warnings
            return replace(response_with(rejections), names=tuple(finding.name for finding in (*broken, *warnings)))
        return response_with((*rejections, *(warning_text(subject, finding) for finding in warnings)))

    async def defaults(self) -> AdmissionResponse:
        """Answer with the JSON Patch that gives a new Pod or claim the values of its verdict.

        :raises NoAnswerError: if the rules have no verdict on it.
        """
        _, verdict = await self._as_written(self._review.value)
        self._record(verdict)
        patch = _patch(self._review.value, verdict)
        if not patch and self._ownership.failure:
            raise NoAnswerError(self._ownership.failure, "CLUSTER_NOT_READ")
        return AdmissionResponse(patch=json.dumps(patch) if patch else "")

    async def _broken(self, verdict: pb.Verdict) -> list[pb.Finding]:
        """Return the denials of a verdict; for an update, the new or worse ones, else those of rules for updates."""
        broken = self._findings(verdict, pb.SEVERITY_REFUSED)
        if broken and self._review.old is not None:
            before = self._findings(await self._as_stored(self._review.old), pb.SEVERITY_REFUSED)
            broken = new_or_worse(before, broken)
        if not broken and self._review.old is not None:
            broken = await self._broken_by_update()
        if not broken:
            self._require_complete(verdict)
        return broken

    async def _broken_without_owner(self) -> list[pb.Finding]:
        """Return the denials that a Pod avoids only by its owner reference."""
        unowned = HouseReview(self._evaluation, self._state, Ownership(is_unproven=True))
        verdict = await unowned._as_stored(self._review.value)
        if broken := await unowned._broken(verdict):
            unowned._record(verdict)
        return broken

    async def _broken_by_update(self) -> list[pb.Finding]:
        """Return the denials of the rules that run `on` updates."""
        review = self._review
        if review.kind in LIMITING:
            return []
        request = self._request(review.value, without_house_values=True)
        request.operation, request.old_object.manifest = pb.OPERATION_UPDATE, encode(review.old)
        request.subresource = review.subresource if review.subresource == "resize" else ""
        try:
            response = await self._evaluation.response(request)
        except NoAnswerError as error:
            if error.reason == "NOT_SUPPORTED":  # these rules know no updates
                return []
            raise
        if broken := self._findings(response.verdict, pb.SEVERITY_REFUSED):
            self._evaluation.record(request, response)
        self._require_complete(response.verdict)
        return broken

    def _record(self, verdict: pb.Verdict) -> None:
        """Pass on the evaluation that decides, for the decision log."""
        self._evaluation.record(*next(one for one in reversed(self._exchanges) if one[1].verdict == verdict))

    def _findings(self, verdict: pb.Verdict, severity: "pb.Severity") -> list[pb.Finding]:
        found = findings_of(verdict, severity, is_limit=self._review.kind in LIMITING)
        return [finding for finding in found if finding.rule.house and finding.name != ASSUMED.finding]

    def _require_complete(self, verdict: pb.Verdict) -> None:
        """Raise :class:`NoAnswerError` if a verdict could lack the denial of a house rule."""
        if verdict.findings_left_out and verdict.findings[-1].severity == pb.SEVERITY_REFUSED:
            raise NoAnswerError.beyond_limit(f"it has more than {len(verdict.findings)} violations")
        for finding in verdict.findings:
            if "undecidedRule" in finding.explanation.more:
                raise NoAnswerError(finding.summary, "UNDECIDED")
        if self._ownership.failure:
            raise NoAnswerError(self._ownership.failure, "CLUSTER_NOT_READ")

    async def _as_stored(self, value: Any) -> pb.Verdict:
        """Return the verdict on an object that nothing changes any more: a house value counts only if it is there."""
        written, verdict = await self._as_written(value)
        if not _patch(value, verdict):
            return verdict
        if written is not value:
            verdict = await self._verdict(written, without_house_values=True)
            if not _patch(value, verdict):
                return verdict
        return await self._verdict(value, without_house_values=True)

    async def _as_written(self, value: Any) -> tuple[Any, pb.Verdict]:
        """Return an object as its author wrote it, and the verdict on that."""
        if self._review.kind != POD:
            return value, await self._verdict(value)
        changes = as_written.stated_changes(value, self._ownership.controller)
        if changes is None:
            changes = await self._without_range_defaults(value)
        without = partial(self._verdict, without_house_values=True)
        return await as_written.reconstructed(value, changes, self._verdict, without)

    async def _without_range_defaults(self, pod: Any) -> as_written.Changes:
        """Return the removal of the amounts that a LimitRange set, according to the annotation of a Pod."""
        if not self._state.limits_in(self._review.namespace, LIMIT_RANGE) or not at(pod, ("metadata", "annotations")):
            return {}
        wanted = pb.EvaluateRequest(kubernetes=self._evaluation.kubernetes, question=_DEFAULTS)
        try:
            response = await self._evaluation.response(request_with({"pod": pod}, wanted))
        except NoAnswerError as error:
            if error.is_about_request:  # a copy of older rules lacks the question
                return {}
            raise
        lists = json.loads(response.verdict.conclusions.more[_DEFAULTS].json or "{}")
        listed = ((*steps_of(path), resource) for path, resources in lists.items() for resource in resources)
        return dict.fromkeys(as_written.amounts_of(pod).keys() & set(listed))

    def _request(self, value: Any, *, without_house_values: bool) -> pb.EvaluateRequest:
        inputs = self._state.inputs_for(self._ownership.subject(self._review, value))
        request = self._evaluation.own_request(inputs, ["jsonPatch"])
        request.without_house_values = without_house_values
        return request

    async def _verdict(self, value: Any, *, without_house_values: bool = False) -> pb.Verdict:
        request = self._request(value, without_house_values=without_house_values)
        response = await self._evaluation.response(request)
        verdict = response.verdict
        if verdict.code == HTTPStatus.BAD_REQUEST and not verdict.findings[0].rule.file:  # no rule has run
            raise NoAnswerError.beyond_limit(verdict.findings[0].summary)
        self._exchanges.append((request, response))
        return verdict


def _patch(value: Any, verdict: pb.Verdict) -> list[dict[str, Any]]:
    """Return the JSON Patch from an object to the verdict on it; the Pod of the verdict can have had other amounts.

    Kubernetes' own pod-level defaults are left to the API server: they must count containers that later webhooks add.
    """
    steps = [step for step in json.loads(verdict.json_patch or "[]") if not step["path"].startswith(_OF_KUBERNETES)]
    if at(value, ("spec", "containers")) is None:
        return steps
    patch = [step for step in steps if not _AMOUNTS.match(step["path"])]
    changes = as_written.differences(as_written.amounts_of(value), as_written.amounts_in(verdict))
    wanted = as_written.with_changes(value, changes)
    holders = dict.fromkeys(path[:-2] for path in changes)
    patch += ({"op": "add", "path": "".join(f"/{step}" for step in one), "value": at(wanted, one)} for one in holders)
    pod_level = given = at(value, ("spec", "resources"))
    for amount in verdict.values:
        if amount.path.startswith("spec.resources") and is_from_house_rule(amount):
            pod_level = changed(pod_level, steps_of(amount.path)[2:], amount.value)
    for amount in verdict.removed:
        if amount.path.startswith("spec.resources"):
            pod_level = changed(pod_level, steps_of(amount.path)[2:], None)
    if pod_level != given:
        patch.append({"op": "add", "path": "/spec/resources", "value": pod_level})
    return patch

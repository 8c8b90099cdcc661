"""Says what will happen to the Pods and claims of a workload, and denies one that cannot work."""

import logging
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import Any, Final

from podlaw.cluster.errors import UnreadableError
from podlaw.engine.house_defaults import ASSUMED
from podlaw.manifests.subjects import CLAIM, POD, QUOTA, RANDOM, Subject
from podlaw.manifests.workloads import subjects_of
from podlaw.messages.outcome import findings_of, outcome_of
from podlaw.server.log import log_event
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.certainty import UNREAD_MUTATORS, doubt_about, is_step_towards_fix, other_mutators
from podlaw.webhook.evaluation import Evaluation, NoAnswerError
from podlaw.webhook.messages import AdmissionResponse, Review
from podlaw.webhook.room import Templates, add_room
from podlaw.webhook.view import MUTATORS, Limits, View, as_if_empty, missing_classes, state_of
from podlaw.webhook.wording import Text, gap_text, rejection_text, response_with, title_of, warning_text

_MAX_SUBJECTS: Final = 100
"""The most objects that are checked for a workload: its Pod and the claims."""

_EXCUSED: Final = (
    "These mutators may still change what the workload creates, so it is not rejected for that. If one changes no "
    "amount or image, add its name to webhook.ignoredMutators in the chart, or pass it with --ignore-mutator."
)


class WorkloadReview:
    """The review of a workload, or of a new Pod or claim: what neither the API server nor house rules say of these."""

    def __init__(self, evaluation: Evaluation, view: View) -> None:
        """Find the Pod and the claims that the object creates, before and after an update."""
        review = evaluation.review
        self._evaluation, self._view, self._review = evaluation, view, review
        self._created = _created(review, review.value)
        self._stored = [] if review.old is None else _created(review, review.old)
        stored = [subject.value for subject in self._stored]
        self._changed = [subject for subject in self._created if subject.value not in stored]

    async def answer(self, *, can_deny: bool) -> AdmissionResponse:
        """Return the answer. A denial needs the current limits, which the view may not have yet.

        :raises NoAnswerError: if nothing could be evaluated or, where it can deny, not everything.
        :raises ClusterError: if the current limits cannot be read.
        """
        if len(self._created) > _MAX_SUBJECTS:
            raise NoAnswerError.beyond_limit(f"its Pod has more than {_MAX_SUBJECTS - 1} claims")
        if errors := [subject.error for subject in self._created if subject.error]:
            raise NoAnswerError.beyond_limit(errors[0], "INVALID")
        limits = self._view.limits(self._review.namespace)
        texts, rejected = await self._foreseen(limits, needs_all=can_deny)
        if not (can_deny and rejected):
            return response_with(texts)
        current = await self._view.current_limits(self._review.namespace)
        if current != limits:
            texts, rejected = await self._foreseen(current, needs_all=True)
        denials, doubts = await self._denials(rejected, current)
        if not denials:
            return response_with([*texts, *doubts])
        denial = response_with(denials, is_denied=True)
        return denial if MUTATORS in current else denial.with_notice(UNREAD_MUTATORS)

    async def _foreseen(self, limits: Limits, *, needs_all: bool) -> tuple[list[Text], list[Subject]]:
        """Return the warnings, and the new or changed Pod and claims that are wanted and rejected."""
        namespace, created = self._review.namespace, self._created
        is_growing = self._review.old is None or any(subject.owner and subject.owner.missing for subject in created)
        if not is_growing and not self._changed:
            return [], []
        state = state_of(limits, namespace)
        for pod in (subject for subject in created if subject.owner):
            for kind, name in missing_classes(pod, state, limits):  # this denies nothing: they may be applied next
                state.add_missing_class(kind, name)
        checks = [(replace(subject, may_exist=subject.may_exist or not is_growing), state) for subject in created]
        stored = self._stored if self._changed and limits[QUOTA] else []
        checks += ((replace(subject, may_exist=True), state) for subject in stored)
        is_recorded = self._review.kind not in (POD, CLAIM) or not self._evaluation.has_house_rules
        verdicts = await self._evaluation.verdicts(
            checks, required=len(created) if needs_all else 0, recorded=len(created) if is_recorded else 0
        )
        verdicts, replaced = verdicts[: len(created)], list(zip(stored, verdicts[len(created) :], strict=True))
        await add_room(self._evaluation, [(subject, state) for subject in created], verdicts, replaced)
        evaluated = [pair for pair in zip(created, verdicts, strict=True) if is_growing or pair[0] in self._changed]
        texts = list(_texts(evaluated, limits))
        for subject, verdict in evaluated:
            gap = outcome_of(verdict).reason if verdict else "there was an error or no time"
            gap = gap or state.gap_for(subject)  # it can also make a rejection wrong
            if gap and subject.owner:
                texts.append(gap_text(subject, gap))
        rejected = (subject for subject, verdict in evaluated if findings_of(verdict) and subject in self._changed)
        return texts, [subject for subject in rejected if _is_wanted(subject)]

    async def _denials(self, rejected: Sequence[Subject], limits: Limits) -> tuple[list[Text], list[Text]]:
        """Return why the workload cannot work even in an empty namespace, and why rejections are no such reason."""
        namespace, evaluation = self._review.namespace, self._evaluation
        empty, without_quotas = state_of(as_if_empty(limits), namespace), state_of({**limits, QUOTA: {}}, namespace)
        denials: list[Text] = []
        doubts: list[Text] = []
        for subject in rejected:
            state = without_quotas if empty.gap_for(subject) else empty
            stored = [old for old in self._stored if (old.kind, old.name) == (subject.kind, subject.name)]
            requests = [evaluation.request((each, state), orders=each is subject) for each in (subject, *stored)]
            responses = list(filter(None, await evaluation.responses(requests, len(requests), len(requests))))
            verdict = responses[0].verdict
            if not findings_of(verdict) or any(is_step_towards_fix(old.verdict, verdict) for old in responses[1:]):
                continue
            if all(doubt_about(finding, subject, verdict, limits) for finding in findings_of(verdict)):
                if names := list(other_mutators(subject, limits)):
                    log_event(
                        "workload excused",
                        logging.WARNING,
                        requestId=self._review.uid,
                        mutators=names,
                        message=_EXCUSED,
                    )
                continue
            if doubt := await self._way_out(subject, responses[0]):
                doubts.append(Text(title_of(subject), doubt))
            else:
                denials += _texts([(subject, verdict)], limits)
        return denials, doubts

    async def _way_out(self, subject: Subject, response: pb.EvaluateResponse) -> str:
        """Return how a controller may get a Pod or claim that the rules reject; "" if it cannot."""
        if any(outcome.allowed for outcome in response.orders.outcomes):
            return "a different order of the LimitRanges admits them, and the order is random"
        if subject.kind != CLAIM or RANDOM in subject.name:
            return ""
        try:
            claim = await self._view.stored(CLAIM, subject.name, subject.namespace)
        except UnreadableError:
            return f"claim {subject.name} may exist, and podlaw cannot read persistentvolumeclaims"
        return f"claim {subject.name} exists, and stays as it is" if claim else ""


def _created(review: Review, value: dict[str, Any]) -> list[Subject]:
    """Return the Pod that the object of a review creates, and the claims."""
    subjects = islice(subjects_of(Subject(review.kind, value, "", review.namespace)), _MAX_SUBJECTS + 1)
    is_new = review.old is None  # but it has a uid
    return [replace(subject, may_exist=subject.may_exist and not is_new) for subject in subjects]


def _is_wanted(subject: Subject) -> bool:
    """Whether a workload has replicas and is not suspended. A new DaemonSet has not counted its nodes yet."""
    owner = subject.owner
    return owner is not None and owner.kind != POD and (owner.wanted > 0 or owner.kind == "DaemonSet")


def _texts(evaluated: Templates, limits: Limits) -> Iterator[Text]:
    """Yield the rejections, the doubts about them, and then the warnings."""
    doubts = []
    for subject, verdict in evaluated:
        for finding in findings_of(verdict):
            if verdict is not None and subject.owner:
                doubt = doubt_about(finding, subject, verdict, limits)
                doubts += [Text(title_of(subject), doubt)] if doubt else []
                yield rejection_text(subject, finding, is_certain=not doubt)
    yield from doubts
    for subject, verdict in evaluated:
        for finding in findings_of(verdict, pb.SEVERITY_WARNING):
            is_settled = finding.name == ASSUMED.finding and MUTATORS in limits  # it is known who gets house defaults
            if not is_settled and (subject.owner or not finding.rule.house):
                yield warning_text(subject, finding)

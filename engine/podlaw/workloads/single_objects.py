"""Asks about each Pod, claim, LimitRange and ResourceQuota of the manifests, as if it were applied alone.

``options`` is always a request without objects, whose settings apply to every subject. A *follow-up* is a further
question about an admitted Pod, such as whether it fits on an empty node of a given size.
"""

from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import replace
from functools import partial
from itertools import batched
from typing import Final

from podlaw.engine.verdict import UNKNOWN_VALUES
from podlaw.evaluation.doubts.injected_sidecars import INJECTED
from podlaw.evaluation.doubts.placeholder_containers import PLACEHOLDER
from podlaw.evaluation.doubts.possible_rejections import drop_doubts
from podlaw.evaluation.doubts.withdrawal import withdraw_decision, withdraw_rejection
from podlaw.manifests.units.classes import STORAGE_CLASS
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.cluster_versions import ClusterVersions, Origin, Version
from podlaw.messages.requests.request_builder import request_for
from podlaw.messages.responses.outcome import is_rejected, rejections_among, why_not_checked
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import AFTER_ERROR, Answer, Ask, RefusedQuestion
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.unit_versions import versions_of_units

_QUOTA_CONCLUSIONS: Final = {"quotaRoom", "quotaAmounts"}
_BATCH: Final = 100
"""Taking each step for this many subjects keeps its code in the cache of the CPU, and saves a fifth of the time."""


def single_answers(
    documents: Documents,
    options: pb.EvaluateRequest,
    ask: Ask,
    follow_ups: Sequence[pb.EvaluateRequest] = (),
    node: pb.NodeState | None = None,
) -> Iterator[Answer]:
    """Yield the answer for each subject, in order. The ``node`` only helps to choose the Kubernetes version."""
    with_classes = [unit.state for unit in documents.units if unit.state.classes_of(STORAGE_CLASS)]
    for unit, versions in zip(documents.units, versions_of_units(documents, options, node), strict=True):
        unit.state.other_units = with_classes
        yield from answer_unit(unit, versions, options, ask, follow_ups)


def empty_answer(subject: Subject, unit: Documents) -> Answer:
    """Return an answer without findings, for an object that has no evaluation of its own, such as a Service."""
    quotas = unit.quotas_of(subject)
    reason = _why_not_checked(subject, unit)
    return Answer(subject, [], pb.Verdict(allowed=True), quotas=quotas, why_not_checked=reason, unit=unit.name)


def _why_not_checked(subject: Subject, documents: Documents) -> str:
    return documents.state.why_not_checked(subject) or (AFTER_ERROR if documents.errors else "")


def _for_kubelet(question: pb.EvaluateRequest, versions: ClusterVersions) -> pb.EvaluateRequest:
    """Let an older kubelet answer a question by its own version. The fit is for the scheduler to decide."""
    if versions.kubelet.minor == versions.control_plane.minor or question.question == "fit":
        return question
    return _for_version(question, versions.kubelet)


def _for_version(options: pb.EvaluateRequest, version: Version) -> pb.EvaluateRequest:
    """Return a copy of a request for one version: the nearest that the rules cover, unless the user named it."""
    allows_nearest = version.origin not in (Origin.NAMED, Origin.DEFAULT)
    request = pb.EvaluateRequest(kubernetes=version.minor, allow_nearest_kubernetes=allows_nearest)
    request.MergeFrom(options)
    request.ClearField("control_plane")
    return request


def answer_unit(
    documents: Documents,
    versions: ClusterVersions,
    options: pb.EvaluateRequest,
    ask: Ask,
    follow_ups: Sequence[pb.EvaluateRequest] = (),
) -> Iterator[Answer]:
    """Yield the single answer for each subject of one unit, whose versions the caller has chosen."""
    options = _for_version(options, versions.control_plane)
    follow_ups = [_for_kubelet(question, versions) for question in follow_ups]
    responses = _ask_admissions(documents.subjects, documents, options, ask, has_follow_ups=bool(follow_ups))
    for subject, response in responses:
        limit_ranges = documents.around(subject)
        quotas = documents.quotas_of(subject)
        if response is None:
            yield Answer(subject, limit_ranges, None, [("", subject.error)], unit=documents.name)
            continue
        if isinstance(response, RefusedQuestion):
            yield Answer(subject, limit_ranges, None, response.errors, quotas=quotas, unit=documents.name)
            continue

        drop_doubts(response, {INJECTED, *documents.ignored})
        response.reason = why_not_checked(response.verdict)  # not the message of a rejection, which may be withdrawn
        _leave_placeholder_unchecked(response)
        sidecar_warnings = [finding for finding in response.verdict.findings if finding.name == INJECTED]
        drop_ignored(response.verdict, {INJECTED})  # `with_namespaces` adds it, and also knows the autoscalers
        if subject.unknown_resources:
            _drop_uncertain(response, subject.unknown_resources)
        yield Answer(
            _with_unknown_usage(subject, response.verdict),
            limit_ranges,
            verdict=drop_ignored(response.verdict, documents.ignored),
            orders=response.orders if response.HasField("orders") else None,
            quotas=quotas,
            why_not_checked=response.reason or _why_not_checked(subject, documents),
            later=_ask_follow_ups(subject, response, follow_ups, ask),
            unit=documents.name,
            after_changes=response.after_changes if response.HasField("after_changes") else None,
            without_cuts=response.without_cuts if response.HasField("without_cuts") else None,
            version=versions.control_plane,
            sidecar_warnings=sidecar_warnings,
            ask_for_trace=partial(_ask_for_trace, subject, documents, options, ask),
        )


def _ask_for_trace(subject: Subject, unit: Documents, options: pb.EvaluateRequest, ask: Ask) -> Sequence[pb.Firing]:
    traced = deepcopy(options)
    traced.trace = pb.TRACE_LEVEL_FIRINGS
    ((_, response),) = _ask_admissions([subject], unit, traced, ask, has_follow_ups=False)
    if isinstance(response, RefusedQuestion):
        raise response
    return response.verdict.trace if response else ()


def _ask_admissions(
    subjects: Iterable[Subject], documents: Documents, options: pb.EvaluateRequest, ask: Ask, *, has_follow_ups: bool
) -> Iterator[tuple[Subject, pb.EvaluateResponse | RefusedQuestion | None]]:
    """Yield each subject with the response to the question whether it is admitted; None if it cannot be read."""
    # Only quotas and follow-ups need the verdict that a fix leads to.
    with_fixed_verdicts = pb.EvaluateRequest(advice_verdicts=options.advice)
    with_fixed_verdicts.MergeFrom(options)

    def build_request(subject: Subject, *, may_exist: bool) -> pb.EvaluateRequest:
        inputs = documents.state.inputs_for_creation(subject if may_exist else replace(subject, may_exist=False))
        needs_fixed_verdict = has_follow_ups or documents.quotas_of(subject)
        return request_for(subject, inputs, with_fixed_verdicts if needs_fixed_verdict else options)

    def admit(subject: Subject, request: pb.EvaluateRequest) -> pb.EvaluateResponse | RefusedQuestion:
        try:
            as_new = ask(request)
            if not subject.may_exist or not is_rejected(as_new.verdict) or not documents.quotas_of(subject):
                return as_new
            # An object that exists already does not need room in the ResourceQuotas again.
            as_existing = ask(build_request(subject, may_exist=True))
        except RefusedQuestion as refused:
            return refused
        conclusions = as_new.verdict.conclusions.more
        for name in _QUOTA_CONCLUSIONS & set(conclusions):  # they say how many more there could be
            as_existing.verdict.conclusions.more[name].CopyFrom(conclusions[name])
        return as_existing

    for batch in batched(subjects, _BATCH, strict=False):
        requests = {subject: build_request(subject, may_exist=False) for subject in batch if not subject.error}
        responses = {subject: admit(subject, request) for subject, request in requests.items()}
        yield from ((subject, responses.get(subject)) for subject in batch)


def _with_unknown_usage(subject: Subject, verdict: pb.Verdict) -> Subject:
    """Note that the requests and limits of a subject are unknown, if a variable decides whether a rule sets one."""
    for finding in verdict.findings:
        if UNKNOWN_VALUES in finding.explanation.more:
            return replace(subject, unknown_usage=subject.unknown_usage or finding.summary)
    return subject


def _leave_placeholder_unchecked(response: pb.EvaluateResponse) -> None:
    """Withdraw a rejection that an injector can prevent. Unlike the Pod of a call, a manifest has yet to pass it."""
    doubt = next((finding for finding in response.verdict.findings if finding.name == PLACEHOLDER), None)
    if doubt is None:
        return
    response.reason = doubt.summary
    response.verdict.findings.remove(doubt)
    withdraw_decision(response, with_amounts=True)


def _drop_uncertain(response: pb.EvaluateResponse, unknown_resources: Iterable[str]) -> None:
    """Keep only rejections about other resources: to the rules, an unknown amount looked like a missing one."""
    verdict = response.verdict
    uncertain = {"", *unknown_resources}  # a rejection that names no resource may be about any
    rejections = rejections_among(verdict.findings)
    certain = [finding for finding in rejections if finding.explanation.resource not in uncertain]

    if not is_rejected(verdict) or any(finding.reported for finding in certain):
        del verdict.findings[:]
        verdict.findings.extend(certain)
    else:
        # The rejection may be due to the unknown amounts alone, so it is withdrawn.
        response.ClearField("orders")
        withdraw_rejection(verdict, keep_only=("pod", "has_namespace_rules"))


def _ask_follow_ups(
    subject: Subject, response: pb.EvaluateResponse, questions: Sequence[pb.EvaluateRequest], ask: Ask
) -> list[pb.Answer]:
    """Ask about the Pod that would run: the admitted one, or else the one that its fix leads to."""
    if not questions or subject.kind != POD:
        return []
    verdict = response.verdict
    if is_rejected(verdict) and response.HasField("after_changes"):
        verdict = response.after_changes
    if is_rejected(verdict):
        return []
    return [_ask_follow_up(verdict, question, ask) for question in questions]


def _ask_follow_up(verdict: pb.Verdict, question: pb.EvaluateRequest, ask: Ask) -> pb.Answer:
    """Return the answer to a question about an admitted Pod, alone on its node. The answer does not repeat the Pod."""
    request = pb.EvaluateRequest(kubernetes=verdict.kubernetes, pod=verdict.pod)
    request.MergeFrom(question)
    del request.node.pods[:]
    request.node.pods.append(verdict.pod)
    try:
        answer = ask(request).verdict
    except RefusedQuestion as refused:
        return pb.Answer(question=question.question, refused=str(refused))
    answer.ClearField("pod")
    answer.ClearField("json_patch")
    return pb.Answer(question=question.question, verdict=answer)

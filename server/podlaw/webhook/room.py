"""Checks whether quotas leave room for all replicas of a workload, and for its update.

A verdict is about a single Pod or claim, so this takes a second request, about the whole namespace.
"""

from collections import defaultdict
from collections.abc import Sequence
from typing import Final, NamedTuple

from podlaw.answers.namespace_findings import shortages_among
from podlaw.answers.namespace_request import AMOUNTS, evaluated_template, namespace_object, namespace_request
from podlaw.manifests.json_path import changed
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import Owner, Subject
from podlaw.messages.outcome import is_rejected
from podlaw.messages.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.evaluation import Check, Evaluation, NoAnswerError

_ABOUT_UPDATES: Final = (FindingTopic.STUCK_UPDATE, FindingTopic.UPDATE)

Templates = Sequence[tuple[Subject, pb.Verdict | None]]
"""The Pod and the claims of a workload, each with its verdict if it has one. The Pod comes first."""


async def add_room(
    evaluation: Evaluation, checks: Sequence[Check], verdicts: list[pb.Verdict | None], replaced: Templates = ()
) -> None:
    """Add findings about a lack of room to the ``verdicts`` on Pods, in place.

    If the room for an admitted Pod cannot be checked, its verdict becomes None.
    ``replaced`` are the Pod and the claims of the stored workload, if the review changes its Pod.
    """
    requests = _build_requests(checks, verdicts, replaced, is_new=evaluation.review.old is None)
    try:
        responses = await evaluation.responses(requests.values(), len(requests))
    except NoAnswerError:
        responses = [None] * len(requests)

    for position, response in zip(requests, responses, strict=True):
        verdict = verdicts[position]
        if verdict is None:
            continue
        if response is not None:
            _copy_shortages(response.verdict, verdict, is_update=bool(replaced))
        elif not is_rejected(verdict):
            verdicts[position] = None


def _copy_shortages(namespace_verdict: pb.Verdict, pod_verdict: pb.Verdict, *, is_update: bool) -> None:
    """Copy the findings about room. One about an update keeps its whole text; the others lose their advice."""
    for finding in namespace_verdict.findings:
        if is_update and topic_of(finding) in _ABOUT_UPDATES:
            summaries = [finding.summary]
        else:
            summaries = shortages_among([finding])

        for summary in summaries:
            pod_verdict.findings.add(
                name=finding.name, severity=finding.severity, summary=summary, explanation=finding.explanation
            )


class _Evaluated(NamedTuple):
    """A check that has a verdict, with its position among all checks."""

    position: int
    subject: Subject
    state: ClusterState
    verdict: pb.Verdict


def _group_by_workload(checks: Sequence[Check], verdicts: Sequence[pb.Verdict | None]) -> list[list[_Evaluated]]:
    """Group the Pod and the claims of each workload. One that is checked in two states forms two groups."""
    groups: dict[tuple[str, str, int], list[_Evaluated]] = defaultdict(list)
    for position, (check, verdict) in enumerate(zip(checks, verdicts, strict=True)):
        subject, state = check
        if verdict is not None:
            template = subject.owner.group if subject.owner else ""
            groups[str(subject.owner), template, id(state)].append(_Evaluated(position, subject, state, verdict))
    return list(groups.values())


def _build_requests(
    checks: Sequence[Check], verdicts: Sequence[pb.Verdict | None], replaced: Templates, *, is_new: bool
) -> dict[int, pb.EvaluateRequest]:
    """Return a request for each workload that needs new Pods and counts in a quota, by the position of its Pod."""
    requests = {}
    for group in _group_by_workload(checks, verdicts):
        position, pod, state, pod_verdict = group[0]
        if pod.owner is None or is_rejected(pod_verdict) or not state.quotas.get(pod.namespace):
            continue

        counts_in_quota = any(AMOUNTS in member.verdict.conclusions.more for member in group)
        needs_more_room = pod.owner.missing and counts_in_quota
        if not replaced and not needs_more_room:
            continue

        templates = [(member.subject, member.verdict) for member in group]
        workload = _workload_message(pod.owner, templates, is_new=is_new)
        if replaced:
            stored_pod, _ = replaced[0]
            if stored_pod.owner:
                workload.stored.CopyFrom(_workload_message(stored_pod.owner, replaced, is_new=False))
        requests[position] = namespace_request(state, pod.namespace, [workload], pod_verdict.kubernetes)
    return requests


def _workload_message(owner: Owner, templates: Templates, *, is_new: bool) -> pb.NamespaceObject:
    manifest = owner.manifest
    if is_new:  # it already has a uid, which would make it look like a stored workload
        manifest = changed(manifest, ("metadata", "uid"), None)
    evaluated = (evaluated_template(subject, verdict) for subject, verdict in templates if verdict is not None)
    return namespace_object(owner.kind, manifest, evaluated)

"""Checks whether quotas leave room for all replicas of a workload, and for its update.

A verdict is about a single Pod or claim, so this takes a second request, about the whole namespace.

Suppose that a quota has 4 CPUs left, and that a new Deployment has five replicas of 1 CPU each. The verdict admits its
Pod. :func:`check_room` returns a copy of that verdict, with a finding that the quota is too small for all five.
"""

from collections.abc import Sequence
from copy import deepcopy
from dataclasses import replace
from typing import Final

from podlaw.manifests.json_path import changed
from podlaw.manifests.units.subjects import POD, Owner
from podlaw.messages.responses.outcome import is_rejected
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.evaluation import Evaluated, Evaluation
from podlaw.webhook.failures import NoAnswerError
from podlaw.workloads.namespace_findings import shortages_among
from podlaw.workloads.namespace_request import AMOUNTS, evaluated_template, namespace_object, namespace_request

_ABOUT_UPDATES: Final = (FindingTopic.STUCK_UPDATE, FindingTopic.UPDATE)


async def check_room(
    evaluation: Evaluation, results: Sequence[Evaluated], replaced: Sequence[Evaluated] = ()
) -> dict[Evaluated, Evaluated]:
    """Map each Pod that needs room in a quota to a new result, which also says if there is too little.

    If the room cannot be checked, the new result has no verdict. ``replaced`` are the Pod and the claims of the stored
    workload, if the review changes them. In both lists, each Pod is followed by its claims.
    """
    requests = {}
    for pod, *claims in _group_by_template(results):
        if request := _build_request(pod, claims, replaced, is_new=evaluation.review.old is None):
            requests[pod] = request

    try:
        responses = await evaluation.send_batch(requests.values(), len(requests))
    except NoAnswerError:
        responses = [None] * len(requests)

    return {
        pod: _with_shortages(pod, response, is_update=bool(replaced))
        for pod, response in zip(requests, responses, strict=True)
    }


def _with_shortages(pod: Evaluated, response: pb.EvaluateResponse | None, *, is_update: bool) -> Evaluated:
    """Add the findings about room. One about an update keeps its whole text; the others lose their advice."""
    if response is None or pod.verdict is None:
        return replace(pod, verdict=None)

    verdict = deepcopy(pod.verdict)
    for finding in response.verdict.findings:
        if is_update and topic_of(finding) in _ABOUT_UPDATES:
            summaries = [finding.summary]
        else:
            summaries = shortages_among([finding])

        for summary in summaries:
            verdict.findings.add(
                name=finding.name, severity=finding.severity, summary=summary, explanation=finding.explanation
            )
    return replace(pod, verdict=verdict)


def _group_by_template(results: Sequence[Evaluated]) -> list[list[Evaluated]]:
    """Group each Pod of a workload with the claims that follow it."""
    groups: list[list[Evaluated]] = []
    for result in results:
        if result.subject.kind == POD:
            groups.append([result])
        elif groups:
            groups[-1].append(result)
    return groups


def _build_request(
    pod: Evaluated, claims: Sequence[Evaluated], replaced: Sequence[Evaluated], *, is_new: bool
) -> pb.EvaluateRequest | None:
    """Return the request about the room for a workload; None unless it needs new Pods and counts in a quota."""
    owner = pod.subject.owner
    namespace = pod.subject.namespace
    if owner is None or pod.verdict is None or is_rejected(pod.verdict) or not pod.state.quotas.get(namespace):
        return None

    results = [pod, *claims]
    counts_in_quota = any(AMOUNTS in result.verdict.conclusions.more for result in results if result.verdict)
    needs_more_room = owner.missing and counts_in_quota
    if not replaced and not needs_more_room:
        return None

    workload = _workload_message(owner, results, is_new=is_new)
    if replaced and (stored_owner := replaced[0].subject.owner):
        workload.stored.CopyFrom(_workload_message(stored_owner, replaced, is_new=False))
    return namespace_request(pod.state, namespace, [workload], pod.verdict.kubernetes)


def _workload_message(owner: Owner, results: Sequence[Evaluated], *, is_new: bool) -> pb.NamespaceObject:
    manifest = owner.manifest
    if is_new:  # it already has a uid, which would make it look like a stored workload
        manifest = changed(manifest, ("metadata", "uid"), None)
    evaluated = (evaluated_template(result.subject, result.verdict) for result in results if result.verdict)
    return namespace_object(owner.kind, manifest, evaluated)

"""Asks the rules about namespaces whether each workload of a review has room for its replicas and its update."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Final

from podlaw.answers.namespace_request import AMOUNTS, evaluated_template, namespace_object, namespace_request
from podlaw.answers.namespaces import shortages_among
from podlaw.manifests.json_path import changed
from podlaw.manifests.subjects import Owner, Subject
from podlaw.messages.outcome import is_rejected
from podlaw.messages.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.evaluation import Check, Evaluation, NoAnswerError

_ABOUT_UPDATES: Final = (FindingTopic.STUCK_UPDATE, FindingTopic.UPDATE)

Templates = Sequence[tuple[Subject, pb.Verdict | None]]


async def add_room(
    evaluation: Evaluation, checks: Sequence[Check], verdicts: list[pb.Verdict | None], replaced: Templates = ()
) -> None:
    """Add shortages to the verdicts on Pods; without an answer, a Pod loses its verdict.

    ``replaced`` are the Pod and the claims of the stored workload, if the review changes its Pod.
    """
    questions = _questions(checks, verdicts, replaced, is_new=evaluation.review.old is None)
    try:
        responses = await evaluation.responses(questions.values(), len(questions))
    except NoAnswerError:
        responses = [None] * len(questions)
    for position, response in zip(questions, responses, strict=True):
        verdict = verdicts[position]
        if response is None or verdict is None:
            verdicts[position] = verdict if verdict and is_rejected(verdict) else None
            continue
        for finding in response.verdict.findings:
            is_about_update = replaced and topic_of(finding) in _ABOUT_UPDATES
            for text in [finding.summary] if is_about_update else shortages_among([finding]):
                verdict.findings.add(
                    name=finding.name, severity=finding.severity, summary=text, explanation=finding.explanation
                )


def _questions(
    checks: Sequence[Check], verdicts: Sequence[pb.Verdict | None], replaced: Templates, *, is_new: bool
) -> dict[int, pb.EvaluateRequest]:
    """Return a request for each workload that needs new Pods and counts in a quota, by the position of its Pod."""
    workloads: dict[tuple[str, int], list[tuple[int, pb.Verdict]]] = defaultdict(list)
    for position, ((subject, state), verdict) in enumerate(zip(checks, verdicts, strict=True)):
        if verdict is not None:
            workloads[str(subject.owner), id(state)].append((position, verdict))
    questions = {}
    for created in workloads.values():
        first, pod_verdict = created[0]
        pod, state = checks[first]
        if pod.owner is None or is_rejected(pod_verdict) or not state.quotas.get(pod.namespace):
            continue
        if replaced or (pod.owner.missing and any(AMOUNTS in verdict.conclusions.more for _, verdict in created)):
            templates = [(checks[position][0], verdict) for position, verdict in created]
            workload = _workload(pod.owner, templates, is_new=is_new)
            if replaced and (stored := replaced[0][0].owner):
                workload.stored.CopyFrom(_workload(stored, replaced, is_new=False))
            questions[first] = namespace_request(state, pod.namespace, [workload], pod_verdict.kubernetes)
    return questions


def _workload(owner: Owner, templates: Templates, *, is_new: bool) -> pb.NamespaceObject:
    value = changed(owner.manifest, ("metadata", "uid"), None) if is_new else owner.manifest
    evaluated = (evaluated_template(subject, verdict) for subject, verdict in templates if verdict is not None)
    return namespace_object(owner.kind, value, evaluated)

"""Warns if a change of a Namespace's labels means that new Pods of its workloads will be rejected.

Labels choose the mode, house rules read them, and webhooks select namespaces by them. A Namespace is never denied.
"""

import asyncio
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any, Final

from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.kinds import shipped_kinds
from podlaw.manifests.pod_groups import is_stopped
from podlaw.manifests.subjects import Owner, Subject
from podlaw.manifests.workloads import ephemeral_claims, subjects_of
from podlaw.webhook.constraints import Constraints, NewRejection, find_impact
from podlaw.webhook.evaluation import Evaluation, NoAnswerError
from podlaw.webhook.messages import MAX_TEXT, MAX_WARNINGS, AdmissionResponse, Review, controller_of, unchecked
from podlaw.webhook.modes import DENY, MODE_LABEL, OFF
from podlaw.webhook.mutators import is_own_mutator, selects_creation
from podlaw.webhook.view import MUTATORS, NAMESPACE, Limits, View, with_namespace

_MAX_NAME_LINES: Final = MAX_WARNINGS - 3
"""How many warnings can name workloads. The others are for what is not checked, and for the next steps."""

_CONSEQUENCE: Final = (
    "Running Pods stay, but after a drain they are not replaced. Mend these workloads, or undo the change"
)


def changes_labels(review: Review) -> bool:
    """Whether a review is about new labels of a stored Namespace."""
    return review.old is not None and _labels(review.old) != _labels(review.value)


def mode_of(namespace: Any, view: View) -> str:
    """Return the mode that the labels of a Namespace choose."""
    return view.modes.of(text_at(namespace, "metadata", "labels", MODE_LABEL))


def can_affect_pods(review: Review, view: View) -> bool:
    """Whether house rules may reject Pods from now on, or may give them different defaults."""
    old_mode, new_mode = mode_of(review.old, view), mode_of(review.value, view)
    if new_mode == DENY:
        return True
    if old_mode == new_mode == OFF:
        return False

    limits = view.limits(review.name)
    return MUTATORS not in limits or any(map(is_own_mutator, chain.from_iterable(limits[MUTATORS].values())))


async def labels_answer(evaluation: Evaluation, view: View) -> AdmissionResponse:
    """Name the workloads whose new Pods are admitted with the old labels, and rejected with the new ones.

    :raises NoAnswerError: if nothing could be evaluated.
    :raises ClusterError: if the workloads cannot be read.
    """
    review = evaluation.review
    (workloads, unread), own_webhooks = await asyncio.gather(view.controllers(review.name), view.own_webhooks())
    limits = view.limits(review.name)
    before = _constraints_under(review.old, limits, view, own_webhooks)
    after = _constraints_under(review.value, limits, view, own_webhooks)

    subjects = [subject for pod in _replacement_pods(workloads) for subject in (pod, *ephemeral_claims(pod))]
    rejections, notes = await find_impact(evaluation, subjects, before, after, change="the new labels")
    unread += _held_back_updates(workloads)
    if unread:
        notes.append(f"Some workloads are not checked: {'; '.join(unread)}")
    return _build_response(review.name, _one_for_each_workload(rejections), notes)


def unchecked_labels(review: Review, error: NoAnswerError) -> AdmissionResponse:
    """Allow labels that could not be checked. Silence would mean that no workload is affected."""
    answer = unchecked(f"the workloads of namespace {review.name}", str(error))
    return replace(answer, warnings=(*answer.warnings, _audit_advice(review.name)), reason=error.reason)


def _labels(value: Any) -> dict[str, str]:
    return at(value, ("metadata", "labels")) or {}


def _constraints_under(
    namespace: Any, limits: Limits, view: View, own_webhooks: Sequence[Mapping[str, Any]]
) -> Constraints:
    """Return what decides about new Pods while the Namespace has these labels."""
    is_denying = mode_of(namespace, view) == DENY

    def enforces_house_rules(subject: Subject) -> bool:
        # If podlaw does not find its registration, it assumes that the API server calls it for every Pod.
        is_called = not own_webhooks or any(selects_creation(webhook, subject, namespace) for webhook in own_webhooks)
        return is_denying and is_called

    return Constraints(with_namespace(limits, namespace), enforces_house_rules)


def _replacement_pods(workloads: Iterable[Subject]) -> Iterator[Subject]:
    """Yield a Pod for each template that the controllers of a namespace still create Pods from.

    A ReplicaSet or Job can have an earlier template than its Deployment or CronJob, so it counts if the two differ.
    """
    pods_by_uid = {}
    wanted_uids = []
    for workload in workloads:
        uid = text_at(workload.value, "metadata", "uid")
        pod = next(subjects_of(replace(workload, value={**workload.value, "status": {}})))
        pods_by_uid[uid] = pod
        if _is_active(workload) and _owner(pod).replicas != 0:
            wanted_uids.append(uid)

    for uid in wanted_uids:
        pod = pods_by_uid[uid]
        parent_uid = controller_of(_owner(pod).value).get("uid")
        if parent_uid not in pods_by_uid:
            yield pod
            continue

        parent_pod = pods_by_uid[parent_uid]
        if parent_uid not in wanted_uids or not _has_same_template(pod, parent_pod):
            # Rules see the topmost workload as the owner, and that has had its check for room.
            yield replace(pod, owner=replace(_owner(parent_pod), group=str(pod.owner), missing=0))


def _is_active(workload: Subject) -> bool:
    """Whether a workload is not suspended, finished or being deleted."""
    if at(workload.value, ("metadata", "deletionTimestamp")):
        return False
    return not is_stopped(shipped_kinds().built_in[workload.kind].entry, workload.value)


def _held_back_updates(workloads: Iterable[Subject]) -> Iterator[str]:
    """Yield a remark for each StatefulSet that replaces some Pods from an earlier revision, which is not read."""
    for workload in workloads:
        partition = at(workload.value, ("spec", "updateStrategy", "rollingUpdate", "partition"))
        current = text_at(workload.value, "status", "currentRevision")
        if partition and current != text_at(workload.value, "status", "updateRevision"):
            yield f"{workload.kind} {workload.name} uses an earlier template below its partition"


def _owner(pod: Subject) -> Owner:
    return pod.owner or Owner(pod.kind, pod.name)


def _has_same_template(pod: Subject, parent_pod: Subject) -> bool:
    """Whether the template of a ReplicaSet or Job is that of its owner, apart from the labels that controllers add."""
    template, parent_template = _owner(pod).template, _owner(parent_pod).template
    added = _labels(parent_pod.value).keys() - _labels(parent_template).keys()
    written_labels = {key: value for key, value in _labels(template).items() if key not in added}
    if written_labels != _labels(parent_template):
        return False
    return all(at(template, path) == at(parent_template, path) for path in (("spec",), ("metadata", "annotations")))


def _one_for_each_workload(rejections: Iterable[NewRejection]) -> list[NewRejection]:
    """Keep the first rejection of each workload, and prefer a certain one."""
    by_workload: dict[tuple[str, str, str], NewRejection] = {}
    for rejection in sorted(rejections, key=lambda rejection: bool(rejection.doubt)):
        by_workload.setdefault(rejection.subject.object_key, rejection)
    return list(by_workload.values())


def _build_response(namespace: str, rejections: Sequence[NewRejection], notes: Sequence[str]) -> AdmissionResponse:
    """Name the workloads, say what is not checked, give as many reasons as fit, and end with the next step."""
    if not rejections and not notes:
        return AdmissionResponse()

    certain = [str(rejection.subject.owner) for rejection in rejections if not rejection.doubt]
    doubted = [str(rejection.subject.owner) for rejection in rejections if rejection.doubt]
    names = _name_lines(f"{NAMESPACE} {namespace} will reject new Pods of", certain, _MAX_NAME_LINES - bool(doubted))
    names += _name_lines(f"{NAMESPACE} {namespace} may reject new Pods of", doubted, _MAX_NAME_LINES - len(names))
    reasons = [_describe(rejection) for rejection in rejections]

    next_steps = [_audit_advice(namespace)]
    if rejections:
        next_steps.insert(0, _CONSEQUENCE)
    shown = [*names, *notes, *reasons][: MAX_WARNINGS - len(next_steps)]
    return AdmissionResponse(warnings=(*shown, *next_steps), found=(*reasons, *notes), is_checked=not notes)


def _name_lines(beginning: str, names: Sequence[str], max_lines: int) -> list[str]:
    """Return as few warnings as it takes to list the names. The last one counts those that do not fit."""
    max_length = MAX_TEXT - len(f" and {len(names)} more")
    lines: list[str] = []
    for position, name in enumerate(names):
        if lines and len(longer_line := f"{lines[-1]}, {name}") <= max_length:
            lines[-1] = longer_line
        elif len(lines) < max_lines:
            lines.append(f"{'and of' if lines else beginning} {name}")
        else:
            lines[-1] += f" and {len(names) - position} more"
            break
    return lines


def _describe(rejection: NewRejection) -> str:
    owner = _owner(rejection.subject)
    source = f"{owner}, in its {owner.group}" if owner.group else str(owner)
    doubt = f" ({rejection.doubt})" if rejection.doubt else ""
    return f"{source}: {rejection.reason}{doubt}"


def _audit_advice(namespace: str) -> str:
    return f"To list all violations, run: podlaw audit --rules DIR --context NAME -n {namespace}"

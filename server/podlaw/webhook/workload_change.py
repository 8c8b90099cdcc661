"""Works out which Pods and claims a controller will create once a workload is created or updated.

The *subjects* of a workload are one Pod from its template, followed by the claims of that Pod. If an update gives a
StatefulSet a new image, only the Pod has changed. Its ephemeral volumes are created again with it, while the claims
from ``volumeClaimTemplates`` stay.
"""

from dataclasses import replace
from itertools import islice
from typing import Any, Final

from podlaw.engine.values.records import Record
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.units.subjects import CLAIM, POD, Owner, Subject
from podlaw.server.webhook_lookups import describe_rollout
from podlaw.webhook.evaluation import Evaluation
from podlaw.webhook.failures import NoAnswerError
from podlaw.webhook.messages import Review

_MAX_SUBJECTS: Final = 100
"""The most objects that are checked for a workload: its Pod and the claims."""


class WorkloadChange(Record, frozen=True):
    """The subjects of a workload before and after a review."""

    subjects: list[Subject]
    stored: list[Subject]
    """The subjects before an update; none for a new workload."""
    changed: list[Subject]
    """Those of ``subjects`` that the stored workload does not have in this form."""
    adds_pods: bool
    """Whether the workload is new, or lacks replicas."""
    replaces_pods: bool

    @property
    def is_resumed(self) -> bool:
        """Whether a workload that was suspended or scaled to zero needs Pods again."""
        return any(map(is_needed, self.subjects)) and not any(map(is_needed, self.stored))

    def affects(self, subject: Subject) -> bool:
        """Whether the update changes a subject, or has it created again: a new Pod needs new ephemeral volumes."""
        return subject in self.changed or (self.replaces_pods and not outlives_pod(subject))

    def find_stored(self, subject: Subject) -> Subject | None:
        """Return a subject as it was before the update; None if it is new."""
        return next((old for old in self.stored if old.kind == subject.kind and old.name == subject.name), None)


def read_change(review: Review) -> WorkloadChange:
    """Compare the new and the old object of a review.

    :raises NoAnswerError: if the workload is invalid, or has too many claims.
    """
    subjects = _subjects_created_by(review, review.value)
    if len(subjects) > _MAX_SUBJECTS:
        raise NoAnswerError.beyond_limit(f"its Pod has more than {_MAX_SUBJECTS - 1} claims")
    for subject in subjects:
        if subject.error:
            raise NoAnswerError.beyond_limit(subject.error, "INVALID")

    stored = [] if review.old is None else _subjects_created_by(review, review.old)
    stored_values = [subject.value for subject in stored]
    changed = [subject for subject in subjects if subject.value not in stored_values]
    lacks_replicas = any(subject.owner and subject.owner.missing for subject in subjects)
    return WorkloadChange(
        subjects,
        stored,
        changed,
        adds_pods=review.old is None or lacks_replicas,
        replaces_pods=any(subject.kind == POD for subject in changed),
    )


async def unblocks_rollout(evaluation: Evaluation, change: WorkloadChange) -> bool:
    """Whether an update lets the controller delete Pods that an earlier update has outdated, as unpausing does."""
    workloads = _find_running_workloads(change)
    if workloads is None or evaluation.review.only_scales:
        return False
    stored, updated = workloads
    before = await evaluation.look_up(describe_rollout, stored.manifest, stored.wanted)
    if before.stops_pods_first or not before.has_old_pods:
        return False
    after = await evaluation.look_up(describe_rollout, updated.manifest, updated.wanted)
    return after.stops_pods_first


async def deletes_pods_first(evaluation: Evaluation, change: WorkloadChange) -> bool:
    """Whether an update makes the controller delete Pods before it has new ones, as the strategy Recreate does."""
    workloads = _find_running_workloads(change)
    if workloads is None or not change.replaces_pods:
        return False
    _, updated = workloads
    rollout = await evaluation.look_up(describe_rollout, updated.manifest, updated.wanted)
    return rollout.stops_pods_first


def outlives_pod(subject: Subject) -> bool:
    """Whether a subject is a claim that stays when its Pod is deleted, unlike that of an ephemeral volume."""
    return subject.kind == CLAIM and "ephemeral" not in subject.path


def workload_of(subject: Subject) -> Owner | None:
    """Return the workload that creates a subject; None for a single Pod or claim, and for the claims of such a Pod."""
    return None if subject.owner is None or subject.owner.kind == POD else subject.owner


def is_needed(subject: Subject) -> bool:
    """Whether the workload of a Pod or claim has replicas and is not suspended."""
    owner = workload_of(subject)
    if owner is None:
        return False
    return owner.wanted > 0 or owner.kind == "DaemonSet"  # a new one has not counted its nodes yet


def _find_running_workloads(change: WorkloadChange) -> tuple[Owner, Owner] | None:
    """Return the workload before and after an update; None if it has no Pods."""
    stored = change.stored[0].owner if change.stored else None
    updated = change.subjects[0].owner if change.subjects else None
    if stored is None or updated is None:
        return None
    has_pods = stored.value.get("status") and stored.missing < stored.wanted
    return (stored, updated) if has_pods else None


def _subjects_created_by(review: Review, value: dict[str, Any]) -> list[Subject]:
    """Return the Pod and the claims that the new or the old object of a review creates."""
    workload = Subject(review.kind, value, "", review.namespace)
    subjects = islice(subjects_of(workload), _MAX_SUBJECTS + 1)  # one more shows that there are too many
    is_update = review.old is not None  # a new object already has a uid, which makes it look like a stored one
    return [replace(subject, may_exist=subject.may_exist and is_update) for subject in subjects]

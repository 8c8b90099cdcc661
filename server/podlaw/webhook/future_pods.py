"""Lists the Pods that the workloads of a namespace will need: after a drain, a scale-up or a resume.

A new LimitRange, a new ResourceQuota and new labels of the Namespace are all checked against this list.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.names import controller_references
from podlaw.manifests.objects.pod_groups import has_end_condition
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.units.subjects import Owner, Subject
from podlaw.webhook.future_claims import may_lack_claims
from podlaw.webhook.messages import controller_of
from podlaw.webhook.view import View

_REVISION_KINDS: Final = ("ReplicaSet", "ReplicationController")


class FuturePods(NamedTuple):
    """One Pod for each template that is still in use."""

    pods: list[Subject]
    gaps: list[str]
    """Why there may be more."""
    stateful_sets: list[Subject]
    """Those that may have PVCs yet to create."""


async def read_future_pods(view: View, namespace: str) -> FuturePods:
    """Return the Pods of a namespace's workloads. Those of idle workloads come last, in case time runs out.

    :raises ClusterError: if the API server does not answer.
    """
    workloads, unread = await view.controllers(namespace)
    pods = sorted(_pods_of(workloads), key=lambda pod: _owner(pod).wanted == 0)
    stateful_sets = [workload for workload in workloads if _will_need_pods(workload) and may_lack_claims(workload)]
    return FuturePods(pods, gaps=[*unread, *_held_back_updates(workloads)], stateful_sets=stateful_sets)


def labels_of(value: Any) -> dict[str, str]:
    """Return the labels of an object."""
    return at(value, ("metadata", "labels")) or {}


def _pods_of(workloads: Sequence[Subject]) -> Iterator[Subject]:
    """Yield a Pod for each template that the controllers may still create Pods from.

    A ReplicaSet or Job can have an earlier template than its Deployment or CronJob, so it counts if the two differ.
    """
    workloads_by_uid = {text_at(workload.value, "metadata", "uid"): workload for workload in workloads}
    for workload in filter(_will_need_pods, workloads):
        pod = _first_pod(workload)
        reference = controller_of(workload.value)
        parent = workloads_by_uid.get(reference["uid"]) if reference else None
        if parent is None:
            yield pod
            continue

        parent_pod = _first_pod(parent)
        if not _will_need_pods(parent) or not _has_same_template(pod, parent_pod):
            # Rules see the topmost workload as the owner, and that has had its check for room.
            yield replace(pod, owner=replace(_owner(parent_pod), group=str(pod.owner), missing=0))


def _will_need_pods(workload: Subject) -> bool:
    """Whether a workload needs Pods now, or as soon as it is scaled up or resumed."""
    if at(workload.value, ("metadata", "deletionTimestamp")) or _is_old_revision(workload):
        return False
    return not has_end_condition(shipped_kinds().built_in[workload.kind].entry, workload.value)


def _is_old_revision(workload: Subject) -> bool:
    """Whether a Deployment, or a custom controller such as a Rollout, keeps this workload only for a rollback."""
    if workload.kind not in _REVISION_KINDS or at(workload.value, ("spec", "replicas")) != 0:
        return False
    return bool(controller_references(workload.value))


def _first_pod(workload: Subject) -> Subject:
    """Return the Pod that a workload would create if it had none."""
    return next(subjects_of(replace(workload, value={**workload.value, "status": {}})))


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
    added = labels_of(parent_pod.value).keys() - labels_of(parent_template).keys()
    written_labels = {key: value for key, value in labels_of(template).items() if key not in added}
    if written_labels != labels_of(parent_template):
        return False
    return all(at(template, path) == at(parent_template, path) for path in (("spec",), ("metadata", "annotations")))

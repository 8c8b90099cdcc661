"""Finds out from saved objects what has become of a workload since one of its Pods died.

`why` follows owner references for that. Saved objects often lack the ReplicaSets and Jobs, so this goes by names.

An audit leaves out a failure that is over:

- A container's kill is over if the container runs again, and the kill was more than a day ago.
- An eviction, or a rejection by the kubelet, is over if the workload has a ready Pod or is scaled to zero, and the
  failure was more than a day ago. An eviction is also over once the fix has been rolled out.
- The eviction or kill of a Job's Pod is over if the Job has succeeded since, or a later run of its CronJob has.
- An event about a Pod that could not be created is over if the workload has all its Pods, or has created one since.
"""

import re
from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Any, Final

from podlaw.diagnosis.inventory import controller_of, created_at, revision_of, uid_of
from podlaw.diagnosis.symptoms import Symptom, has_failed, has_succeeded, is_scaled_to_zero
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import ObjectName, object_name, scheduled_time, workload_name
from podlaw.manifests.objects.pod_groups import condition, is_active
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.units.subjects import POD, Subject

_INDEX: Final = ("metadata", "labels", "batch.kubernetes.io/job-completion-index")
_ARGO_STEP: Final = ("metadata", "annotations", "workflows.argoproj.io/node-name")
_ARGO_ATTEMPT: Final = re.compile(r"\(\d+\)$")
_OWNERS_OF_ONE_TASK: Final = ("Job", "CronJob", "TaskRun")

_CLOCK_SKEW: Final = timedelta(days=1)
_MAX_DELAY: Final = timedelta(days=366)
"""A CronJob that was suspended starts its last missed run when it is resumed."""


class SavedWorkloads:
    """The workloads among some objects, with their Pods."""

    def __init__(self, objects: Iterable[Subject]) -> None:
        self._by_name: dict[ObjectName, Subject] = {}
        self._jobs_by_uid: dict[str, Any] = {}
        pods = []
        for item in objects:
            if item.kind == POD:
                pods.append(item.value)
                continue
            self._by_name[ObjectName(item.kind, text_at(item.value, "metadata", "namespace"), item.name)] = item
            if item.kind == "Job" and uid_of(item.value):
                self._jobs_by_uid[uid_of(item.value)] = item.value
        self._pods = grouped(pods, self.workload_of)

    def workload_of(self, pod: Any) -> ObjectName:
        """Return the workload of a Pod. A Job whose name only resembles that of a CronJob's run is its own workload."""
        owner = object_name(pod, POD)
        workload = workload_name(pod, POD)
        is_guess = owner.kind == "Job" and workload.kind == "CronJob"
        return owner if is_guess and not self._is_run_of(workload, pod) else workload

    def find_successors(self, pod: Any) -> list[Any]:
        """Return the Pods that are ready in place of a Pod, or that have done its work after it."""
        workload = self.workload_of(pod)
        siblings = self._pods[workload]
        task = _task_of(pod, workload.kind)
        if task is None:
            return [other for other in siblings if _is_ready(other) and _are_replicas(pod, other)]
        attempts = [other for other in siblings if _task_of(other, workload.kind) == task]
        return [other for other in attempts if _is_running_retry(other, pod) or self._has_succeeded_after(other, pod)]

    def has_job_succeeded_since(self, death: Symptom) -> bool:
        """Whether the Job of a dead Pod has made up for it, or a later Job of its CronJob has succeeded."""
        pod = death.value
        name = self.workload_of(pod)
        if name.kind not in ("Job", "CronJob") or is_active(pod):
            return False

        died_at = death.moment or created_at(pod)
        if any(has_succeeded(other) and created_at(other) >= died_at for other in self.find_successors(pod)):
            return True
        if not has_failed(pod):  # its Job took it for a success, so the status of the Job proves nothing
            return False
        job = self._jobs_by_uid.get(controller_of(pod))
        if condition(job, "Complete"):
            return True
        # The name of a Job that was started by hand does not show its CronJob.
        workload = self._by_name.get(object_name(job, "Job") if job else name)
        return workload is not None and "" < died_at < text_at(workload.value, "status", "lastSuccessfulTime")

    def find_newer_template(self, pod: Any) -> Subject | None:
        """Return the template of an ended Pod's workload, if a later revision has taken over or it needs no Pod."""
        workload = self._by_name.get(self.workload_of(pod))
        if workload is None or is_active(pod):
            return None
        later_pods = [other for other in self.find_successors(pod) if created_at(other) > created_at(pod)]
        has_new_revision = any(revision_of(other) != revision_of(pod) for other in later_pods)
        if not has_new_revision and not is_scaled_to_zero(workload.value):
            return None
        templates = [subject for subject in subjects_of(workload) if subject.kind == POD and not subject.error]
        return templates[0] if len(templates) == 1 else None

    def _is_run_of(self, cron_job: ObjectName, pod: Any) -> bool:
        """Whether a CronJob has created the Job of a Pod. Without that Job, the number in its name decides."""
        job_name = object_name(pod, POD)
        if job := self._by_name.get(job_name):
            return object_name(job.value, "Job") == cron_job
        scheduled = scheduled_time(job_name.name)
        if scheduled is None:
            return False
        return cron_job in self._by_name or _fits_schedule(created_at(pod), scheduled)

    def _has_succeeded_after(self, other: Any, pod: Any) -> bool:
        if not has_succeeded(other) or created_at(other) <= created_at(pod):
            return False
        job = self._jobs_by_uid.get(controller_of(other))
        return job is None or bool(condition(job, "Complete"))


def _is_running_retry(other: Any, pod: Any) -> bool:
    """Whether a Pod carries on the run of another. That the next run of a CronJob has started proves nothing yet."""
    return _is_ready(other) and object_name(other, POD) == object_name(pod, POD)


def _is_ready(pod: Any) -> bool:
    return is_active(pod) and bool(condition(pod, "Ready"))


def _task_of(pod: Any, owner_kind: str) -> str | None:
    """Return a key that all attempts at one task of an owner share; None if the Pod does not show its task.

    Two Pods of an indexed Job are attempts at the same *task* if they have the same completion index. So are the Pods
    of the Argo Workflows steps ``build(0)`` and ``build(1)``, but not those of ``build(0)`` and ``test(0)``.
    """
    if owner_kind in _OWNERS_OF_ONE_TASK:
        return text_at(pod, *_INDEX)
    return _ARGO_ATTEMPT.sub("", text_at(pod, *_ARGO_STEP)) or None


def _are_replicas(pod: Any, other: Any) -> bool:
    """Whether one Pod can stand in for another of its owner. The steps of a workflow cannot."""
    if text_at(pod, "spec", "restartPolicy") in ("", "Always"):
        return True
    # Some operators restart their replicas themselves. They give each group of replicas one prefix.
    prefix = text_at(pod, "metadata", "generateName")
    return bool(prefix) and prefix == text_at(other, "metadata", "generateName")


def _fits_schedule(created: str, scheduled: datetime) -> bool:
    """Whether a Pod with this ``creationTimestamp`` can belong to the run of that time."""
    return (scheduled - _CLOCK_SKEW).isoformat() <= created <= (scheduled + _MAX_DELAY).isoformat()

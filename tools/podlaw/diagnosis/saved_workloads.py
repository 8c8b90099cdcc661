"""Finds out from saved objects what has become of a workload since one of its Pods died.

`why` follows owner references for that. Saved objects often lack the ReplicaSets and Jobs, so this goes by names.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any, Final

from podlaw.diagnosis.inventory import controller_of, created_at, revision_of, uid_of
from podlaw.diagnosis.symptoms import Symptom, condition, has_failed, has_succeeded, is_active, is_scaled_to_zero
from podlaw.manifests.json_path import text_at
from podlaw.manifests.names import ObjectName, workload_name
from podlaw.manifests.subjects import POD, Subject
from podlaw.manifests.workloads import subjects_of

_INDEX: Final = ("metadata", "labels", "batch.kubernetes.io/job-completion-index")


class SavedWorkloads:
    """The workloads among some objects, with their Pods."""

    def __init__(self, objects: Iterable[Subject]) -> None:
        self._pods: dict[ObjectName, list[Any]] = defaultdict(list)
        self._by_name: dict[ObjectName, Subject] = {}
        self._jobs_by_uid: dict[str, Any] = {}
        for item in objects:
            if item.kind == POD:
                self._pods[workload_name(item.value, POD)].append(item.value)
                continue
            self._by_name[ObjectName(item.kind, text_at(item.value, "metadata", "namespace"), item.name)] = item
            if item.kind == "Job" and uid_of(item.value):
                self._jobs_by_uid[uid_of(item.value)] = item.value

    def find_successors(self, pod: Any) -> list[Any]:
        """Return the Pods of the same workload that are ready, or that have done the work of a Pod after it."""
        siblings = self._pods[workload_name(pod, POD)]
        return [other for other in siblings if _is_ready(other) or self._has_done_work_of(other, pod)]

    def has_job_succeeded_since(self, death: Symptom) -> bool:
        """Whether the Job of a dead Pod has made up for it, or a later Job of its CronJob has succeeded."""
        pod = death.value
        name = workload_name(pod, POD)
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
        workload = self._by_name.get(workload_name(job, "Job") if job else name)
        return workload is not None and "" < died_at < text_at(workload.value, "status", "lastSuccessfulTime")

    def find_newer_template(self, pod: Any) -> Subject | None:
        """Return the template of an ended Pod's workload, if a later revision has taken over or no Pod is wanted."""
        workload = self._by_name.get(workload_name(pod, POD))
        if workload is None or is_active(pod):
            return None
        later_pods = [other for other in self.find_successors(pod) if created_at(other) > created_at(pod)]
        has_new_revision = any(revision_of(other) != revision_of(pod) for other in later_pods)
        if not has_new_revision and not is_scaled_to_zero(workload.value):
            return None
        templates = [subject for subject in subjects_of(workload) if subject.kind == POD and not subject.error]
        return templates[0] if len(templates) == 1 else None

    def _has_done_work_of(self, other: Any, pod: Any) -> bool:
        if not has_succeeded(other) or created_at(other) <= created_at(pod):
            return False
        job = self._jobs_by_uid.get(controller_of(other))
        if job is not None and not condition(job, "Complete"):
            return False
        return text_at(other, *_INDEX) == text_at(pod, *_INDEX)


def _is_ready(pod: Any) -> bool:
    return is_active(pod) and bool(condition(pod, "Ready"))

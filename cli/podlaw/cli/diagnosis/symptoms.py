"""Reads what the status of an object, or an event, reports as wrong."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any, Final

from podlaw.cli.diagnosis.inventory import items_at, name_of
from podlaw.manifests.json_path import at, text_at


class Topic(StrEnum):
    """What a symptom is about."""

    CREATION = "creation"
    SCHEDULING = "scheduling"
    OUT_OF_MEMORY = "oom"
    EVICTION = "eviction"
    RESIZE = "resize"
    PROGRESS = "progress"
    OTHER = "other"


_FAILED: Final = "Failed"
_SUCCEEDED: Final = "Succeeded"
_STARTING: Final = ("", "ContainerCreating", "PodInitializing")
_NO_ROOM: Final = re.compile(r"Insufficient|Too\smany\spods|^OutOf")
_CONDITIONS: Final = {
    ("ReplicaFailure", "True"): Topic.PROGRESS,
    ("Progressing", "False"): Topic.PROGRESS,
    ("Failed", "True"): Topic.PROGRESS,
    ("FailureTarget", "True"): Topic.PROGRESS,
    ("PodScheduled", "False"): Topic.OTHER,
    ("PodResizePending", "True"): Topic.RESIZE,
    ("ControllerResizeError", "True"): Topic.PROGRESS,
    ("NodeResizeError", "True"): Topic.PROGRESS,
}
_REASONS: Final = {
    "FailedCreate": Topic.CREATION,
    "ReplicaSetCreateError": Topic.CREATION,
    "OOMKilled": Topic.OUT_OF_MEMORY,
    "Evicted": Topic.EVICTION,
    "Preempting": Topic.PROGRESS,
}


@dataclass(frozen=True, slots=True)
class Symptom:
    """A problem of an object in the cluster's words. One that is no failure is over, or may pass by itself.

    ``count`` is the number of objects that have it, and ``causes`` is what podlaw adds.
    """

    topic: Topic
    reason: str
    message: str
    value: Any = field(repr=False)
    container: str = ""
    is_failure: bool = True
    count: int = 1
    causes: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """The kind and the name of the object."""
        return f"{text_at(self.value, 'kind')} {name_of(self.value)}"


def reported(report: Any, value: Any, topic: Topic = Topic.OTHER, *, is_failure: bool = True) -> Symptom:
    """Return the symptom of a condition, an event or a status; ``topic`` applies if its reason names none."""
    reason = text_at(report, "reason") or text_at(report, "type") or text_at(report, "phase")
    message = text_at(report, "message").strip()
    if _NO_ROOM.search(message if reason == "Unschedulable" else reason):
        topic = Topic.SCHEDULING
    elif reason == "ReplicaFailure":
        topic = Topic.CREATION
    return Symptom(_REASONS.get(reason, topic), reason, message, value, is_failure=is_failure)


def condition(value: Any, name: str, status: str = "True") -> Any:
    """Return the condition of an object with this type and status, or None."""
    conditions = items_at(value, "status", "conditions")
    return next(
        (item for item in conditions if (text_at(item, "type"), text_at(item, "status")) == (name, status)), None
    )


def condition_symptoms(value: Any) -> Iterator[Symptom]:
    """Yield the conditions of an object that report a failure."""
    for key, topic in _CONDITIONS.items():
        if report := condition(value, *key):
            yield reported(report, value, topic)


def is_active(pod: Any) -> bool:
    """Whether a Pod has not ended and is not being deleted."""
    is_deleted = text_at(pod, "metadata", "deletionTimestamp")
    return not is_deleted and text_at(pod, "status", "phase") not in (_SUCCEEDED, _FAILED)


def pod_symptoms(pod: Any) -> list[Symptom]:
    """Return what the status of a Pod reports."""
    status, phase = pod.get("status"), text_at(pod, "status", "phase")
    if phase in (_FAILED, _SUCCEEDED) and text_at(status, "reason"):
        return [reported(status, pod, is_failure=phase == _FAILED)]
    if disruption := condition(pod, "DisruptionTarget"):
        return [reported(disruption, pod, Topic.PROGRESS, is_failure=False)]
    if phase == _SUCCEEDED or text_at(pod, "metadata", "deletionTimestamp"):
        return []
    symptoms = list(condition_symptoms(pod))
    if text_at(resize := condition(pod, "PodResizeInProgress"), "reason") == "Error":
        symptoms.append(reported(resize, pod, Topic.PROGRESS))
    if not symptoms and (state := text_at(status, "resize")) in ("Deferred", "Infeasible"):
        symptoms.append(Symptom(Topic.RESIZE, state, "", pod))
    symptoms += filter(None, (_container_symptom(container, pod) for container in container_statuses(pod)))
    return symptoms or ([reported(status, pod)] if phase == _FAILED else [])


def container_statuses(pod: Any) -> list[Any]:
    """Return the status of each container."""
    return items_at(pod, "status", "initContainerStatuses") + items_at(pod, "status", "containerStatuses")


def _container_symptom(status: Any, pod: Any) -> Symptom | None:
    name, waiting, ended = status["name"], at(status, ("state", "waiting")), at(status, ("state", "terminated"))
    last = ended or at(status, ("lastState", "terminated")) or {}
    time, reason = text_at(last, "finishedAt"), text_at(last, "reason")
    ending = f"exit code {last.get('exitCode')}{f' at {time}' if time else ''}" if last else ""
    restarts = f"restarts: {status['restartCount']}" if status.get("restartCount") else ""
    message = "; ".join(filter(None, (text_at(waiting, "message"), ending, restarts, text_at(last, "message"))))
    if reason in _REASONS:
        return Symptom(_REASONS[reason], reason, message, pod, name)
    if text_at(waiting, "reason") not in _STARTING:
        return Symptom(Topic.OTHER, waiting["reason"], message, pod, name)
    if last.get("exitCode"):
        return Symptom(Topic.OTHER, reason or "Error", message, pod, name, is_failure=bool(ended))
    return None

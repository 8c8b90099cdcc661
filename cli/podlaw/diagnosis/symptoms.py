"""Reads what the status of an object, or an event, reports as wrong."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime
from enum import StrEnum
from typing import Any

from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.inventory import name_of
from podlaw.diagnosis.questions import failure_topic, meaning_of
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.pod_groups import has_ended
from podlaw.manifests.subjects import POD


class Topic(StrEnum):
    """What a symptom is about."""

    CREATION = "creation"
    SCHEDULING = "scheduling"
    OUT_OF_MEMORY = "oom"
    EVICTION = "eviction"
    RESIZE = "resize"
    PROGRESS = "progress"
    OTHER = "other"


@dataclass(frozen=True, slots=True)
class Symptom:
    """A problem of an object in the cluster's words. One that is no failure is over, or may pass by itself.

    ``count`` is the number of objects that have it, and ``causes`` and ``advice`` are what podlaw adds.
    """

    topic: Topic
    reason: str
    message: str
    value: Any = field(repr=False)
    container: str = ""
    is_failure: bool = True
    count: int = 1
    causes: tuple[str, ...] = ()
    advice: Advice | None = None

    @property
    def node(self) -> str:
        """The node of a Pod, also of one that only an event names."""
        return text_at(self.value, "spec", "nodeName") or text_at(self.value, "source", "host")

    @property
    def may_be_death(self) -> bool:
        """Whether a Pod was evicted, or a container may have run out of memory."""
        is_suspect = meaning_of(self.reason, self.message).get("suspectedCause") == "memoryLimit"
        is_named = self.topic in (Topic.EVICTION, Topic.OUT_OF_MEMORY)
        return self.value["kind"] == POD and (is_named or (is_suspect and self.topic is Topic.OTHER))

    @property
    def title(self) -> str:
        """The kind and the name of the object."""
        return f"{text_at(self.value, 'kind')} {name_of(self.value)}"


def reported(report: Any, value: Any, topic: Topic = Topic.OTHER, *, is_failure: bool = True) -> Symptom:
    """Return the symptom of a condition, an event or a status; ``topic`` applies if its reason names none."""
    reason = text_at(report, "reason") or text_at(report, "type") or text_at(report, "phase")
    message = text_at(report, "message").strip()
    named = Topic(meaning_of(reason, message).get("reportTopic", topic))
    return Symptom(named, reason, message, value, is_failure=is_failure)


def condition(value: Any, name: str, status: str = "True") -> Any:
    """Return the condition of an object with this type and status, or None."""
    conditions = items_at(value, "status", "conditions")
    return next(
        (item for item in conditions if (text_at(item, "type"), text_at(item, "status")) == (name, status)), None
    )


def condition_symptoms(value: Any) -> Iterator[Symptom]:
    """Yield the conditions of an object that report a failure."""
    for report in items_at(value, "status", "conditions"):
        if topic := failure_topic(*(text_at(report, key) for key in ("type", "status", "reason"))):
            yield reported(report, value, Topic(topic))


def is_active(pod: Any) -> bool:
    """Whether a Pod has not ended and is not being deleted."""
    return not text_at(pod, "metadata", "deletionTimestamp") and not has_ended(pod)


def pod_symptoms(pod: Any) -> list[Symptom]:
    """Return what the status of a Pod reports."""
    status, has_failed = pod.get("status"), bool(failure_topic("phase", text_at(pod, "status", "phase")))
    if has_ended(pod) and text_at(status, "reason"):
        return [reported(status, pod, is_failure=has_failed)]
    if disruption := condition(pod, "DisruptionTarget"):
        return [reported(disruption, pod, Topic.PROGRESS, is_failure=False)]
    if text_at(pod, "metadata", "deletionTimestamp"):
        return []
    if has_ended(pod) and not has_failed:  # the kernel can kill a process of a container that then exits with 0
        ended = (item for item in container_statuses(pod) if text_at(item, "state", "terminated", "reason"))
        found = filter(None, (_container_symptom(container, pod) for container in ended))
        return [symptom for symptom in found if symptom.topic is Topic.OUT_OF_MEMORY]
    symptoms, resize = list(condition_symptoms(pod)), text_at(status, "resize")
    if not symptoms and (topic := failure_topic("resize", resize)):
        symptoms.append(Symptom(Topic(topic), resize, "", pod))
    symptoms += filter(None, (_container_symptom(container, pod) for container in container_statuses(pod)))
    return symptoms or ([reported(status, pod)] if has_failed else [])


def overdue_deletion(value: Any) -> Iterator[Symptom]:
    """Yield a symptom if an object outlives its grace period: its replacement may wait for it."""
    due = text_at(value, "metadata", "deletionTimestamp")
    if due and datetime.fromisoformat(due) <= datetime.now(UTC):
        finalizers = ", ".join(items_at(value, "metadata", "finalizers")) or "none"
        message = f"its grace period ended at {due}; finalizers: {finalizers}"
        yield Symptom(Topic.PROGRESS, "Terminating", message, value, is_failure=False)


def container_statuses(pod: Any) -> list[Any]:
    """Return the status of each container."""
    return items_at(pod, "status", "initContainerStatuses") + items_at(pod, "status", "containerStatuses")


def _container_symptom(status: Any, pod: Any) -> Symptom | None:
    name, waiting, ended = status["name"], at(status, ("state", "waiting")), at(status, ("state", "terminated"))
    last = ended or at(status, ("lastState", "terminated")) or {}
    time, reason = text_at(last, "finishedAt"), text_at(last, "reason")
    ending = f"exit code {last.get('exitCode')}{f' at {time}' if time else ''}" if last else ""
    restarts = f"restarts: {status['restartCount']}" if status.get("restartCount") else ""
    parts = text_at(waiting, "message"), ending, restarts, text_at(last, "message")
    message = "; ".join(filter(None, dict.fromkeys(parts)))
    if topic := meaning_of(reason, "").get("reportTopic"):
        return Symptom(Topic(topic), reason, message, pod, name)
    if topic := failure_topic("waiting", text_at(waiting, "reason")):
        return Symptom(Topic(topic), waiting["reason"], message, pod, name)
    if last.get("exitCode"):
        return Symptom(Topic.OTHER, reason or "Error", message, pod, name, is_failure=bool(ended))
    return None

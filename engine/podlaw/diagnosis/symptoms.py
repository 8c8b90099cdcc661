"""Reads what the status of an object, or an event, reports as wrong."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime
from enum import StrEnum
from typing import Any

from podlaw.diagnosis import clock
from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.inventory import created_at, name_of
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.pod_groups import condition, has_ended
from podlaw.workloads.shipped_questions import ReportMeaning, failure_topic, meaning_of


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
    """A problem of an object, in the cluster's words. podlaw adds ``causes`` and ``advice`` later."""

    topic: Topic
    reason: str
    message: str
    value: Any = field(repr=False)
    """The object that has the problem."""
    container: str = ""
    is_failure: bool = True
    """False if the problem is over, or may pass by itself."""
    causes: tuple[str, ...] = ()
    advice: Advice | None = None
    alike: tuple[Symptom, ...] = field(default=(), repr=False)
    """The group of similar symptoms that this one represents, such as those of all replicas."""
    count: int = 1
    """The number of objects in that group."""

    # Only deaths, which are evictions and kills of containers, have the remaining fields.
    is_death: bool = False
    time: str = ""
    event: Any = field(default=None, repr=False)
    owner: Any = field(default=None, repr=False)
    """If the Pod is gone, the workload that it belonged to, judging by its name."""
    is_aftermath: bool = False
    """Whether the node rejected the Pod under the pressure that had evicted another Pod of its workload."""

    @property
    def meaning(self) -> ReportMeaning:
        """What the rules read from the reason and the message."""
        return meaning_of(self.reason, self.message)

    @property
    def node(self) -> str:
        """The node of a Pod, also of one that only an event names."""
        return text_at(self.value, "spec", "nodeName") or text_at(self.value, "source", "host")

    @property
    def nodes(self) -> list[str]:
        """The nodes of this symptom and of those that it represents."""
        return sorted({symptom.node for symptom in (self, *self.alike)} - {""})

    @property
    def is_stored(self) -> bool:
        """Whether the object still exists."""
        return "spec" in self.value

    @property
    def moment(self) -> str:
        """The time in RFC 3339, "" if it is not known."""
        return f"{self.time.removesuffix('Z')}Z" if self.time else ""

    @property
    def title(self) -> str:
        """The kind and the name of the object."""
        return f"{text_at(self.value, 'kind')} {name_of(self.value)}"


def symptom_from(report: Any, value: Any, topic: Topic = Topic.OTHER, *, is_failure: bool = True) -> Symptom:
    """Return the symptom of a condition, an event or a status; ``topic`` applies if its reason names none."""
    reason = text_at(report, "reason") or text_at(report, "type") or text_at(report, "phase")
    message = text_at(report, "message").strip()
    topic = Topic(meaning_of(reason, message).report_topic or topic)
    return Symptom(topic, reason, message, value, is_failure=is_failure)


def condition_symptoms(value: Any) -> Iterator[Symptom]:
    """Yield the conditions of an object that report a failure."""
    for report in items_at(value, "status", "conditions"):
        topic = failure_topic(text_at(report, "type"), text_at(report, "status"), text_at(report, "reason"))
        if topic:
            yield symptom_from(report, value, Topic(topic))


def has_failed(pod: Any) -> bool:
    """Whether the phase of a Pod is a failure."""
    return bool(failure_topic("phase", text_at(pod, "status", "phase")))


def is_scaled_to_zero(workload: Any) -> bool:
    """Whether a workload wants no replicas, and so will not replace a dead Pod."""
    return bool(at(workload, ("spec", "replicas")) == 0)


def has_succeeded(pod: Any) -> bool:
    """Whether a Pod has done its work. One that was stopped has the same phase if its program exits with 0."""
    runs_to_completion = text_at(pod, "spec", "restartPolicy") in ("Never", "OnFailure")
    return runs_to_completion and has_ended(pod) and not has_failed(pod) and not condition(pod, "DisruptionTarget")


def rejection_time(pod: Any) -> str:
    """Return when a kubelet rejected a Pod instead of starting it; "" if none did."""
    meaning = meaning_of(text_at(pod, "status", "reason"), text_at(pod, "status", "message"))
    if meaning.rejected_by != "kubelet":
        return ""
    return text_at(pod, "status", "startTime") or created_at(pod)


def pod_symptoms(pod: Any, container_symptoms: Iterable[Symptom]) -> list[Symptom]:
    """Return the symptoms of a Pod that was not evicted, including those of its containers that still matter."""
    status = pod.get("status")
    is_failure = has_failed(pod)
    if has_ended(pod) and text_at(status, "reason"):
        return [symptom_from(status, pod, is_failure=is_failure)]
    if disruption := condition(pod, "DisruptionTarget"):
        return [symptom_from(disruption, pod, Topic.PROGRESS, is_failure=False)]
    if text_at(pod, "metadata", "deletionTimestamp"):
        return []
    if has_ended(pod) and not is_failure:
        # The kernel can kill a process of a container that then exits with 0.
        return [symptom for symptom in container_symptoms if symptom.topic is Topic.OUT_OF_MEMORY]

    symptoms = list(condition_symptoms(pod)) or _resize_symptoms(pod)
    symptoms += container_symptoms
    if is_failure and not symptoms:
        return [symptom_from(status, pod)]
    return symptoms


def _resize_symptoms(pod: Any) -> list[Symptom]:
    """Return a resize that has not finished, although no condition reports a failure."""
    state = text_at(pod, "status", "resize")  # this field preceded the conditions about resizes
    if topic := failure_topic("resize", state):
        return [Symptom(Topic(topic), state, "", pod)]

    progress = condition(pod, "PodResizeInProgress")
    if not progress and state != "InProgress":
        return []
    start = text_at(progress, "lastTransitionTime")
    message = f"since {start}" if start else ""
    cause = "Its resize is not finished. If that lasts, read the log of the kubelet on its node."
    reason = text_at(progress, "type") or state
    return [Symptom(Topic.PROGRESS, reason, message, pod, is_failure=False, causes=(cause,))]


def overdue_deletion(value: Any) -> Iterator[Symptom]:
    """Yield a symptom if an object outlives its grace period: its replacement may wait for it."""
    due = text_at(value, "metadata", "deletionTimestamp")
    if due and datetime.fromisoformat(due) <= clock.now():
        finalizers = ", ".join(items_at(value, "metadata", "finalizers")) or "none"
        message = f"its grace period ended at {due}; finalizers: {finalizers}"
        yield Symptom(Topic.PROGRESS, "Terminating", message, value, is_failure=False)


def container_statuses(pod: Any) -> list[Any]:
    """Return the status of each container."""
    statuses = items_at(pod, "status", "initContainerStatuses") + items_at(pod, "status", "containerStatuses")
    return [status for status in statuses if text_at(status, "name")]


def last_run(status: Any) -> Any:
    """Return how a container ended last; nothing if it has not, or the kubelet has dropped that."""
    last = at(status, ("state", "terminated")) or at(status, ("lastState", "terminated"))
    return last if isinstance(last, dict) else {}


def oom_kills(pod: Any) -> dict[str, str]:
    """Return the time, or "", for each container whose last run the kernel ended for lack of memory."""
    runs = {status["name"]: last_run(status) for status in container_statuses(pod)}
    return {name: text_at(run, "finishedAt") for name, run in runs.items() if run and _is_oom_kill(run)}


def _is_oom_kill(run: Any) -> bool:
    return meaning_of(text_at(run, "reason"), "").report_topic == Topic.OUT_OF_MEMORY


def container_symptom(status: Any, pod: Any) -> Symptom | None:
    """Return the problem that the status of a container reports, if any."""
    name = status["name"]
    message = _describe_container(status)
    run = last_run(status)

    # A known reason for the end, such as OOMKilled, says more than the CrashLoopBackOff that follows it.
    end_reason = text_at(run, "reason")
    if topic := meaning_of(end_reason, "").report_topic:
        return Symptom(Topic(topic), end_reason, message, pod, name)

    waiting_reason = text_at(status, "state", "waiting", "reason")
    if topic := failure_topic("waiting", waiting_reason):
        return Symptom(Topic(topic), waiting_reason, message, pod, name)

    if run.get("exitCode"):
        is_terminated = bool(at(status, ("state", "terminated")))
        return Symptom(Topic.OTHER, end_reason or "Error", message, pod, name, is_failure=is_terminated)
    return None


def _describe_container(status: Any) -> str:
    """Return a text such as "exit code 137 at 2026-12-24T18:00:00Z; restarts: 3", with the kubelet's messages."""
    run = last_run(status)
    ending = f"exit code {run.get('exitCode')}" if run else ""
    if time := text_at(run, "finishedAt"):
        ending += f" at {time}"
    restarts = f"restarts: {status['restartCount']}" if status.get("restartCount") else ""

    parts = [text_at(status, "state", "waiting", "message"), ending, restarts, text_at(run, "message")]
    return "; ".join(part for part in dict.fromkeys(parts) if part)

"""Quotes the failure in the status of a saved object. It may be out of date, so it is only a warning.

A *stored* object has a ``uid``, so it comes from a cluster. It is *saved* if podlaw reads it from a file, such as the
output of `kubectl get`, and *observed* if podlaw has just read it from the cluster itself.

:mod:`.statuses` adds these warnings to the answers, together with evictions and kills.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.events import happened_before, has_created_since, last_seen
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.names import amounts
from podlaw.manifests.objects.pod_groups import condition, is_active, replica_failure
from podlaw.manifests.objects.rollouts import has_expired_without_pods, may_be_creating
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import POD, Owner, Subject
from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.shipped_questions import failure_topic, meaning_of

SAVED_FAILURE: Final = "status/rejected"
SAVED_SHORTAGE: Final = "status/unschedulable"
SAVED_RESIZE: Final = "status/resize-stuck"
DIED: Final = "status/died"
_CREATED: Final = "SuccessfulCreate"
"""The reason of the event in which a built-in controller reports a new Pod or Job."""
_DETAILS: Final = re.compile(" (?:no new claims to deallocate|preemption:)")
"""Begins the part of the scheduler's message that says what else it has tried."""


def find_saved_failure(value: Any, kind: str) -> pb.Finding | None:
    """Return the warning about a workload whose Pod was rejected, or about a Pod that waits for a node or a resize."""
    if kind != POD:
        return _quote_rejection("its status", replica_failure(value))
    if message := _find_shortage(value):
        return _quote(SAVED_SHORTAGE, "its status says that no node had room", message, "it is still pending")
    return _find_stuck_resize(value)


def describe_running_amounts(pod: Any) -> Iterator[str]:
    """Yield a sentence for each container whose status says which requests it has while a resize waits."""
    for status in items_at(pod, "status", "initContainerStatuses") + items_at(pod, "status", "containerStatuses"):
        requests = at(status, ("resources", "requests"))
        if requests and isinstance(requests, dict) and not at(status, ("state", "terminated")):
            yield readable_sizes(f"Container {text_at(status, 'name')} still runs with requests {amounts(requests)}.")


def is_rejection_event(value: Any, kind: str) -> bool:
    """Whether an object is the event of a controller that could not create a Pod."""
    return kind == "Event" and meaning_of(text_at(value, "reason"), "").report_topic == "creation"


class RejectionEvents:
    """The events about Pods that were not created. For a StatefulSet, DaemonSet or Job, nothing else says why."""

    def __init__(self, objects: Iterable[Subject]) -> None:
        events = []
        self._children: dict[str, list[Any]] = defaultdict(list)
        self._last_success: dict[str, str] = defaultdict(str)
        for item in objects:
            if is_rejection_event(item.value, item.kind):
                events.append(item.value)
            elif item.kind == "Event" and text_at(item.value, "reason") == _CREATED:
                uid = text_at(item.value, "involvedObject", "uid")
                self._last_success[uid] = max(self._last_success[uid], last_seen(item.value))
            elif item.kind in (POD, "Job", "ReplicaSet"):
                for reference in items_at(item.value, "metadata", "ownerReferences"):
                    self._children[text_at(reference, "uid")].append(item.value)
        self._latest = {text_at(event, "involvedObject", "uid"): event for event in sorted(events, key=last_seen)}

    def find_failure(self, owner: Owner) -> pb.Finding | None:
        """Return the warning about a stored workload that still lacks Pods, unless its status has the cause."""
        uid = text_at(owner.value, "metadata", "uid")
        event = self._latest.get(uid)
        if event is None or owner.failure or not is_stored(owner.value):
            return None
        has_expired = has_expired_without_pods(owner) and not self._has_later_run(owner.value)
        if not has_expired and not may_be_creating(owner):
            return None
        if owner.lacking is None and not shipped_kinds().is_built_in_workload(owner.manifest):
            return None  # only its children could show that the event is out of date, and a file may lack them
        if has_created_since(event, owner.value, self._children[uid]):
            return None
        # Missing replicas confirm the event. But a Job also lacks its Pod between two attempts.
        if not owner.missing and happened_before(event, self._last_success[uid]):
            return None
        return _quote_rejection("an event", text_at(event, "message"), "Job" if owner.kind == "CronJob" else POD)

    def _has_later_run(self, job: Any) -> bool:
        """Whether the CronJob of a Job has created another one since."""
        created = ("metadata", "creationTimestamp")
        return any(
            text_at(run, *created) > text_at(job, *created)
            for reference in items_at(job, "metadata", "ownerReferences")
            if text_at(reference, "kind") == "CronJob"
            for run in self._children[text_at(reference, "uid")]
        )


def _find_shortage(pod: Any) -> str:
    """Return the words of the scheduler, if a Pod waits for room."""
    report = condition(pod, "PodScheduled", status=None)
    if report is None or text_at(pod, "spec", "nodeName") or not is_active(pod):
        return ""
    message = _DETAILS.split(text_at(report, "message"))[0]
    return message if meaning_of(text_at(report, "reason"), message).report_topic == "scheduling" else ""


def _find_stuck_resize(pod: Any) -> pb.Finding | None:
    """Return the warning about a running Pod whose resize the kubelet has put off, or cannot carry out."""
    if not is_active(pod):
        return None
    reports = [item for item in items_at(pod, "status", "conditions") if text_at(item, "type").startswith("PodResize")]
    if state := text_at(pod, "status", "resize"):  # this field preceded the conditions
        reports.append({"type": "resize", "status": state, "reason": state})

    for report in reports:
        name, status, reason, message = (text_at(report, key) for key in ("type", "status", "reason", "message"))
        if failure_topic(name, status, reason):
            words = ": ".join(filter(None, (reason, message))) or name
            details = " ".join([f"{words.removesuffix('.')}.", *describe_running_amounts(pod)])
            return _quote(SAVED_RESIZE, "its status says that its resize is stuck", details, "it is still stuck")
    return None


def _quote_rejection(witness: str, message: str, kind: str = POD) -> pb.Finding | None:
    cause = f"{witness} says that the cluster rejected a {kind}"
    return _quote(SAVED_FAILURE, cause, message, "its Pods are still missing")


def _quote(name: str, cause: str, message: str, doubt: str) -> pb.Finding | None:
    """Return a warning with the words of a cluster; None if there are none."""
    if not message:
        return None
    quotation = f"{cause}: {message.removesuffix('.')}."
    step = f"If {doubt}, ask the cluster with `kubectl podlaw why`"
    warning = pb.Finding(name=name, severity=pb.SEVERITY_WARNING, summary=f"{quotation} {step}", message=message)
    warning.explanation.more.update({"beforeStep": quotation, "nextStep": f"{step}."})
    return warning

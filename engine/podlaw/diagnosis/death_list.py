"""Collects deaths: joins the status, the conditions and the events of a Pod by its UID.

``death_sign`` asks the rules what a report shows: "eviction", "kill", "probeKill", "failedProbe" or nothing.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.cluster.resources import PODS
from podlaw.diagnosis.inventory import Inventory, Listing, created_at, name_of, uid_of
from podlaw.diagnosis.questions import death_sign
from podlaw.diagnosis.symptoms import Symptom, Topic, container_statuses, container_symptom, last_run, rejection_time
from podlaw.manifests.json_path import at, changed, items_at, text_at
from podlaw.manifests.objects.events import last_seen
from podlaw.manifests.objects.pod_groups import condition, has_ended
from podlaw.manifests.units.subjects import POD, RANDOM, generated_name

_EVICTED: Final = "Evicted"
_RESTARTED: Final = "Restarted"

# How workloads name their Pods. Each pattern captures the prefix that all Pods of a workload share.
_GENERATED: Final = re.compile(r"(.*)[bcdfghjklmnpqrstvwxz2456789]{5}")  # the API server's alphabet has no vowels
_INDEXED: Final = re.compile(r"(.*-)\d+-[a-z0-9]{5}")  # an indexed Job
_ORDINAL: Final = re.compile(r"(.*-)\d+")  # a StatefulSet


class _Naming(NamedTuple):
    """How a workload names its Pods."""

    namespace: str
    pattern: re.Pattern[str]
    prefix: str


class DeathList:
    """Finds the deaths in a namespace, or in all namespaces for "". ``read_errors`` say what could not be read."""

    def __init__(self, inventory: Inventory, namespace: str) -> None:
        self._inventory = inventory
        self._namespace = namespace
        self.read_errors: list[str] = []

    def warnings_about(self, value: Any) -> list[Any]:
        """Return the warning events about an object, the latest first."""
        return _events_about(value, self._read_warnings())

    def eviction(self, pod: Any) -> Symptom | None:
        """Return the eviction of a Pod. If its program exits with 0, only a condition or an event may show it."""
        event = _first_eviction(self.warnings_about(pod))
        disruption = condition(pod, "DisruptionTarget")
        report = _first_eviction([pod.get("status"), event, disruption])
        if report is None:
            return None

        reason = _EVICTED if report is disruption else report["reason"]
        message = text_at(report, "message").strip()
        time = last_seen(event) or _eviction_time(pod)
        return Symptom(Topic.EVICTION, reason, message, pod, is_death=True, time=time, event=event)

    def container_symptoms(self, pod: Any) -> Iterator[Symptom]:
        """Yield how the containers of a Pod failed, or were restarted."""
        app_statuses = items_at(pod, "status", "containerStatuses")
        is_finished = has_ended(pod) and any(at(status, ("state", "terminated")) for status in app_statuses)

        for status in container_statuses(pod):
            symptom = self._examine_container(status, pod)
            if symptom is None:
                continue
            # The kubelet stops the sidecars of a finished Pod, so their exit codes are no failures.
            is_stopped_sidecar = is_finished and status not in app_statuses
            if symptom.topic is Topic.OUT_OF_MEMORY or not is_stopped_sidecar:
                yield symptom

    def _examine_container(self, status: Any, pod: Any) -> Symptom | None:
        """Return the symptom of a container, as a death if it was killed or a probe restarted it."""
        symptom = container_symptom(status, pod)
        run = last_run(status)
        is_kill = death_sign(run) == "kill"
        if not is_kill and not status.get("restartCount"):
            return symptom

        time = _end_of_last_run(status)
        probe_event = self._find_fatal_probe(status, pod, is_unexplained=is_kill or not run)
        if symptom is not None and is_kill:
            is_failure = symptom.is_failure or probe_event is not None
            return replace(
                symptom, reason=run["reason"], is_failure=is_failure, is_death=True, time=time, event=probe_event
            )

        restarts = f"restarts: {status.get('restartCount')}"
        if probe_event is not None:
            message = restarts if symptom is None else symptom.message
            return Symptom(
                Topic.OTHER, _RESTARTED, message, pod, status["name"], is_death=True, time=time, event=probe_event
            )
        if symptom is None and not run:
            message = f"{restarts}; the kubelet no longer reports why"
            return Symptom(Topic.PROGRESS, _RESTARTED, message, pod, status["name"], is_failure=False)
        return symptom

    def _find_fatal_probe(self, status: Any, pod: Any, *, is_unexplained: bool) -> Any:
        """Return the event of a probe that ended the last run of a container.

        A crash makes probes fail too, so a failure counts only if the kubelet acted on it, or no exit code explains the
        end.
        """
        events = self.warnings_about(pod) + _events_about(pod, self._inventory.stop_events(self._namespace))
        about_last_run = [event for event in events if _is_about_last_run(event, status)]
        latest_by_sign = {death_sign(event): event for event in reversed(about_last_run)}

        if "probeKill" in latest_by_sign or is_unexplained:
            return latest_by_sign.get("failedProbe") or latest_by_sign.get("probeKill")
        return None

    def evictions_of_gone_pods(self) -> list[Symptom]:
        """Return the evictions of Pods that no longer exist, the latest first."""
        events = self._read_warnings().where(("reason",), _EVICTED)
        if self._namespace:
            events = [event for event in events if _namespace_of(event) == self._namespace]
        return self._evictions_without_pod(events)

    def evictions_gone_from(self, workload: Any) -> list[Symptom]:
        """Return the evictions of a workload's Pods that no longer exist.

        Events have no owner references, so this goes by the names of the Pods.
        """
        naming = _naming_of(workload, self._namespace)
        events = self._read_warnings().by(_possible_namings).get(naming, [])
        # Older events belong to an earlier workload of the same name.
        events = [event for event in events if last_seen(event) >= created_at(workload).rstrip("Z")]
        return [_with_owner(eviction, workload) for eviction in self._evictions_without_pod(events)]

    def _evictions_without_pod(self, events: list[Any]) -> list[Symptom]:
        """Return the latest eviction of each Pod that the events name, and that no longer exists."""
        if not events:
            return []
        pods = self._inventory.listing(PODS, self._namespace)
        if pods.error:
            return []

        latest_by_pod: dict[str, Symptom] = {}
        for event in sorted(events, key=last_seen, reverse=True):
            uid = text_at(event, "involvedObject", "uid")
            is_gone = not pods.where(("metadata", "uid"), uid)
            if is_gone and _is_eviction(event):
                eviction = _eviction_from(event)
                latest_by_pod.setdefault(uid or name_of(eviction.value), eviction)
        return list(latest_by_pod.values())

    def _read_warnings(self) -> Listing:
        listing = self._inventory.warning_events(self._namespace)
        if listing.error and listing.error not in self.read_errors:
            self.read_errors.append(listing.error)
        return listing


def _events_about(value: Any, events: Listing) -> list[Any]:
    return sorted(events.where(("involvedObject", "uid"), uid_of(value)), key=last_seen, reverse=True)


def _namespace_of(event: Any) -> str:
    return text_at(event, "involvedObject", "namespace")


def _is_eviction(report: Any) -> bool:
    """Whether a report is about an eviction by the kubelet. Tools that drain nodes use its reason for Normal events."""
    return death_sign(report) == "eviction" and text_at(report, "type") != "Normal"


def _first_eviction(reports: list[Any]) -> Any:
    return next(filter(_is_eviction, reports), None)


def _eviction_time(pod: Any) -> str:
    """Return when a Pod was evicted, from the best evidence in its status; "" if it has none."""
    container_ends = [text_at(last_run(status), "finishedAt") for status in container_statuses(pod)]
    return (
        text_at(condition(pod, "DisruptionTarget"), "lastTransitionTime")
        or max(container_ends, default="")
        or text_at(condition(pod, "Ready", "False"), "lastTransitionTime")
        or rejection_time(pod)
    )


def _end_of_last_run(status: Any) -> str:
    """Return when a container last ended, or else when it started again."""
    return text_at(last_run(status), "finishedAt") or text_at(status, "state", "running", "startedAt")


def _is_about_last_run(event: Any, status: Any) -> bool:
    """Whether an event is about the container with this status, and overlaps its last run."""
    field_path = text_at(event, "involvedObject", "fieldPath")  # such as spec.containers{app}
    if not field_path.endswith("{" + status["name"] + "}"):
        return False
    if last_seen(event) < text_at(last_run(status), "startedAt").rstrip("Z"):
        return False
    end = _end_of_last_run(status)
    return not end or text_at(event, "firstTimestamp") <= end


def _eviction_from(event: Any) -> Symptom:
    """Return the eviction of a Pod that is gone, with a stub in place of the Pod. Its ``source`` names the node."""
    metadata = {key: text_at(event, "involvedObject", key) for key in ("name", "namespace", "uid")}
    pod = {"apiVersion": "v1", "kind": POD, "metadata": metadata, "source": event.get("source")}
    message = text_at(event, "message").strip()
    return Symptom(Topic.EVICTION, _EVICTED, message, pod, is_death=True, time=last_seen(event), event=event)


def _with_owner(eviction: Symptom, workload: Any) -> Symptom:
    reference = {"kind": workload["kind"], "uid": uid_of(workload), "controller": True}
    pod = changed(eviction.value, ("metadata", "ownerReferences"), [reference])
    return replace(eviction, value=pod, owner=workload)


def _naming_of(workload: Any, namespace: str) -> _Naming:
    prefix = f"{name_of(workload)}-"
    if workload["kind"] == "StatefulSet":
        return _Naming(namespace, _ORDINAL, prefix)
    if text_at(workload, "spec", "completionMode") == "Indexed":
        return _Naming(namespace, _INDEXED, prefix)
    # The API server shortens a long prefix.
    return _Naming(namespace, _GENERATED, generated_name(prefix).removesuffix(RANDOM))


def _possible_namings(event: Any) -> Iterator[_Naming]:
    """Yield each way in which a workload can have named the Pod of an eviction."""
    if text_at(event, "reason") != _EVICTED:
        return
    for pattern in (_GENERATED, _INDEXED, _ORDINAL):
        if match := pattern.fullmatch(text_at(event, "involvedObject", "name")):
            yield _Naming(_namespace_of(event), pattern, match[1])

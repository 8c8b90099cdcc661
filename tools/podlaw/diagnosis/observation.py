"""Collects the symptoms of an object and of everything that it controls."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final

from podlaw.cluster.resources import NODES
from podlaw.diagnosis.death_list import DeathList
from podlaw.diagnosis.inventory import BUILT_IN, SECONDS, Inventory, created_at, last_seen, name_of, uid_of
from podlaw.diagnosis.questions import death_sign, failure_topic
from podlaw.diagnosis.symptoms import (
    Symptom,
    Topic,
    condition,
    condition_symptoms,
    container_statuses,
    has_failed,
    is_active,
    overdue_deletion,
    pod_symptoms,
    reported,
)
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.kinds import shipped_kinds
from podlaw.manifests.pod_groups import is_stopped
from podlaw.manifests.subjects import CLAIM, POD, Subject
from podlaw.manifests.workloads import subjects_of

_CHILDREN: Final = {"Deployment": "replicaset", "CronJob": "job"}


class Observation:
    """What the cluster has for an object, the newest first. ``gaps`` say what could not be read."""

    def __init__(self, value: Any, inventory: Inventory) -> None:
        self._inventory, self._namespace = inventory, text_at(value, "metadata", "namespace")
        self.value = value
        self.descendants: dict[str, Any] = {}
        self.gaps: list[str] = []
        self._deaths = DeathList(inventory, self._namespace)
        self.symptoms = grouped(self._symptoms(value))
        self.gaps += self._deaths.gaps

    @property
    def pods(self) -> list[Any]:
        """The Pods that have not ended."""
        return [pod for pod in (self.value, *self.descendants.values()) if pod["kind"] == POD and is_active(pod)]

    @property
    def rejection(self) -> str:
        """Why a controller cannot create something, "" if it can."""
        return next((symptom.message for symptom in self.symptoms if symptom.topic is Topic.CREATION), "")

    def _symptoms(self, value: Any) -> list[Symptom]:
        if value["kind"] == POD:
            if eviction := self._deaths.eviction(value):
                return [eviction, *overdue_deletion(value)]
            symptoms = pod_symptoms(value, self._deaths.of_containers(value))
            is_waiting = is_active(value) and not condition(value, "Ready")
        elif value["kind"] == CLAIM:
            symptoms = list(condition_symptoms(value))
            is_waiting = text_at(value, "status", "phase") != "Bound"
        else:
            return self._of_complete(value) if condition(value, "Complete") else self._of_workload(value)
        if is_waiting and not any(symptom.is_failure for symptom in symptoms):
            symptoms += self._waiting(value)
        if is_waiting and not text_at(value, "spec", "nodeName"):
            symptoms += self._of_claims(value)
        return [*symptoms, *overdue_deletion(value)]

    def _of_claims(self, pod: Any) -> Iterator[Symptom]:
        """Yield the failures of the claims that a Pod without a node may wait for."""
        for volume in items_at(pod, "spec", "volumes"):
            generated = f"{name_of(pod)}-{volume['name']}" if "ephemeral" in volume else ""
            if name := generated or text_at(volume, "persistentVolumeClaim", "claimName"):
                listing = self._inventory.listing(BUILT_IN[CLAIM.lower()], self._namespace)
                self.gaps += filter(None, [listing.error])
                for claim in listing.where(("metadata", "name"), name):
                    if text_at(claim, "metadata", "namespace") == self._namespace:
                        yield from (symptom for symptom in self._symptoms(claim) if symptom.is_failure)

    def _waiting(self, value: Any) -> list[Symptom]:
        """Return why a Pod is not ready or a claim not bound: the latest warning, else its state.

        A warning is over if a container has started since.
        """
        if lost := self._lost_node(value):
            return [lost]
        starts = (text_at(status, "state", "running", "startedAt") for status in container_statuses(value))
        since = max(starts, default="")[:SECONDS]
        recent = (event for event in self._deaths.events(value) if last_seen(event) >= since)
        events = [event for event in recent if event.get("reason") != "FailedScheduling"]
        if events:
            is_death = death_sign(events[0]) == "kill"
            return [replace(reported(events[0], value), is_death=is_death, event=events[0] if is_death else None)]
        report = condition(value, "Ready", "False") or value.get("status")
        if text_at(report, "type") and not text_at(report, "reason"):
            report = report | {"reason": "not ready"}
        return [reported(report, value, Topic.PROGRESS, is_failure=False)] if report else []

    def _lost_node(self, pod: Any) -> Symptom | None:
        """Return that the node of a Pod is not ready; the status of the Pod is then as old as its last report."""
        name = text_at(pod, "spec", "nodeName")
        nodes = self._inventory.listing(NODES).where(("metadata", "name"), name) if name else []
        for report in (item for node in nodes for item in items_at(node, "status", "conditions")):
            if text_at(report, "type") == "Ready" and (topic := failure_topic("nodeReady", report["status"])):
                said = text_at(report, "message") or text_at(report, "reason") or f"Ready is {report['status']}"
                causes = (f"`kubectl describe node {name}` shows its conditions and events.",)
                message = f"not ready, because node {name} is not: {said}"
                return Symptom(Topic(topic), "NodeNotReady", message, pod, causes=causes)
        return None

    def _of_complete(self, job: Any) -> list[Symptom]:
        """Return the deaths that a complete Job took for successes. It has made up for those that it saw."""
        found = [symptom for pod in self._children(job) for symptom in self._symptoms(pod) if symptom.is_death]
        has_retried = bool(at(job, ("status", "failed")))
        gone = [replace(death, is_failure=not has_retried) for death in self._deaths.gone_from(job)]
        return [*(death for death in found if not has_failed(death.value)), *gone]

    def _of_workload(self, value: Any) -> list[Symptom]:
        children = self._children(value)
        is_built_in = shipped_kinds().is_built_in_workload(value)
        active = [child for child in children if child["kind"] == POD and is_active(child)]
        wanted = _wanted(value) if is_built_in else 0
        is_short = value["kind"] not in _CHILDREN and len(active) < wanted and not self.gaps
        is_scheduled = value["kind"] == "CronJob" and wanted > 0
        symptoms = list(condition_symptoms(value))
        if not symptoms and (is_short or is_scheduled or update_progress(value) or not is_built_in):
            symptoms += self._failed_creation(value, children)
        for child in children:
            if value["kind"] == "CronJob" and child is not children[0] and _has_ended(child):
                continue
            is_replaced = child["kind"] == POD and not is_active(child) and bool(active) and not is_short
            for symptom in self._symptoms(child):
                is_over = is_replaced and symptom.topic is Topic.OTHER
                symptoms.append(replace(symptom, is_failure=False) if is_over else symptom)
        if not symptoms and is_short and {"observedGeneration", "startTime"} & set(value.get("status") or ()):
            text = f"{len(active)} of {wanted} Pods exist, and no recent event says why"
            symptoms.append(Symptom(Topic.PROGRESS, "", text, value, is_failure=False))
        paused = update_progress(value) and condition(value, "Progressing", "Unknown")
        report = paused or condition(value, "Available", "False") or condition(value, "Ready", "False")
        if report and not symptoms:
            symptoms.append(reported(report, value, Topic.PROGRESS, is_failure=False))
        if not symptoms and (progress := update_progress(value)):
            text = f"its update is not finished. Pods: {progress}"
            symptoms.append(Symptom(Topic.PROGRESS, "", text, value, is_failure=False))
        if not children and not is_built_in:
            self.gaps.append("no Pod or built-in workload names it as its controller")
        gone = self._deaths.gone_from(value) if value["kind"] not in _CHILDREN else []
        return [*symptoms, *gone]

    def _children(self, value: Any) -> list[Any]:
        is_built_in = shipped_kinds().is_built_in_workload(value)
        children: list[Any] = []
        for kind in [_CHILDREN.get(value["kind"], "pod")] if is_built_in else BUILT_IN:
            listing = self._inventory.listing(BUILT_IN[kind], self._namespace)
            self.gaps += filter(None, [listing.error])
            children += listing.by_controller.get(uid_of(value), ())
        unseen = {uid_of(child): child for child in children if uid_of(child) not in self.descendants}
        self.descendants |= unseen
        return list(unseen.values())

    def _failed_creation(self, value: Any, children: list[Any]) -> list[Symptom]:
        """Return the latest failure to create a child, unless one was created since: events outlive their cause."""
        since = max([text_at(value, "status", "lastScheduleTime"), *map(created_at, children)])[:SECONDS]
        recent = (reported(event, value) for event in self._deaths.events(value) if last_seen(event) >= since)
        return [symptom for symptom in recent if symptom.topic is Topic.CREATION][:1]


def update_progress(workload: Any) -> str:
    """Return how far an unfinished update is, "" if there is none."""
    status = workload.get("status") or {}
    if not shipped_kinds().is_built_in_workload(workload) or "observedGeneration" not in status:
        return ""
    if workload["kind"] not in ("Deployment", "StatefulSet", "DaemonSet"):
        return ""
    updated = status.get("updatedReplicas", status.get("updatedNumberScheduled", 0))
    old = status.get("replicas", status.get("currentNumberScheduled", 0)) - updated
    return f"{updated} new and {old} old" if old > 0 else ""


def _wanted(workload: Any) -> int:
    if at(workload, ("spec", "replicas")) == 0:
        return 0
    owner = next(subjects_of(Subject(workload["kind"], workload, "", ""))).owner
    return owner.wanted if owner is not None else 0


def _has_ended(job: Any) -> bool:
    return is_stopped(shipped_kinds().built_in[job["kind"]].entry, job)


def grouped(symptoms: list[Symptom]) -> list[Symptom]:
    """Return failures first, and what several Pods have in common once."""
    groups: dict[tuple[object, ...], list[Symptom]] = {}
    for symptom in sorted(symptoms, key=lambda symptom: not symptom.is_failure):
        # A status has "Pod was rejected: " before the words of its event.
        check = symptom.message.partition(". ")[0].rpartition(": ")[2] if symptom.topic is Topic.EVICTION else ""
        groups.setdefault((symptom.topic, symptom.reason, symptom.container, symptom.is_death, check), []).append(
            symptom
        )
    found = []
    for first, *others in groups.values():
        objects = {uid_of(item.value) or item.title for item in others if item.value["kind"] == first.value["kind"]}
        count = len(objects | {uid_of(first.value) or first.title})
        found.append(replace(first, count=count, alike=(first, *others)))
    return found

"""Collects the symptoms of an object and of everything that it controls.

A symptom is a *failure* unless it is over or may pass by itself.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final

from podlaw.diagnosis.death_list import DeathList
from podlaw.diagnosis.inventory import BUILT_IN, Inventory, Listing, name_of, uid_of
from podlaw.diagnosis.questions import death_sign
from podlaw.diagnosis.symptoms import (
    Symptom,
    Topic,
    condition_symptoms,
    container_statuses,
    has_failed,
    overdue_deletion,
    pod_symptoms,
    symptom_from,
)
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.events import happened_before, has_created_since
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.pod_groups import condition, is_active, is_stopped
from podlaw.manifests.objects.rollouts import has_expired_without_pods, may_be_creating, update_progress
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.units.subjects import CLAIM, POD, Owner, Subject
from podlaw.workloads.shipped_questions import failure_topic

_CHILD_KINDS: Final = {"Deployment": "replicaset", "CronJob": "job"}
"""The built-in workloads that do not create Pods themselves, with what they create instead."""


class Observation:
    """The symptoms of a stored object and of its descendants, such as the ReplicaSets and Pods of a Deployment.

    ``descendants`` has them by UID, the newest children first. ``read_errors`` say what could not be read.
    """

    def __init__(self, value: Any, inventory: Inventory) -> None:
        self._inventory = inventory
        self._namespace = text_at(value, "metadata", "namespace")
        self._deaths = DeathList(inventory, self._namespace)
        self.value = value
        self.descendants: dict[str, Any] = {}
        self.read_errors: list[str] = []

        self.symptoms = _group_alike(self._examine(value))
        self.read_errors += self._deaths.read_errors

    @property
    def pods(self) -> list[Any]:
        """The Pods that have not ended."""
        return _active_pods([self.value, *self.descendants.values()])

    @property
    def rejection(self) -> str:
        """Why a controller cannot create something, "" if it can."""
        return next((symptom.message for symptom in self.symptoms if symptom.topic is Topic.CREATION), "")

    def _examine(self, value: Any) -> list[Symptom]:
        """Return the symptoms of an object and its descendants."""
        if value["kind"] == POD:
            return [*self._examine_pod(value), *overdue_deletion(value)]
        if value["kind"] == CLAIM:
            return [*self._examine_claim(value), *overdue_deletion(value)]
        if condition(value, "Complete"):
            return self._examine_complete_job(value)
        return self._examine_workload(value)

    def _examine_pod(self, pod: Any) -> list[Symptom]:
        if eviction := self._deaths.eviction(pod):
            return [eviction]

        symptoms = pod_symptoms(pod, self._deaths.container_symptoms(pod))
        is_waiting = is_active(pod) and not condition(pod, "Ready")
        if is_waiting and not _failures(symptoms):
            symptoms += self._explain_waiting(pod)
        if is_waiting and not text_at(pod, "spec", "nodeName"):  # the scheduler may be waiting for a claim
            for claim in self._claims_of(pod):
                symptoms += _failures(self._examine(claim))
        return symptoms

    def _examine_claim(self, claim: Any) -> list[Symptom]:
        symptoms = list(condition_symptoms(claim))
        if text_at(claim, "status", "phase") != "Bound" and not _failures(symptoms):
            symptoms += self._explain_waiting(claim)
        return symptoms

    def _claims_of(self, pod: Any) -> Iterator[Any]:
        for name in _claim_names(pod):
            for claim in self._list(CLAIM.lower()).where(("metadata", "name"), name):
                if text_at(claim, "metadata", "namespace") == self._namespace:
                    yield claim

    def _explain_waiting(self, value: Any) -> list[Symptom]:
        """Return why a Pod is not ready or a claim not bound: a lost node, the latest warning, or else its state."""
        if lost_node := self._check_node(value):
            return [lost_node]

        if event := self._current_warning(value):
            symptom = symptom_from(event, value)
            if death_sign(event) == "kill":
                symptom = replace(symptom, is_death=True, event=event)
            return [symptom]

        report = condition(value, "Ready", "False") or value.get("status")
        if not report:
            return []
        if text_at(report, "type") and not text_at(report, "reason"):
            report = report | {"reason": "not ready"}  # or else its type, "Ready", would be shown as the reason
        return [symptom_from(report, value, Topic.PROGRESS, is_failure=False)]

    def _current_warning(self, value: Any) -> Any:
        """Return the latest warning event, unless a container has started since."""
        starts = [text_at(status, "state", "running", "startedAt") for status in container_statuses(value)]
        for event in self._deaths.warnings_about(value):
            if happened_before(event, max(starts, default="")):
                break
            if event.get("reason") != "FailedScheduling":  # while that holds, a condition reports it
                return event
        return None

    def _check_node(self, pod: Any) -> Symptom | None:
        """Return a symptom if the node of a Pod is not ready. The status of the Pod is then out of date."""
        name = text_at(pod, "spec", "nodeName")
        report = condition(self._inventory.node(name), "Ready", status=None) if name else None
        if report is None or not (topic := failure_topic("nodeReady", report["status"])):
            return None
        detail = text_at(report, "message") or text_at(report, "reason") or f"Ready is {report['status']}"
        message = f"not ready, because node {name} is not: {detail}"
        next_step = f"`kubectl describe node {name}` shows its conditions and events."
        return Symptom(Topic(topic), "NodeNotReady", message, pod, causes=(next_step,))

    def _examine_complete_job(self, job: Any) -> list[Symptom]:
        """Return the deaths that a complete Job took for successes. It has retried those that it saw as failures."""
        deaths = []
        for pod in self._find_children(job):
            deaths += [symptom for symptom in self._examine(pod) if symptom.is_death and not has_failed(symptom.value)]

        has_retried = bool(at(job, ("status", "failed")))
        for eviction in self._deaths.evictions_gone_from(job):
            deaths.append(replace(eviction, is_failure=not has_retried))
        return deaths

    def _examine_workload(self, workload: Any) -> list[Symptom]:
        children = self._find_children(workload)
        is_built_in = shipped_kinds().is_built_in_workload(workload)
        creates_pods = workload["kind"] not in _CHILD_KINDS
        active_count = len(_active_pods(children))
        owner = _read_owner(workload) if is_built_in else Owner(workload["kind"], name_of(workload))
        if is_built_in and creates_pods and not self.read_errors:
            owner = replace(owner, active=active_count)  # the status can lag behind the Pods
        lacks_pods = creates_pods and bool(owner.lacking) and not self.read_errors

        # What the workload and its children report.
        symptoms = list(condition_symptoms(workload))
        # A Deployment has its failures in its status, so a user who may not list events gets an answer about it.
        needs_events = not is_built_in or workload["kind"] != "Deployment" or update_progress(workload)
        if has_expired_without_pods(owner) or (not symptoms and needs_events and may_be_creating(owner)):
            symptoms += self._find_failed_creation(workload, children)
        symptoms += self._examine_children(workload, children, has_all_pods=active_count > 0 and not lacks_pods)

        # If they report nothing, say how far the workload has come.
        if not symptoms and lacks_pods and _is_seen_by_controller(workload):
            message = f"{active_count} of {owner.wanted} Pods exist, and no recent event says why"
            symptoms.append(Symptom(Topic.PROGRESS, "", message, workload, is_failure=False))
        if not symptoms:
            symptoms += _progress_symptoms(workload)

        if not children and not is_built_in:
            self.read_errors.append("no Pod or built-in workload names it as its controller")
        if creates_pods:
            symptoms += self._deaths.evictions_gone_from(workload)
        return symptoms

    def _examine_children(self, workload: Any, children: list[Any], *, has_all_pods: bool) -> Iterator[Symptom]:
        for child in children:
            is_past_run = workload["kind"] == "CronJob" and child is not children[0] and _has_ended(child)
            if is_past_run:
                continue

            # Once a Pod has been replaced, a failure that has nothing to do with resources is over.
            is_replaced = has_all_pods and child["kind"] == POD and not is_active(child)
            for symptom in self._examine(child):
                is_over = is_replaced and symptom.topic is Topic.OTHER
                yield replace(symptom, is_failure=False) if is_over else symptom

    def _find_children(self, workload: Any) -> list[Any]:
        """Return the children of a workload that are not among the descendants yet, and add them there."""
        if shipped_kinds().is_built_in_workload(workload):
            kinds = [_CHILD_KINDS.get(workload["kind"], "pod")]
        else:
            kinds = list(BUILT_IN)

        children = [child for kind in kinds for child in self._list(kind).by_controller.get(uid_of(workload), ())]
        unseen = {uid_of(child): child for child in children if uid_of(child) not in self.descendants}
        self.descendants |= unseen
        return list(unseen.values())

    def _find_failed_creation(self, workload: Any, children: list[Any]) -> list[Symptom]:
        """Return the latest failure to create a child, unless one was created since: events outlive their cause."""
        for event in self._deaths.warnings_about(workload):
            symptom = symptom_from(event, workload)
            if symptom.topic is Topic.CREATION:
                return [] if has_created_since(event, workload, children) else [symptom]
        return []

    def _list(self, kind: str) -> Listing:
        """List the objects of a built-in kind, and note the error if that fails."""
        listing = self._inventory.listing(BUILT_IN[kind], self._namespace)
        if listing.error:
            self.read_errors.append(listing.error)
        return listing


def _progress_symptoms(workload: Any) -> Iterator[Symptom]:
    """Yield a symptom if a workload is paused, not available yet, or in the middle of an update."""
    progress = update_progress(workload)
    paused = condition(workload, "Progressing", "Unknown") if progress else None
    report = paused or condition(workload, "Available", "False") or condition(workload, "Ready", "False")
    if report:
        yield symptom_from(report, workload, Topic.PROGRESS, is_failure=False)
    elif progress:
        yield Symptom(Topic.PROGRESS, "", f"its update is not finished. Pods: {progress}", workload, is_failure=False)


def _claim_names(pod: Any) -> Iterator[str]:
    for volume in items_at(pod, "spec", "volumes"):
        if "ephemeral" in volume:
            yield f"{name_of(pod)}-{volume['name']}"
        elif name := text_at(volume, "persistentVolumeClaim", "claimName"):
            yield name


def _active_pods(objects: list[Any]) -> list[Any]:
    return [value for value in objects if value["kind"] == POD and is_active(value)]


def _failures(symptoms: list[Symptom]) -> list[Symptom]:
    return [symptom for symptom in symptoms if symptom.is_failure]


def _is_seen_by_controller(workload: Any) -> bool:
    status = workload.get("status") or {}
    return "observedGeneration" in status or "startTime" in status


def _read_owner(workload: Any) -> Owner:
    """Return a built-in workload with the counts of its Pods."""
    idle = Owner(workload["kind"], name_of(workload), wanted=0)
    if at(workload, ("spec", "replicas")) == 0:  # most ReplicaSets, which need not be expanded
        return idle
    return next(subjects_of(Subject(workload["kind"], workload, "", ""))).owner or idle


def _has_ended(job: Any) -> bool:
    return is_stopped(shipped_kinds().built_in[job["kind"]].entry, job)


def _group_alike(symptoms: list[Symptom]) -> list[Symptom]:
    """Return one symptom for each group of similar ones, failures first."""
    groups: dict[tuple[object, ...], list[Symptom]] = {}
    for symptom in sorted(symptoms, key=lambda symptom: not symptom.is_failure):
        key = (symptom.topic, symptom.reason, symptom.container, symptom.is_death, _eviction_cause(symptom))
        groups.setdefault(key, []).append(symptom)
    return [replace(group[0], count=_count_objects(group), alike=tuple(group)) for group in groups.values()]


def _eviction_cause(symptom: Symptom) -> str:
    """Return the part of the kubelet's message that tells different kinds of eviction apart."""
    if symptom.topic is not Topic.EVICTION:
        return ""
    first_sentence = symptom.message.partition(". ")[0]
    return first_sentence.rpartition(": ")[2]  # a status has "Pod was rejected: " before the words of its event


def _count_objects(group: list[Symptom]) -> int:
    """Count the distinct objects in a group that have the same kind as the first."""
    kind = group[0].value["kind"]
    return len({uid_of(symptom.value) or symptom.title for symptom in group if symptom.value["kind"] == kind})

"""Puts what the cluster reports beside the answers of the rules. Where they disagree, the cluster wins."""

from collections.abc import Iterator
from contextlib import suppress
from copy import deepcopy
from dataclasses import dataclass, field, replace
from typing import Any, Final

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.answers.namespaces import APPLY, CONTROLLERS
from podlaw.cluster.resources import PODS
from podlaw.diagnosis.causes import Causes
from podlaw.diagnosis.inventory import Inventory, created_at
from podlaw.diagnosis.observation import Observation, update_progress
from podlaw.diagnosis.questions import update_advice
from podlaw.diagnosis.symptoms import Symptom, Topic, condition
from podlaw.diagnosis.updates import as_update, immutable_change, namespaces_with_new_limits
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at, changed, items_at, text_at
from podlaw.manifests.pod_groups import has_ended
from podlaw.manifests.state import Previous
from podlaw.manifests.subjects import CLAIM, POD, QUOTA, DryRun, Subject
from podlaw.manifests.workloads import subjects_of
from podlaw.messages.topics import NO_ROOM, FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb

_SHORTAGES: Final = (*NO_ROOM, FindingTopic.UPDATE, FindingTopic.LEFTOVERS)
_OF_LIMITS: Final = ("rangeValidation", "quotaValidation", "limitRanger", "resourceQuota")
"""The stages in which LimitRanges and ResourceQuotas reject."""
_POD_COUNT: Final = ("spec", "hard", "count/pods")
_ROOM: Final = "quotaRoom"
_EXCEEDED: Final = "exceeded quota"
_DISAGREE: Final = "podlaw and the cluster disagree, and the cluster wins"


@dataclass(slots=True)
class Diagnosis:
    """An answer, what the cluster reports, and notes on both. ``defaults`` are those of :meth:`Causes.defaults`.

    ``pods`` are those that have not ended. If it ``is_managed``, a tool would undo a patch.
    """

    answer: Answer
    symptoms: list[Symptom] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    defaults: set[tuple[str, str, str]] = field(default_factory=set)
    pods: list[Any] = field(default_factory=list, repr=False)
    is_managed: bool = False

    @property
    def is_failing(self) -> bool:
        """Whether the cluster reports a failure."""
        return any(symptom.is_failure for symptom in self.symptoms)


class Examination:
    """The objects of one unit, with what the cluster has for them."""

    def __init__(self, unit: Documents, inventory: Inventory) -> None:
        """Observe the stored objects, and tell the subjects of the unit whether they need room in the quotas."""
        self._unit, state = unit, unit.state
        self._observations: dict[tuple[str, str, str], Observation] = {}
        self._changed: set[tuple[str, str, str]] = set()
        self._gaps: dict[tuple[str, str, str], str] = {}
        self._reported: set[tuple[str, str, str]] = set()
        self._with_new_limits = namespaces_with_new_limits(unit, inventory)
        for given in state.objects:
            key, previous = given.object_key, state.previous.get(given.object_key)
            if given.source is None:
                self._observations[key] = Observation({"kind": given.kind, **given.value}, inventory)
            elif previous is not None and previous.subjects:
                self._observations[key] = Observation(previous.value, inventory)
                if given.value.get("spec") != previous.value.get("spec"):
                    self._changed.add(key)
                    self._gaps[key] = immutable_change(given, previous.value)
            if key in self._observations:
                self._add_old_revision(given, self._observations[key])
        unit.subjects = list(map(self._observed, unit.subjects))
        for namespace in {subject.namespace for subject in unit.subjects}:
            if any(at(quota.value, _POD_COUNT) for quota in state.limits_in(namespace, QUOTA)):
                state.finished_pods[namespace] = sum(map(has_ended, inventory.listing(PODS, namespace).items))

    def _add_old_revision(self, given: Subject, observation: Observation) -> None:
        """Until a Deployment has a new Pod, the quotas hold the amounts of its old template."""
        running = [item for item in observation.descendants.values() if at(item, ("status", "replicas"))]
        if running and update_progress(observation.value) and not at(observation.value, ("status", "updatedReplicas")):
            old = changed(observation.value, ("spec", "template"), running[0]["spec"]["template"])
            self._unit.state.previous[given.object_key] = Previous(old, list(subjects_of(replace(given, value=old))))

    def _observed(self, subject: Subject) -> Subject:
        observation, owner = self._observations.get(subject.object_key), subject.owner
        if observation is None or owner is None:
            return subject
        is_changed = subject.object_key in self._changed
        if subject.kind == CLAIM:
            stem = subject.name.rpartition("-")[0]
            return replace(subject, may_exist=subject.may_exist and f'"{stem}-' not in observation.rejection)
        has_pods = bool(observation.pods or at(observation.value, ("status", "replicas")))
        is_idle = not owner.wanted and owner.replicas is None  # such as a suspended Job
        may_exist = subject.may_exist or is_idle or (has_pods and (is_changed or not owner.missing))
        failure = "" if self._may_be_fixed(subject) else observation.rejection
        return replace(subject, may_exist=may_exist, owner=replace(owner, failure=failure))

    def _may_be_fixed(self, subject: Subject) -> bool:
        """Whether the files change an object or its limits, so that today's failures say nothing about them."""
        return subject.object_key in self._changed or subject.namespace in self._with_new_limits

    def diagnosis(self, answer: Answer, causes: Causes, ask: Ask) -> Diagnosis:
        """Return the diagnosis for an answer; of several about one workload, the first gets the symptoms."""
        answer, notes = as_update(answer, self._unit, ask)
        gap = answer.gap or self._gaps.get(answer.subject.object_key, "")
        answer = self.with_quota_room(replace(answer, verdict=deepcopy(answer.verdict), gap=gap))
        diagnosis, subject = Diagnosis(answer, notes=notes), answer.subject
        observation = self._observations.get(subject.object_key)
        if observation is not None and subject.object_key not in self._reported:
            self._reported.add(subject.object_key)
            self._add_symptoms(diagnosis, observation, causes)
        if answer.verdict is not None:
            diagnosis.notes += self._reconcile(diagnosis, observation)
        return diagnosis

    def _add_symptoms(self, diagnosis: Diagnosis, observation: Observation, causes: Causes) -> None:
        answer, subject = diagnosis.answer, diagnosis.answer.subject
        diagnosis.pods = observation.pods
        diagnosis.symptoms = [causes.explained(symptom) for symptom in observation.symptoms]
        if subject.kind == CLAIM and subject.source is not None and not diagnosis.is_failing:
            diagnosis.symptoms = []  # a claim may wait for its first Pod
        if observation.gaps and not answer.gap:
            diagnosis.answer = replace(answer, gap=f"what the cluster reports about it: {observation.gaps[0]}")
        if diagnosis.is_failing and (progress := update_progress(observation.value)):
            diagnosis.notes.append(f"Its update is not finished. Pods: {progress}.")
            diagnosis.notes += _update_advice(observation)
        if diagnosis.is_failing and self._may_be_fixed(subject):
            diagnosis.symptoms = [replace(symptom, is_failure=False) for symptom in diagnosis.symptoms]
            diagnosis.notes.append("This is the state before the files are applied.")
        is_changed = (at(observation.value, ("metadata", "generation")) or 1) > 1  # the annotation outlives a resize
        if subject.kind == POD and subject.owner is None and not is_changed:
            with suppress(RefusedQuestion):  # an old copy of the rules
                diagnosis.defaults = causes.defaults(observation.value)

    def with_quota_room(self, answer: Answer) -> Answer:
        """Let a full quota reject a running workload if, and only if, it needs one more Pod."""
        subject, verdict = answer.subject, answer.verdict
        if verdict is None or subject.owner is None or not subject.may_exist:
            return answer
        is_full = _ROOM in verdict.conclusions.more and "0" in verdict.conclusions.more[_ROOM].entries.values()
        is_changed, is_rolling = subject.object_key in self._changed, self._has_new_template(subject)
        is_held_up = _EXCEEDED in subject.owner.failure
        needed: set[str] = set()
        if is_rolling or is_held_up:
            needed = {FindingTopic.REPLICAS, FindingTopic.STUCK_UPDATE}
        elif is_changed:
            needed = {FindingTopic.REPLICAS}
        for finding in answer.warnings:
            if is_full and topic_of(finding) in needed:
                finding.severity, finding.reported, finding.message = pb.SEVERITY_REFUSED, True, ""
                verdict.allowed = False
        if subject.dry_run is None or _EXCEEDED not in subject.dry_run.message or is_held_up or answer.refused:
            return answer
        note = f"a quota does not allow one more in addition to those that exist: {subject.dry_run.message}"
        gap = "in the dry run, a quota has less left than podlaw expects" if is_changed and not is_full else ""
        return replace(answer, subject=replace(subject, dry_run=DryRun(note=note)), gap=answer.gap or gap)

    def _has_new_template(self, subject: Subject) -> bool:
        previous = self._unit.state.previous.get(subject.object_key)
        return previous is not None and all(subject.value != old.value for old in previous.subjects)

    def _reconcile(self, diagnosis: Diagnosis, observation: Observation | None) -> Iterator[str]:
        """Yield where the rules and the cluster disagree, and withdraw the rejections that the cluster disproves."""
        answer, subject = diagnosis.answer, diagnosis.answer.subject
        is_accepted = subject.dry_run is not None and not subject.dry_run.message
        rejections = [finding for finding in answer.refusals if _is_of_admission(finding)]
        if subject.namespace in self._with_new_limits:
            if subject.dry_run is not None and is_accepted == answer.refused:
                yield "The dry run used the limits that the cluster has now, not those in the files."
        elif subject.cluster_message:
            is_foreseen = any(topic_of(finding) in _SHORTAGES for finding in answer.warnings)
            is_of_claim = subject.kind == POD and CLAIM.lower() in subject.cluster_message
            if not answer.refused and not is_of_claim and not (is_foreseen and _EXCEEDED in subject.cluster_message):
                hint = "" if subject.dry_run else " --dry-run shows whether the cluster still rejects it."
                yield f"{_DISAGREE}: the rules admit it, but see neither webhooks nor checks beyond resources.{hint}"
        elif rejections and is_accepted:
            _withdraw(rejections, answer)
            yield f"{_DISAGREE}: the rules reject it, but the dry run passed. A webhook may add what is missing."
        elif rejections and observation and observation.pods and subject.object_key not in self._changed:
            yield from _despite_pods(rejections, answer, observation)
        elif is_accepted and any(symptom.topic is Topic.CREATION for symptom in diagnosis.symptoms):
            yield "The dry run of its Pod passed: another object is rejected, or the controller has not tried again."


def _update_advice(observation: Observation) -> list[str]:
    waiting = [pod for pod in observation.pods if not condition(pod, "Ready")]
    failures = (symptom for symptom in observation.symptoms if symptom.is_failure and symptom.value in waiting)
    return sorted({update_advice(observation.value, symptom.value, symptom.topic.value) for symptom in failures} - {""})


def _despite_pods(rejections: list[pb.Finding], answer: Answer, observation: Observation) -> Iterator[str]:
    """Explain a rejection of something that runs. Only Pods that are newer than all limits disprove it."""
    subject, value = answer.subject, observation.value
    if subject.kind != POD or not subject.may_exist or subject.cluster_message:
        return
    is_observed = at(value, ("status", "observedGeneration")) == at(value, ("metadata", "generation"))
    is_current = is_observed and value["kind"] in ("Deployment", "StatefulSet", "DaemonSet")
    limits = [_last_change(limit) for limit in (*answer.limit_ranges, *answer.quotas)]
    is_newer = limits and all(limits) and max(map(created_at, observation.pods)) > max(limits)
    is_of_limits = all(finding.stage in _OF_LIMITS for finding in rejections)
    if is_current and is_newer and is_of_limits and not update_progress(value):
        _withdraw(rejections, answer)
        yield f"{_DISAGREE}: its Pods were created under these limits. A webhook may add what is missing."
    elif subject.owner is None:
        yield "The Pod exists. The rejection applies if it is created again."
    else:
        yield "Its Pods exist, so the rejection applies to the next one. --dry-run lets the cluster decide."


def _last_change(limit: Subject) -> str:
    managers = items_at(limit.value, "metadata", "managedFields")
    return max((text_at(item, "time") for item in managers if not text_at(item, "subresource")), default="")


def _withdraw(rejections: list[pb.Finding], answer: Answer) -> None:
    for finding in rejections:
        finding.severity, finding.reported = pb.SEVERITY_WARNING, False
        del finding.changes[:]
    for finding in answer.refusals:
        finding.reported = True
    if answer.verdict is not None and not answer.refusals:
        answer.verdict.allowed, answer.verdict.stage, answer.verdict.code = True, "", 0


def _is_of_admission(finding: pb.Finding) -> bool:
    """Whether the cluster checks this for a single object; it does not know house rules."""
    return finding.stage not in (APPLY, CONTROLLERS) and bool(finding.rule.ruleset) and not finding.rule.house

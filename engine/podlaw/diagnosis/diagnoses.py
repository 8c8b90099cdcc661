"""Puts what the cluster reports about an object beside the answer of the rules.

For example, the rules reject the Pod of a Deployment, and its ReplicaSet has a ``FailedCreate`` event. The diagnosis
has the rejection as its answer, and the event as a symptom.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, Final, NamedTuple

from podlaw.diagnosis.causes import Causes, DefaultedAmount
from podlaw.diagnosis.disagreements import reconcile
from podlaw.diagnosis.full_quotas import apply_quota_room
from podlaw.diagnosis.inventory import Inventory, created_at, name_of
from podlaw.diagnosis.live_unit import LiveUnit
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.owners import ownership
from podlaw.diagnosis.questions import patch_target, retries_by_restart, update_advice
from podlaw.diagnosis.raised_requests import warn_about_room
from podlaw.diagnosis.symptoms import Symptom, Topic
from podlaw.diagnosis.updates import as_update
from podlaw.manifests.json_path import at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.pod_groups import condition
from podlaw.manifests.objects.rollouts import update_progress
from podlaw.manifests.units.subjects import CLAIM, EXCEEDED_QUOTA, POD, Subject
from podlaw.workloads.answer import Answer, RefusedQuestion, changes_of, with_changes

_BACK_OFF: Final = "The controller waits longer after each rejection, and does not notice when a quota has room again."


class Retry(NamedTuple):
    """The workload to restart, or else to annotate, so that its controller tries again."""

    kind: str
    name: str
    is_restart: bool


@dataclass(slots=True)
class Diagnosis:
    """The answer of the rules about an object, what the cluster reports about it, and notes on both."""

    answer: Answer
    symptoms: list[Symptom] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    defaults: set[DefaultedAmount] = field(default_factory=set)
    """What a LimitRange set in its ``stored_pod``."""
    pods: list[Any] = field(default_factory=list, repr=False)
    """Its Pods that have not ended."""
    is_managed: bool = False
    """Whether a tool such as Helm would undo a patch."""
    retry: Retry | None = None
    """How to end the back-off of its controller, once the quotas have room."""
    stored_pod: Any = field(default_factory=dict, repr=False)
    """The Pod in the cluster whose amounts are shown; {} if there is none."""

    @property
    def is_failing(self) -> bool:
        """Whether the cluster reports a failure."""
        return any(symptom.is_failure for symptom in self.symptoms)


def diagnose(answers: Iterable[Answer], live_units: Mapping[str, LiveUnit], causes: Causes) -> list[Diagnosis]:
    """Return a diagnosis for each answer. If a workload has several answers, only the first gets the symptoms."""
    diagnoses = []
    seen = set()
    for answer in answers:
        key = answer.unit, answer.subject.object_key
        diagnoses.append(_diagnose_one(answer, live_units[answer.unit], causes, with_symptoms=key not in seen))
        seen.add(key)
    return diagnoses


def with_manager_notes(diagnosis: Diagnosis, stored: Any, inventory: Inventory) -> Diagnosis:
    """Add a note if an operator, or a tool such as Helm, would undo a change of the object."""
    answer = diagnosis.answer
    needs_change = diagnosis.is_failing or answer.refused
    owner_note = ownership(stored, inventory) if needs_change else ""

    has_patch = answer.subject.source is None and any(finding.changes for finding in answer.findings)
    manager_note = patch_target(stored).manager if has_patch else ""

    notes = [note for note in (owner_note, manager_note) if note]
    return replace(diagnosis, notes=diagnosis.notes + notes, is_managed=bool(manager_note))


def _diagnose_one(answer: Answer, live_unit: LiveUnit, causes: Causes, *, with_symptoms: bool) -> Diagnosis:
    live = live_unit.find(answer.subject)
    observation = live.observation

    # The rules took the object for a new one. Correct their answer if it exists.
    answer, notes = as_update(answer, live_unit.unit, causes.ask)
    answer = replace(answer, why_not_checked=answer.why_not_checked or live.immutable_change)
    answer = apply_quota_room(answer, live_unit)
    diagnosis = Diagnosis(answer, notes=notes)

    if observation is not None and with_symptoms:
        _add_observation(diagnosis, observation, causes)
        if diagnosis.is_failing:
            _add_failure_notes(diagnosis, observation, may_be_fixed=live.may_be_fixed)

    if answer.verdict is not None:
        is_in_back_off = diagnosis.retry is not None
        diagnosis.answer, note = reconcile(diagnosis.answer, live, diagnosis.symptoms, is_in_back_off=is_in_back_off)
        if note:
            diagnosis.notes.append(note)
    if observation is not None:
        diagnosis.notes += _warn_about_patch(diagnosis.answer, observation, causes)
    return diagnosis


def _add_observation(diagnosis: Diagnosis, observation: Observation, causes: Causes) -> None:
    """Add the symptoms with their causes, the Pods, and their defaults."""
    answer = diagnosis.answer
    if observation.read_errors and not answer.why_not_checked:
        reason = f"what the cluster reports about it: {observation.read_errors[0]}"
        diagnosis.answer = replace(answer, why_not_checked=reason)

    diagnosis.symptoms = [causes.explain(symptom) for symptom in observation.symptoms]
    is_claim_in_file = answer.subject.kind == CLAIM and answer.subject.source is not None
    if is_claim_in_file and not diagnosis.is_failing:
        diagnosis.symptoms = []  # a claim may wait for its first Pod

    diagnosis.pods = observation.pods
    diagnosis.stored_pod = _choose_stored_pod(answer.subject, observation)
    diagnosis.defaults = _find_defaults(diagnosis.stored_pod, causes)


def _choose_stored_pod(subject: Subject, observation: Observation) -> Any:
    """Return a stored Pod itself. Of a stored workload, return the Pod that has a problem, or else the newest."""
    if subject.source is not None:
        return {}
    if subject.kind == POD and subject.owner is None:
        return observation.value
    troubled = [symptom.value for symptom in observation.symptoms if symptom.value in observation.pods]
    return max(troubled or observation.pods, key=created_at, default={})


def _find_defaults(pod: Any, causes: Causes) -> set[DefaultedAmount]:
    """Return what a LimitRange gave a Pod, unless the Pod has changed: the annotation about that outlives a resize."""
    generation = at(pod, ("metadata", "generation")) or 1
    if generation <= 1 and at(pod, ("metadata", "annotations")):
        with suppress(RefusedQuestion):  # the Pod is malformed
            return causes.defaults(pod)
    return set()


def _add_failure_notes(diagnosis: Diagnosis, observation: Observation, *, may_be_fixed: bool) -> None:
    """Mention an unfinished update and a back-off. A failure that the files may fix no longer counts as one."""
    if progress := update_progress(observation.value):
        diagnosis.notes.append(f"Its update is not finished. Pods: {progress}.")
        diagnosis.notes += _advise_on_update(observation)

    diagnosis.retry = _find_retry(observation)
    if diagnosis.retry is not None:
        diagnosis.notes.append(_BACK_OFF)

    if may_be_fixed:
        diagnosis.symptoms = [replace(symptom, is_failure=False) for symptom in diagnosis.symptoms]
        diagnosis.notes.append("This is the state before the files are applied.")


def _find_retry(observation: Observation) -> Retry | None:
    """Return how to end the back-off of an object or its descendant; None if no built-in controller reports one."""
    for symptom in observation.symptoms:
        workload = symptom.value
        lacks_quota = symptom.topic is Topic.CREATION and EXCEEDED_QUOTA in symptom.message
        if lacks_quota and shipped_kinds().is_built_in_workload(workload) and not condition(workload, "Failed"):
            return Retry(workload["kind"], name_of(workload), retries_by_restart(workload))
    return None


def _advise_on_update(observation: Observation) -> list[str]:
    unready_pods = [pod for pod in observation.pods if not condition(pod, "Ready")]
    failures = (symptom for symptom in observation.symptoms if symptom.is_failure and symptom.value in unready_pods)
    advice = {update_advice(observation.value, symptom.value, symptom.topic.value) for symptom in failures}
    return sorted(advice - {""})


def _warn_about_patch(answer: Answer, observation: Observation, causes: Causes) -> Iterator[str]:
    """Yield a warning if the patch that fixes a rejection raises a request for which the nodes may have no room."""
    subject = answer.subject
    if not changes_of(answer) or subject.kind != POD or subject.source is not None:
        return
    patched = with_changes(subject, answer.findings).value
    with suppress(RefusedQuestion):  # a Pod or Node is malformed
        if warning := warn_about_room(subject, patched, observation.pods, causes.room):
            yield warning

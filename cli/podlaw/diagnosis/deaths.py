"""Asks the rules why a Pod was evicted or a container killed, and checks the change that they propose."""

import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from typing import Any, Final, NamedTuple

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.answers.pipeline import answers
from podlaw.cluster.resources import PODS
from podlaw.diagnosis.advice import Advice, Probe, Proposal
from podlaw.diagnosis.causes import Causes
from podlaw.diagnosis.diagnoses import Diagnosis, Examination
from podlaw.diagnosis.inventory import BUILT_IN, Inventory, controller_of, uid_of
from podlaw.diagnosis.owners import owners_of, ownership
from podlaw.diagnosis.questions import death_of
from podlaw.diagnosis.symptoms import Symptom, Topic, is_active
from podlaw.diagnosis.updates import add_previous
from podlaw.engine import RequestError
from podlaw.manifests.documents import Documents, Reader
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.kinds import Kinds
from podlaw.manifests.subjects import POD, Source, Subject, containers
from podlaw.manifests.workloads import subjects_of
from podlaw.v1 import policy_pb2 as pb

_NODE_EVENTS: Final = "default"
"""The namespace of the events about objects that have none."""
_NO_ROOM: Final = ("rolling-updates/stuck", "quota-room/")


class _Origin(NamedTuple):
    """Where new Pods come from: a template in a workload, or a Pod without one."""

    template: Subject
    workload: Any


class Deaths:
    """Adds causes and advice to the evictions and kills among the symptoms."""

    def __init__(self, inventory: Inventory, causes: Causes, ask: Ask, kubernetes: str, kinds: Kinds) -> None:
        self._inventory, self._causes, self._kinds = inventory, causes, kinds
        self._ask, self._kubernetes = ask, kubernetes

    def explained(self, diagnosis: Diagnosis, unit: Documents) -> Diagnosis:
        """Return a diagnosis with advice, and with the custom resource that a change belongs into."""
        answer, subject = diagnosis.answer, diagnosis.answer.subject
        if not diagnosis.symptoms and not answer.refused:
            return diagnosis
        given = next((item for item in unit.state.objects if item.object_key == subject.object_key), subject)
        stored = {"kind": given.kind, **given.value}
        symptoms = [
            self._explained(symptom, answer, stored, unit) if symptom.may_be_death else symptom
            for symptom in diagnosis.symptoms
        ]
        owner = ownership(stored, self._inventory) if diagnosis.is_failing or answer.refused else ""
        return replace(diagnosis, symptoms=symptoms, notes=[*diagnosis.notes, *filter(None, [owner])])

    def _explained(self, symptom: Symptom, answer: Answer, stored: Any, unit: Documents) -> Symptom:
        origin = self._origin(symptom.value, answer.subject, stored)
        pod = symptom.value if "spec" in symptom.value else origin.template.value
        try:
            found = death_of(self._evidence(symptom, pod, origin.template.value, answer))
        except RequestError as error:  # a file can have any text as an amount
            return replace(symptom, causes=(f"The amounts behind this were not checked: {error}",))
        if "causeOfDeath" not in found:
            return symptom
        if "outdated" in found:
            advice = Advice(found["causeOfDeath"], notes=(found["outdated"],))
        else:
            advice = self._advice(found, symptom, origin, unit)
        return replace(symptom, causes=tuple(found["explanation"]), advice=advice)

    def _origin(self, pod: Any, subject: Subject, stored: Any) -> _Origin:
        """Return the highest owner with a template for a Pod; a file takes the place of the cluster."""
        if subject.source is not None:
            return _Origin(subject, None)
        names = _names(pod)
        for owner in reversed(list(self._workloads(stored))):
            created = subjects_of(Subject(owner["kind"], owner, "", subject.namespace), self._kinds)
            templates = [item for item in created if item.kind == POD and not item.error and not item.unchecked]
            if len(templates) > 1:
                templates = [item for item in templates if _names(item.value) <= names]
            if len(templates) == 1:
                return _Origin(templates[0], owner)
        return _Origin(subject, stored if subject.owner is None else None)

    def _workloads(self, stored: Any) -> Iterator[Any]:
        """Yield an object and its controllers as long as they are workloads: other owners have other templates."""
        if stored["kind"] != POD:
            yield stored
        for child, owner in pairwise([stored, *owners_of(stored, self._inventory)]):
            kind = self._kinds.find(owner["kind"], owner)
            if kind is None or not kind.is_workload or "spec" not in owner or controller_of(child) != uid_of(owner):
                return
            yield owner

    def _evidence(self, symptom: Symptom, pod: Any, template: Any, answer: Answer) -> dict[str, Any]:
        evidence = {
            "reason": symptom.reason,
            "message": symptom.message,
            "container": symptom.container,
            "node": symptom.node,
            "pod": pod,
            "template": template,
            "limitRanges": [limit_range.value for limit_range in answer.limit_ranges],
            "quotas": [quota.value for quota in answer.quotas],
        }
        with suppress(RefusedQuestion):  # an old copy of the rules
            evidence["defaults"] = sorted(map("/".join, self._causes.defaults(pod)))
            evidence["storage"] = self._causes.conclusion("localStorageBudget", pod)
        if symptom.topic is not Topic.EVICTION:
            events = self._inventory.warning_events(_NODE_EVENTS)
            about = events.where(("involvedObject", "name"), symptom.node)
            own = self._inventory.warning_events(answer.subject.namespace).where(("involvedObject", "uid"), uid_of(pod))
            evidence |= {"nodeEvents": about, "nodeEventsError": events.error, "podEvents": own}
        elif symptom.reason == "Preempting":
            evidence["neighbors"] = self._inventory.listing(PODS).where(("spec", "nodeName"), symptom.node)
        return evidence

    def _advice(self, found: Mapping[str, Any], symptom: Symptom, origin: _Origin, unit: Documents) -> Advice:
        proposals = tuple(
            Proposal(item["holder"], item["field"], item["at"].removeprefix("template."), *_amounts(item))
            for item in found.get("proposals", ())
        )
        owner = origin.template.owner
        has_pods = owner is not None and owner.kind.lower() in BUILT_IN and owner.kind != "CronJob"
        is_alive = "spec" in symptom.value and is_active(symptom.value)
        probed = str(owner) if has_pods and not is_alive else symptom.title
        advice = Advice(
            found["causeOfDeath"],
            tuple(found["nextSteps"]),
            proposals,
            probes=tuple(Probe(item["container"], tuple(item["command"])) for item in found.get("probes", ())),
            probed=probed.lower().replace(" ", "/"),
            node=symptom.node if found.get("needsNodeReport") else "",
        )
        if "obstacle" in found and owner is not None:
            return replace(advice, notes=(found["obstacle"],))
        if not proposals or not all(proposal.after for proposal in proposals) or origin.workload is None:
            return advice
        return self._checked(advice, symptom.value, origin, unit)

    def _checked(self, advice: Advice, pod: Any, origin: _Origin, unit: Documents) -> Advice:
        """Return advice with its patch if the namespace admits the change and a node has room, else with why not."""
        answer = self._trial(advice.proposals, origin, unit)
        if answer is None or answer.verdict is None or answer.gap:
            reason = answer.reason if answer is not None else "the workload has no Pod to evaluate"
            return replace(advice, notes=(f"This change was not checked: {reason}",))
        against = answer.refusals or [item for item in answer.warnings if item.name.startswith(_NO_ROOM)]
        if against:
            return replace(advice, notes=(f"The namespace does not allow that yet: {against[0].summary}.",))
        if shortages := list(self._causes.room.shortages_after(_successor(pod, answer), pod)):
            return replace(advice, notes=("No node has room for that yet.", *shortages))
        return replace(advice, template=origin.template, notes=tuple(_side_effects(pod, answer)))

    def _trial(self, proposals: tuple[Proposal, ...], origin: _Origin, unit: Documents) -> Answer | None:
        """Evaluate the changed workload as an update, among the limits of its namespace."""
        value, template = origin.workload, origin.template
        for proposal in proposals:
            path = (*(template.path if template.owner else ()), *steps_of(proposal.path))
            value = changed(value, path, proposal.after)
        if template.owner is None:
            value = {"apiVersion": "v1", "kind": POD, "metadata": {"name": template.name}, "spec": value["spec"]}
        reader = Reader(template.namespace, kinds=self._kinds)
        reader.source(Source("the change", json.dumps(value).encode()))
        trial = reader.documents
        trial.limit_ranges, trial.quotas, trial.surroundings = unit.limit_ranges, unit.quotas, unit.surroundings
        trial.state.gaps = unit.state.gaps
        if template.owner is not None:
            add_previous(trial, self._inventory, self._kinds)
        examination = Examination(trial, self._inventory)
        found = answers(trial, pb.EvaluateRequest(kubernetes=self._kubernetes), self._ask)
        own = (item for item in found if item.subject.kind == POD and item.title == template.title)
        return next(map(examination.with_quota_room, own), None)


def _names(pod: Any) -> set[str]:
    return {container["name"] for container in containers(pod).values()}


def _amounts(proposal: Mapping[str, Any]) -> tuple[str, str]:
    return str(proposal.get("old", "")), str(proposal.get("new", ""))


def _successor(pod: Any, answer: Answer) -> Any:
    """Return the Pod that replaces one. That of a DaemonSet keeps the affinity for its node."""
    new = changed(answer.subject.value, ("spec", "nodeName"), None)
    affinity = at(pod, ("spec", "affinity"))
    return changed(new, ("spec", "affinity"), affinity) if affinity else new


def _side_effects(pod: Any, answer: Answer) -> Iterator[str]:
    before = text_at(pod, "status", "qosClass")
    after = answer.verdict.conclusions.qos_class if answer.verdict is not None else ""
    if before and after and before != after:
        yield f"The Pod then is {after} instead of {before}."
    if answer.subject.owner is None and not controller_of(pod):
        yield "Change the manifest of the Pod, and create it again."

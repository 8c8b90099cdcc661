"""Asks the rules why a Pod was evicted or a container killed, and what to do."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from typing import Any, Final, NamedTuple

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.diagnosis import clock
from podlaw.diagnosis.advice import Advice, Probe, Proposal
from podlaw.diagnosis.causes import Causes
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.inventory import Inventory, controller_of, created_at, name_of, uid_of
from podlaw.diagnosis.node_evidence import NodeEvidence
from podlaw.diagnosis.overlaps import merged
from podlaw.diagnosis.owners import owners_of, ownership
from podlaw.diagnosis.questions import death_of, meaning_of, patch_target
from podlaw.diagnosis.room import is_of_daemon_set
from podlaw.diagnosis.symptoms import Symptom, condition, container_statuses, is_active
from podlaw.diagnosis.trials import Origin, Trials
from podlaw.engine import RequestError
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.kinds import Kinds
from podlaw.manifests.subjects import POD, Subject, containers
from podlaw.manifests.workloads import subjects_of

_REVISION: Final = ("metadata", "labels", "controller-revision-hash")
_TEMPLATE: Final = ("spec", "template", "spec")
_STEP_DIVISORS: Final = (1, 2, 4)


class _Case(NamedTuple):
    """A death with what the rules conclude about it."""

    death: Symptom
    origin: Origin
    found: Mapping[str, Any]
    is_over: bool
    evidence: Mapping[str, Any]

    @property
    def settlement(self) -> str:
        """Why it needs no advice, "" if it does."""
        return str(self.found.get("outdated") or self.found.get("history") or "")


class Deaths:
    """Adds causes and advice to the evictions and kills among the symptoms."""

    def __init__(self, inventory: Inventory, causes: Causes, ask: Ask, kubernetes: str, kinds: Kinds) -> None:
        self._inventory, self._causes, self._kinds = inventory, causes, kinds
        self._nodes = NodeEvidence(inventory, ask, kubernetes)
        self._trials = Trials(inventory, causes.room, ask, kubernetes, kinds)

    def explained(self, diagnosis: Diagnosis, unit: Documents) -> Diagnosis:
        """Return a diagnosis with advice, and with where a change belongs if not into the object itself."""
        answer, subject = diagnosis.answer, diagnosis.answer.subject
        if not diagnosis.symptoms and not answer.refused:
            return diagnosis
        given = next((item for item in unit.state.objects if item.object_key == subject.object_key), subject)
        stored = {"kind": given.kind, **given.value}
        symptoms = [
            self._explained(symptom, diagnosis, stored, unit) if symptom.is_death else symptom
            for symptom in diagnosis.symptoms
        ]
        diagnosis = replace(diagnosis, symptoms=merged(symptoms))
        owner = ownership(stored, self._inventory) if diagnosis.is_failing or answer.refused else ""
        has_fix = subject.source is None and any(finding.changes for finding in answer.findings)
        manager = patch_target(stored).get("manager", "") if has_fix else ""
        return replace(diagnosis, notes=[*diagnosis.notes, *filter(None, [owner, manager])], is_managed=bool(manager))

    def _explained(self, group: Symptom, diagnosis: Diagnosis, stored: Any, unit: Documents) -> Symptom:
        """Explain the worst of some deaths that are alike, among those that still matter."""
        revisions: dict[tuple[str, str], list[Symptom]] = {}
        for death in group.alike or (group,):
            revisions.setdefault((controller_of(death.value), text_at(death.value, *_REVISION)), []).append(death)
        try:
            cases = [self._case(deaths, diagnosis, stored) for deaths in revisions.values()]
        except RequestError as error:  # a file can have any text as an amount
            return replace(group, causes=(f"The amounts behind this were not checked: {error}",))
        case = max(cases, key=lambda case: (not case.settlement, _weight(case.death)))
        found, is_aftermath = case.found, all(other.found.get("isAftermath") for other in cases)
        death = replace(case.death, count=group.count, alike=group.alike, is_aftermath=is_aftermath)
        if "causeOfDeath" not in found:
            return death
        if case.settlement:
            effect = patch_target(case.origin.workload, death.value).get("patchEffect", "")
            is_stuck = "outdated" in found and death.is_stored and is_active(death.value)
            advice = Advice(found["causeOfDeath"], notes=(case.settlement, *filter(None, [effect if is_stuck else ""])))
            return replace(death, advice=advice, is_failure=group.is_failure and not case.is_over)
        remarks = list(found.get("remarks", ()))
        if death.owner is not None:
            remarks.append("The Pod is gone: only its name connects its event with this workload.")
        advice = self._advice(case, diagnosis.pods, unit)
        causes = [*found["explanation"], *remarks, *filter(None, [found.get("usageNow")])]
        return replace(death, causes=tuple(causes), advice=advice, is_failure=group.is_failure)

    def _case(self, deaths: Sequence[Symptom], diagnosis: Diagnosis, stored: Any) -> _Case:
        """Ask about the worst of the deaths of one template; they are over only if all of them are."""
        death, answer = max(deaths, key=_weight), diagnosis.answer
        origin = self._origin(death.value, answer.subject, stored)
        is_over = all(_is_over(other, diagnosis.pods) for other in deaths)
        evidence = self._evidence(death, origin, answer) | {
            "earlier": self._nodes.of_workload(origin.workload) if origin.template.owner else [],
            "isOver": is_over,
            "hasEvent": any(other.event is not None for other in deaths),
            "lastTime": max(other.moment for other in deaths),
        }
        found = death_of(evidence)
        if "nodeSignal" in found and "history" not in found:
            evidence["measured"] = self._nodes.usage(found["nodeSignal"], death)
            found = death_of(evidence)
        return _Case(death, origin, found, is_over, evidence)

    def _origin(self, pod: Any, subject: Subject, stored: Any) -> Origin:
        """Return the highest owner with a template for a Pod; a file takes the place of the cluster."""
        if subject.source is not None or not at(stored, ("spec",)):
            return Origin(subject, None)
        names = _names(pod)
        for owner in reversed(list(self._workloads(stored))):
            created = subjects_of(Subject(owner["kind"], owner, "", subject.namespace), self._kinds)
            templates = [item for item in created if item.kind == POD and not item.error and not item.unchecked]
            if len(templates) > 1:
                templates = [item for item in templates if _names(item.value) <= names]
            if len(templates) == 1:
                return Origin(templates[0], owner)
        return Origin(subject, stored if subject.owner is None else None)

    def _workloads(self, stored: Any) -> Iterator[Any]:
        """Yield an object and its controllers as long as they are workloads: other owners have other templates."""
        if stored["kind"] != POD:
            yield stored
        for child, owner in pairwise([stored, *owners_of(stored, self._inventory)]):
            kind = self._kinds.find(owner["kind"], owner)
            if kind is None or not kind.is_workload or "spec" not in owner or controller_of(child) != uid_of(owner):
                return
            yield owner

    def _evidence(self, death: Symptom, origin: Origin, answer: Answer) -> dict[str, Any]:
        template, pod = origin.template.value, death.value
        if not death.is_stored:
            pod = pod | {"spec": at(death.owner, _TEMPLATE)}
        evidence = {
            "reason": death.reason,
            "message": death.message,
            "container": death.container,
            "time": death.moment,
            "now": clock.now().isoformat(),
            "probe": " ".join(text_at(death.event, "message").split()) if death.container else "",
            "node": death.node,
            "pod": pod,
            "isOfDaemonSet": is_of_daemon_set(pod),
            "isGone": not death.is_stored,
            "template": template,
            "isCurrent": self._is_current(death, origin),
            "limitRanges": [limit_range.value for limit_range in answer.limit_ranges],
        }
        with suppress(RefusedQuestion):  # an old copy of the rules
            evidence["defaults"] = sorted(map("/".join, self._causes.defaults(pod)))
            evidence["storage"] = self._causes.conclusion("localStorageBudget", pod)
            evidence["templateStorage"] = self._causes.conclusion("localStorageBudget", template)
        return evidence | self._nodes.about(death)

    def _is_current(self, death: Symptom, origin: Origin) -> bool:
        """Whether a Pod is known to come from the present template, whatever a webhook has made of it."""
        if origin.template.owner is None:
            return True
        if origin.workload is None:
            return False
        if revision := text_at(origin.workload, "status", "updateRevision"):
            return text_at(death.value, *_REVISION) == revision
        parent = death.owner or next(owners_of(death.value, self._inventory), None)
        is_snapshot = text_at(parent, "kind") in ("ReplicaSet", "Job") and bool(controller_of(parent))
        return is_snapshot and at(parent, _TEMPLATE) == at(origin.template.value, ("spec",))

    def _advice(self, case: _Case, pods: Sequence[Any], unit: Documents) -> Advice:
        death, origin, found = case.death, case.origin, case.found
        pods = [death.value, *pods]
        advice = _advice_from(found, pods)
        if advice.proposals and "obstacle" in found and origin.template.owner is not None:
            return replace(advice, notes=(found["obstacle"],))
        if not advice.proposals or origin.workload is None:
            return advice
        advice = self._possible(case, pods, unit)
        target = patch_target(origin.workload, death.value)
        if "manager" in target:
            return replace(advice, template=None, notes=(*advice.notes, target["manager"]))
        if advice.template is not None and "patchEffect" in target:
            return replace(advice, notes=(*advice.notes, target["patchEffect"]))
        return advice

    def _possible(self, case: _Case, pods: Sequence[Any], unit: Documents) -> Advice:
        """Return checked advice. If the namespace or the nodes do not allow a trial limit, try smaller steps."""
        steps = (_advice_from(death_of({**case.evidence, "stepDivisor": one}), pods) for one in _STEP_DIVISORS)
        replaced, unpatched = _replaced(case.death, pods), None
        for advice in dict.fromkeys(steps):
            checked = self._trials.checked(advice, replaced, case.origin, unit)
            if checked is not None and checked.template is not None:
                return checked
            unpatched = unpatched or checked
        if unpatched is not None:
            return unpatched
        advice = _advice_from(death_of({**case.evidence, "isTooLarge": True}), pods)
        checked = self._trials.checked(advice, replaced, case.origin, unit) if advice.proposals else None
        return checked or advice


def _replaced(death: Symptom, pods: Sequence[Any]) -> Any:
    """Return the Pod whose room a changed one takes. A DaemonSet may have put another on the node already."""
    if not is_of_daemon_set(death.value):
        return death.value
    on_node = (pod for pod in pods if is_active(pod) and text_at(pod, "spec", "nodeName") == death.node)
    return next(on_node, changed(death.value, ("spec", "nodeName"), death.node))


def _advice_from(found: Mapping[str, Any], pods: Sequence[Any]) -> Advice:
    if "otherStep" in found:
        return Advice(found["causeOfDeath"], (found["otherStep"],))
    return Advice(
        found["causeOfDeath"],
        tuple(found.get("fixSteps") or found["checkSteps"]),
        tuple(map(_proposal, found.get("proposals", ()))),
        probes=_runnable(found.get("probes", ()), pods),
        is_fix=bool(found.get("fixSteps")),
        role=found.get("role", ""),
        may_wait=found.get("mayWait", False),
    )


def _weight(death: Symptom) -> tuple[int, str, str]:
    """Return the key by which the worst death is the last: the largest usage, then the newest Pod, then the latest."""
    return int(meaning_of(death.reason, death.message).get("reportedUsage", 0)), created_at(death.value), death.time


def _is_over(death: Symptom, pods: Sequence[Any]) -> bool:
    """Whether the container runs again, or the Pod has ended and its workload has one that is ready."""
    if death.is_stored and is_active(death.value):
        return _runs(death.container, death.value)
    return any(condition(pod, "Ready") for pod in pods)


def _runs(container: str, pod: Any) -> bool:
    statuses = container_statuses(pod) if is_active(pod) else []
    return any(status["name"] == container and at(status, ("state", "running")) is not None for status in statuses)


def _runnable(probes: Sequence[Mapping[str, Any]], pods: Sequence[Any]) -> tuple[Probe, ...]:
    """Return each command once, for the first of some Pods in which its container runs."""
    found: dict[tuple[str, ...], Probe] = {}
    for probe in probes:
        command = tuple(probe["command"])
        if pod := next((pod for pod in pods if _runs(probe["container"], pod)), None):
            found.setdefault(command, Probe(probe["container"], command, name_of(pod)))
    return tuple(found.values())


def _names(pod: Any) -> set[str]:
    return {container["name"] for container in containers(pod).values()}


def _proposal(item: Mapping[str, Any]) -> Proposal:
    path = item["at"].removeprefix("template.")
    return Proposal(item["holder"], item["field"], path, str(item.get("old", "")), str(item["new"]), item["purpose"])

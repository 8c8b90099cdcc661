"""Asks the rules why a Pod was evicted or a container killed, and what to do.

For each group of similar deaths, this gathers the evidence, asks ``rules/diagnosis/deaths`` about the worst one, and
tries the proposed amounts against the namespace and the nodes before it advises them.

Not every death still matters. Take a container that was killed at its limit of 256Mi:

- The death is *over* once the container runs again. It still gets advice, because it can happen again.
- It is *settled*, and gets no advice, if the template has 512Mi by now (``outdated``) or it was long ago (``history``).
- If it is both over and settled, it no longer counts as a failure.

A *group* is a symptom that stands for all those in its ``alike``. A subject without a ``source`` comes from the cluster
and not from a file.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import pairwise
from typing import Any, Final, NamedTuple

import msgspec

from podlaw.diagnosis import clock
from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.causes import Causes
from podlaw.diagnosis.conclusions import DeathConclusions, Probe, Proposal
from podlaw.diagnosis.death_list import DeathList
from podlaw.diagnosis.diagnoses import Diagnosis, with_manager_notes
from podlaw.diagnosis.inventory import controller_of, created_at, name_of, revision_of, uid_of
from podlaw.diagnosis.node_evidence import NodeEvidence
from podlaw.diagnosis.overlaps import merge_related_deaths
from podlaw.diagnosis.owners import owners_of
from podlaw.diagnosis.questions import death_of, patch_target
from podlaw.diagnosis.room import is_of_daemon_set
from podlaw.diagnosis.symptoms import Symptom, container_statuses, has_succeeded, is_scaled_to_zero, rejection_time
from podlaw.diagnosis.trials import PodSource, WorkloadTrials, top_object_of
from podlaw.engine import RequestError
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.objects.pod_groups import condition, is_active
from podlaw.manifests.objects.workloads import subjects_of
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject, container_names
from podlaw.messages.requests.cluster_versions import ClusterVersions
from podlaw.workloads.answer import Answer, RefusedQuestion

_REVISION: Final = ("metadata", "labels", "controller-revision-hash")
_TEMPLATE: Final = ("spec", "template", "spec")
_STEP_DIVISORS: Final = (1, 2, 4)
"""A limit is raised by the whole proposed step if possible, else by a half or a quarter of it."""


class _Investigation(NamedTuple):
    """A death, with the evidence that the rules got and what they concluded."""

    death: Symptom
    origin: PodSource
    evidence: Mapping[str, Any]
    conclusions: DeathConclusions
    is_over: bool


class Deaths:
    """Adds causes and advice to the evictions and kills among the symptoms. Advice that is shown has to be tried."""

    def __init__(self, causes: Causes, versions: ClusterVersions, kinds: Kinds, *, tries_advice: bool = True) -> None:
        self._tries_advice = tries_advice
        self._inventory = causes.inventory
        self._causes = causes
        self._kinds = kinds
        self._nodes = NodeEvidence(causes.inventory, causes.ask, versions)
        self._trials = WorkloadTrials(causes.inventory, causes.room, causes.ask, versions.control_plane.minor, kinds)

    def explain(self, diagnosis: Diagnosis, unit: Documents) -> Diagnosis:
        """Return the diagnosis with advice for each death, and with notes on where to make changes."""
        if not diagnosis.symptoms and not diagnosis.answer.refused:
            return diagnosis

        top_object = top_object_of(diagnosis.answer.subject, unit)
        stored = {"kind": top_object.kind, **top_object.value}
        symptoms: list[Symptom] = []
        for symptom in diagnosis.symptoms:
            if symptom.is_death:
                planned = _planned_for_other_containers(symptom, symptoms)
                symptoms.append(self._explain_group(symptom, diagnosis, stored, unit, planned))
            else:
                symptoms.append(self._settle_old_rejections(symptom, diagnosis))
        diagnosis = replace(diagnosis, symptoms=merge_related_deaths(symptoms))
        return with_manager_notes(diagnosis, stored, self._inventory)

    def _settle_old_rejections(self, group: Symptom, diagnosis: Diagnosis) -> Symptom:
        """Return a symptom as no failure if a kubelet rejected its Pods long ago, and they have been replaced."""
        symptoms = group.alike or (group,)
        if not group.is_failure or not all(rejection_time(symptom.value) for symptom in symptoms):
            return group

        events = DeathList(self._inventory, text_at(group.value, "metadata", "namespace"))
        evidence = {
            "now": clock.now().isoformat(),
            "isOver": _is_over(group, diagnosis),
            "hasEvent": any(events.warnings_about(symptom.value) for symptom in symptoms),
            "lastTime": max(rejection_time(symptom.value) for symptom in symptoms),
        }
        history = death_of(evidence).history
        return replace(group, causes=(history,), is_failure=False) if history else group

    def _explain_group(
        self, group: Symptom, diagnosis: Diagnosis, stored: Any, unit: Documents, planned: Sequence[Any]
    ) -> Symptom:
        """Explain a group of similar deaths by the worst one that still matters."""
        by_revision = grouped(group.alike or (group,), lambda death: revision_of(death.value))
        try:
            cases = [self._investigate(deaths, diagnosis, stored, planned) for deaths in by_revision.values()]
        except RequestError as error:  # a file can have any text as an amount
            return replace(group, causes=(f"The amounts behind this were not checked: {error}",))

        unsettled = [case for case in cases if not case.conclusions.why_settled]
        worst = max(unsettled or cases, key=lambda case: _severity(case.death))
        is_aftermath = all(case.conclusions.is_aftermath for case in cases)
        explained = replace(worst.death, count=group.count, alike=group.alike, is_aftermath=is_aftermath)

        if not worst.conclusions.cause_of_death:
            return replace(explained, is_failure=False) if worst.conclusions.history else explained
        if worst.conclusions.why_settled:
            return replace(
                explained, advice=_advice_when_settled(worst), is_failure=group.is_failure and not worst.is_over
            )
        advice = self._advise(worst, [explained.value, *diagnosis.pods], unit)
        return replace(explained, causes=_causes_of(worst), advice=advice, is_failure=group.is_failure)

    def _investigate(
        self, deaths: Sequence[Symptom], diagnosis: Diagnosis, stored: Any, planned: Sequence[Any]
    ) -> _Investigation:
        """Ask the rules about the worst of the deaths of one revision."""
        worst = max(deaths, key=_severity)
        origin = self._find_origin(worst.value, diagnosis.answer.subject, stored)
        is_over = all(_is_over(death, diagnosis) for death in deaths)

        evidence = self._gather_evidence(worst, origin, diagnosis.answer) | {
            "earlier": self._nodes.pressure_evictions(origin.workload) if origin.template.owner else [],
            "isOver": is_over,
            "hasEvent": any(death.event is not None for death in deaths),
            "lastTime": max(death.moment for death in deaths),
            "planned": planned,
        }
        conclusions = death_of(evidence)

        # Only now is it known which resource ran short. Measure who uses it, and ask again.
        if conclusions.node_signal is not None and not conclusions.history:
            evidence["measured"] = self._nodes.measure_usage(conclusions.node_signal, worst)
            conclusions = death_of(evidence)
        return _Investigation(worst, origin, evidence, conclusions, is_over)

    def _find_origin(self, pod: Any, subject: Subject, stored: Any) -> PodSource:
        """Return the template of a Pod in its highest owner. A template in a file takes precedence."""
        if subject.source is not None or not at(stored, ("spec",)):
            return PodSource(subject, None)

        container_names = _container_names(pod)
        for workload in reversed(list(self._workload_chain(stored))):
            templates = self._pod_templates(workload, subject.namespace)
            if len(templates) > 1:
                # A subset is enough, because webhooks add containers to the Pod.
                templates = [template for template in templates if _container_names(template.value) <= container_names]
            if len(templates) == 1:
                return PodSource(templates[0], workload)
        return PodSource(subject, stored if subject.owner is None else None)

    def _pod_templates(self, workload: Any, namespace: str) -> list[Subject]:
        subjects = subjects_of(Subject(workload["kind"], workload, "", namespace), self._kinds)
        return [subject for subject in subjects if subject.kind == POD and not subject.error and not subject.unchecked]

    def _workload_chain(self, stored: Any) -> Iterator[Any]:
        """Yield an object and its controllers as long as they are workloads: other owners have other templates."""
        if stored["kind"] != POD:
            yield stored
        for child, owner in pairwise([stored, *owners_of(stored, self._inventory)]):
            kind = self._kinds.find(owner["kind"], owner)
            is_readable_workload = kind is not None and kind.is_workload and "spec" in owner
            if not is_readable_workload or controller_of(child) != uid_of(owner):
                return
            yield owner

    def _gather_evidence(self, death: Symptom, origin: PodSource, answer: Answer) -> dict[str, Any]:
        """Return the input ``death``, whose fields ``rules/diagnosis/facts.yaml`` describes."""
        template = origin.template.value
        pod = death.value
        if not death.is_stored:
            pod = pod | {"spec": at(death.owner, _TEMPLATE)}
        probe_message = text_at(death.event, "message") if death.container else ""

        evidence = {
            "reason": death.reason,
            "message": death.message,
            "container": death.container,
            "time": death.moment,
            "now": clock.now().isoformat(),
            "probe": " ".join(probe_message.split()),
            "node": death.node,
            "pod": pod,
            "isOfDaemonSet": is_of_daemon_set(pod),
            "isGone": not death.is_stored,
            "template": template,
            "isCurrent": self._is_current(death, origin),
            "limitRanges": [limit_range.value for limit_range in answer.applied_ranges],
        }
        with suppress(RefusedQuestion):  # a Pod is malformed, or the rules lack a question
            evidence["defaults"] = sorted("/".join(default) for default in self._causes.defaults(pod))
            evidence["storage"] = self._causes.storage_budget(pod)
            evidence["templateStorage"] = self._causes.storage_budget(template)
        return evidence | self._nodes.gather(death)

    def _is_current(self, death: Symptom, origin: PodSource) -> bool:
        """Whether a Pod is known to come from the present template, whatever a webhook has made of it."""
        if origin.template.owner is None:
            return True
        if origin.workload is None:
            return False
        if revision := text_at(origin.workload, "status", "updateRevision"):
            return text_at(death.value, *_REVISION) == revision

        # The ReplicaSet of a Deployment, like the Job of a CronJob, keeps the template that it was created with.
        parent = death.owner or next(owners_of(death.value, self._inventory), None)
        is_snapshot = text_at(parent, "kind") in ("ReplicaSet", "Job") and bool(controller_of(parent))
        return is_snapshot and at(parent, _TEMPLATE) == at(origin.template.value, ("spec",))

    def _advise(self, case: _Investigation, pods: Sequence[Any], unit: Documents) -> Advice:
        """Return the advice of the rules, with a patch if one would work and last."""
        advice = _advice_from(case.conclusions, pods)
        if not advice.proposals or not self._tries_advice:
            return advice
        if case.conclusions.obstacle and case.origin.template.owner is not None:
            return replace(advice, notes=(case.conclusions.obstacle,))

        advice = self._find_feasible_advice(case, pods, unit)
        if case.origin.workload is None:
            return replace(advice, template=None)
        target = patch_target(case.origin.workload, case.death.value)
        if target.manager:
            return replace(advice, template=None, notes=(*advice.notes, target.manager))
        if advice.template is not None and target.patch_effect:
            return replace(advice, notes=(*advice.notes, target.patch_effect))
        return advice

    def _find_feasible_advice(self, case: _Investigation, pods: Sequence[Any], unit: Documents) -> Advice:
        """Return checked advice. If the namespace or the nodes do not allow a higher limit, try smaller steps."""
        old_pod = _pod_to_replace(case.death, pods)
        candidates = [_ask_again(case, {"stepDivisor": divisor}, pods) for divisor in _STEP_DIVISORS]

        without_patch = []
        for candidate in dict.fromkeys(candidates):
            checked = self._trials.check(candidate, old_pod, case.origin, unit)
            if checked is None:
                continue
            if checked.template is not None:
                return checked
            without_patch.append(checked)
        if without_patch:
            return without_patch[0]

        # No node has room even for the smallest step.
        advice = _ask_again(case, {"isTooLarge": True}, pods)
        if not advice.proposals:
            return advice
        return self._trials.check(advice, old_pod, case.origin, unit) or advice


def _planned_for_other_containers(kill: Symptom, explained: Sequence[Symptom]) -> list[dict[str, str]]:
    """Return the proposals for the containers that were killed beside one, as the rules take them."""
    by_path: dict[str, Proposal] = {}
    for other in explained:
        if kill.container and other.container not in ("", kill.container) and other.advice is not None:
            by_path |= {proposal.path: proposal for proposal in other.advice.proposals if proposal.path}
    return list(map(msgspec.to_builtins, by_path.values()))


def _severity(death: Symptom) -> tuple[int, str, str]:
    """Return a sort key that puts the worst death last: the largest usage, then the newest Pod, then the latest."""
    return death.meaning.reported_usage, created_at(death.value), death.time


def _is_over(death: Symptom, diagnosis: Diagnosis) -> bool:
    """Whether the container runs again, or the Pod has ended and its workload needs none or has a healthy one."""
    if death.is_stored and is_active(death.value):
        return _is_running(death.container, death.value)
    owner = diagnosis.answer.subject.owner
    if owner is not None and is_scaled_to_zero(owner.value):
        return True
    return any(condition(pod, "Ready") or has_succeeded(pod) for pod in diagnosis.pods)


def _is_running(container: str, pod: Any) -> bool:
    if not is_active(pod):
        return False
    statuses = container_statuses(pod)
    return any(status["name"] == container and at(status, ("state", "running")) is not None for status in statuses)


def _container_names(pod: Any) -> set[str]:
    return set(container_names(pod).values())


def _pod_to_replace(death: Symptom, pods: Sequence[Any]) -> Any:
    """Return the Pod that makes room for the patched one. A DaemonSet may have put another on the node already."""
    if not is_of_daemon_set(death.value):
        return death.value
    on_node = (pod for pod in pods if is_active(pod) and text_at(pod, "spec", "nodeName") == death.node)
    return next(on_node, None) or changed(death.value, ("spec", "nodeName"), death.node)


def _causes_of(case: _Investigation) -> tuple[str, ...]:
    causes = [*case.conclusions.explanation, *case.conclusions.remarks]
    if case.death.owner is not None:
        causes.append("The Pod is gone: only its name connects its event with this workload.")
    if case.conclusions.usage_now:
        causes.append(case.conclusions.usage_now)
    return tuple(causes)


def _advice_when_settled(case: _Investigation) -> Advice:
    """Say why the template needs no change, and what it takes for an earlier fix to reach the Pod."""
    notes = [case.conclusions.why_settled]
    effect = patch_target(case.origin.workload, case.death.value).patch_effect
    awaits_fix = case.conclusions.outdated and case.death.is_stored and is_active(case.death.value)
    if awaits_fix and effect:
        notes.append(effect)
    return Advice(case.conclusions.cause_of_death, notes=tuple(notes))


def _ask_again(case: _Investigation, more_evidence: Mapping[str, Any], pods: Sequence[Any]) -> Advice:
    """Return the advice that the rules give if they get further evidence about the same death."""
    return _advice_from(death_of({**case.evidence, **more_evidence}), pods)


def _advice_from(conclusions: DeathConclusions, pods: Sequence[Any]) -> Advice:
    if conclusions.other_step:  # it replaces proposals that no node can bear
        return Advice(conclusions.cause_of_death, steps=(conclusions.other_step,))
    return Advice(
        conclusions.cause_of_death,
        steps=conclusions.fix_steps or conclusions.check_steps,
        proposals=conclusions.all_proposals,
        probes=_runnable_probes(conclusions.probes, pods),
        is_fix=bool(conclusions.fix_steps),
        role=conclusions.role,
        may_wait=conclusions.may_wait,
    )


def _runnable_probes(probes: Sequence[Probe], pods: Sequence[Any]) -> tuple[Probe, ...]:
    """Return each command once, for the first Pod in which its container runs."""
    by_command: dict[tuple[str, ...], Probe] = {}
    for probe in probes:
        for pod in pods:
            if _is_running(probe.container, pod):
                by_command.setdefault(probe.command, Probe(probe.container, probe.command, name_of(pod)))
                break
    return tuple(by_command.values())

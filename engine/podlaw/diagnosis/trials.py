"""Checks a change that the rules propose after a death: does the namespace admit it, and has a node room for it?"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.conclusions import Proposal
from podlaw.diagnosis.full_quotas import apply_quota_room
from podlaw.diagnosis.inventory import Inventory, controller_of
from podlaw.diagnosis.live_unit import add_cluster_state
from podlaw.diagnosis.observation import Observation
from podlaw.diagnosis.raised_requests import warn_about_room
from podlaw.diagnosis.room import NodeRoom, is_of_daemon_set
from podlaw.diagnosis.updates import merge_with_stored
from podlaw.engine.values.quantity import parse
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.documents import Reader
from podlaw.manifests.json_path import Steps, at, changed, steps_of, text_at
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.objects.pod_groups import has_ended
from podlaw.manifests.objects.stored_pods import as_created, without_class_values
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Source, Subject, without_usage
from podlaw.messages.requests.request_builder import request_with
from podlaw.messages.responses.findings import explains, labelled
from podlaw.messages.responses.topics import NO_ROOM, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion, read_conclusion
from podlaw.workloads.namespace_answers import with_namespaces
from podlaw.workloads.namespace_request import AMOUNTS
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.tool_comparison import ToolComparison

_VALIDATION: Final = "validation"
_LIMITS: Final = ".limits["
_REQUESTS: Final = ".requests["


class PodSource(NamedTuple):
    """Where new Pods come from: a template in a workload, or a Pod without one."""

    template: Subject
    workload: Any
    """The stored object to patch. None if there is none, or the template is in a file."""


class WorkloadTrials:
    """Tries out proposed amounts by evaluating the changed workload. Nothing is written to the cluster."""

    def __init__(self, inventory: Inventory, room: NodeRoom, ask: Ask, kubernetes: str, kinds: Kinds) -> None:
        self._inventory = inventory
        self._ask = ask
        self._kubernetes = kubernetes
        self._kinds = kinds
        self._room = room
        self._empty_nodes = NodeRoom(inventory, ask, kubernetes, are_empty=True)

    def check(self, advice: Advice, old_pod: Any, origin: PodSource, unit: Documents) -> Advice | None:
        """Try out the proposals of the advice; return None if no node has room for the new amounts.

        Otherwise return the advice with notes. It gets a ``template`` to patch only if the namespace admits the change.
        """
        try:
            return self._try_out(advice, old_pod, origin, unit)
        except RefusedQuestion as error:  # a Pod or Node is malformed
            return replace(advice, notes=(f"This change was not checked: {error}. Correct that Pod or Node.",))

    def _try_out(self, advice: Advice, old_pod: Any, origin: PodSource, unit: Documents) -> Advice | None:
        answer = self._evaluate_change(advice.proposals, origin, unit)
        if answer is None:
            return replace(advice, notes=("This change was not checked: the workload has no Pod to evaluate",))
        if objection := _find_objection(answer):
            return replace(advice, notes=(objection,))

        new_pod = _build_successor(old_pod, answer, advice.proposals)
        changed_resources = {proposal.field.partition(".")[2] for proposal in advice.proposals}
        room = self._empty_nodes if advice.may_wait else self._room
        if room.shortages_after(new_pod, old_pod, only=changed_resources):
            return None

        # Any other shortage does not count against the change, but the user should know of it.
        notes = []
        if shortages := self._room.shortages_after(new_pod, old_pod):
            resources = " and ".join(shortage.resource for shortage in shortages)
            notes.append(_shortage_note(text_at(new_pod, "spec", "nodeName"), resources))
        elif warning := self._warn_about_update(answer.subject.value, origin):
            notes.append(warning)
        notes += _notes_on_side_effects(old_pod, answer)
        return replace(advice, template=origin.template, notes=tuple(notes))

    def _warn_about_update(self, patched: Any, origin: PodSource) -> str:
        """Return why the update may have no room, although one new Pod fits in the place of the dead one."""
        if origin.template.owner is None or origin.workload is None:
            return ""
        pods = Observation(origin.workload, self._inventory).pods
        return warn_about_room(origin.template, patched, pods, self._room)

    def _evaluate_change(self, proposals: Sequence[Proposal], origin: PodSource, unit: Documents) -> Answer | None:
        """Evaluate the changed workload as an update, and return the answer about its Pod."""
        template = origin.template
        trial = self._build_unit(_apply_proposals(proposals, origin, unit), template.namespace, unit)
        if template.owner is not None:
            merge_with_stored(trial, self._inventory, self._kinds)
        else:  # the new Pod needs room in the quotas, and gets that of the old one
            trial.subjects = [replace(subject, may_exist=False) for subject in trial.subjects]
            quotas = [self._release_usage(template, quota) for quota in unit.quotas_of(template)]
            trial.state.quotas = {template.namespace: quotas}

        live_unit = add_cluster_state(trial, self._inventory)
        tools = ToolComparison(trial)
        for answer in tools.compare(self._evaluate(tools.applied), self._evaluate):
            if answer.subject.kind == POD and answer.title == template.title:
                return apply_quota_room(answer, live_unit)
        return None

    def _evaluate(self, unit: Documents) -> Iterator[Answer]:
        alone = single_answers(unit, pb.EvaluateRequest(kubernetes=self._kubernetes), self._ask)
        return with_namespaces(alone, unit, self._ask)

    def _release_usage(self, pod: Subject, quota: Subject) -> Subject:
        """Return a ResourceQuota as it is once a Pod is deleted."""
        if not pod.may_exist or has_ended(pod.value):
            return quota
        inputs = {"pod": as_created(pod.value), "resourceQuotas": [without_usage(quota.value)]}
        request = request_with(inputs, pb.EvaluateRequest(kubernetes=self._kubernetes))

        value = quota.value
        for amount in read_conclusion(self._ask(request).verdict, AMOUNTS, []):
            path = ("status", "used", amount["resource"])
            if used := at(value, path):
                left = max(parse(str(used)).subtract(parse(amount["requested"])), parse("0"))
                value = changed(value, path, left.canonical)
        return replace(quota, value=value)

    def _build_unit(self, manifest: Any, namespace: str, original: Documents) -> Documents:
        """Return a unit with one manifest, under the same constraints as the original unit."""
        reader = Reader(namespace, kinds=self._kinds)
        reader.source(Source("the change", encode(manifest)))

        unit = reader.documents
        unit.state.limit_ranges = original.state.limit_ranges
        unit.state.quotas = original.state.quotas
        unit.state.surroundings = original.state.surroundings
        unit.state.missing_objects = original.state.missing_objects
        return unit


def top_object_of(subject: Subject, unit: Documents) -> Subject:
    """Return the workload that creates a subject, or else the subject's own object."""
    return next((item for item in unit.state.objects if item.object_key == subject.object_key), subject)


def _apply_proposals(proposals: Sequence[Proposal], origin: PodSource, unit: Documents) -> Any:
    """Return the manifest of the workload with the proposed amounts."""
    template = origin.template
    template_path: Steps
    if template.owner is None:
        manifest, template_path = template.value, ()
    elif origin.workload is not None:
        manifest, template_path = origin.workload, template.path
    else:
        written = top_object_of(template, unit)
        manifest, template_path = {"kind": written.kind, **written.value}, template.path[len(written.path) :]
    for proposal in proposals:
        manifest = changed(manifest, (*template_path, *steps_of(proposal.path)), proposal.new)

    if template.owner is None:  # a Pod without a workload is created again, not updated
        classes = unit.state.inputs_for(replace(template, may_exist=False))
        pod = changed(without_class_values(as_created(manifest), classes), ("metadata", "uid"), None)
        return {"apiVersion": "v1", "kind": POD, "metadata": pod["metadata"], "spec": pod["spec"]}
    return manifest


def _find_objection(answer: Answer) -> str:
    """Return why the changed workload may not be admitted, "" if it is."""
    if answer.verdict is None or (answer.why_not_checked and not answer.refused):
        return f"This change was not checked: {answer.reason}"
    findings = answer.refusals or [warning for warning in answer.warnings if topic_of(warning) in NO_ROOM]
    if not findings:
        return ""
    objection = findings[0]
    defaults = [warning for warning in answer.warnings if explains(warning, objection)]
    reason = "; ".join(map(labelled, [objection, *defaults]))
    if objection.stage == _VALIDATION and not defaults:
        return f"The changed Pod would be invalid: {reason}."
    return f"The namespace does not allow that yet: {reason}."


def _build_successor(old_pod: Any, answer: Answer, proposals: Sequence[Proposal]) -> Any:
    """Return the Pod that a node must have room for after the change. That of a DaemonSet stays on its node."""
    node = at(old_pod, ("spec", "nodeName")) if is_of_daemon_set(old_pod) else None
    pod = changed(answer.subject.value, ("spec", "nodeName"), node)

    # A "trial" raises a limit to see whether that is enough. Count it as a request: if no node has that much free,
    # the Pod would use it at the cost of others.
    for proposal in proposals:
        if proposal.purpose == "trial" and _LIMITS in proposal.path:
            request_path = proposal.path.replace(_LIMITS, _REQUESTS)
            pod = changed(pod, steps_of(request_path), proposal.new)

    if affinity := at(old_pod, ("spec", "affinity")):
        pod = changed(pod, ("spec", "affinity"), affinity)
    return pod


def _shortage_note(required_node: str, resources: str) -> str:
    if required_node:
        return f"Node {required_node} has too little {resources} free for the new Pod, so move other Pods off it first."
    return f"The new Pod waits until a node has more {resources} free, or you add one."


def _notes_on_side_effects(pod: Any, answer: Answer) -> Iterator[str]:
    before = text_at(pod, "status", "qosClass")
    after = answer.verdict.conclusions.qos_class if answer.verdict is not None else ""
    if before and after and before != after:
        yield f"The Pod then is {after} instead of {before}."
    if answer.subject.owner is None and not controller_of(pod):
        yield "Change the manifest of the Pod, and create it again."

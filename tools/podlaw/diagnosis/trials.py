"""Checks a change that the rules propose after a death: does the namespace admit it, and has a node room for it?"""

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.answers.answer import Answer, Ask
from podlaw.answers.pipeline import answers
from podlaw.diagnosis.advice import Advice, Proposal
from podlaw.diagnosis.diagnoses import Examination
from podlaw.diagnosis.inventory import Inventory, controller_of
from podlaw.diagnosis.room import NodeRoom, is_of_daemon_set
from podlaw.diagnosis.updates import add_previous
from podlaw.manifests.documents import Documents, Reader
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.kinds import Kinds
from podlaw.manifests.subjects import POD, Source, Subject
from podlaw.messages.topics import NO_ROOM, topic_of
from podlaw.v1 import policy_pb2 as pb

_LIMITS: Final = ".limits["
_REQUESTS: Final = ".requests["


class Origin(NamedTuple):
    """Where new Pods come from: a template in a workload, or a Pod without one."""

    template: Subject
    workload: Any


class Trials:
    """Evaluates changed workloads."""

    def __init__(self, inventory: Inventory, room: NodeRoom, ask: Ask, kubernetes: str, kinds: Kinds) -> None:
        self._inventory, self._room, self._kinds = inventory, room, kinds
        self._ask, self._kubernetes = ask, kubernetes
        self._empty_nodes = NodeRoom(inventory, ask, kubernetes, are_empty=True)

    def checked(self, advice: Advice, pod: Any, origin: Origin, unit: Documents) -> Advice | None:
        """Return advice with its patch, or with why the namespace does not admit it; None if no node has room."""
        answer = self._trial(advice.proposals, origin, unit)
        if answer is None or answer.verdict is None or answer.gap:
            reason = answer.reason if answer is not None else "the workload has no Pod to evaluate"
            return replace(advice, notes=(f"This change was not checked: {reason}",))
        against = answer.refusals or [item for item in answer.warnings if topic_of(item) in NO_ROOM]
        if against:
            return replace(advice, notes=(f"The namespace does not allow that yet: {against[0].summary}.",))
        successor, notes = _successor(pod, answer, advice.proposals), tuple(_side_effects(pod, answer))
        resources = {proposal.field.partition(".")[2] for proposal in advice.proposals}
        room = self._empty_nodes if advice.may_wait else self._room
        if room.shortages_after(successor, pod, resources):
            return None
        if short := " and ".join(shortage.resource for shortage in self._room.shortages_after(successor, pod)):
            notes = (_shortage_note(text_at(successor, "spec", "nodeName"), short), *notes)
        return replace(advice, template=origin.template, notes=notes)

    def _trial(self, proposals: Sequence[Proposal], origin: Origin, unit: Documents) -> Answer | None:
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


def _successor(pod: Any, answer: Answer, proposals: Sequence[Proposal]) -> Any:
    """Return the Pod that replaces one. That of a DaemonSet stays on its node.

    It requests all of a trial limit: if no node has that much, the trial would be at the cost of other Pods.
    """
    node = at(pod, ("spec", "nodeName")) if is_of_daemon_set(pod) else None
    new = changed(answer.subject.value, ("spec", "nodeName"), node)
    for proposal in proposals:
        if proposal.purpose == "trial" and _LIMITS in proposal.path:
            new = changed(new, steps_of(proposal.path.replace(_LIMITS, _REQUESTS)), proposal.after)
    affinity = at(pod, ("spec", "affinity"))
    return changed(new, ("spec", "affinity"), affinity) if affinity else new


def _shortage_note(own_node: str, resources: str) -> str:
    if own_node:
        return f"Node {own_node} has too little {resources} free for the new Pod, so move other Pods off it first."
    return f"The new Pod waits until a node has more {resources} free, or you add one."


def _side_effects(pod: Any, answer: Answer) -> Iterator[str]:
    before = text_at(pod, "status", "qosClass")
    after = answer.verdict.conclusions.qos_class if answer.verdict is not None else ""
    if before and after and before != after:
        yield f"The Pod then is {after} instead of {before}."
    if answer.subject.owner is None and not controller_of(pod):
        yield "Change the manifest of the Pod, and create it again."

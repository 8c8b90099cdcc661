"""Takes the Pods of manifests to a node: one of the Nodes among them, or that of the request."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import islice
from typing import Any, Final

from podlaw.answers.answer import Answer, Ask, RefusedQuestion, with_changes
from podlaw.answers.daemon_nodes import runs_on
from podlaw.answers.large_nodes import MAX_SINGLY, Residents
from podlaw.answers.node_files import NodeFiles, first_node, node_files
from podlaw.answers.node_room import PINNED, SharedRoom, new_pod_count
from podlaw.manifests.decoder import decode, encode
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.names import workload_name
from podlaw.manifests.subjects import DAEMON_SET, POD, Subject
from podlaw.messages.facets import NODE_REPORT, WHOLE_VERDICT
from podlaw.messages.objects import read
from podlaw.messages.outcome import doubt_finding, has_room
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_STATISTICS: Final = "node.summary.pods"
"""The input that ``unknown`` names for a Pod without statistics."""


def with_nodes(  # noqa: PLR0913, PLR0917 - the first five were released
    singles: Iterable[Answer],
    documents: Documents,
    ask: Ask,
    state: pb.NodeState | None = None,
    report: pb.NodeReport | None = None,
    wanted: pb.EvaluateRequest | None = None,
    on_placed: Callable[[Answer], None] = lambda _: None,
) -> Iterator[Answer]:
    """Yield the result of ``single_answers``; where there is a node, each Pod has ``on_node`` and its findings.

    ``report`` receives the report on the first node that has a summary. Pods are not placed in the order of the
    answers, so ``on_placed`` gets each one right after the questions about it.
    """
    remaining, wanted = iter(list(singles)), wanted or pb.EvaluateRequest()
    context = pb.EvaluateRequest(kubernetes=wanted.kubernetes, time=wanted.time)
    if wanted.HasField("user"):
        context.user.CopyFrom(wanted.user)
    named: _Nodes | None = None  # the plain files come first; Nodes in named ones are for all units without their own
    for unit in documents.parts:
        answers = list(islice(remaining, len(unit.subjects)))
        files = node_files(unit)
        documents.remarks += [remark for remark in files.remarks if remark not in documents.remarks]
        pods = list(filter(_is_placed, answers))
        is_for_all = (
            files.are_named and unit is documents.parts[0] and any(one.kind == POD for one in documents.subjects)
        )
        if not (pods or is_for_all) or not (files.nodes or files.summaries or named or state is not None):
            yield from answers
            continue
        nodes = named if named and not files.nodes else _Nodes()
        placer = _Placer(unit, pods, ask, context, nodes)
        if nodes is not named:
            documents.skipped -= files.kinds
            placer.add_nodes(files, state or pb.NodeState(), pb.NodeReport() if report is None else report)
        named = nodes if is_for_all else named
        daemons_first = sorted(pods, key=lambda answer: not _is_daemon(answer.subject))  # they have no choice of node
        placed = {}
        for answer in daemons_first:
            placed[id(answer)] = placer.placed(answer)
            on_placed(placed[id(answer)])
        yield from (placed.get(id(answer), answer) for answer in answers)


def _is_placed(answer: Answer) -> bool:
    return answer.subject.kind == POD and answer.verdict is not None and not answer.subject.unknown_resources


def _is_daemon(subject: Subject) -> bool:
    return subject.owner is not None and subject.owner.kind == DAEMON_SET


def _node_name(subject: Subject) -> str:
    return text_at(subject.value, "spec", "nodeName")


@dataclass(slots=True)
class _Nodes:
    """The nodes by name, the Pods that run on them, and the findings about them that were passed on."""

    states: dict[str, pb.NodeState] = field(default_factory=dict)
    objects: dict[str, Any] = field(default_factory=dict)
    """The Nodes that are among the files."""
    residents: dict[str, Residents] = field(default_factory=dict)
    running: set[tuple[str, str]] = field(default_factory=set)
    reported: set[bytes] = field(default_factory=set)
    are_among_files: bool = False
    have_files: bool = False
    """Whether Nodes or summaries are among the files."""


class _Placer:
    """Asks about the Pods of one unit on its nodes."""

    def __init__(
        self, unit: Documents, pods: Sequence[Answer], ask: Ask, context: pb.EvaluateRequest, nodes: _Nodes
    ) -> None:
        self._unit, self._ask, self._context, self._nodes = unit, ask, context, nodes
        self._bound: dict[str, list[Answer]] = defaultdict(list)
        for answer in pods:
            if _is_stored(answer.subject) or all(finding.rule.house for finding in answer.refusals):
                self._bound["" if answer.subject.owner else _node_name(answer.subject)].append(answer)
        self._names = {(pod.subject.namespace, pod.subject.name) for pod in pods if pod.subject.owner is None}
        self._room = SharedRoom()

    def add_nodes(self, files: NodeFiles, given: pb.NodeState, report: pb.NodeReport) -> None:
        """Make the state of each node. Of several Nodes, the first gets the Pods and the summary of the request."""
        nodes = files.nodes
        self._nodes.are_among_files, self._nodes.have_files = bool(nodes), bool(nodes or files.summaries)
        by_name: dict[str, Subject | None] = {node.name: node for node in nodes}
        for name, node in (by_name or {text_at(first_node(self._unit, given), "metadata", "name"): None}).items():
            state = pb.NodeState(kubelet_config=given.kubelet_config, assumed_usage=given.assumed_usage)
            if not self._nodes.states:
                state.CopyFrom(given)
            files.add_to(state, name if nodes else "")
            self._nodes.states[name] = state
            for setting in ("only_pod", "stored", "unbound_pods"):  # a caller's own settings do not apply here
                state.ClearField(setting)
            if node is not None:
                state.node.manifest = encode(node.value)
                self._nodes.objects[name] = node.value
            self._nodes.running.update(_identity(read(pod, "", POD, [])) for pod in state.pods)
            bound = [self._stored(answer) for answer in self._bound[name]] if name else []
            state.pods.extend(_sent(pod) for pod in bound if _identity(pod) not in self._nodes.running)
            self._nodes.running.update(map(_identity, bound))
            if state.summary or state.metrics:
                unbound = self._bound[""] if name else [pod for pods in self._bound.values() for pod in pods]
                self._add_measured(state, unbound, pb.NodeReport() if report.pods else report)
            if len(state.pods) > MAX_SINGLY:
                self._add_residents(name, state)

    def _add_residents(self, name: str, state: pb.NodeState) -> None:
        request = pb.EvaluateRequest(kubernetes=self._context.kubernetes, node=state, facets=[NODE_REPORT])
        request.node.ClearField("assumed_usage")
        with suppress(RefusedQuestion):  # the answer about each Pod has the same error
            self._nodes.residents[name] = Residents(self._ask(request).node_report)

    def _add_measured(self, state: pb.NodeState, unbound: Sequence[Answer], report: pb.NodeReport) -> None:
        """Report on a node with Pods that name none, and leave those on it that have statistics."""
        request = pb.EvaluateRequest(kubernetes=self._context.kubernetes, node=state, facets=[NODE_REPORT])
        request.node.ClearField("assumed_usage")
        request.node.pods.extend(_sent(self._stored(answer)) for answer in unbound)
        request.node.unbound_pods = len(unbound)
        try:
            report.CopyFrom(self._ask(request).node_report)
        except RefusedQuestion:
            return  # the answer about each Pod has the same error
        measured = {pod.about for pod in report.pods if all(gap.input != _STATISTICS for gap in pod.unknown)}
        added = range(len(state.pods), len(request.node.pods))
        state.pods.extend(request.node.pods[index] for index in added if f"nodePods[{index}]" in measured)
        state.unbound_pods = len(state.pods) - added.start

    def _stored(self, answer: Answer) -> Any:
        """Return a Pod as a cluster has it, with the value of its PriorityClass, which the node's state lacks."""
        subject, value = answer.subject, answer.subject.value
        inputs = self._unit.state.inputs_for(subject)
        if not _is_stored(subject) and answer.verdict is not None:
            verdict = answer.verdict
            if not verdict.pod.manifest:
                verdict = self._ask(request_with(inputs, self._context)).verdict
            value = changed(decode(verdict.pod.manifest), ("status",), None)  # the API server keeps none of a new Pod
            for amount in (*verdict.values, *verdict.removed) if _node_name(subject) else ():
                if amount.origin.rule.house:  # house rules do not change a Pod that is on its node
                    value = changed(value, steps_of(amount.path), at(subject.value, steps_of(amount.path)))
        if "priorityClass" in inputs and at(value, ("spec", "priority")) is None:
            value = changed(value, ("spec", "priority"), at(inputs, ("priorityClass", "value"), 0))
        return self._identified(value, subject)

    def _identified(self, value: Any, subject: Subject) -> Any:
        """Return a Pod with the namespace and the name by which statistics find it; a workload lends its own."""
        value = changed(value, ("metadata", "namespace"), subject.namespace)
        if text_at(value, "metadata", "name"):
            return value
        owner = subject.owner
        name = "-".join([owner.name, *re.findall("[a-z0-9]+", owner.group.lower())]) if owner else subject.stored_name
        if (subject.namespace, name) in self._names:
            name = subject.stored_name
        return changed(value, ("metadata", "name"), name or None)

    def placed(self, answer: Answer) -> Answer:
        """Return an answer with what happens on the node; a problem of the node's state is a finding only once."""
        subject = answer.subject
        count = 0 if answer.refused or self._is_running(subject) else new_pod_count(subject)
        on_node = self._on_every_node(subject, count) or self._on_node(subject, count, is_as_written=True)
        fixed = with_changes(answer.subject, answer.refusals)
        if fixed is not answer.subject:
            on_node.after_fix.CopyFrom(self._on_node(fixed))
        findings = []
        for finding in on_node.findings:
            key = finding.SerializeToString(deterministic=True)
            is_new = finding.root != "node" or (self._nodes.have_files and key not in self._nodes.reported)
            self._nodes.reported.add(key)
            if is_new and finding.name not in self._unit.ignored and finding not in answer.findings:
                findings.append(finding)
        answer = answer.with_findings(findings)
        if self._nodes.are_among_files or on_node.node_name:
            answer = replace(answer, gap=answer.gap or subject.unknown_usage)
        if answer.verdict is not None:
            answer.verdict.on_node.CopyFrom(on_node)
        return answer

    def _is_running(self, subject: Subject) -> bool:
        return subject.owner is None and _identity(self._identified(subject.value, subject)) in self._nodes.running

    def _on_every_node(self, subject: Subject, count: int) -> pb.PodOnNode | None:
        """Put a Pod of a DaemonSet on each Node that lacks one, and return the worst outcome; None without any."""
        if not count or subject.owner is None or not _is_daemon(subject) or _node_name(subject):
            return None
        names = (name for name, node in self._nodes.objects.items() if runs_on(subject.value, node))
        lacking = (name for name in names if not self._has_replica(subject, name))
        attempts = (self._attempt(subject, name, is_as_written=True) for name in lacking)
        hosts, short = [], []
        for pod in islice(attempts, count if text_at(subject.owner.value, "metadata", "uid") else None):
            if self._room.take(pod, 1):
                hosts.append(pod)
            elif has_room(pod):
                pod.findings.append(self._room.shortage(pod, placed=0, count=1, nodes=1, is_pinned=False))
                short.append(pod)
            elif pod.fit.fits == pb.DECISION_NO:
                short.append(pod)
        return next(iter(short + hosts), None)

    def _has_replica(self, subject: Subject, node: str) -> bool:
        pods = (self._identified(answer.subject.value, answer.subject) for answer in self._bound[node])
        return any(workload_name(pod, POD) == subject.object_key for pod in pods)

    def _on_node(self, subject: Subject, count: int = 0, *, is_as_written: bool = False) -> pb.PodOnNode:
        """Return what happens on the first node with room; ``count`` new Pods take their room, node by node."""
        tried, hosts, placed = [], [], 0
        for on_node in self._attempts(subject, is_as_written=is_as_written):
            tried.append(on_node)
            if taken := self._room.take(on_node, count - placed):
                hosts.append(on_node)
                placed += taken
            if placed == count and has_room(on_node):
                break
        best = min(hosts or tried, key=lambda pod: (not has_room(pod), pod.fit.fits == pb.DECISION_NO))
        is_pinned = subject.owner is not None and bool(_node_name(subject))
        if placed < count and has_room(best):
            best.findings.append(self._room.shortage(best, placed, count, len(self._nodes.states), is_pinned=is_pinned))
        elif best.fit.fits == pb.DECISION_NO and is_pinned:
            for finding in (finding for finding in best.findings if finding.stage == "fit"):
                finding.summary += PINNED
        return best

    def _attempts(self, subject: Subject, *, is_as_written: bool) -> Iterator[pb.PodOnNode]:
        """Yield what happens to a Pod on its own: on the node that it names, or else on each."""
        name = _node_name(subject) if self._nodes.are_among_files else ""
        if name and name not in self._nodes.states:
            yield _unknown("node.node", f"is missing: the Pod is bound to node {name}", warns=False)
            return
        for node in [name] if name else self._nodes.states:
            yield self._attempt(subject, node, is_as_written=is_as_written)

    def _attempt(self, subject: Subject, node: str, *, is_as_written: bool) -> pb.PodOnNode:
        pod = replace(subject, value=self._identified(subject.value, subject))
        state, residents = self._nodes.states[node], self._nodes.residents.get(node)
        keeps_usage = bool(state.assumed_usage) and not self._is_running(subject)
        ask = partial(self._beside_others, pod, state, keeps_usage=keeps_usage)
        is_reported = (
            is_as_written and not keeps_usage and (subject.owner is None or bool(state.summary or state.metrics))
        )
        return residents.on_node(_identity(pod.value), ask, pod.value) if residents and is_reported else ask()

    def _beside_others(self, pod: Subject, state: pb.NodeState, *, keeps_usage: bool) -> pb.PodOnNode:
        request = request_with(self._unit.state.inputs_for(pod), self._context)
        request.node.CopyFrom(state)
        request.facets.append(WHOLE_VERDICT)
        if not keeps_usage:
            request.node.ClearField("assumed_usage")
        try:
            verdict = self._ask(request).verdict
        except RefusedQuestion as error:
            path, text = error.errors[0]
            return _unknown(path or "node", text if path else f"cannot be used: {text}", warns=True)
        # Only this call has the Node, from which the version may come.
        verdict.on_node.findings.extend(finding for finding in verdict.findings if finding.field == "kubernetes")
        return verdict.on_node


def _identity(pod: Any) -> tuple[str, str]:
    return text_at(pod, "metadata", "namespace") or "default", text_at(pod, "metadata", "name")


def _is_stored(subject: Subject) -> bool:
    return subject.owner is None and bool(text_at(subject.value, "metadata", "uid"))


def _sent(value: Any) -> pb.KubernetesObject:
    return pb.KubernetesObject(manifest=encode(value))


def _unknown(path: str, reason: str, *, warns: bool) -> pb.PodOnNode:
    from podlaw.messages.node_report import PARTS

    unknown = [pb.Unknown(part=part, input=path, reason=reason) for parts in PARTS.values() for part in parts]
    pod = pb.PodOnNode(fit={"fits": pb.DECISION_UNKNOWN}, eviction={"evicted": pb.DECISION_UNKNOWN}, unknown=unknown)
    pod.findings.extend(doubt_finding(gap, pod) for gap in unknown if warns and gap.part == "fit")
    return pod

"""Chooses nodes for the Pods of a workload, and the one result that its answer shows.

This is no scheduler: it goes by resources, selectors and taints, and fills the Nodes in order.
"""

from collections.abc import Sequence
from itertools import groupby
from typing import Final

from podlaw.evaluation.doubts.withdrawal import leave_fit_open
from podlaw.manifests.objects.stored_pods import has_finished
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.responses.outcome import has_room
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, with_changes
from podlaw.workloads.placing.daemon_placement import DaemonPlacer
from podlaw.workloads.placing.known_nodes import KnownNodes
from podlaw.workloads.placing.node_filling import NodeFiller
from podlaw.workloads.placing.node_room import SharedRoom
from podlaw.workloads.placing.node_trials import NodeTrials
from podlaw.workloads.placing.pod_identity import bound_node, is_daemon
from podlaw.workloads.placing.replica_placement import ReplicaPlacer
from podlaw.workloads.placing.running_replicas import RunningReplicas, at_current_scale
from podlaw.workloads.placing.update_strategy import needs_extra_pod

_FINISHED: Final = "shows that it has finished, so it needs no room"


class NodeChooser:
    """Places the Pods of one unit, one subject after another."""

    def __init__(self, nodes: KnownNodes, trials: NodeTrials) -> None:
        self._nodes = nodes
        self._trials = trials
        room = SharedRoom(trials.find_pressure)
        self._running = RunningReplicas(nodes, trials)
        self._filler = NodeFiller(nodes, trials, room)
        self._daemons = DaemonPlacer(self._running, self._filler, trials, room)
        self._replicas = ReplicaPlacer(self._running, self._filler, trials, room)

    def sort(self, answers: Sequence[Answer]) -> list[Answer]:
        """Return answers in the order in which they take room: DaemonSets, then those that select the fewest Nodes."""
        ordered = [answer for answer in answers if is_daemon(answer.subject)]
        others = [answer for answer in answers if not is_daemon(answer.subject)]

        # A Pod that names its Node is not scheduled, so it keeps its turn.
        for are_bound, group in groupby(others, key=lambda answer: bool(bound_node(answer.subject.value))):
            if are_bound:
                ordered += group
            else:
                ordered += sorted(group, key=self._rank)
        return ordered

    def place(self, answer: Answer) -> pb.PodOnNode:
        """Let the new Pods of an answer take their room, and return what happens on the node."""
        subject, owner = answer.subject, answer.subject.owner
        if has_finished(subject):
            return self._describe_finished(subject)

        if answer.refused or self._trials.is_running(subject):
            result = self._filler.preview(subject)
        elif owner is None:
            result = self._filler.place(subject, count=1)
        elif is_daemon(subject) and self._nodes.are_in_files and not bound_node(subject.value):
            result = self._daemons.place(subject, owner, self._nodes) or self._replicas.place(subject, owner)
        else:
            result = self._replicas.place(subject, owner)
        self._filler.mark_if_kept_off(subject, result)

        fixed = with_changes(subject, answer.refusals)
        if fixed is not subject:
            result.after_fix.CopyFrom(self._filler.preview(fixed, is_fixed=True))
            self._filler.mark_if_kept_off(fixed, result.after_fix)
        return result

    def _describe_finished(self, subject: Subject) -> pb.PodOnNode:
        """Return what a Pod had on its node. It needs no room any more, so a lack of room is left out."""
        result = self._filler.preview(subject)
        if not has_room(result):
            leave_fit_open(result, pb.Unknown(part="fit", input="pod.status", reason=_FINISHED))
        return result

    def _rank(self, answer: Answer) -> tuple[int, bool]:
        return len(self._filler.find_candidates(answer.subject)), self._updates_in_steps(answer.subject)

    def _updates_in_steps(self, subject: Subject) -> bool:
        """Whether the Pods of later manifests can take room between two steps of an update."""
        running = self._running.find(subject)
        if subject.owner is None or not running:
            return False
        owner = at_current_scale(subject.owner, running)
        return owner.wanted > 1 and needs_extra_pod(owner)

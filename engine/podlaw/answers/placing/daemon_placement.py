"""Puts one Pod of a DaemonSet on each of its Nodes. Where one runs already, its successor reuses that room."""

from collections.abc import Sequence
from functools import partial

from podlaw.answers.placing.admitted_template import AdmittedTemplate
from podlaw.answers.placing.alike_nodes import find_fits
from podlaw.answers.placing.known_nodes import KnownNodes, Node
from podlaw.answers.placing.node_eligibility import runs_on
from podlaw.answers.placing.node_filling import NodeFiller, is_definite
from podlaw.answers.placing.node_room import SharedRoom
from podlaw.answers.placing.node_trials import NodeTrials
from podlaw.answers.placing.rollout import RolloutSimulator
from podlaw.answers.placing.running_replicas import Replica, RunningReplicas
from podlaw.answers.placing.shown_result import ResultChooser
from podlaw.manifests.stored_pods import is_stored
from podlaw.manifests.subjects import Owner, Subject
from podlaw.messages.outcome import has_room
from podlaw.v1 import policy_pb2 as pb


class DaemonPlacer:
    """Places the DaemonSets of one unit."""

    def __init__(self, running: RunningReplicas, filler: NodeFiller, trials: NodeTrials, room: SharedRoom) -> None:
        self._running = running
        self._trials = trials
        self._room = room
        self._simulator = RolloutSimulator(filler, trials, room)
        self._results = ResultChooser(filler, trials)

    def place(self, daemon: Subject, owner: Owner, known: KnownNodes) -> pb.PodOnNode | None:
        """Return the result for the first Node without room, or else the first; None if none has a definite answer."""
        nodes = [node for node in known.by_name.values() if runs_on(daemon.value, node.manifest)]
        running = {replica.node.name: replica for replica in self._running.find(daemon)}
        replicas = [running[node.name] for node in nodes if node.name in running]
        without_pod = [node for node in nodes if node.name not in running]

        admitted = self._running.predict_admission(daemon, replicas)
        kept, failed = self._replace_pods(admitted.likely, replicas, self._running.find_outdated(daemon, replicas))
        with_room, full = self._add_missing_pods(admitted, owner, without_pod)

        if failure := next(filter(is_definite, failed), None):
            return self._with_shortage(failure)
        if full:
            return self._with_shortage(self._trials.try_on(admitted.likely, full[0]))
        if with_room:
            return self._trials.try_on(daemon, with_room[0])
        return self._results.for_running(admitted, kept[0]) if kept else None

    def _replace_pods(
        self, template: Subject, replicas: Sequence[Replica], outdated: Sequence[Replica]
    ) -> tuple[list[Replica], list[pb.PodOnNode]]:
        """Try a template on the node of each Pod. Return the Pods that keep their room, and the failed trials."""
        kept, failed = [], []
        leaving = [replica for replica in replicas if replica in outdated or replica.is_being_deleted]
        with self._simulator.replacing(leaving):
            for replica in replicas:
                successor = self._trials.try_after(template, replica.node, replica.pod) if replica in leaving else None
                if successor is None or self._room.take(successor, 1):
                    kept.append(replica)
                else:
                    failed.append(successor)
        return kept, failed

    def _add_missing_pods(
        self, daemon: AdmittedTemplate, owner: Owner, nodes: Sequence[Node]
    ) -> tuple[list[Node], list[Node]]:
        """Like :meth:`_add_pods`, but a stored DaemonSet takes room only for as many Pods as it says it lacks."""
        targets = nodes[: owner.missing] if is_stored(owner.value) else nodes
        with_room, full = self._add_pods(daemon.likely, targets, self._room)
        if not full and self._running.count_waiting(daemon.written):
            # Its pending Pods may be in the files too, so they must not take their room twice.
            _, full = self._add_pods(daemon.likely, nodes, SharedRoom())
        return with_room, full

    def _add_pods(self, daemon: Subject, nodes: Sequence[Node], room: SharedRoom) -> tuple[list[Node], list[Node]]:
        """Put one new Pod on each node. Return the nodes that have room, and those that are known to have none."""
        with_room, full = [], []
        may_share = len(nodes) > 1 and self._trials.shortcuts.may_share_fits
        fits = find_fits(nodes, partial(self._trials.try_on, daemon), may_share=may_share)
        for node, result in zip(nodes, fits, strict=True):
            if room.take(result, 1):
                with_room.append(node)
            elif is_definite(result):
                full.append(node)
        return with_room, full

    def _with_shortage(self, result: pb.PodOnNode) -> pb.PodOnNode:
        if has_room(result):  # it fits on its own, but other new Pods came first
            result.findings.append(self._room.shortage(result, placed=0, count=1, nodes=1, is_pinned=False))
        return result

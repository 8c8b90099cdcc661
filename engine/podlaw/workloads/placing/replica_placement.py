"""Finds room for the replicas of a workload, without counting those twice that run already.

Suppose that a Deployment asks for three replicas, and that the files have two of its Pods on a Node. If its template
is unchanged, both Pods are *kept*, and one new Pod needs room. If the template has been edited, both are *leaving*,
and three new Pods need room, but can reuse that of the two.

This module makes that plan. :mod:`rollout` simulates it, and :mod:`shown_result` chooses what the answer shows.
"""

from typing import NamedTuple

from podlaw.manifests.json_path import at
from podlaw.manifests.units.subjects import Owner, Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing import update_warnings
from podlaw.workloads.placing.admitted_template import AdmittedTemplate
from podlaw.workloads.placing.node_filling import NodeFiller
from podlaw.workloads.placing.node_room import SharedRoom, new_pod_count
from podlaw.workloads.placing.node_trials import NodeTrials, as_further_replica
from podlaw.workloads.placing.pod_identity import is_daemon
from podlaw.workloads.placing.rollout import Rollout, RolloutSimulator
from podlaw.workloads.placing.running_replicas import Replica, RunningReplicas, at_current_scale
from podlaw.workloads.placing.shown_result import ResultChooser
from podlaw.workloads.placing.stored_templates import REVISION_KINDS


class _ReplicaCounts(NamedTuple):
    """Of 6 desired replicas, 2 may be running, 1 pending and 1 not created. The rest run on Nodes outside the files."""

    desired: int
    running: int
    pending: int
    not_created: int

    @property
    def on_known_nodes(self) -> int:
        """How many replicas have or need room on the Nodes in the files: 4 in the example."""
        return min(self.desired, self.running + self.pending + self.not_created)


class ReplicaPlacer:
    """Places the replicas of the workloads of one unit.

    All workloads take from the same ``room``, the free capacity of the Nodes. The calls of ``place`` and ``take_room``
    reduce it, except within ``room.trying()``.
    """

    def __init__(self, running: RunningReplicas, filler: NodeFiller, trials: NodeTrials, room: SharedRoom) -> None:
        self._running = running
        self._filler = filler
        self._room = room
        self._simulator = RolloutSimulator(filler, trials, room)
        self._results = ResultChooser(filler, trials)

    def place(self, template: Subject, owner: Owner) -> pb.PodOnNode:
        """Let the replicas of a workload take the room that they still need, and return the result to show."""
        running = self._running.find(template)
        if not running:
            return self._place_first_pods(template, owner)
        result = self._place_running(template, owner, running)
        if update_warnings.has_room_for_all(result) and (shortage := self._check_pending(template, owner, running)):
            return shortage
        return result

    def _place_first_pods(self, template: Subject, owner: Owner) -> pb.PodOnNode:
        result = self._filler.place(template, new_pod_count(template))
        if _is_earlier_revision(owner):
            for warning in update_warnings.find_room_warnings(result):
                result.findings.remove(warning)
        return result

    def _place_running(self, template: Subject, owner: Owner, running: list[Replica]) -> pb.PodOnNode:
        admitted = self._running.predict_admission(template, running)
        if owner.wanted == 0:
            return self._results.for_running(admitted, running[0])

        owner = at_current_scale(owner, running)
        outdated = self._running.find_outdated(template, running)
        rollout = self._plan(template, owner, running, outdated)
        if not rollout.new_count and rollout.kept:
            return self._results.for_running(admitted, rollout.kept[0])

        risk = self._find_risk(admitted, rollout)  # first, because its trials need the room that the rollout takes
        outcome = self._simulator.take_room(admitted.likely, rollout)
        result = self._results.for_rollout(admitted, rollout, outcome, risk)
        if outdated and at(owner.value, ("spec", "paused")):
            update_warnings.add_sentence(result, update_warnings.ON_RESUMING)
        if owner.kind in REVISION_KINDS and self._running.needs_stored_template(owner, outdated):
            update_warnings.add_sentence(result, update_warnings.ADD_REVISIONS.format(kind=REVISION_KINDS[owner.kind]))
        return result

    def _plan(self, template: Subject, owner: Owner, running: list[Replica], outdated: list[Replica]) -> Rollout:
        # An unchanged Pod is not scheduled again, so it even stays on a Node that takes no new Pods.
        selected = {node.name for node in self._filler.find_candidates(template)}
        kept, leaving = [], []
        for replica in running:
            if replica in outdated or replica.is_being_deleted or replica.node.name not in selected:
                leaving.append(replica)
            else:
                kept.append(replica)

        counts = self._count_replicas(template, owner, running)
        if not outdated:
            counts = counts._replace(pending=0)  # only an update takes room for pending Pods
        new_count = max(counts.on_known_nodes - len(kept), 0)
        return Rollout(owner, kept, leaving, new_count, is_complete=counts.on_known_nodes == counts.desired)

    def _count_replicas(self, template: Subject, owner: Owner, running: list[Replica]) -> _ReplicaCounts:
        return _ReplicaCounts(
            desired=owner.wanted,
            running=len(running),
            pending=self._running.count_pending(template),
            not_created=new_pod_count(template),  # all replicas, if the workload is not from a cluster
        )

    def _find_risk(self, admitted: AdmittedTemplate, rollout: Rollout) -> str:
        """Return why a rollout may lack room even if its simulation succeeds, or "". This takes no room.

        If a webhook has lowered the requests of the running Pods, the simulation assumes that it does so again
        (``admitted.likely``). One risk is that it does not (``admitted.largest``). The other is that a volume ties a
        Pod to a Node where it no longer fits.
        """
        fits_at_largest = True
        if admitted.may_be_larger:
            with self._room.trying():
                outcome = self._simulator.take_room(admitted.largest, rollout)
                fits_at_largest = self._results.is_success(outcome)
        if displaced := self._simulator.find_displaced(admitted.likely, rollout):
            return update_warnings.describe_displaced(displaced)
        return "" if fits_at_largest else update_warnings.IF_NOT_LOWERED

    def _check_pending(self, template: Subject, owner: Owner, running: list[Replica]) -> pb.PodOnNode | None:
        """Return the result for the replicas that may be pending, if they lack room.

        They take none, because the files may have them twice more: as Pods, and in a ReplicaSet.
        """
        counts = self._count_replicas(template, owner, running)
        without_node = counts.on_known_nodes - counts.running
        if not counts.pending or without_node <= 0 or is_daemon(template):
            return None
        if self._running.find_outdated(template, running):
            return None  # the update has counted them

        admitted = self._running.predict_admission(template, running)
        result = self._filler.try_alone(as_further_replica(admitted.likely), without_node)
        return result if update_warnings.find_room_warnings(result) else None


def _is_earlier_revision(owner: Owner) -> bool:
    """Whether a workload is a ReplicaSet that its Deployment has scaled to zero."""
    return owner.kind == "ReplicaSet" and owner.wanted == 0 and bool(at(owner.value, ("metadata", "ownerReferences")))

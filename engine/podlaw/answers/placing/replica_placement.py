"""Lets the replicas of a workload take the places of its running Pods, so that they do not count twice."""

from collections import Counter
from collections.abc import Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass, replace

from podlaw.answers.placing.known_nodes import Node
from podlaw.answers.placing.node_filling import NodeFiller, NodeSearch
from podlaw.answers.placing.node_room import SharedRoom, make_room_warning, new_pod_count
from podlaw.answers.placing.node_trials import NodeTrials, as_further_replica
from podlaw.answers.placing.pod_identity import is_daemon
from podlaw.answers.placing.rolling_update import Ending
from podlaw.answers.placing.running_replicas import Replica, RunningReplicas, at_current_scale
from podlaw.answers.placing.stored_templates import REVISION_KINDS
from podlaw.answers.placing.update_hosts import UpdatePlanner
from podlaw.answers.placing.update_strategy import find_pinned_ordinals, find_strategy
from podlaw.answers.placing.update_warnings import (
    ADD_REVISIONS,
    IF_NOT_LOWERED,
    ON_RESUMING,
    ONLY_AFTER_UPDATE,
    add_sentence,
    describe_displaced,
    describe_ending,
    find_room_warnings,
)
from podlaw.manifests.json_path import at
from podlaw.manifests.subjects import Owner, Subject
from podlaw.messages.outcome import has_room
from podlaw.v1 import policy_pb2 as pb


@dataclass(frozen=True, slots=True)
class _Rollout:
    """What becomes of the running Pods of a workload."""

    owner: Owner
    kept: list[Replica]
    leaving: list[Replica]
    new_count: int
    """How many new Pods need room."""
    is_complete: bool
    """Whether the files have all of its Pods."""

    @property
    def old(self) -> list[Replica]:
        """The Pods that stay until the update stops them."""
        return [replica for replica in self.leaving if not replica.is_being_deleted]


class ReplicaPlacer:
    """Places the replicas of the workloads of one unit."""

    def __init__(self, running: RunningReplicas, filler: NodeFiller, trials: NodeTrials, room: SharedRoom) -> None:
        self._running = running
        self._filler = filler
        self._trials = trials
        self._room = room

    def place(self, template: Subject, owner: Owner) -> pb.PodOnNode:
        """Put the replicas of a workload in the places of its running Pods, and the rest wherever there is room."""
        running = self._running.find(template)
        if not running:
            return self._place_first_pods(template, owner)
        result = self._take_over(template, owner, running)
        if _has_room_for_all(result) and (shortage := self._check_waiting(template, owner, running)):
            return shortage
        return result

    def _check_waiting(self, template: Subject, owner: Owner, running: list[Replica]) -> pb.PodOnNode | None:
        """Return the result for the replicas that may be pending, if they lack room.

        They take none, because the files may have them twice more: as Pods, and in a ReplicaSet.
        """
        waiting = self._running.count_waiting(template)
        count = min(waiting + owner.missing, owner.wanted - len(running))
        if not waiting or count <= 0 or is_daemon(template):
            return None
        if self._running.find_outdated(template, running):
            return None  # the update has counted them

        admitted = self._running.predict_admission(template, running).likely
        result = self._filler.try_alone(as_further_replica(admitted), count)
        return result if find_room_warnings(result) else None

    def _take_over(self, template: Subject, owner: Owner, running: list[Replica]) -> pb.PodOnNode:
        likely, largest = self._running.predict_admission(template, running)
        if owner.wanted == 0:
            return self.describe_running(template, likely, running[0])

        owner = at_current_scale(owner, running)
        outdated = self._running.find_outdated(template, running)
        rollout = self._plan(template, owner, running, outdated)
        if not rollout.new_count and rollout.kept:
            return self.describe_running(template, likely, rollout.kept[0])

        fits_as_written = True
        if largest is not likely:
            with self._room.trying():
                fits_as_written = _has_room_for_all(self._roll_out(largest, rollout))

        displaced = self._find_displaced(likely, rollout)
        result = self._roll_out(likely, rollout)
        if _has_room_for_all(result):
            if rollout.leaving or likely is not template:
                result = self._describe_success(template, rollout, result)
            if displaced:
                result.findings.append(make_room_warning(result, describe_displaced(displaced)))
            elif not fits_as_written:
                result.findings.append(make_room_warning(result, IF_NOT_LOWERED))

        if outdated and at(owner.value, ("spec", "paused")):
            add_sentence(result, ON_RESUMING)
        if owner.kind in REVISION_KINDS and self._running.needs_stored_template(owner, outdated):
            add_sentence(result, ADD_REVISIONS.format(kind=REVISION_KINDS[owner.kind]))
        return result

    def replace_in_place(
        self, template: Subject, replicas: Sequence[Replica], outdated: Sequence[Replica]
    ) -> tuple[list[Replica], list[pb.PodOnNode]]:
        """Try a template on the node of each Pod. Return the Pods that keep their places, and the failed trials."""
        kept, failed = [], []
        leaving = [replica for replica in replicas if replica in outdated or replica.is_being_deleted]
        with self._replacing(leaving):
            for replica in replicas:
                successor = self._trials.try_after(template, replica.node, replica.pod) if replica in leaving else None
                if successor is None or self._room.take(successor, 1):
                    kept.append(replica)
                else:
                    failed.append(successor)
        return kept, failed

    def describe_running(self, template: Subject, admitted: Subject, replica: Replica) -> pb.PodOnNode:
        """Return the result for a workload that has all its places.

        Like any other, it describes a new Pod. But it needs no room for one, so if there is none, it shows a replica.
        """
        new_pod = self._filler.place(template, count=0)
        if has_room(new_pod):
            return new_pod
        result = self._trials.try_as(template, replica.node, replica.pod)
        if not has_room(result) and admitted is not template:
            result = self._trials.try_as(admitted, replica.node, replica.pod)
        result.object.CopyFrom(new_pod.object)
        result.fit.is_node_empty = False  # the replica shows that the node's Pods were given
        return result

    def _place_first_pods(self, template: Subject, owner: Owner) -> pb.PodOnNode:
        result = self._filler.place(template, new_pod_count(template))
        if _is_earlier_revision(owner):
            for warning in find_room_warnings(result):
                result.findings.remove(warning)
        return result

    def _plan(self, template: Subject, owner: Owner, running: list[Replica], outdated: list[Replica]) -> _Rollout:
        # An unchanged Pod is not scheduled again, so it even stays on a Node that takes no new Pods.
        selected = {node.name for node in self._filler.find_candidates(template)}
        kept, leaving = [], []
        for replica in running:
            if replica in outdated or replica.is_being_deleted or replica.node.name not in selected:
                leaving.append(replica)
            else:
                kept.append(replica)

        # A stored workload may have more Pods than the files show. An update needs room for those that may be pending.
        waiting = self._running.count_waiting(template) if outdated else 0
        needed = min(owner.wanted, len(running) + new_pod_count(template) + waiting)
        return _Rollout(owner, kept, leaving, max(needed - len(kept), 0), is_complete=needed == owner.wanted)

    def _find_displaced(self, admitted: Subject, rollout: _Rollout) -> Replica | None:
        """Return a Pod that its volume may tie to its node, although its successor has no place there."""
        if not rollout.old or not (pinned := find_pinned_ordinals(rollout.owner)):
            return None

        # The Pods below a partition stay as they are, and those above the last ordinal get no successor.
        stopping = [replica for replica in rollout.leaving if replica.ordinal >= pinned.start]
        replaced = [replica for replica in stopping if replica.ordinal in pinned]
        new_pod = as_further_replica(admitted)
        selected = {node.name for node in self._filler.find_candidates(new_pod)}
        search = self._filler.start_search(new_pod)
        search.leave_out(stopping)

        with self._room.trying():
            for replica in sorted(replaced, key=lambda replica: replica.ordinal, reverse=True):
                if replica.node.name not in selected or not self._room.take(search.try_on(replica.node), 1):
                    return replica
        return None

    def _roll_out(self, admitted: Subject, rollout: _Rollout) -> pb.PodOnNode:
        """Let the new Pods take their room, and warn if they lack it at the end of the update or on the way."""
        owner = rollout.owner
        new_pod = replace(as_further_replica(admitted), owner=owner)
        nodes = self._filler.find_candidates(new_pod)
        if not rollout.leaving or not nodes:
            return self._filler.place(new_pod, rollout.new_count)

        search = self._filler.start_search(new_pod)
        search.leave_out(rollout.leaving)

        strategy = find_strategy(owner)
        update = None
        if rollout.old and rollout.is_complete and strategy.max_unavailable < owner.wanted:
            planner = UpdatePlanner(search, nodes, self._trials, self._room)
            update = planner.plan(owner, rollout.old, rollout.kept)

        with self._replacing(rollout.leaving):
            result = self._fill_places(new_pod, search, nodes, rollout)
        if not _has_room_for_all(result):
            return self._describe_shortage(new_pod, result)

        # The steps of an update matter only if all replicas have room at its end.
        if update is None or (ending := update.find_ending(strategy)) is Ending.FINISHES:
            return result
        beside_old_pods = self._filler.place(new_pod, count=0)
        if has_room(beside_old_pods) or ending is Ending.GETS_STUCK:
            result = beside_old_pods
        if not find_room_warnings(result):
            result.findings.append(make_room_warning(result, ONLY_AFTER_UPDATE))
        add_sentence(result, describe_ending(ending, update, owner, strategy))
        return result

    def _fill_places(
        self, new_pod: Subject, search: NodeSearch, nodes: Sequence[Node], rollout: _Rollout
    ) -> pb.PodOnNode:
        """Give each node as many new Pods as it loses old ones, and fill the nodes in order with the rest."""
        places = Counter(replica.node.name for replica in rollout.leaving)
        missing = rollout.new_count
        for node in nodes:
            if node.name in places:
                missing -= self._room.take(search.try_on(node), min(places[node.name], missing))
        return self._filler.fill(new_pod, search, nodes, missing)

    def _describe_shortage(self, new_pod: Subject, without_old_pods: pb.PodOnNode) -> pb.PodOnNode:
        """Return the result for replicas that lack room in the end. If not even one more fits now, the fit is a no."""
        if without_old_pods.fit.fits == pb.DECISION_NO:
            return without_old_pods
        result = self._filler.place(new_pod, count=0)
        if not has_room(without_old_pods):
            return result

        (shortage,) = find_room_warnings(without_old_pods)
        if has_room(result):
            result.findings.append(shortage)
        elif warnings := find_room_warnings(result):
            warnings[0].summary = shortage.summary  # it would count the old Pods against the new ones
        else:
            return without_old_pods
        return result

    def _describe_success(self, template: Subject, rollout: _Rollout, placed: pb.PodOnNode) -> pb.PodOnNode:
        """Return a result about the template as it is written, unless it fits only as it was ``placed``."""
        if rollout.leaving:
            result = self.describe_running(template, template, rollout.leaving[0])
        else:
            result = self._filler.place(as_further_replica(template), count=0)
        return result if has_room(result) else placed

    def _replacing(self, replicas: Sequence[Replica]) -> AbstractContextManager[None]:
        return self._room.replacing((node.name, self._trials.find_requests(node, pod)) for pod, node in replicas)


def _has_room_for_all(result: pb.PodOnNode) -> bool:
    return has_room(result) and not find_room_warnings(result)


def _is_earlier_revision(owner: Owner) -> bool:
    """Whether a workload is a ReplicaSet that its Deployment has scaled to zero."""
    return owner.kind == "ReplicaSet" and owner.wanted == 0 and bool(at(owner.value, ("metadata", "ownerReferences")))

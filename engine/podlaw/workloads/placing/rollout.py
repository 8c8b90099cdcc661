"""Simulates how the new Pods of a workload replace its running ones, and reserves their room.

Suppose that a node of 2 CPUs runs the only replica of a Deployment, whose request is raised from 1 CPU to 1500m. The
simulation asks two questions:

1. Do all replicas have room *at the end*? Yes: the old Pod has gone by then.
2. Does each step on the way have room? No: by default, the new Pod must start before the old one stops. The rollout
   *stalls*.
"""

from collections import Counter
from collections.abc import Sequence
from contextlib import AbstractContextManager
from dataclasses import replace
from typing import NamedTuple

from podlaw.manifests.units.subjects import Owner, Subject
from podlaw.messages.responses.outcome import has_room
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.known_nodes import Node
from podlaw.workloads.placing.node_filling import NodeFiller, NodeSearch
from podlaw.workloads.placing.node_room import SharedRoom, requested_in
from podlaw.workloads.placing.node_trials import NodeTrials, as_further_replica
from podlaw.workloads.placing.rolling_update import Ending, RollingUpdate
from podlaw.workloads.placing.running_replicas import Replica
from podlaw.workloads.placing.update_hosts import UpdatePlanner
from podlaw.workloads.placing.update_strategy import find_pinned_ordinals, find_strategy
from podlaw.workloads.placing.update_warnings import describe_ending, has_room_for_all


class Rollout(NamedTuple):
    """What becomes of the running Pods of a workload."""

    owner: Owner
    kept: list[Replica]
    leaving: list[Replica]
    """The Pods that have an outdated template, are being deleted, or are on a Node that is no longer selected."""
    new_count: int
    """How many new Pods need room."""
    is_complete: bool
    """Whether the files have all of its Pods."""

    @property
    def to_stop(self) -> list[Replica]:
        """The leaving Pods that run until the rollout stops them."""
        return [replica for replica in self.leaving if not replica.is_being_deleted]


class Stall(NamedTuple):
    """A rolling update that gets stuck, or may."""

    is_certain: bool
    description: str


class RolloutOutcome(NamedTuple):
    """The result of a simulation."""

    new_pod: Subject
    at_end: pb.PodOnNode
    """What happens to a new Pod once the leaving ones have gone. It has a warning if some replicas lack room."""
    replaces_pods: bool
    stall: Stall | None = None


class RolloutSimulator:
    """Simulates rollouts. ``trials`` asks whether a Pod fits, ``filler`` picks nodes, ``room`` adds up new Pods."""

    def __init__(self, filler: NodeFiller, trials: NodeTrials, room: SharedRoom) -> None:
        self._filler = filler
        self._trials = trials
        self._room = room

    def take_room(self, admitted: Subject, rollout: Rollout) -> RolloutOutcome:
        """Let the new Pods take their room. ``admitted`` is the template as admission leaves it."""
        owner = rollout.owner
        new_pod = replace(as_further_replica(admitted), owner=owner)
        nodes = self._filler.find_candidates(new_pod)
        if not rollout.leaving or not nodes:
            return RolloutOutcome(new_pod, self._filler.place(new_pod, rollout.new_count), replaces_pods=False)

        search = self._filler.start_search(new_pod)
        search.remove_pods(rollout.leaving)

        # The steps start from the present room, so they are planned before the new Pods take any.
        update = self._plan_steps(rollout, search, nodes)
        with self.replacing(rollout.leaving):
            at_end = self._fill_nodes(new_pod, search, nodes, rollout)

        # The steps matter only if all replicas have room at the end.
        stall = _find_stall(update, owner) if update and has_room_for_all(at_end) else None
        return RolloutOutcome(new_pod, at_end, replaces_pods=True, stall=stall)

    def find_displaced(self, admitted: Subject, rollout: Rollout) -> Replica | None:
        """Return a Pod of a StatefulSet that a volume may tie to a node where its successor has no room."""
        if not rollout.to_stop or not (pinned := find_pinned_ordinals(rollout.owner)):
            return None

        # The Pods below a partition stay as they are, and those above the last ordinal get no successor.
        leaving = [replica for replica in rollout.leaving if replica.ordinal >= pinned.start]
        replaced = [replica for replica in leaving if replica.ordinal in pinned]
        new_pod = as_further_replica(admitted)
        selected = {node.name for node in self._filler.find_candidates(new_pod)}
        search = self._filler.start_search(new_pod)
        search.remove_pods(leaving)

        with self._room.trying():
            for replica in sorted(replaced, key=lambda replica: replica.ordinal, reverse=True):
                if replica.node.name not in selected:
                    return replica
                successor = search.try_on(replica.node)
                placed_count = self._room.take(successor, count=1)
                if placed_count == 0:
                    return replica
        return None

    def replacing(self, replicas: Sequence[Replica]) -> AbstractContextManager[None]:
        """Return a context in which new Pods reuse the room of these replicas."""
        return self._room.replacing((node.name, self._trials.find_requests(node, pod)) for pod, node in replicas)

    def _plan_steps(self, rollout: Rollout, search: NodeSearch, nodes: list[Node]) -> RollingUpdate | None:
        """Return the rolling update; None if all old Pods may stop at once, or too little is known."""
        stops_all_at_once = find_strategy(rollout.owner).max_unavailable >= rollout.owner.wanted
        if not rollout.to_stop or stops_all_at_once or not rollout.is_complete:
            return None
        with_room = next(filter(has_room, search.on_its_own(nodes)), None)
        if with_room is None:
            return None
        planner = UpdatePlanner(search, nodes, self._trials, self._room, requested_in(with_room))
        return planner.plan(rollout.owner, rollout.to_stop, rollout.kept)

    def _fill_nodes(
        self, new_pod: Subject, search: NodeSearch, nodes: Sequence[Node], rollout: Rollout
    ) -> pb.PodOnNode:
        """Give each node as many new Pods as it loses old ones, and fill the nodes in order with the rest."""
        freed_slots = Counter(replica.node.name for replica in rollout.leaving)
        remaining = rollout.new_count
        for node in nodes:
            if node.name in freed_slots:
                successor = search.try_on(node)
                placed_count = self._room.take(successor, count=min(freed_slots[node.name], remaining))
                remaining -= placed_count
        return self._filler.fill(new_pod, search, nodes, remaining)


def _find_stall(update: RollingUpdate, owner: Owner) -> Stall | None:
    strategy = find_strategy(owner)
    ending = update.find_ending(strategy)
    if ending is Ending.FINISHES:
        return None
    return Stall(is_certain=ending is Ending.GETS_STUCK, description=describe_ending(ending, update, owner, strategy))

"""Turns what the rules say about the nodes into the numbers with which an update starts."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import ceil
from operator import sub
from typing import Final

from podlaw.answers.placing.known_nodes import Node
from podlaw.answers.placing.node_filling import NodeSearch
from podlaw.answers.placing.node_room import SharedRoom, requested_in, to_numbers
from podlaw.answers.placing.node_trials import NodeTrials
from podlaw.answers.placing.rolling_update import Amounts, Host, OldPod, RollingUpdate, count_places
from podlaw.answers.placing.running_replicas import Replica
from podlaw.engine.values.quantity import parse
from podlaw.manifests.subjects import Owner
from podlaw.messages.outcome import has_room
from podlaw.v1 import policy_pb2 as pb

_STATEFUL_SET: Final = "StatefulSet"
_MILLI: Final = 1000


class UpdatePlanner:
    """Plans the update of one workload. The ``search`` tries its new Pod on ``nodes``, without the old ones."""

    def __init__(self, search: NodeSearch, nodes: Sequence[Node], trials: NodeTrials, room: SharedRoom) -> None:
        self._search = search
        self._nodes = nodes
        self._trials = trials
        self._room = room
        self._requests: dict[str, Fraction] = {}

    def plan(self, owner: Owner, old: Sequence[Replica], kept: Sequence[Replica]) -> RollingUpdate | None:
        """Return the update that replaces the ``old`` Pods; None if a new Pod has room nowhere."""
        first = next(filter(has_room, self._search.on_its_own(self._nodes)), None)
        if first is None:
            return None
        self._requests = requested_in(first)

        scales_first = owner.kind != _STATEFUL_SET
        added_old_pods = max(owner.wanted - len(old) - len(kept), 0) if scales_first else 0
        hosts = self._describe_own_nodes(owner, old, kept)
        others = [node for node in self._nodes if node.name not in hosts]
        spare = self._describe_other_nodes(others, list(hosts.values()), owner.wanted - len(kept), added_old_pods)

        requests = self._to_amounts(self._requests)
        return RollingUpdate([*hosts.values(), *spare], requests, owner.wanted, scales_first=scales_first)

    def _describe_own_nodes(self, owner: Owner, old: Sequence[Replica], kept: Sequence[Replica]) -> dict[str, Host]:
        old_pods = defaultdict(list)
        for replica in old:
            pod, node = replica
            requests = self._to_amounts(to_numbers(self._trials.find_requests(node, pod)))
            old_pods[node.name].append(OldPod(requests, replica.ordinal + 1 if owner.kind == _STATEFUL_SET else 0))
        new_pods = Counter(replica.node.name for replica in kept)

        selected = {node.name for node in self._nodes}
        hosts = {}
        for name, node in {replica.node.name: replica.node for replica in (*old, *kept)}.items():
            host = self._describe(self._search.try_on(node), old_pods[name])
            hosts[name] = host._replace(new_pods=new_pods[name], is_open=host.is_open and name in selected)
        return hosts

    def _describe_other_nodes(
        self, nodes: Sequence[Node], own: Sequence[Host], new_count: int, added_old_pods: int
    ) -> list[Host]:
        """Return further hosts, until all new Pods would have room even if each added old Pod filled one."""
        requests = self._to_amounts(self._requests)
        places = [count_places(host, requests) for host in own]
        # An old Pod may fit on a node that is too full for a new one.
        results = map(self._search.try_on, nodes) if added_old_pods else self._search.beside_new_pods(nodes)

        hosts = []
        while sum(sorted(places, reverse=True)[added_old_pods:]) < new_count and (result := next(results, None)):
            host = self._describe(result, [])
            if host.is_open and (added_old_pods or count_places(host, requests)):
                hosts.append(host)
                places.append(count_places(host, requests))
        return hosts

    def _describe(self, result: pb.PodOnNode, old_pods: Sequence[OldPod]) -> Host:
        """Return a host with its old Pods, from a trial without them."""
        rows = result.fit.resources
        room = {row.resource: parse(row.free).exact - self._room.taken(result.node_name, row.resource) for row in rows}
        free = self._to_amounts(room)
        for pod in old_pods:
            free = tuple(map(sub, free, pod.requests))

        is_too_small = any(parse(row.requested).exact > parse(row.free).exact for row in rows)
        return Host(free, tuple(sorted(old_pods)), is_open=has_room(result) or is_too_small)

    def _to_amounts(self, by_resource: Mapping[str, Fraction]) -> Amounts:
        return tuple(ceil(by_resource.get(resource, 0) * _MILLI) for resource in self._requests)

"""Turns what the rules say about the nodes into the numbers with which an update starts.

Suppose that a node runs two old Pods of a Deployment, which request 1 CPU each. The new Pod is tried there without
them, and the rules report 3 free CPUs. If only CPU is counted, the node becomes this *host*, in thousandths:

    Host(free=(1000,), old_pods=(OldPod((1000,)), OldPod((1000,))))

Nodes without Pods of the workload become hosts too, but only as many as the new Pods can need.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import ceil
from operator import sub
from typing import Final, NamedTuple

from podlaw.engine.values.quantity import parse
from podlaw.manifests.units.subjects import Owner
from podlaw.messages.responses.outcome import has_room
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.known_nodes import Node
from podlaw.workloads.placing.node_filling import NodeSearch
from podlaw.workloads.placing.node_room import SharedRoom, to_numbers
from podlaw.workloads.placing.node_trials import NodeTrials
from podlaw.workloads.placing.rolling_update import Amounts, Host, OldPod, RollingUpdate, count_slots
from podlaw.workloads.placing.running_replicas import Replica

_STATEFUL_SET: Final = "StatefulSet"
_MILLI: Final = 1000


class UpdatePlanner(NamedTuple):
    """Plans the update of one workload. The ``search`` tries its new Pod on ``nodes``, without the old ones."""

    search: NodeSearch
    nodes: Sequence[Node]
    trials: NodeTrials
    room: SharedRoom
    requests: Mapping[str, Fraction]
    """What a new Pod requests. All ``Amounts`` list these resources, in this order."""

    def plan(self, owner: Owner, old: Sequence[Replica], kept: Sequence[Replica]) -> RollingUpdate:
        """Return the update that replaces the ``old`` Pods."""
        # A Deployment that is also scaled up first adds Pods of its old template.
        scales_first = owner.kind != _STATEFUL_SET
        added_old_pods = max(owner.wanted - len(old) - len(kept), 0) if scales_first else 0
        hosts = self._describe_own_nodes(owner, old, kept)
        others = [node for node in self.nodes if node.name not in hosts]
        spare = self._describe_other_nodes(others, list(hosts.values()), owner.wanted - len(kept), added_old_pods)

        requests = self._to_amounts(self.requests)
        return RollingUpdate([*hosts.values(), *spare], requests, owner.wanted, scales_first=scales_first)

    def _describe_own_nodes(self, owner: Owner, old: Sequence[Replica], kept: Sequence[Replica]) -> dict[str, Host]:
        old_pods = defaultdict(list)
        for replica in old:
            pod, node = replica
            requests = self._to_amounts(to_numbers(self.trials.find_requests(node, pod)))
            old_pods[node.name].append(OldPod(requests, replica.ordinal + 1 if owner.kind == _STATEFUL_SET else 0))
        new_pods = Counter(replica.node.name for replica in kept)

        selected = {node.name for node in self.nodes}
        hosts = {}
        for name, node in {replica.node.name: replica.node for replica in (*old, *kept)}.items():
            host = self._describe(self.search.try_on(node), old_pods[name])
            hosts[name] = host._replace(new_pods=new_pods[name], is_open=host.is_open and name in selected)
        return hosts

    def _describe_other_nodes(
        self, nodes: Sequence[Node], own: Sequence[Host], new_count: int, added_old_pods: int
    ) -> list[Host]:
        """Return further hosts, until all new Pods would have room even if each added old Pod filled one."""
        requests = self._to_amounts(self.requests)
        slots = [count_slots(host, requests) for host in own]
        # An old Pod may fit on a node that is too full for a new one.
        results = map(self.search.try_on, nodes) if added_old_pods else self.search.beside(self.room, nodes)

        hosts = []
        while _slots_left_at_worst(slots, added_old_pods) < new_count:
            result = next(results, None)
            if result is None:
                break
            host = self._describe(result, [])
            if host.is_open and (added_old_pods or count_slots(host, requests)):
                hosts.append(host)
                slots.append(count_slots(host, requests))
        return hosts

    def _describe(self, result: pb.PodOnNode, old_pods: Sequence[OldPod]) -> Host:
        """Return a host with its old Pods, from a trial without them."""
        rows = result.fit.resources
        room = {row.resource: parse(row.free).exact - self.room.taken(result.node_name, row.resource) for row in rows}
        free = self._to_amounts(room)
        for pod in old_pods:
            free = tuple(map(sub, free, pod.requests, strict=False))

        # A node that only lacks room stays open, because the update counts room itself. Any other cause closes it.
        is_too_small = any(parse(row.requested).exact > parse(row.free).exact for row in rows)
        return Host(free, tuple(sorted(old_pods)), is_open=has_room(result) or is_too_small)

    def _to_amounts(self, by_resource: Mapping[str, Fraction]) -> Amounts:
        return tuple(ceil(by_resource.get(resource, 0) * _MILLI) for resource in self.requests)


def _slots_left_at_worst(slots_by_host: Sequence[int], added_old_pods: int) -> int:
    """Return how many new Pods have room if each added old Pod fills one of the emptiest hosts."""
    emptiest_first = sorted(slots_by_host, reverse=True)
    return sum(emptiest_first[added_old_pods:])

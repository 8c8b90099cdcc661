"""Remembers what the rules have found free on each node, so that not every workload asks about every full one."""

from collections import defaultdict
from collections.abc import Mapping
from fractions import Fraction

from podlaw.engine.values.quantity import parse
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.known_nodes import Node
from podlaw.workloads.placing.node_room import PODS, SharedRoom
from podlaw.workloads.placing.pod_identity import bound_node


class FullNodes:
    """What was free for earlier new Pods that named no node, by node and resource."""

    def __init__(self) -> None:
        self._free: dict[str, dict[str, Fraction]] = defaultdict(dict)

    def remember(self, node: Node, result: pb.PodOnNode) -> None:
        """Note what was free for a new Pod, if the same is free for any other."""
        if node.state.unbound_pods or not all(map(bound_node, node.pods)):
            return  # whether such a Pod counts depends on the name or the priority of the new one
        if not any(row.resource == PODS and parse(row.allocatable).sign for row in result.fit.resources):
            return  # an incomplete Node may have more than it lists
        self._free[node.name].update((row.resource, parse(row.free).exact) for row in result.fit.resources)

    def is_full(self, node: Node, requests: Mapping[str, Fraction], room: SharedRoom) -> bool:
        """Whether a node is known to have no room for a Pod beside the new Pods in ``room``."""
        for resource, free in self._free[node.name].items():
            if resource in requests and requests[resource] + room.taken(node.name, resource) > free:
                return True
        return False

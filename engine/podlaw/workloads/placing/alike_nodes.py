"""Asks once for all Nodes on which a Pod has the same fit. Otherwise, a DaemonSet costs a request for each Node."""

from collections.abc import Callable, Iterable, Iterator
from typing import Final

from podlaw.manifests.json_path import at, items_at
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.known_nodes import Node

FIELDS_OF_FIT: Final = (
    ("metadata", "labels", "kubernetes.io/os"),
    ("spec", "taints"),
    ("spec", "unschedulable"),
    ("status", "allocatable"),
    ("status", "capacity"),
    ("status", "nodeInfo", "architecture"),
    ("status", "nodeInfo", "kubeletVersion"),
    ("status", "nodeInfo", "operatingSystem"),
)
"""What the shipped rules read of a Node, besides its name, its conditions and the labels that the Pod selects."""


def find_fits(
    nodes: Iterable[Node], try_on: Callable[[Node], pb.PodOnNode], *, may_share: bool
) -> Iterator[pb.PodOnNode]:
    """Yield the fit of a Pod on each node, all of which it selects. The results have only the node, fit and cgroup."""
    shared: dict[str, pb.PodOnNode] = {}

    for node in nodes:
        if may_share and _is_empty(node):
            key = _describe(node)
            # An unknown fit may come from a damaged field that the other Nodes do not have.
            if key not in shared or shared[key].fit.fits == pb.DECISION_UNKNOWN:
                shared[key] = try_on(node)
            result = shared[key]
        else:
            result = try_on(node)
        yield pb.PodOnNode(node_name=node.name, fit=result.fit, cgroup=result.cgroup)


def _is_empty(node: Node) -> bool:
    return not (node.state.pods or node.state.summary or node.state.metrics)


def _describe(node: Node) -> str:
    """Return a text that is the same for Nodes that are alike. The times and messages of conditions decide nothing."""
    fields = [at(node.manifest, path) for path in FIELDS_OF_FIT]
    for condition in items_at(node.manifest, "status", "conditions"):
        fields += (at(condition, ("type",)), at(condition, ("status",)))
    return repr(fields)

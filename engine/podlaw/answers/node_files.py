"""Finds the state of nodes among manifests: Nodes, the summaries of their kubelets, and a kubelet's configuration."""

from collections import Counter
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoder import encode
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import text_at
from podlaw.manifests.kubelet_files import CONFIGURATION, SUMMARY
from podlaw.manifests.state import is_of
from podlaw.manifests.subjects import Subject
from podlaw.messages.objects import read
from podlaw.v1 import policy_pb2 as pb

_NODE: Final = "Node"


class NodeFiles(NamedTuple):
    """What one unit says about nodes. ``summaries`` are by the name of their Node, "" without Nodes."""

    nodes: list[Subject]
    summaries: dict[str, Subject]
    configuration: Subject | None
    remarks: list[str]

    @property
    def kinds(self) -> Counter[str]:
        """How many objects of each kind are used."""
        return Counter({_NODE: len(self.nodes), SUMMARY: len(self.summaries), CONFIGURATION: bool(self.configuration)})

    @property
    def are_named(self) -> bool:
        """Whether a Node is in a file that somebody named, and not only found in a folder."""
        return any(node.source is not None and not node.source.is_discovered for node in self.nodes)

    def add_to(self, state: pb.NodeState, name: str) -> None:
        """Add the summary of a node to its state, with the configuration; what the state has already stays."""
        if name in self.summaries and not (state.summary or state.metrics):
            state.summary = encode(self.summaries[name].value).decode()
        if self.configuration is not None and not state.kubelet_config:
            state.kubelet_config = encode(self.configuration.value).decode()


def first_node(unit: Documents, state: pb.NodeState | None) -> Any:
    """Return the first Node among the objects, or else that of the state; None if there is none."""
    if nodes := node_files(unit).nodes:
        return nodes[0].value
    return read(state.node, "", _NODE, []) if state is not None and state.HasField("node") else None


def node_files(unit: Documents) -> NodeFiles:
    """Return the files about nodes. A summary that was only found in a folder counts if its Node is there, too."""
    objects = unit.state.objects
    nodes = [node for node in objects if node.kind == _NODE and is_of(node.value, ("",))]
    names = {node.name for node in nodes}
    summaries: dict[str, Subject] = {}
    remarks = []
    for summary in (subject for subject in objects if subject.kind == SUMMARY and "apiVersion" not in subject.value):
        name = text_at(summary.value, "node", "nodeName")
        if name not in names and summary.source is not None and summary.source.is_discovered:
            continue
        if len(names) == 1 and not name:
            (name,) = names
        if names and name not in names:
            remarks.append(f"The summary in {summary.place} is not used: Node {name!r} is not among the files.")
        elif (first := summaries.setdefault(name if names else "", summary)) is not summary:
            remarks.append(f"The summary in {summary.place} is not used: the one in {first.place} comes first.")
    configurations = [subject for subject in objects if subject.kind == CONFIGURATION and (summaries or nodes)]
    if len(configurations) > 1:
        remarks.append(f"Of {len(configurations)} kubelet configurations, {configurations[0].place} is used.")
    return NodeFiles(nodes, summaries, next(iter(configurations), None), remarks)

"""Finds the state of nodes among manifests: Nodes, the summaries of their kubelets, and a kubelet's configuration."""

from collections import Counter
from typing import Any, Final, NamedTuple

from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.files.kubelet_files import CONFIGURATION, SUMMARY
from podlaw.manifests.json_path import text_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import is_of
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.requests.objects import read
from podlaw.v1 import policy_pb2 as pb

_NODE: Final = "Node"


class NodeManifests(NamedTuple):
    """What one set of manifests says about nodes.

    ``summaries`` are the kubelets' usage statistics by the name of their Node; if there are no Nodes, the key is "".
    ``remarks`` tell the user which files are not used.
    """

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


def given_node(state: pb.NodeState | None) -> Any:
    """Return the Node in the caller's state; None if there is none."""
    return read(state.node, "", _NODE, []) if state is not None and state.HasField("node") else None


def node_files(unit: Documents) -> NodeManifests:
    """Return the files about nodes in a unit, with remarks about those that are not used."""
    objects = unit.state.objects
    nodes = [node for node in objects if node.kind == _NODE and is_of(node.value, "")]
    summaries, remarks = _match_summaries(objects, {node.name for node in nodes})

    configurations = []
    if summaries or nodes:
        configurations = [subject for subject in objects if subject.kind == CONFIGURATION]
    if len(configurations) > 1:
        remarks.append(f"Of {len(configurations)} kubelet configurations, {configurations[0].place} is used.")
    return NodeManifests(nodes, summaries, configurations[0] if configurations else None, remarks)


def _match_summaries(objects: list[Subject], node_names: set[str]) -> tuple[dict[str, Subject], list[str]]:
    """Return the first summary of each Node, and remarks about the other summaries."""
    candidates = [subject for subject in objects if subject.kind == SUMMARY and "apiVersion" not in subject.value]
    summaries: dict[str, Subject] = {}
    remarks = []
    for summary in candidates:
        name = text_at(summary.value, "node", "nodeName")
        # A summary that was only found in a folder counts if its Node is there, too.
        is_discovered = summary.source is not None and summary.source.is_discovered
        if is_discovered and name not in node_names:
            continue

        if not node_names:
            name = ""
        elif not name and len(node_names) == 1:
            (name,) = node_names
        elif name not in node_names:
            remarks.append(f"The summary in {summary.place} is not used: Node {name!r} is not among the files.")
            continue

        first = summaries.setdefault(name, summary)
        if first is not summary:
            remarks.append(f"The summary in {summary.place} is not used: the one in {first.place} comes first.")
    return summaries, remarks

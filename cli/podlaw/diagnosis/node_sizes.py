"""Warns of Pods in files that are larger than every node of the cluster."""

from dataclasses import replace
from typing import Any, Final

from podlaw.answers.answer import Answer, Ask, Outcome, RefusedQuestion
from podlaw.cluster.resources import NODES
from podlaw.diagnosis.inventory import Inventory, name_of
from podlaw.diagnosis.questions import is_eligible
from podlaw.engine.values.quantity import parse
from podlaw.manifests.decoder import encode
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.subjects import POD
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb

_TOO_LARGE: Final = "nodes/too-small"
_ALLOCATABLE: Final = ("status", "allocatable")
_UNCHECKED: Final = "Whether a node is large enough was not checked, because the nodes cannot be read."


def with_node_size(answer: Answer, unit: Documents, inventory: Inventory, ask: Ask) -> Answer:
    """Return an answer with a warning if its Pod fits on no node that it may use, even an empty one."""
    subject, verdict = answer.subject, answer.verdict
    is_new = subject.kind == POD and subject.source is not None and answer.outcome is Outcome.ADMITTED
    if verdict is None or not is_new or _TOO_LARGE in unit.ignored:
        return answer
    listing = inventory.listing(NODES)
    if listing.error and _UNCHECKED not in unit.remarks:
        unit.remarks.append(_UNCHECKED)
    bound = text_at(subject.value, "spec", "nodeName")
    unbound = replace(subject, value=changed(subject.value, ("spec", "nodeName"), None), may_exist=True)
    request = request_with(unit.state.inputs_for(unbound), pb.EvaluateRequest(kubernetes=verdict.kubernetes))
    too_small: list[pb.PodOnNode] = []
    for nodes in listing.by(_size).values():
        usable = (node for node in nodes if (name_of(node) == bound if bound else is_eligible(subject.value, node)))
        if (node := next(usable, None)) is None:
            continue
        on_node = _on_empty(node, request, ask)
        if on_node.fit.fits != pb.DECISION_NO:
            return answer
        too_small.append(on_node)
    if not too_small:
        return answer
    closest = max(too_small, key=_share)
    reason = next((finding.summary for finding in closest.findings if finding.stage == "fit"), "")
    summary = f"no node that it may use is large enough, so it waits for a larger one. Even alone, {reason}"
    return answer.with_findings([pb.Finding(name=_TOO_LARGE, severity=pb.SEVERITY_WARNING, summary=summary)])


def _size(node: Any) -> list[object]:
    return [encode(at(node, _ALLOCATABLE))] if at(node, _ALLOCATABLE) else []


def _on_empty(node: Any, request: pb.EvaluateRequest, ask: Ask) -> pb.PodOnNode:
    """Return the fit on a node without its Pods, and without its conditions, which pass."""
    bare = {"kind": "Node", "metadata": {"name": name_of(node)}, "status": {"allocatable": at(node, _ALLOCATABLE)}}
    wanted = pb.EvaluateRequest(node={"node": {"manifest": encode(bare)}})
    wanted.MergeFrom(request)
    try:
        return ask(wanted).verdict.on_node
    except RefusedQuestion:
        return pb.PodOnNode()


def _share(on_node: pb.PodOnNode) -> float:
    """Return how much of its scarcest request a node could take."""
    rooms = (room for room in on_node.fit.resources if parse(room.requested).sign)
    return min((float(parse(room.allocatable).exact / parse(room.requested).exact) for room in rooms), default=0)

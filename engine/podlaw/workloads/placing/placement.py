"""Adds to each answer what happens to its Pod on a node."""

from collections.abc import Callable, Container, Iterable, Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD
from podlaw.messages.requests.cluster_versions import ClusterVersions
from podlaw.messages.responses.topics import is_node_note
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, split_by_unit
from podlaw.workloads.placing.node_files import NodeManifests, node_files
from podlaw.workloads.unit_versions import versions_of_units

if TYPE_CHECKING:
    from podlaw.workloads.placing.known_nodes import KnownNodes


def with_nodes(  # noqa: PLR0913 - the options are named
    singles: Iterable[Answer],
    documents: Documents,
    ask: Ask,
    state: pb.NodeState | None = None,
    *,
    wanted: pb.EvaluateRequest,
    report: pb.NodeReport | None = None,
    on_placed: Callable[[Answer], None] = lambda _: None,
) -> Iterator[Answer]:
    """Yield the answers of ``singles`` in order. If there is a node, each Pod gets ``on_node`` and its findings.

    ``state`` is the caller's node, and ``wanted`` has the version, time and user for all requests. ``report`` is
    filled in for the first node that has a summary. ``on_placed`` gets each Pod right after the requests about it.
    """
    by_unit = split_by_unit(singles, documents)
    shared_nodes: KnownNodes | None = None

    for unit, versions in zip(documents.units, versions_of_units(documents, wanted, state), strict=True):
        answers = by_unit[unit]
        files = node_files(unit)
        documents.remarks += [remark for remark in files.remarks if remark not in documents.remarks]

        pods = [answer for answer in answers if _can_place(answer)]
        shares_nodes = _shares_nodes(unit, files, documents)
        has_node = files.nodes or files.summaries or shared_nodes or state is not None
        if not has_node or not (pods or shares_nodes):
            yield from answers
            continue

        # These take long to import, and most inputs have no node.
        from podlaw.workloads.placing.autoscaled import Autoscalers
        from podlaw.workloads.placing.known_nodes import NodeCollector
        from podlaw.workloads.placing.node_choice import NodeChooser
        from podlaw.workloads.placing.node_trials import NodeTrials

        settings = _copy_settings(wanted, versions)
        if shared_nodes and not files.nodes:
            nodes = shared_nodes
        else:
            collector = NodeCollector(unit, pods, ask, settings)
            nodes = collector.collect(files, state or pb.NodeState())
            if report is not None and not report.pods and nodes.first_report is not None:
                report.CopyFrom(nodes.first_report)
            documents.skipped -= files.kinds
            if shares_nodes:
                shared_nodes = nodes
        chooser = NodeChooser(nodes, NodeTrials(unit, pods, nodes, ask, settings))

        autoscalers = Autoscalers(unit, ask)
        placed = {}
        for answer in chooser.sort(pods):
            on_node = chooser.place(autoscalers.scale(answer))
            placed[answer] = _add_to_answer(answer, on_node, nodes, unit.ignored)
            on_placed(placed[answer])
        yield from (placed.get(answer, answer) for answer in answers)


def _copy_settings(request: pb.EvaluateRequest, versions: ClusterVersions) -> pb.EvaluateRequest:
    settings = versions.as_request()
    settings.time = request.time
    if request.HasField("user"):
        settings.user.CopyFrom(request.user)
    return settings


def _shares_nodes(unit: Documents, files: NodeManifests, documents: Documents) -> bool:
    """Whether the Nodes of a unit also serve the units without Nodes, as in ``-f node.yaml -f chart/``."""
    has_plain_files = unit is documents.units[0]
    return has_plain_files and files.are_named and any(subject.kind == POD for subject in documents.subjects)


def _can_place(answer: Answer) -> bool:
    return answer.subject.kind == POD and answer.verdict is not None and not answer.subject.unknown_resources


def _add_to_answer(answer: Answer, on_node: pb.PodOnNode, nodes: KnownNodes, ignored: Container[str]) -> Answer:
    findings = [one for one in _select_findings(on_node, nodes) if one.name not in ignored]
    answer = answer.with_findings(one for one in findings if one not in answer.findings)

    # On a node, it matters how many Pods a workload has.
    if nodes.are_in_files or on_node.node_name:
        answer = replace(answer, why_not_checked=answer.why_not_checked or answer.subject.unknown_usage)
    if answer.verdict is not None:
        answer.verdict.on_node.CopyFrom(on_node)
        for finding in on_node.findings:
            if finding.name in ignored and is_node_note(finding):
                answer.verdict.on_node.findings.remove(finding)
    return answer


def _select_findings(on_node: pb.PodOnNode, nodes: KnownNodes) -> Iterator[pb.Finding]:
    """Yield the findings to add to an answer. One about the node's files goes only to the first Pod."""
    for finding in on_node.findings:
        if is_node_note(finding):
            continue  # it stays in ``on_node``, where --strict does not count it
        if finding.root == "node":
            key = finding.SerializeToString(deterministic=True)
            if not nodes.has_files or key in nodes.seen_findings:
                continue
            nodes.seen_findings.add(key)
        yield finding

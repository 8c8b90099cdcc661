"""Finds the Pods of many nodes that are over or near a limit on local storage, and those that are evicted first."""

from collections import Counter, defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import IO, Any, Final
from zlib import crc32

from podlaw.analysis.handover import receiver
from podlaw.answers.input_names import InputNames
from podlaw.answers.node_overview import build_overview, names_in_rules
from podlaw.answers.old_node_rules import report_from
from podlaw.engine import Policy, RequestError
from podlaw.engine.values.quantity import parse
from podlaw.fleet.counting import Fact, Tally
from podlaw.fleet.files import Part, records
from podlaw.fleet.objects import JSON, objects_in
from podlaw.fleet.question import Question
from podlaw.manifests.decoder import decode_file, encode
from podlaw.manifests.documents import FILE
from podlaw.manifests.json_path import text_at
from podlaw.manifests.subjects import POD
from podlaw.messages.evaluation import evaluate
from podlaw.messages.findings import labelled
from podlaw.messages.nearest_version import kubelet_version, nearest_version
from podlaw.messages.outcome import UNUSABLE
from podlaw.messages.request_builder import state_with
from podlaw.v1 import policy_pb2 as pb

SUMMARY: Final = FILE
"""The limits of the statistics of a node."""

_GROUPS: Final = 64
"""Into how many files Pods are sorted, so that only the Pods of some nodes are in memory at once."""

_QUESTIONS: Final = ("localStorageReport", "ranking")
_NEAR: Final = 0.9
"""From which part of a limit on a Pod is near it."""

Node = tuple[str, str]
"""A cluster and the name of a node."""


def node_tally(
    question: Question,
    parts: Iterable[Part],
    summaries: Mapping[Node, Path],
    folder: Path,
    configs: Mapping[Node, Any] | None = None,
) -> Tally:
    """Return the facts about nodes, with the rules and the Kubernetes version of the last side.

    ``summaries`` are files with what the kubelet of each node answers at ``/stats/summary``. ``folder`` is for
    temporary files. ``configs`` are the settings of kubelets.
    """
    tally: Tally = Counter()
    side = question.sides[-1]
    policy = Policy.load(side.rules)
    nodes = _sort(parts, summaries, folder)
    for file in sorted(folder.glob("*.pods")):
        pods: dict[Node, list[Any]] = defaultdict(list)
        for line in file.read_bytes().splitlines():
            held = JSON.decode(line.decode())
            pods[held["cluster"], held["pod"]["spec"]["nodeName"]].append(held["pod"])
        for node, own in pods.items():
            inputs = {"nodePods": own, "summary": decode_file(summaries[node].read_bytes(), SUMMARY)}
            inputs |= {key: of[node] for key, of in (("kubeletConfig", configs), ("node", nodes)) if of and node in of}
            of_cluster = question.versions.get(node[0], "")  # for files, podlaw.yaml names it
            version = side.kubernetes or ("" if node[0] else of_cluster) or kubelet_version(nodes.get(node))
            version, _ = nearest_version(version or of_cluster, policy.minors)
            files = {} if summaries[node].is_relative_to(folder) else {"summary": str(summaries[node])}
            tally.update(_facts(node, inputs, InputNames(files), policy, version))
    return tally


def _sort(parts: Iterable[Part], summaries: Container[Node], folder: Path) -> dict[Node, Any]:
    """Write the Pods of these nodes to files, all Pods of a node to the same one; return the Nodes."""
    nodes = {}
    with ExitStack() as stack:
        files: dict[int, IO[bytes]] = {}
        objects = ((part.cluster, *one) for part in parts for held in records(part) for one in objects_in(held, part))
        for cluster, value, kind in objects:
            if kind == "Node" and (node := (cluster, text_at(value, "metadata", "name"))) in summaries:
                nodes[node] = value
            elif kind == POD and (node := (cluster, text_at(value, "spec", "nodeName"))) in summaries:
                group = crc32(node[1].encode()) % _GROUPS
                if group not in files:
                    files[group] = stack.enter_context((folder / f"{group}.pods").open("wb"))
                files[group].write(encode({"cluster": cluster, "pod": value}) + b"\n")
    return nodes


def _facts(node: Node, inputs: Mapping[str, Any], sources: InputNames, policy: Policy, version: str) -> Iterator[Fact]:
    name = f"{node[1]}{f' in {node[0]}' if node[0] else ''}"
    try:
        response = evaluate(pb.EvaluateRequest(kubernetes=version, node=state_with(inputs)), policy)
    except RequestError as error:
        yield "failed", name, "Node", str(error)
        return
    report = response.node_report
    errors = sources.errors(report.findings)
    unusable = {finding.field for finding in report.findings if finding.name == UNUSABLE}
    warnings = [labelled(finding) for finding in report.findings if finding.name != UNUSABLE]
    if failures := {one.refused for one in response.answers if one.refused and one.question in _QUESTIONS}:
        yield from (("failed", name, "Node", text) for text in errors.values() or failures)
    else:
        warnings += errors.values()
    warnings += (f"Pod {pod.object.name}: {labelled(finding)}" for pod in report.pods for finding in pod.findings)
    if not receiver(policy):
        report = report_from(build_overview(inputs, response.answers, version))
    gaps = (gap for pod in report.pods for gap in pod.unknown if gap.part == "ranks" and gap.input not in unusable)
    warnings += map(sources.cause, gaps)
    yield from (("warning", name, text) for text in dict.fromkeys(warnings))
    names = {f"nodePods[{index}]": pod for index, pod in enumerate(names_in_rules(inputs["nodePods"]))}
    for pod in report.pods:
        for check in pod.storage.checks:
            if check.is_over or parse(check.used).exact >= parse(check.limit).exact * _NEAR:
                yield "over" if check.is_over else "near", name, names[pod.about], check.part, check.used, check.limit
    for about, signals in _first_to_go(report).items():
        yield "first", name, names[about], ", ".join(signals)


def _first_to_go(report: pb.NodeReport) -> dict[str, list[str]]:
    """Return the signals for which a Pod is evicted first, by its place in the request."""
    orders = defaultdict(list)
    for pod in report.pods:
        for rank in () if pod.eviction.is_protected else pod.ranks:
            orders[rank.signal].append((rank.rank, pod.about))
    signals = defaultdict(list)
    for signal, order in orders.items():
        signals[min(order)[1]].append(signal)
    return signals

"""Rewords the findings about a node for the terminal, where the inputs are files and options, not request fields.

For example, the path ``node.summary`` in a finding becomes the name of the file that has the kubelet's summary.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from podlaw.cli.output.assumed_storage import ASSUMED_STORAGE, NODE_PRESSURE, storage_answer
from podlaw.manifests.json_path import text_at
from podlaw.manifests.units.contents import Documents
from podlaw.messages.responses.outcome import NOT_CHECKED_ON_NODE, UNUSABLE, not_checked_finding, unknown_to_report
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.input_names import InputNames
from podlaw.workloads.placing.node_files import node_files

_HOW_TO_ADD: Final = {
    "node": "add it to -f",
    "summary": "add one with each Pod's usage to -f (see `podlaw node --help`)",
}


def input_names_by_node(documents: Documents) -> dict[str, InputNames]:
    """Return the files that the inputs about each node came from, by its name. Without a Node, the name is "".

    Any other name can be looked up too, and has no files. It advises adding them only if no node has any.
    """
    files_by_node: dict[str, dict[str, str]] = defaultdict(dict)
    for manifests in map(node_files, documents.units):
        nodes = {text_at(node.value, "metadata", "name"): node for node in manifests.nodes}
        for name, node in nodes.items():
            files_by_node[name]["node"] = node.place if len(manifests.nodes) > 1 else node.file
        for name, summary in manifests.summaries.items():
            files_by_node[name]["summary"] = summary.file
        if manifests.configuration:
            for name in (*nodes, *manifests.summaries):
                files_by_node[name]["kubeletConfig"] = manifests.configuration.file

    names = {name: InputNames(files, _HOW_TO_ADD) for name, files in files_by_node.items()}
    advice_without_files = {} if files_by_node else _HOW_TO_ADD
    return defaultdict(lambda: InputNames(steps=advice_without_files), names)


def name_inputs(answers: Iterable[Answer], documents: Documents) -> None:
    """Make the findings about a node name files instead of request fields, and remove those that repeat a cause."""
    names_by_node = input_names_by_node(documents)
    for answer in answers:
        if answer.verdict and answer.verdict.HasField("on_node"):
            _reword_findings(answer.verdict, names_by_node[answer.verdict.on_node.node_name])


def _reword_findings(verdict: pb.Verdict, names: InputNames) -> None:
    errors = names.errors(verdict.findings)  # has only one field for each cause
    for finding in list(verdict.findings):
        if finding.name == NOT_CHECKED_ON_NODE:
            if unknown := unknown_to_report(verdict.on_node, has_assumed_usage=True):
                finding.summary = finding.message = _describe_unknown(unknown, verdict.on_node, names)
        elif finding.name == UNUSABLE:
            if finding.field in errors:
                finding.summary = finding.message = errors.pop(finding.field)
            else:  # another finding has the same cause
                verdict.findings.remove(finding)


def _describe_unknown(unknown: pb.Unknown, pod: pb.PodOnNode, names: InputNames) -> str:
    """Return the warning about an open question. If there is an answer about local storage, the warning includes it."""
    warning = not_checked_finding(unknown, pod, names.cause).summary
    storage = storage_answer(pod)
    if not storage:
        return warning
    if unknown.input == ASSUMED_STORAGE or is_node_missing(unknown, names):  # the user asks only about storage
        return storage
    if unknown.part == NODE_PRESSURE:  # that answer mentions node pressure already
        return storage_answer(pod, pressure_cause=f": {names.cause(unknown)}")
    return f"{warning}; {storage}"


def is_node_missing(unknown: pb.Unknown, names: InputNames) -> bool:
    """Whether something is unknown because no file has a Node."""
    return unknown.input == "node.node" and "node" not in names.files

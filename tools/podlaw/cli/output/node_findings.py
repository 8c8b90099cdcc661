"""Rewords the findings about a node for the terminal, where the inputs are files and options, not request fields.

For example, the path ``node.summary`` in a finding becomes the name of the file that has the kubelet's summary.

With `--assumed-usage ephemeral-storage=5Gi`, the user also asks whether a Pod stays within its storage limits.
:func:`storage_answer` lists the answers, and the report shows the answer once:

- If the Pod is evicted, a warning of the rules says so.
- If something else about the node is not checked, :func:`name_inputs` puts the answer into the warning about that.
- Otherwise, :mod:`.on_node` prints it as a note.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.answers.input_names import InputNames
from podlaw.answers.placing.node_files import node_files
from podlaw.manifests.contents import Documents
from podlaw.manifests.json_path import text_at
from podlaw.messages.outcome import NOT_CHECKED_ON_NODE, UNUSABLE, not_checked_finding, unknown_to_report
from podlaw.v1 import policy_pb2 as pb

_ASSUMED_STORAGE: Final = "node.assumedUsage[ephemeral-storage]"
_NODE_PRESSURE: Final = "nodePressure"
_HOW_TO_ADD: Final = {
    "node": "add it to -f",
    "summary": "add one with each Pod's usage to -f (see `podlaw node --help`)",
}


def input_names_by_node(documents: Documents | None) -> dict[str, InputNames]:
    """Return the files that the inputs about each node came from, by its name. Without a Node, the name is "".

    Any other name can be looked up too, and has no files. It advises adding them only if no node has any.
    """
    files_by_node: dict[str, dict[str, str]] = defaultdict(dict)
    units = documents.units if documents else ()
    for manifests in map(node_files, units):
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
    errors = names.errors(verdict.findings)
    for finding in list(verdict.findings):
        if finding.name == NOT_CHECKED_ON_NODE:
            if unknown := unknown_to_report(verdict.on_node, has_assumed_usage=True):
                finding.summary = finding.message = _describe_unknown(unknown, verdict.on_node, names)
        elif finding.name == UNUSABLE:
            if finding.field in errors:
                finding.summary = finding.message = errors.pop(finding.field)
            else:
                verdict.findings.remove(finding)


def _describe_unknown(unknown: pb.Unknown, pod: pb.PodOnNode, names: InputNames) -> str:
    """Return the warning about an open question, with the answer about local storage if there is one.

    That answer replaces the usual warning if it is about the same input or about node pressure, or if the user has
    passed no Node. Otherwise it follows the warning, as in "whether the Pod fits is not checked: CAUSE; ANSWER".
    """
    needs_cause = unknown.input != _ASSUMED_STORAGE and not is_node_missing(unknown, names)
    is_about_pressure = unknown.part == _NODE_PRESSURE
    storage = storage_answer(pod, f": {names.cause(unknown)}" if needs_cause and is_about_pressure else "")
    if storage and (is_about_pressure or not needs_cause):
        return storage

    warning = not_checked_finding(unknown, pod, names.cause).summary
    return f"{warning}; {storage}" if storage else warning


def is_node_missing(unknown: pb.Unknown, names: InputNames) -> bool:
    """Whether something is unknown because no file has a Node."""
    return unknown.input == "node.node" and "node" not in names.files


def has_assumed_storage(pod: pb.PodOnNode) -> bool:
    """Whether the usage of local storage is assumed. Only a measured usage is broken down into ``usage_terms``."""
    return pod.eviction.is_assumed and bool(pod.storage.used) and not pod.storage.usage_terms


def storage_answer(pod: pb.PodOnNode, pressure_cause: str = "") -> str:
    """Return whether a Pod stays within its storage limits with an assumed usage, which needs no Node.

    The first situation that applies gives the sentence. MESSAGE is what the rules say about the Pod's eviction::

        no storage usage is assumed    ""
        the Pod is evicted             "", because a warning of the rules says so
        the usage does not decide it   "with 5Gi of files, it may exceed a limit on local storage. --assumed-usage ..."
        the Pod is protected           "MESSAGE"
        there is no MESSAGE            ""
        node pressure is checked       "with 5Gi of files, MESSAGE"
        node pressure is not checked   "node pressure is not checked. With 5Gi of files, the Pod is within its ..."

    In the last sentence, ``pressure_cause`` is inserted after "not checked".
    """
    if not has_assumed_storage(pod) or pod.eviction.evicted == pb.DECISION_YES:
        return ""

    usage = f"with {pod.storage.used} of files"
    for unknown in pod.unknown:
        if unknown.part == "eviction" and unknown.input == _ASSUMED_STORAGE:
            return f"{usage}, it may exceed a limit on local storage. --assumed-usage {unknown.reason}"
    if pod.eviction.is_protected or not pod.eviction.message:  # the usage plays no part
        return pod.eviction.message
    if all(unknown.part != _NODE_PRESSURE for unknown in pod.unknown):  # node pressure is checked
        return f"{usage}, {pod.eviction.message}"

    checks = pod.storage.checks
    is_within = checks and not any(check.is_over for check in checks)
    outcome = "the Pod is within its storage limits" if is_within else "no storage limit evicts the Pod"
    return f"node pressure is not checked{pressure_cause}. With {pod.storage.used} of files, {outcome}"

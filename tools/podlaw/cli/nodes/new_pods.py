"""Puts the answer about a new Pod on a node into the words of ``podlaw node``."""

from collections.abc import Sequence
from typing import Any

from google.protobuf.json_format import MessageToDict

from podlaw.engine.values.records import Record
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.outcome import NOT_CHECKED_ON_NODE, UNUSABLE, remark_on_other_signals, unknown_to_report
from podlaw.messages.responses.topics import is_node_note
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.input_names import InputNames
from podlaw.workloads.placing.left_out import describe_left_out
from podlaw.workloads.placing.node_room import TOGETHER


class NewPod(Record, frozen=True):
    """The answer about a new Pod. ``outcome`` continues "the Pod ...", and ``status`` is the exit status for it."""

    title: str
    outcome: str
    status: int
    remarks: Sequence[str]
    on_node: pb.PodOnNode

    def as_json(self) -> dict[str, Any]:
        """Return the answer as JSON values."""
        return {
            "title": self.title,
            "outcome": self.outcome,
            "status": self.status,
            "remarks": list(self.remarks),
            "onNode": MessageToDict(self.on_node, always_print_fields_with_no_presence=True),
        }


def new_pod(answer: Answer, names: InputNames, *, has_assumed_usage: bool) -> NewPod:
    """Summarize the answer about a new Pod."""
    pod = (answer.verdict or pb.Verdict()).on_node
    unknown = unknown_to_report(pod, has_assumed_usage=has_assumed_usage)
    outcome, status = _outcome(answer, pod, unknown, names)

    remarks = _finding_remarks(answer, pod)
    if doubt := remark_on_other_signals(pod, names.cause):
        remarks.append(doubt)
    if pod.fit.fits == pb.DECISION_YES and (left_out := describe_left_out(answer.subject)):
        remarks.append(f"the fit was checked {left_out}")
    if pod.fit.is_node_empty:
        remarks.append("the node was taken as empty: --pods names the Pods on it")

    owner = answer.subject.owner
    if owner is not None and owner.wanted > 1:
        remarks.append(f"the figures below are for one of its {owner.wanted} Pods")
        if has_assumed_usage:
            remarks.append("the assumed usage of the others does not count")
    return NewPod(answer.label, outcome, status, remarks, pod)


def _finding_remarks(answer: Answer, pod: pb.PodOnNode) -> list[str]:
    """Return the findings that neither the outcome nor the report on the node repeats, each once."""
    remarks = [
        labelled(finding)
        for finding in (*answer.refusals, *answer.warnings, *filter(is_node_note, pod.findings))
        if finding.root != "node" and finding.name != NOT_CHECKED_ON_NODE
    ]
    return list(dict.fromkeys(remarks))


def _outcome(answer: Answer, pod: pb.PodOnNode, unknown: pb.Unknown | None, names: InputNames) -> tuple[str, int]:
    """Return what happens to the Pod, and the exit status: 1 for a failure, 2 for a doubt."""
    if pod.fit.fits == pb.DECISION_NO:
        rejection = "; it is also rejected" if answer.refused else ""
        return f"does not fit: {', '.join(pod.fit.reasons)}{rejection}", 1
    if answer.refused:
        return "is rejected", 1
    if answer.reason:
        return f"is not checked: {answer.reason}", 2
    if unknown is not None and unknown.part == "fit":
        return f"is not checked: {_describe_unknown(unknown, pod, names)}", 2
    return _outcome_with_room(pod, unknown, names)


def _outcome_with_room(pod: pb.PodOnNode, unknown: pb.Unknown | None, names: InputNames) -> tuple[str, int]:
    """Return the outcome and the exit status for a Pod that is admitted and fits on the node."""
    if pod.eviction.evicted == pb.DECISION_YES:
        return "fits, but is evicted", 1
    if any(victim.evicted == pb.DECISION_YES for victim in pod.eviction.victims):
        return "fits, but gets other Pods evicted", 1
    if any(finding.name == TOGETHER for finding in pod.findings):
        return "fits only on its own", 1
    if pod.eviction.victims:
        return "fits, but may get other Pods evicted", 2
    if unknown is not None:
        return f"fits, but whether it is evicted is unknown: {_describe_unknown(unknown, pod, names)}", 2
    return "fits", 0


def _describe_unknown(unknown: pb.Unknown, pod: pb.PodOnNode, names: InputNames) -> str:
    has_warning = any(finding.name == UNUSABLE and finding.field == unknown.input for finding in pod.findings)
    return (
        "see the warning about the node" if has_warning and unknown.input.startswith("node.") else names.cause(unknown)
    )

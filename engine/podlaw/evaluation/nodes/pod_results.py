"""Collects what the rules have concluded about one Pod on a node, and why some questions have no answer.

Suppose that a request has a new Pod, and a Node without statistics. ``read_pod(node, "pod")`` returns the Pod's QoS
class, cgroups and fit. The eviction forecast needs the statistics, so it also returns an ``Unknown`` for "eviction" and
one for "ranks", which name the missing input.
"""

from typing import Final, NamedTuple

from podlaw.analysis.node_report import FORECAST_QUESTION, QuestionResult
from podlaw.engine import FieldViolation
from podlaw.evaluation.nodes.node_conclusions import PodConclusions, Unknown, has_conclusions, read_conclusions
from podlaw.evaluation.nodes.node_results import FIT_QUESTION, NEW_POD_PATH, NodeResults, locate_in_request

PARTS: Final = {
    "totals": ("qos",),
    FIT_QUESTION: ("fit",),
    "oomScore": ("oomScoreAdj",),
    "cgroup": ("cgroup", "memoryVolumes"),
    "localStorageBudget": ("storage",),
    FORECAST_QUESTION: ("eviction", "ranks"),
}
"""The pieces of ``PodOnNode`` that each question answers, as ``Unknown.part`` names them."""


class PodResults(NamedTuple):
    """What is known about one Pod without its usage."""

    conclusions: PodConclusions
    fit: QuestionResult | None
    """It comes from the main policy, whose conclusions must not be mixed with those of the rules about nodes."""
    unanswered: list[Unknown]
    """What stays unknown because its question has no answer."""


def read_pod(node: NodeResults, path: str) -> PodResults:
    """Return the results for one Pod. Only the new Pod has a fit."""
    answers = node.answers_for(path)
    usable: dict[str, QuestionResult] = {}
    unanswered: list[Unknown] = []
    for question, parts in PARTS.items():
        if question == FIT_QUESTION and path != NEW_POD_PATH:
            continue
        if cause := _why_unanswered(node, question, answers.get(question), path):
            unanswered += (Unknown(part, cause.field, cause.description) for part in parts)
        else:
            usable[question] = answers[question]
    fit = usable.pop(FIT_QUESTION, None)
    return PodResults(read_conclusions(PodConclusions, *usable.values()), fit, unanswered)


def _why_unanswered(
    node: NodeResults, question: str, answer: QuestionResult | None, path: str
) -> FieldViolation | None:
    """Return why a question has no answer about a Pod; None if it has one."""
    # The policy's `handover` passes the Pod from admission to the rules about nodes. Only the fit does without.
    if node.survey.no_receiver and question != FIT_QUESTION:
        return node.survey.no_receiver
    if answer is None:
        return FieldViolation(node.survey.missing.get(question, "policy"), "is missing")
    if answer.refused:
        return locate_in_request(answer.refused[0], answer)
    if question == FORECAST_QUESTION and path == NEW_POD_PATH and not node.is_new_pod_on_node:
        return _why_not_on_node(node)
    return None if has_conclusions(answer) else FieldViolation(path, "cannot be evaluated")


def _why_not_on_node(node: NodeResults) -> FieldViolation:
    """Return why the new Pod is not among the Pods of the node, so that the forecast leaves it out."""
    if node.is_rejected:
        return FieldViolation(NEW_POD_PATH, "is rejected, so it does not reach the node")
    return FieldViolation("nodePods", "are taken as stored, so the Pod does not join them")

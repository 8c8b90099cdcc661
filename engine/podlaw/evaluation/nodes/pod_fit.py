"""Decides whether the Pod of a request fits on its node.

The rules compare its requests with what is free. An *obstacle*, such as a condition of the node, makes the answer a no
whatever the Pod requests. A check that could not run makes a yes unknown.
"""

from collections.abc import Iterable

from podlaw.engine.copy_defaults import defaults
from podlaw.evaluation.doubts.withdrawal import fit_in_doubt
from podlaw.evaluation.nodes.node_conclusions import FitConclusions, NodeConclusions, Unknown
from podlaw.messages.responses.filling import DECISIONS, fill_message
from podlaw.v1 import policy_pb2 as pb


def decide_fit(fit: FitConclusions, node: NodeConclusions, unknowns: Iterable[Unknown]) -> pb.Fit:
    """Return whether the Pod fits, given all that is unknown about it."""
    fits = _fit_by_rules(fit, node)
    has_doubt = any(unknown.part == "fit" for unknown in unknowns)
    message = pb.Fit(fits=fit_in_doubt(fits) if has_doubt else fits)

    if not find_missing_input(fit):
        message.reasons.extend(_reasons_against(fit))
        message.is_node_empty = fit.is_node_empty
        for resource in fit.fit_resources:
            fill_message(message.resources.add(), resource)
    if node.obstacle is not None:
        message.reasons.append(node.obstacle.reason)
    return message


def kubelet_rejects(pod: pb.PodOnNode | None) -> bool:
    """Whether a bound Pod is rejected; a critical one that does not fit preempts others instead."""
    return pod is not None and pod.fit.fits == pb.DECISION_NO and not pod.eviction.is_protected


def find_missing_input(fit: FitConclusions) -> list[Unknown]:
    """Return the input that the comparison lacks, unless the Pod is known not to fit anyway."""
    if fit.missing_for_fit is None or _reasons_against(fit):
        return []
    return [Unknown("fit", fit.missing_for_fit, fit.why_missing_for_fit)]


def find_fit_unknowns(fit: FitConclusions, node: NodeConclusions) -> list[Unknown]:
    """Return why the node may not take a Pod for which it has room."""
    if _fit_by_rules(fit, node) != pb.DECISION_YES:
        return []
    return [unknown for unknown in node.fit_doubts if unknown.input not in defaults("known when absent")]


def _fit_by_rules(fit: FitConclusions, node: NodeConclusions) -> pb.Decision:
    if node.obstacle is not None:
        return pb.DECISION_NO
    return pb.DECISION_UNKNOWN if find_missing_input(fit) else DECISIONS[fit.fits]


def _reasons_against(fit: FitConclusions) -> tuple[str, ...]:
    return fit.fit_reasons if fit.known_fit_reasons is None else fit.known_fit_reasons

"""Decides whether an object is admitted, rejected or not checked, and what is left open about a Pod on a node."""

from collections.abc import Callable, Iterable
from typing import Any, Final

from podlaw.engine.verdict import SKIPPED_RANGES, Outcome, Verdict
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.v1 import policy_pb2 as pb

NOT_CHECKED_ON_NODE: Final = "node-state/not-checked"
UNUSABLE: Final = "node-state/unusable"
"""The name of the finding about an error in the state of a node."""
OTHER_SIGNALS: Final = "otherSignals"
"""The part of an answer about kinds of pressure that the request does not ask about."""
CAUSE: Final = "cause"
"""The key in the explanation of a "not checked" finding that names the warning which it stands for."""
EVICTION_PARTS: Final = ("eviction", "nodePressure")

ADMISSIONS: Final = {
    Outcome.ADMITTED: pb.ADMISSION_ADMITTED,
    Outcome.REJECTED: pb.ADMISSION_REJECTED,
    Outcome.NOT_CHECKED: pb.ADMISSION_NOT_CHECKED,
}
"""How the API writes each outcome."""


def skipped_ranges(verdict: pb.Verdict | None) -> list[str]:
    """Return the names of the LimitRanges that do not apply to the Pod."""
    if verdict is None or SKIPPED_RANGES not in verdict.conclusions.more:
        return []
    # The list is made before the defaults, and a selector that reads amounts can choose a LimitRange after them.
    rejecting = {finding.explanation.limit_range for finding in rejections_among(verdict.findings)}
    return [name for name in verdict.conclusions.more[SKIPPED_RANGES].items if name not in rejecting]


def amounts_by_path(verdict: pb.Verdict | None) -> dict[str, str]:
    """Return the amounts as admission leaves them; none without a verdict."""
    return {} if verdict is None else {amount.path: amount.value for amount in verdict.values}


def is_rejected(verdict: pb.Verdict | Verdict) -> bool:
    """Whether a rule rejects the object. An empty message counts as a rejection, so that it never passes."""
    if isinstance(verdict, Verdict):
        return verdict.is_rejected

    # `stage` is set only if a stage has rejected the object.
    if verdict.stage or pb.SEVERITY_REFUSED in [finding.severity for finding in verdict.findings[:]]:
        return True
    return not (verdict.kubernetes or verdict.ListFields())


def rejections_among(findings: Iterable[pb.Finding]) -> list[pb.Finding]:
    """Return the findings that reject their object."""
    return [finding for finding in findings if finding.severity == pb.SEVERITY_REFUSED]


def identity_of(finding: pb.Finding) -> tuple[str, str, str]:
    """Return what a finding has in common with its counterpart in another verdict, whose amounts may differ."""
    return finding.name, finding.explanation.subject, finding.explanation.resource


def why_not_checked(verdict: pb.Verdict | Verdict) -> str:
    """Return why the outcome of a verdict is "not checked"; for another outcome, return an empty text."""
    reasons = [finding.summary for finding in verdict.findings[:] if finding.name == NOT_CHECKED]
    return "; ".join(reasons) if reasons and not is_rejected(verdict) else ""


def outcome_of(verdict: pb.Verdict | Verdict) -> Outcome:
    """Return the outcome of a verdict."""
    return Outcome.decide(has_rejection=is_rejected(verdict), has_doubt=bool(why_not_checked(verdict)))


def settle_outcome(response: pb.EvaluateResponse) -> None:
    """Set ``outcome``, ``reason`` and ``allowed`` from the findings of a response."""
    verdict = response.verdict
    response.reason = why_not_checked(verdict)
    response.outcome = ADMISSIONS[Outcome.decide(has_rejection=is_rejected(verdict), has_doubt=bool(response.reason))]
    if verdict.allowed != (response.outcome == pb.ADMISSION_ADMITTED):
        verdict.allowed = not verdict.allowed
        verdict.digest = ""  # it was made for the other decision


def is_own(name: str, root: str) -> bool:
    """Whether a finding is about the object itself: not about its limits, nor the reason why it is not checked."""
    return name != NOT_CHECKED and not root.startswith(("limitRanges", "resourceQuotas"))


def findings_of(
    verdict: pb.Verdict | None, severity: pb.Severity = pb.SEVERITY_REFUSED, *, is_limit: bool = False
) -> list[pb.Finding]:
    """Return the findings of a severity that are about the evaluated object itself.

    ``is_limit`` says that this object is a LimitRange or ResourceQuota.
    """
    if verdict is None:
        return []
    findings = [finding for finding in verdict.findings if finding.severity == severity]
    if is_limit:
        return [finding for finding in findings if finding.name != NOT_CHECKED]
    causes = {finding.explanation.more.get(CAUSE) for finding in findings if finding.name == NOT_CHECKED}
    return [finding for finding in findings if is_own(finding.name, finding.root) and finding.name not in causes]


def has_room(pod: pb.PodOnNode) -> bool:
    """Whether a Pod is known to fit."""
    return pod.fit.fits == pb.DECISION_YES


def lacks_statistics(pod: pb.PodOnNode) -> bool:
    """Whether the summary of a node does not list a Pod."""
    return any(unknown.input == "node.summary.pods" for unknown in pod.unknown)


def eviction_orders(report: pb.NodeReport, name_of: Callable[[pb.PodOnNode], str]) -> dict[str, list[str]]:
    """Return the names of the Pods that the kubelet can evict, in order, by signal."""
    ranked: dict[str, list[tuple[int, str]]] = {}
    for pod in report.pods:
        for rank in pod.ranks:
            ranked.setdefault(rank.signal, [])  # a signal is listed even if all Pods are protected
            if not pod.eviction.is_protected:
                ranked[rank.signal].append((rank.rank, name_of(pod)))
    return {signal: [name for _, name in sorted(pods)] for signal, pods in ranked.items()}


def unknown_to_report(pod: pb.PodOnNode, *, has_assumed_usage: bool) -> pb.Unknown | None:
    """Return why it is unknown whether a Pod fits, or whether its assumed usage gets it evicted; None if known."""
    if pod.fit.fits == pb.DECISION_NO or pod.eviction.evicted == pb.DECISION_YES:
        return None
    if not has_room(pod):
        return _first_unknown(pod, ("fit",))
    if has_assumed_usage and pod.eviction.evicted != pb.DECISION_NO and not remark_on_other_signals(pod):
        return _first_unknown(pod, EVICTION_PARTS)
    return None


def _first_unknown(pod: pb.PodOnNode, parts: tuple[str, ...]) -> pb.Unknown:
    """Return why one of these parts is unknown, or a general reason if the rules give none."""
    given = next((unknown for unknown in pod.unknown if unknown.part in parts), None)
    return given or pb.Unknown(part=parts[0], input="node", reason="does not decide it")


def cause_of(unknown: pb.Unknown) -> str:
    """Return why a question is open, for people: the path starts within the state of the node."""
    advice = "; add the kubelet's whole /stats/summary" if unknown.input == "node.summary.node" else ""
    return f"{unknown.input.removeprefix('node.')} {unknown.reason}{advice}"


def remark_on_other_signals(pod: pb.PodOnNode, cause: Callable[[pb.Unknown], str] = cause_of) -> str:
    """Return a remark if only :data:`OTHER_SIGNALS` is unknown about eviction; else "". ``cause`` words the reason."""
    unknowns = {unknown.part: unknown for unknown in pod.unknown}
    if OTHER_SIGNALS not in unknowns or unknowns.keys() & EVICTION_PARTS or pod.eviction.evicted == pb.DECISION_YES:
        return ""
    return f"eviction for other signals is not checked: {cause(unknowns[OTHER_SIGNALS])}"


def not_checked_finding(
    unknown: pb.Unknown, pod: pb.PodOnNode, cause: Callable[[pb.Unknown], str] = cause_of
) -> pb.Finding:
    """Return the warning about an open question on a node."""
    question = "whether the Pod fits" if unknown.part == "fit" else "eviction"
    text = f"{question} is not checked: {cause(unknown)}"
    return warning_message(NOT_CHECKED_ON_NODE, text, root="pod", object=pod.object)


def warning_message(name: str, text: str, **fields: Any) -> pb.Finding:
    """Return a warning that comes from no rule, with one text as its summary and its message."""
    return pb.Finding(name=name, severity=pb.SEVERITY_WARNING, summary=text, message=text, **fields)

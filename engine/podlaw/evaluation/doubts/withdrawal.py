"""Takes back what the rules have concluded, if it turns out that they did not see the whole input.

Suppose that the rules admit a Pod with a field ``init_containers``, which they cannot read. A check finds that field,
and yields a *doubt*: a finding that names it, and the *claim* that no longer holds, here the admission.
Checks never change a response. Only :func:`apply_doubts` does.
"""

from collections.abc import Callable, Iterable, Sequence
from enum import Enum, auto
from typing import NamedTuple

from podlaw.engine import Policy
from podlaw.evaluation.state import Call
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.responses.outcome import NOT_CHECKED_ON_NODE, is_rejected, rejections_among
from podlaw.v1 import policy_pb2 as pb


class Claim(Enum):
    """What a response says, and a doubt can withdraw."""

    NOTHING = auto()
    """The finding is only a warning."""
    ADMISSION = auto()
    """That the object is admitted; a rejection stands. The finding comes first, and is "not checked" or a rejection."""
    DECISION = auto()
    """That the object is admitted, or that it is rejected."""
    AMOUNTS = auto()
    """The decision, and all else that follows from the amounts: the orders, and the verdicts after a fix."""
    FIT_AND_SAFETY = auto()
    """That any Pod fits, or is not evicted. The finding's field and summary say what is ``unknown``."""
    THRESHOLD = auto()
    """One usage threshold. The finding's summary becomes its ``reason``."""
    NODE_FINDINGS = auto()
    """What the rule with the finding's name has found on the node."""


class Doubt(NamedTuple):
    """A reason not to trust a response."""

    finding: pb.Finding
    withdraws: Claim = Claim.NOTHING
    part: pb.Verdict | pb.PodOnNode | pb.NodeReport | pb.UsageThreshold | pb.Finding | None = None
    """The part of the response that shows the finding, by default the verdict. Another finding is replaced by it."""


Check = Callable[[Call, pb.EvaluateResponse], Iterable[Doubt]]


def apply_doubts(checks: Iterable[Check], call: Call, response: pb.EvaluateResponse) -> bool:
    """Run checks in their order, and apply their doubts to a response. Return whether there were any."""
    has_doubts = False
    for check in checks:
        if doubts := [*check(call, response)]:
            _withdraw_claims(doubts, response, call.policy)
            has_doubts = True
    return has_doubts


def _withdraw_claims(doubts: Sequence[Doubt], response: pb.EvaluateResponse, policy: Policy) -> None:
    against_admission = []
    for doubt in doubts:
        match doubt.withdraws:
            case Claim.ADMISSION:
                against_admission.append(doubt.finding)
            case Claim.DECISION | Claim.AMOUNTS:
                withdraw_decision(response, with_amounts=doubt.withdraws is Claim.AMOUNTS)
                _show(doubt, response.verdict)
            case Claim.FIT_AND_SAFETY:
                for pod in (response.verdict.on_node, *response.node_report.pods):
                    _withdraw_fit_and_safety(pod, doubt.finding.field, doubt.finding.summary)
            case Claim.NODE_FINDINGS:
                _withdraw_node_findings(response, doubt.finding.name)
            case Claim.THRESHOLD | Claim.NOTHING:
                _show(doubt, response.verdict)
    if against_admission and not is_rejected(response.verdict):
        _withdraw_admission(response.verdict, against_admission, policy)


def _show(doubt: Doubt, verdict: pb.Verdict) -> None:
    part = doubt.part or verdict
    if isinstance(part, pb.UsageThreshold):
        part.can_be_first, part.reason = pb.DECISION_UNKNOWN, doubt.finding.summary
        part.ClearField("first_from")
    elif isinstance(part, pb.Finding):
        part.CopyFrom(doubt.finding)
        verdict.digest = ""
    else:
        part.findings.append(doubt.finding)


def _withdraw_admission(verdict: pb.Verdict, findings: Sequence[pb.Finding], policy: Policy) -> None:
    """Put findings before the warnings of a verdict that rejects nothing, unless it has them already."""
    if rejections := rejections_among(findings):
        verdict.stage = rejections[0].stage
        verdict.code = next(stage.code for stage in policy.outline.policy.stages if stage.name == verdict.stage)
    known = {finding.summary for finding in verdict.findings if finding.name == NOT_CHECKED}
    for finding in reversed(findings):
        if finding.summary not in known:
            verdict.findings.insert(0, finding)
    verdict.allowed, verdict.digest = False, ""


def withdraw_decision(response: pb.EvaluateResponse, *, with_amounts: bool) -> None:
    """Take back :attr:`Claim.DECISION`, or ``with_amounts`` :attr:`Claim.AMOUNTS`."""
    withdraw_rejection(response.verdict)
    if with_amounts:
        response.ClearField("orders")
        response.ClearField("after_changes")
        response.ClearField("without_cuts")


def _withdraw_node_findings(response: pb.EvaluateResponse, name: str) -> None:
    lists = [response.verdict.on_node.findings, response.node_report.findings]
    lists += [pod.findings for pod in response.node_report.pods]
    lists += [answer.verdict.findings for answer in response.answers]
    for findings in lists:
        for finding in [finding for finding in findings if finding.name == name]:
            findings.remove(finding)


def withdraw_rejection(verdict: pb.Verdict, *, keep_only: Sequence[str] | None = None) -> None:
    """Remove every sign of a rejection from a verdict. The caller must say why the object is not checked.

    If the amounts themselves are in doubt, so are the warnings and conclusions. ``keep_only`` then names the fields
    that stay besides the Kubernetes version.
    """
    for finding in rejections_among(verdict.findings):
        verdict.findings.remove(finding)
    verdict.stage = ""
    verdict.code = 0
    verdict.digest = ""
    verdict.allowed = True  # an empty verdict counts as a rejection; the final outcome sets this again
    if keep_only is not None:
        kept = {name: getattr(verdict, name) for name in keep_only}
        verdict.CopyFrom(pb.Verdict(allowed=True, kubernetes=verdict.kubernetes, **kept))


def fit_in_doubt(fits: pb.Decision) -> pb.Decision:
    """Return whether a Pod fits if one of the checks could not run: a yes becomes unknown, and a no stands."""
    return pb.DECISION_UNKNOWN if fits == pb.DECISION_YES else fits


def _withdraw_fit_and_safety(pod: pb.PodOnNode, path: str, reason: str) -> None:
    """Turn "fits" and "is not evicted" into "unknown", because the unread input at ``path`` could change them."""
    fits = fit_in_doubt(pod.fit.fits)
    if fits != pod.fit.fits:
        pod.fit.fits = fits
        pod.unknown.add(part="fit", input=path, reason=reason)
    if pod.eviction.evicted == pb.DECISION_NO:
        pod.eviction.evicted = pod.eviction.first_cycle = pb.DECISION_UNKNOWN
        pod.eviction.ClearField("message")
        pod.unknown.add(part="eviction", input=path, reason=reason)


def leave_fit_open(result: pb.PodOnNode, unknown: pb.Unknown) -> None:
    """Make even a no unknown, and remove its amounts and warnings, because the node as given says nothing here."""
    result.ClearField("fit")
    result.fit.fits = pb.DECISION_UNKNOWN
    result.unknown.insert(0, unknown)

    for finding in list(result.findings):
        if finding.stage == "fit" or finding.name == NOT_CHECKED_ON_NODE:
            result.findings.remove(finding)

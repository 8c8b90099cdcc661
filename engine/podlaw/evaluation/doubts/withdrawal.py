"""Takes back what the rules have concluded, if it turns out that they did not see the whole input."""

from collections.abc import Sequence

from podlaw.messages.responses.outcome import NOT_CHECKED_ON_NODE, rejections_among
from podlaw.v1 import policy_pb2 as pb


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


def fit_in_doubt(fits: "pb.Decision") -> "pb.Decision":
    """Return whether a Pod fits if one of the checks could not run: a yes becomes unknown, and a no stands."""
    return pb.DECISION_UNKNOWN if fits == pb.DECISION_YES else fits


def withdraw_assurances(pod: pb.PodOnNode, path: str, reason: str) -> None:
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

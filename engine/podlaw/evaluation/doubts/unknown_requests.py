"""Tells a caller who reads the requests of a whole Pod that the rules could not count all of them."""

from typing import Final

from podlaw.engine.verdict import Verdict
from podlaw.messages.responses.outcome import warning_message
from podlaw.v1 import policy_pb2 as pb

UNKNOWN_OVERHEAD: Final = "inputs/unknown-overhead"

_CONCLUSION: Final = "whyRequestsUnknown"


def warn_of_unknown_requests(verdict: pb.Verdict, admission: Verdict | None, asked: pb.EvaluateRequest) -> None:
    """Add a warning if the request names the sum. Other callers get none, because a warning can fail their run."""
    cause = why_requests_unknown(admission)
    if cause and ("podRequests" in asked.facets or asked.question == "totals"):
        verdict.findings.append(warning_message(UNKNOWN_OVERHEAD, f"{cause}: send that class", root="pod"))


def why_requests_unknown(admission: Verdict | None) -> str:
    """Return why the overhead of the Pod's RuntimeClass is not counted; "" if nothing is left out."""
    return str(admission.conclusions.get(_CONCLUSION, "")) if admission is not None else ""

"""Tells a caller who reads the requests of a whole Pod that the rules could not count all of them."""

from collections.abc import Iterator
from typing import Final

from podlaw.engine.verdict import Verdict
from podlaw.evaluation.doubts.withdrawal import Doubt
from podlaw.evaluation.state import Call
from podlaw.messages.responses.outcome import warning_message
from podlaw.v1 import policy_pb2 as pb

UNKNOWN_OVERHEAD: Final = "inputs/unknown-overhead"

_CONCLUSION: Final = "whyRequestsUnknown"


def check_overhead(call: Call, _: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn if the request names the sum. Other callers get no warning, because one can fail their run."""
    cause = why_requests_unknown(call.admission.verdict) if call.admission else ""
    if cause and ("podRequests" in call.message.facets or call.message.question == "totals"):
        yield Doubt(warning_message(UNKNOWN_OVERHEAD, f"{cause}: send that class", root="pod"))


def why_requests_unknown(admission: Verdict | None) -> str:
    """Return why the overhead of the Pod's RuntimeClass is not counted; "" if nothing is left out."""
    return str(admission.conclusions.get(_CONCLUSION, "")) if admission is not None else ""

"""Decides the response to a review that could not be evaluated.

In the mode ``deny``, nobody may get around the house rules by sending an object that is too large or too slow to check.
"""

from dataclasses import replace
from typing import Final

from google.rpc import error_details_pb2, status_pb2

from podlaw.manifests.problems.reasons import TOO_LARGE
from podlaw.manifests.units.subjects import LIMITING
from podlaw.messages.requests.status import reason_of
from podlaw.webhook.messages import AdmissionResponse, Review, unchecked
from podlaw.webhook.modes import DENY

LARGE_BYTES: Final = 128 * 1024
"""A larger object can take all the time or memory by itself; most have a few thousand bytes.

Fields that no rule reads, such as a long script, count only towards such limits in bytes.
"""

CLUSTER_NOT_READ: Final = "CLUSTER_NOT_READ"
STALE_VIEW: Final = "STALE_VIEW"
_MAY_BE_CAUSED_BY_SIZE: Final = ("TOO_SLOW", "WORKER_LOST")


class NoAnswerError(Exception):
    """A review without an answer. The text says why, ``reason`` says it as a word for the log."""

    fields: tuple[str, ...] = ()
    """The invalid fields of the request."""
    is_about_request = False
    """Whether the same review would always fail, such as one beyond a limit."""

    def __init__(self, text: str = "", reason: str = "") -> None:
        super().__init__(text)
        self.reason = reason

    @classmethod
    def beyond_limit(cls, text: str, reason: str = TOO_LARGE) -> NoAnswerError:
        """Return the error for an object that podlaw cannot check."""
        error = cls(text, reason)
        error.is_about_request = True
        return error

    @classmethod
    def of(cls, status: status_pb2.Status) -> NoAnswerError:
        """Return the error for the status of a call."""
        error = cls(status.message, reason_of(status))
        error.is_about_request = error.reason in ("INVALID_REQUEST", "ANSWER_TOO_LARGE", "NOT_SUPPORTED")

        invalid = error_details_pb2.BadRequest()
        if any(detail.Unpack(invalid) for detail in status.details):
            error.fields = tuple(violation.field for violation in invalid.field_violations)
            error.reason = invalid.field_violations[0].reason
        return error


def without_answer(review: Review, error: NoAnswerError, mode: str, *, has_house_rules: bool) -> AdmissionResponse:
    """Reject an object beyond a limit, or fail so that the ``failurePolicy`` decides, or allow it."""
    allowed = replace(unchecked(review.kind, str(error)), reason=error.reason)
    if mode != DENY:
        return allowed if error.is_about_request else replace(allowed, warnings=())
    if review.only_scales or (review.kind in LIMITING and not has_house_rules):
        return allowed  # it would be allowed whatever the verdict

    size = review.size
    if review.old is not None:  # the review of an update has two objects
        size //= 2
    is_too_large = size > LARGE_BYTES and error.reason in _MAY_BE_CAUSED_BY_SIZE
    if has_house_rules and (error.is_about_request or is_too_large):
        why = str(error)
        if not error.is_about_request:
            why += f", and with {size // 1024} KiB it is larger than {LARGE_BYTES // 1024} KiB"
        text = f"{review.kind} {review.name} cannot be checked against the house rules: {why}"
        return AdmissionResponse(found=(text,), denied=text, reason=error.reason)

    # Report a temporary failure as an error, so that the failurePolicy decides.
    return allowed if error.is_about_request else replace(allowed, error=allowed.found[0])

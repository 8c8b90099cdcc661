"""Converts errors to ``google.rpc.Status``; the type of an error decides the code."""

from typing import Final

from google.protobuf.message import DecodeError
from google.rpc import code_pb2, error_details_pb2, status_pb2

from podlaw.engine import Cancelled, EvaluationFault, RequestError, UnsupportedRequest
from podlaw.engine.errors import WrongOperation
from podlaw.manifests.problems.reasons import INVALID

DOMAIN: Final = "podlaw"
MAX_DETAIL_BYTES: Final = 3000  # details travel as base64 in trailing metadata, which clients cap at 8 KiB
_MAX_FIELD: Final = 200
_MAX_DESCRIPTION: Final = 300


class NotLoadedError(Exception):
    """A call arrived before the policy was loaded."""


class BusyError(Exception):
    """Too many calls are waiting already."""


class StoppingError(Exception):
    """The server stopped before it had answered a call."""


class WorkerLostError(Exception):
    """The process that evaluated a request ended before it had answered."""


class UnauthenticatedError(Exception):
    """A caller needs a certificate or a token, and has none that is valid."""


class ForbiddenError(Exception):
    """A caller with a valid certificate is not on the list of those that may call."""


class UnreadableError(Exception):
    """A request is not the JSON of its message."""


class LargeAnswerError(Exception):
    """An answer is larger than its caller accepts."""


_STATUSES: Final[dict[type[Exception], tuple[int, str, str]]] = {
    UnreadableError: (code_pb2.INVALID_ARGUMENT, "DAMAGED_MESSAGE", ""),
    LargeAnswerError: (code_pb2.RESOURCE_EXHAUSTED, "ANSWER_TOO_LARGE", ""),
    UnauthenticatedError: (code_pb2.UNAUTHENTICATED, "UNAUTHENTICATED", ""),
    ForbiddenError: (code_pb2.PERMISSION_DENIED, "NOT_ALLOWED", ""),
    DecodeError: (code_pb2.INVALID_ARGUMENT, "DAMAGED_MESSAGE", "the request is not a podlaw.v1 message"),
    Cancelled: (code_pb2.DEADLINE_EXCEEDED, "TOO_SLOW", "the evaluation exceeded its time limit"),
    NotLoadedError: (code_pb2.UNAVAILABLE, "NOT_LOADED", "the policy is not loaded yet"),
    StoppingError: (code_pb2.UNAVAILABLE, "STOPPING", "the server is stopping"),
    WorkerLostError: (code_pb2.UNAVAILABLE, "WORKER_LOST", "the process that evaluated the request has ended"),
}
"""Code, reason and message of errors; without a message, the error has its own."""


def status_of(error: Exception, request_id: str) -> status_pb2.Status:
    """Return the status for an error."""
    match error:
        case RequestError():
            return _bad_request(error)
        case WrongOperation():
            return _status(code_pb2.UNIMPLEMENTED, str(error), "NOT_SUPPORTED")
        case UnsupportedRequest():
            return _status(code_pb2.UNIMPLEMENTED, f"not supported yet: {error}", "NOT_SUPPORTED")
        case BusyError():
            return _busy()
        case EvaluationFault():
            return _internal(f"the policy could not be evaluated: {error}", request_id)
        case _ if type(error) in _STATUSES:
            code, reason, message = _STATUSES[type(error)]
            return _status(code, message or str(error), reason)
        case _:
            return _internal("an unexpected fault of the server", request_id)


def reason_of(status: status_pb2.Status) -> str:
    """Return the reason in a status."""
    info = error_details_pb2.ErrorInfo()
    return info.reason if status.details and status.details[0].Unpack(info) else ""


def _status(code: int, message: str, reason: str) -> status_pb2.Status:
    status = status_pb2.Status(code=code, message=_cut(message, _MAX_DESCRIPTION))
    status.details.add().Pack(error_details_pb2.ErrorInfo(reason=reason, domain=DOMAIN))
    return status


def _busy() -> status_pb2.Status:
    message = "too many evaluations are running or queued; retry later"
    status = _status(code_pb2.RESOURCE_EXHAUSTED, message, "BUSY")
    status.details.add().Pack(error_details_pb2.RetryInfo(retry_delay={"seconds": 1}))
    return status


def _internal(message: str, request_id: str) -> status_pb2.Status:
    status = _status(code_pb2.INTERNAL, f"{_cut(message, _MAX_DESCRIPTION - 80)}; request id {request_id}", "FAULT")
    status.details.add().Pack(error_details_pb2.RequestInfo(request_id=request_id))
    return status


def _bad_request(error: RequestError) -> status_pb2.Status:
    status = _status(code_pb2.INVALID_ARGUMENT, str(error), "INVALID_REQUEST")
    detail = error_details_pb2.BadRequest()
    for count, violation in enumerate(error.violations):
        detail.field_violations.add(
            field=_cut(violation.field, _MAX_FIELD),
            description=_cut(violation.description, _MAX_DESCRIPTION),
            reason=violation.reason or INVALID,
        )
        if detail.ByteSize() > MAX_DETAIL_BYTES:
            omitted = len(error.violations) - count
            detail.field_violations[-1].field = ""
            detail.field_violations[-1].description = f"and {omitted} more"
            break
    status.details.add().Pack(detail)
    return status


def _cut(text: str, size: int) -> str:
    """Return the text, shortened to ``size`` bytes if it is longer."""
    data = text.encode("utf-8", "replace")
    return text if len(data) <= size else data[: size - 3].decode("utf-8", "ignore") + "..."

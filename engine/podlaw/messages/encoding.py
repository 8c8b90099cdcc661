"""Messages as bytes: in protobuf's wire format, or as its JSON."""

from collections.abc import Iterable
from typing import TypeVar

from google.protobuf.message import Message

from podlaw.messages.status import UnreadableError
from podlaw.v1 import policy_pb2 as pb

M = TypeVar("M", bound=Message)


class Json(bytes):
    """A request as JSON; so will be the response. Other bytes are in protobuf's wire format."""


def decode(data: bytes, message: M) -> M:
    """Fill a message, and return it.

    :raises DecodeError: if protobuf's wire format is damaged.
    :raises UnreadableError: if the JSON is not that of the message.
    """
    if not isinstance(data, Json):
        message.ParseFromString(data)
        return message
    from google.protobuf import json_format

    try:
        return _from_json(data, message)
    except (json_format.ParseError, UnicodeDecodeError) as error:
        raise UnreadableError(str(error).partition("\n")[0]) from None


def _from_json(data: bytes, message: M) -> M:
    """Read protobuf's JSON, or else a request with plain Kubernetes objects."""
    from google.protobuf import json_format

    from podlaw.messages.plain_objects import with_text_objects

    try:
        return json_format.Parse(data, message)
    except json_format.ParseError as error:
        if str(error).startswith("Failed to load JSON"):  # such as a duplicate key, which the conversion would hide
            raise
    message.Clear()
    return json_format.Parse(with_text_objects(data, message.DESCRIPTOR), message)


def encode(message: Message, request: bytes) -> bytes:
    """Return a response in the encoding of its request; JSON has all fields, so that `"allowed": false` is there."""
    if not isinstance(request, Json):
        return message.SerializeToString()
    from google.protobuf import json_format

    text: str = json_format.MessageToJson(
        message, indent=None, always_print_fields_with_no_presence=True, ensure_ascii=False
    )
    return text.encode()


def encode_result(result: pb.BatchResult, request: bytes) -> bytes:
    """Return one result of a batch for :func:`join_results`."""
    if isinstance(request, Json):
        return encode(result, request)
    return pb.BatchEvaluateResponse(results=[result]).SerializeToString()


def encode_response(response: pb.EvaluateResponse, request: bytes) -> bytes:
    """Return the same as :func:`encode_result` for a result with a response."""
    if isinstance(request, Json):
        return encode(pb.BatchResult(response=response), request)
    batch = pb.BatchEvaluateResponse()
    batch.results.add().response.CopyFrom(response)
    return batch.SerializeToString()


def join_results(results: Iterable[bytes], request: bytes) -> bytes:
    """Return the response to a batch; in protobuf's wire format, several of them, joined, are one with all results."""
    return b'{"results": [%s]}' % b", ".join(results) if isinstance(request, Json) else b"".join(results)

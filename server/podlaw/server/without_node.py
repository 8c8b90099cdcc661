"""Removes the node from a call, which makes the call much smaller and quicker to log."""

import msgspec
from google.protobuf.message import DecodeError

from podlaw.messages.encoding import Json
from podlaw.v1 import policy_pb2 as pb

_Fields = dict[str, msgspec.Raw]


def without_node(method: str, request: bytes, response: bytes) -> tuple[bytes, bytes]:
    """Return a request whose ``node`` has no objects, and its response without the report on the node.

    This runs in the event loop, so it decodes no Kubernetes object, and no JSON that it only copies.
    """
    is_batch = method == "BatchEvaluate"
    try:
        if isinstance(request, Json):
            return _strip_json(request, response, is_batch=is_batch)
        return _strip_protobuf(request, response, is_batch=is_batch)
    except DecodeError, msgspec.DecodeError:  # the writer reads more forms, and reports what it cannot read
        return request, response


def _strip_protobuf(request: bytes, response: bytes, *, is_batch: bool) -> tuple[bytes, bytes]:
    if is_batch:
        batch = pb.BatchEvaluateRequest.FromString(request)
        batch_response = pb.BatchEvaluateResponse.FromString(response)
        for item, result in zip(batch.requests, batch_response.results, strict=False):
            _empty_node(item, result.response)
        return batch.SerializeToString(), batch_response.SerializeToString()

    request_message = pb.EvaluateRequest.FromString(request)
    response_message = pb.EvaluateResponse.FromString(response)
    _empty_node(request_message, response_message)
    return request_message.SerializeToString(), response_message.SerializeToString()


def _empty_node(request: pb.EvaluateRequest, response: pb.EvaluateResponse) -> None:
    if request.HasField("node"):
        request.node.CopyFrom(pb.NodeState(stored=request.node.stored))
        response.ClearField("answers")
        response.ClearField("node_report")


def _strip_json(request: bytes, response: bytes, *, is_batch: bool) -> tuple[bytes, bytes]:
    if is_batch:
        batch = _decode_fields(request)
        items = msgspec.json.decode(batch.get("requests", b"[]"), type=list[msgspec.Raw])
        results = msgspec.json.decode(response, type=dict[str, list[_Fields]])["results"]
        for number, result in enumerate(results):
            if "response" in result:
                items[number], result["response"] = _empty_json_node(items[number], result["response"])
        batch["requests"] = _encode(items)
        return Json(_encode(batch)), bytes(_encode({"results": results}))

    new_request, new_response = _empty_json_node(msgspec.Raw(request), msgspec.Raw(response))
    return Json(new_request), bytes(new_response)


def _empty_json_node(request: msgspec.Raw, response: msgspec.Raw) -> tuple[msgspec.Raw, msgspec.Raw]:
    new_request = _decode_fields(request)
    node = msgspec.json.decode(new_request.get("node", b"null"), type=_Fields | None)
    if node is None:
        return request, response
    new_request["node"] = _encode({"stored": node.get("stored", False)})
    new_response = {
        name: value for name, value in _decode_fields(response).items() if name not in ("answers", "nodeReport")
    }
    return _encode(new_request), _encode(new_response)


def _decode_fields(data: bytes | msgspec.Raw) -> _Fields:
    return msgspec.json.decode(data, type=_Fields)


def _encode(value: object) -> msgspec.Raw:
    return msgspec.Raw(msgspec.json.encode(value))

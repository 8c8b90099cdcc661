"""Takes the node out of a call, which leaves a small part of its size, and of the work to log it."""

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
            return _of_json(request, response, is_batch=is_batch)
        return _of_protobuf(request, response, is_batch=is_batch)
    except (DecodeError, msgspec.DecodeError):  # the writer reads more forms, and reports what it cannot read
        return request, response


def _of_protobuf(request: bytes, response: bytes, *, is_batch: bool) -> tuple[bytes, bytes]:
    if is_batch:
        batch, results = pb.BatchEvaluateRequest.FromString(request), pb.BatchEvaluateResponse.FromString(response)
        for item, result in zip(batch.requests, results.results, strict=False):
            _empty_node(item, result.response)
        return batch.SerializeToString(), results.SerializeToString()
    asked, answer = pb.EvaluateRequest.FromString(request), pb.EvaluateResponse.FromString(response)
    _empty_node(asked, answer)
    return asked.SerializeToString(), answer.SerializeToString()


def _empty_node(request: pb.EvaluateRequest, response: pb.EvaluateResponse) -> None:
    if request.HasField("node"):
        request.node.CopyFrom(pb.NodeState(stored=request.node.stored))
        response.ClearField("answers")
        response.ClearField("node_report")


def _of_json(request: bytes, response: bytes, *, is_batch: bool) -> tuple[bytes, bytes]:
    if is_batch:
        batch = _fields(request)
        items = msgspec.json.decode(batch.get("requests", b"[]"), type=list[msgspec.Raw])
        results = msgspec.json.decode(response, type=dict[str, list[_Fields]])["results"]
        for number, result in enumerate(results):
            if "response" in result:
                items[number], result["response"] = _emptied_json(items[number], result["response"])
        return Json(_raw(batch | {"requests": _raw(items)})), bytes(_raw({"results": results}))
    asked, answer = _emptied_json(msgspec.Raw(request), msgspec.Raw(response))
    return Json(asked), bytes(answer)


def _emptied_json(request: msgspec.Raw, response: msgspec.Raw) -> tuple[msgspec.Raw, msgspec.Raw]:
    asked = _fields(request)
    node = msgspec.json.decode(asked.get("node", b"null"), type=_Fields | None)
    if node is None:
        return request, response
    asked["node"] = _raw({"stored": node.get("stored", False)})
    answer = {name: value for name, value in _fields(response).items() if name not in ("answers", "nodeReport")}
    return _raw(asked), _raw(answer)


def _fields(data: bytes | msgspec.Raw) -> _Fields:
    return msgspec.json.decode(data, type=_Fields)


def _raw(value: object) -> msgspec.Raw:
    return msgspec.Raw(msgspec.json.encode(value))
